package io.coffer.gateway.feature.event;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.cache.Caches;
import io.coffer.gateway.store.change.Turn;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Remembers between turns how far each shard has come. A cursor stays behind its slowest shard, so without these marks the next turn would repeat the
 * messages of the others. A lost mark costs only that repetition. Thread-safe.
 */
final class ShardMarks {

    private final Map<Log, Kept> kept = Caches.of(HeapShare.EVENT_MARKS.bytes(), 500);

    /** The last entry that a shard has delivered. */
    record Mark(long number, long tick) {
        /** The tick tells a new log with the same numbers apart. */
        boolean covers(long otherNumber, long otherTick) {
            return otherNumber <= number && otherTick <= tick;
        }
    }

    private record Log(GroupId group, BucketId bucket, String consumer) {
        Log(Turn turn) {
            this(turn.group(), turn.bucket(), turn.consumer());
        }
    }

    private record Kept(long position, int failures, Map<Integer, Mark> marks) {}

    /** The marks by their shards. They are void after a turn of another gateway, which may have repeated an earlier event of a key. */
    Map<Integer, Mark> take(Turn turn, ChangeCursor cursor) {
        Kept last = kept.remove(new Log(turn));
        return new ConcurrentHashMap<>(
                last != null && last.position() == cursor.position() && last.failures() == cursor.failures()
                        ? last.marks()
                        : Map.of());
    }

    void keep(Turn turn, ChangeCursor cursor, Map<Integer, Mark> marks) {
        if (marks.values().stream().anyMatch(mark -> mark.number() > cursor.position())) {
            kept.put(new Log(turn), new Kept(cursor.position(), cursor.failures(), Map.copyOf(marks)));
        }
    }
}
