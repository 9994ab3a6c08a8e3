package io.coffer.common.id;

import java.util.random.RandomGenerator;

/** The id of one client request to a metadata group. A repeated command with the same id gets the original response. */
public record RequestId(long high, long low) implements Comparable<RequestId> {
    /** A new id born at {@code millis} (since 1970). */
    public static RequestId create(long millis, RandomGenerator random) {
        return new RequestId(TimeOrderedId.high(millis, random.nextLong()), random.nextLong());
    }

    /** Milliseconds since 1970 at which the id was made. */
    public long birthMillis() {
        return TimeOrderedId.birthMillis(high);
    }

    @Override
    public int compareTo(RequestId other) {
        return TimeOrderedId.compare(high, low, other.high, other.low);
    }

    @Override
    public String toString() {
        return TimeOrderedId.hex(high, low);
    }
}
