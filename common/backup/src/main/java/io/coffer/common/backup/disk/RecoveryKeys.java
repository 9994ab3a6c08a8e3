package io.coffer.common.backup.disk;

import static com.google.common.base.Verify.verify;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.coffer.common.backup.BackupException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.seal.Sealer;
import io.coffer.proto.backup.DiskMessages;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.Optional;

/**
 * The recovery key of a cluster, and the rules by which it changes. It is a sealed named value, and the cluster writes the backup once it exists.
 *
 * <p>Invariant: the generation never falls, and another key always has a higher one. So the files of one generation are all under one key.
 *
 * @param generation names the backup's directory on the disks. A disk obeys no writer of an earlier one
 * @param shown whether an operator has been given the key
 * @param confirmed whether an operator has proved to have stored it
 * @param next a replacement, which takes effect when it is confirmed. Until then, the stored key still opens the backup
 * @param keepEarlierUntilMillis earlier generations stay on the disks until this time
 */
public record RecoveryKeys(
        long generation,
        RecoveryKey key,
        boolean shown,
        boolean confirmed,
        Optional<RecoveryKey> next,
        long keepEarlierUntilMillis) {
    private static final String SEALED_OF = "document:" + ValueNames.RECOVERY_KEYS;

    /** The time that an operator has to notice that the wrong backup was restored. */
    private static final Duration AFTER_RESTORE = Duration.ofDays(7);

    /** A key that nobody has seen yet. */
    public static RecoveryKeys first(RecoveryKey key, long nowMillis) {
        return new RecoveryKeys(after(0, nowMillis), key, false, false, Optional.empty(), 0);
    }

    /** The value after a renewal of the secrets. The earlier generations go as soon as this one is verified. */
    static RecoveryKeys renewed(RecoveryKey key, boolean shown, long former, long nowMillis) {
        return new RecoveryKeys(after(former, nowMillis), key, shown, false, Optional.empty(), 0);
    }

    /** The next generation. It follows the clock, so that the restore of an old backup also gets a higher one than all that were made since. */
    private static long after(long generation, long nowMillis) {
        return Math.max(generation + 1, nowMillis);
    }

    /** The value after an operator has asked for a key, which is then {@link #newest}. No key is shown twice. */
    RecoveryKeys offering(RecoveryKey made) {
        return new RecoveryKeys(
                generation, key, true, confirmed, shown ? Optional.of(made) : Optional.empty(), keepEarlierUntilMillis);
    }

    RecoveryKey newest() {
        return next.orElse(key);
    }

    /**
     * The value after an operator has confirmed a key; empty unless that is the newest key. A replacement is never withdrawn, because the
     * operator may have kept only that one.
     */
    Optional<RecoveryKeys> confirming(RecoveryKey stored, long nowMillis) {
        if (next.isEmpty() && stored.equals(key)) {
            return Optional.of(new RecoveryKeys(generation, key, true, true, Optional.empty(), keepEarlierUntilMillis));
        }
        return next.filter(stored::equals)
                .map(_ -> new RecoveryKeys(after(generation, nowMillis), stored, true, true, Optional.empty(), 0));
    }

    /** Checks the invariant for a value that is about to replace this one. */
    void verifySuccessor(RecoveryKeys successor) {
        verify(
                successor.generation > generation || (successor.generation == generation && successor.key.equals(key)),
                "the recovery key must change only with a higher generation");
    }

    /** The value for restored metadata. The key may have been replaced since their backup, so it must be confirmed again. */
    public RecoveryKeys restored(long nowMillis) {
        return new RecoveryKeys(
                after(generation, nowMillis),
                key,
                shown,
                false,
                Optional.empty(),
                nowMillis + AFTER_RESTORE.toMillis());
    }

    /** The value for metadata that were recovered with a key, above every generation that the disks have. */
    public static RecoveryKeys recovered(RecoveryKey key, long highest, long nowMillis) {
        return new RecoveryKeys(
                after(highest, nowMillis), key, true, true, Optional.empty(), nowMillis + AFTER_RESTORE.toMillis());
    }

    public ByteBuffer seal(Sealer sealer) {
        return sealer.seal(
                SEALED_OF,
                DiskMessages.RecoveryKeys.newBuilder()
                        .setGeneration(generation)
                        .setKey(key.toBytes())
                        .setShown(shown)
                        .setConfirmed(confirmed)
                        .setNext(next.map(RecoveryKey::toBytes).orElse(ByteString.EMPTY))
                        .setKeepEarlierUntilMillis(keepEarlierUntilMillis)
                        .build()
                        .toByteArray());
    }

    public static RecoveryKeys open(ByteBuffer sealed, Sealer sealer) throws BackupException {
        try {
            DiskMessages.RecoveryKeys m = DiskMessages.RecoveryKeys.parseFrom(sealer.open(SEALED_OF, sealed));
            return new RecoveryKeys(
                    m.getGeneration(),
                    new RecoveryKey(m.getKey().toByteArray()),
                    m.getShown(),
                    m.getConfirmed(),
                    Optional.of(m.getNext().toByteArray())
                            .filter(bytes -> bytes.length > 0)
                            .map(RecoveryKey::new),
                    m.getKeepEarlierUntilMillis());
        } catch (GeneralSecurityException | InvalidProtocolBufferException e) {
            throw new BackupException("the stored recovery key cannot be read: " + e.getMessage());
        }
    }
}
