package io.coffer.common.backup;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The times at which the backups of a location last passed a verification. They only inform people, so they need no lease. */
record VerificationNotes(SealedTarget target) {
    private static final String DIRECTORY = "verified";

    void put(String id, Instant time) throws IOException {
        target.put(
                name(id),
                ByteBuffer.allocate(Long.BYTES).putLong(time.toEpochMilli()).array());
    }

    /** The times by the ids of backups. */
    Map<String, Instant> all() throws IOException {
        Map<String, Instant> times = new HashMap<>();
        for (String id : target.list(DIRECTORY)) {
            try {
                times.put(
                        id,
                        Instant.ofEpochMilli(
                                ByteBuffer.wrap(target.get(name(id))).getLong()));
            } catch (DamagedException e) {
                // The backup counts as not verified.
            }
        }
        return times;
    }

    void forget(Collection<String> ids) throws IOException {
        List<String> names = target.list(DIRECTORY).stream()
                .filter(ids::contains)
                .map(VerificationNotes::name)
                .toList();
        if (!names.isEmpty()) {
            target.delete(names);
        }
    }

    private static String name(String id) {
        return DIRECTORY + '/' + id;
    }
}
