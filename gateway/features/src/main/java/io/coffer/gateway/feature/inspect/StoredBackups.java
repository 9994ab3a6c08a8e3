package io.coffer.gateway.feature.inspect;

import java.util.List;

/**
 * The backups in the schedule's location, as the metaserver that writes them has last seen them.
 *
 * @param reading whether a newer list is being read
 * @param problem the reason why the location could not be read; empty if it could
 */
public record StoredBackups(List<StoredBackup> items, boolean reading, String problem) {
    /** Its question is the id of a backup to verify, or empty. It never names a location. */
    public static final String TOPIC = "backups";

    /** {@code UNCHECKED} means that a verification could not be completed. */
    public enum State {
        STORED,
        VERIFYING,
        VERIFIED,
        UNCHECKED,
        DAMAGED
    }

    public record StoredBackup(String id, String time, long bytes, long newBytes, State state, String problem) {
        public StoredBackup with(State next, String why) {
            return new StoredBackup(id, time, bytes, newBytes, next, why);
        }
    }

    public static StoredBackups unknown(String problem) {
        return new StoredBackups(List.of(), false, problem);
    }
}
