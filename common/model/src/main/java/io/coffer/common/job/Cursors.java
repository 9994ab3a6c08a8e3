package io.coffer.common.job;

import io.coffer.common.id.GroupId;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Loads and stores the cursors of one job, for the groups that this process leads. Used by the job's thread. */
final class Cursors {
    private static final Logger LOG = LoggerFactory.getLogger(Cursors.class);

    /**
     * The interval at which cursors are stored, and so the most work that the next leader repeats. A shorter pass
     * stores nothing.
     */
    static final Duration STORE_EVERY = Duration.ofSeconds(30);

    private final JobKind kind;
    private final Resumable scan;

    /** The stored cursor of each group that is led from here. */
    private final Map<GroupId, String> stored = new HashMap<>();

    private long storedNanos;

    Cursors(JobKind kind, Resumable scan) {
        this.kind = kind;
        this.scan = scan;
    }

    /** Loads the cursors of newly led groups. Returns whether one of them has an unfinished scan. */
    boolean takeOver(JobStore<?> store, List<GroupId> led) throws Exception {
        stored.keySet().retainAll(led);
        boolean resumed = false;
        for (GroupId group : led) {
            if (!stored.containsKey(group)) {
                String cursor = store.cursor(kind, group);
                stored.put(group, cursor);
                resumed |= !cursor.isEmpty() && resume(group, cursor);
            }
        }
        return resumed;
    }

    private boolean resume(GroupId group, String cursor) {
        try {
            scan.resume(group, cursor);
            return true;
        } catch (IllegalArgumentException e) {
            LOG.warn("job {} starts from the beginning, because its cursor is malformed", kind.label(), e);
            return false;
        }
    }

    void passBegins(long nowNanos) {
        storedNanos = nowNanos;
    }

    /** Stores the changed cursors at a bounded rate, and at the end of a pass. */
    void afterStep(JobStore<?> store, List<GroupId> led, boolean done, long nowNanos) throws Exception {
        if (!done && nowNanos - storedNanos < STORE_EVERY.toNanos()) {
            return;
        }
        storedNanos = nowNanos;
        // The cursor of a group that was lost during the step belongs to its new leader.
        stored.keySet().retainAll(led);
        for (Map.Entry<GroupId, String> entry : stored.entrySet()) {
            String cursor = scan.cursor(entry.getKey());
            if (!cursor.equals(entry.getValue())) {
                store.store(kind, entry.getKey(), cursor);
                entry.setValue(cursor);
            }
        }
    }
}
