package io.coffer.deploy.mount;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** A set of byte positions, kept as ranges that neither overlap nor touch. Each range excludes its end. Not thread-safe. */
final class Ranges {
    /** Consecutive positions. */
    record Range(long start, long end) {}

    private final TreeMap<Long, Long> ends = new TreeMap<>();

    void add(long start, long end) {
        Map.Entry<Long, Long> before = ends.floorEntry(start);
        long first = before != null && before.getValue() >= start ? before.getKey() : start;
        NavigableMap<Long, Long> merged = ends.subMap(first, true, end, true);
        long last = merged.isEmpty() ? end : Math.max(end, merged.lastEntry().getValue());
        merged.clear();
        ends.put(first, last);
    }

    void truncate(long size) {
        ends.tailMap(size, true).clear();
        if (!ends.isEmpty() && ends.lastEntry().getValue() > size) {
            ends.put(ends.lastKey(), size);
        }
    }

    boolean covers(long start, long end) {
        Map.Entry<Long, Long> before = ends.floorEntry(start);
        return before != null && before.getValue() >= end;
    }

    boolean overlaps(long start, long end) {
        Map.Entry<Long, Long> last = ends.lowerEntry(end);
        return last != null && last.getValue() > start;
    }

    /** The parts of a range that are not in the set; none if its end is before its start. */
    List<Range> gaps(long start, long end) {
        List<Range> gaps = new ArrayList<>();
        Map.Entry<Long, Long> before = ends.floorEntry(start);
        long at = before == null ? start : Math.max(start, before.getValue());
        while (at < end) {
            Map.Entry<Long, Long> next = ends.higherEntry(at);
            gaps.add(new Range(at, next == null ? end : Math.min(end, next.getKey())));
            at = next == null ? end : next.getValue();
        }
        return gaps;
    }
}
