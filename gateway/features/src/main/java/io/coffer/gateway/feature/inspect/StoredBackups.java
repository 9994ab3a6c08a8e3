package io.coffer.gateway.feature.inspect;

import java.time.Instant;
import java.util.List;
import java.util.Objects;

/**
 * The backups in the location of the schedule, or else of the last backup, as the metaserver that writes them has last seen them.
 *
 * @param location empty if none is known
 * @param reading whether a newer list is being read
 * @param problem the reason why the location could not be read; empty if it could
 */
public record StoredBackups(List<StoredBackup> items, String location, boolean reading, String problem) {
    /** Its question is the id of a backup to verify, or empty. It never names a location. */
    public static final String TOPIC = "backups";

    /** A metaserver of the previous release answers without a location. */
    public StoredBackups {
        location = Objects.requireNonNullElse(location, "");
    }

    /** {@code UNCHECKED} means that a verification could not be completed. */
    public enum State {
        STORED,
        VERIFYING,
        VERIFIED,
        UNCHECKED,
        DAMAGED
    }

    /** @param lastVerified the time at which it last passed a verification; empty if it never has */
    public record StoredBackup(
            String id, String time, long bytes, long newBytes, State state, String problem, String lastVerified) {
        /** A metaserver of the previous release answers without that time. */
        public StoredBackup {
            lastVerified = Objects.requireNonNullElse(lastVerified, "");
        }

        public StoredBackup with(State next, String why) {
            return new StoredBackup(id, time, bytes, newBytes, next, why, lastVerified);
        }

        public StoredBackup verifiedAt(Instant at) {
            return new StoredBackup(id, time, bytes, newBytes, State.VERIFIED, "", at.toString());
        }
    }

    public static StoredBackups unknown(String problem) {
        return new StoredBackups(List.of(), "", false, problem);
    }
}
