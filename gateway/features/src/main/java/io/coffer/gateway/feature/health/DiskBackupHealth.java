package io.coffer.gateway.feature.health;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.backup.disk.DiskBackups;
import io.coffer.common.backup.disk.RecoveryKeys;
import java.time.Duration;
import java.util.Optional;

/**
 * The condition of the backup on the data disks. It contains no key.
 *
 * @param problem the last problem that the writer has noted, or the reason why its notes cannot be read; may be empty
 */
public record DiskBackupHealth(State state, Key key, DiskBackupState progress, String problem) {
    static final DiskBackupHealth UNAVAILABLE = without(State.UNAVAILABLE, Key.UNSHOWN, "");

    /** The writer reads the backup back every day. */
    private static final Duration UNVERIFIED_AFTER = Duration.ofDays(3);

    /** The stages of the backup. */
    public enum State {
        /** On a single node. */
        UNAVAILABLE,
        OFF,
        /** The first backup with the present key is not complete yet. */
        STARTING,
        /** Nothing has changed since the last backup, or the next one is about to begin. */
        CURRENT,
        WRITING,
        STALLED
    }

    /** The stages of the recovery key. */
    public enum Key {
        UNSHOWN,
        UNCONFIRMED,
        CONFIRMED,
        /** A replacement waits to be confirmed. */
        REPLACING,
        /** The stored key cannot be read. */
        UNKNOWN
    }

    /** Unreadable values are a problem of this backup, and must not hide the rest of a survey. */
    static DiskBackupHealth read(DiskBackups backups, long nowMillis) {
        try {
            Optional<RecoveryKeys> keys = backups.keys();
            return keys.isEmpty() ? without(State.OFF, Key.UNSHOWN, "") : of(keys.get(), backups.state(), nowMillis);
        } catch (BackupException e) {
            return without(State.STALLED, Key.UNKNOWN, String.valueOf(e.getMessage()));
        }
    }

    private static DiskBackupHealth without(State state, Key key, String problem) {
        return new DiskBackupHealth(state, key, DiskBackupState.NONE, problem);
    }

    private static DiskBackupHealth of(RecoveryKeys keys, DiskBackupState progress, long nowMillis) {
        State state;
        if (progress.isStalled(nowMillis)) {
            state = State.STALLED;
        } else if (progress.generation() != keys.generation()) {
            state = State.STARTING;
        } else {
            state = progress.behindSinceMillis() == 0 ? State.CURRENT : State.WRITING;
        }
        return new DiskBackupHealth(state, stageOf(keys), progress, progress.problem());
    }

    private static Key stageOf(RecoveryKeys keys) {
        if (keys.next().isPresent()) {
            return Key.REPLACING;
        }
        if (keys.confirmed()) {
            return Key.CONFIRMED;
        }
        return keys.shown() ? Key.UNCONFIRMED : Key.UNSHOWN;
    }

    public boolean isOn() {
        return state != State.UNAVAILABLE && state != State.OFF;
    }

    /** Before the first verification, the time counts from the generation, which follows the clock. */
    boolean isUnverified(long nowMillis) {
        return progress.generation() != 0
                && nowMillis - Math.max(progress.verifiedMillis(), progress.generation())
                        >= UNVERIFIED_AFTER.toMillis();
    }
}
