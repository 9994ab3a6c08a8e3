package io.coffer.common.id;

import java.time.Duration;
import java.util.random.RandomGenerator;

/** An immutable run of one object's bytes. The id carries its birth time, so that a commit that names too old an extent can be refused. */
public record ExtentId(long high, long low) implements Comparable<ExtentId> {
    /**
     * The age from which an extent can't be committed. A younger extent that no metadata refer to may belong to an
     * upload in progress.
     */
    public static final Duration COMMIT_LIMIT = Duration.ofHours(24);

    /** A new id born at {@code millis} (since 1970). */
    public static ExtentId create(long millis, RandomGenerator random) {
        return new ExtentId(TimeOrderedId.high(millis, random.nextLong()), random.nextLong());
    }

    /**
     * Returns the greatest id born before {@code millis}, which must be positive. A listing that starts after this id
     * begins at that time.
     */
    public static ExtentId lastBefore(long millis) {
        return new ExtentId(TimeOrderedId.high(millis, 0) - 1, -1);
    }

    /**
     * Parses the text form.
     *
     * @throws IllegalArgumentException if it isn't 32 lower-case hex digits
     */
    public static ExtentId parse(String text) {
        long[] words = TimeOrderedId.parse(text);
        return new ExtentId(words[0], words[1]);
    }

    /**
     * A new id for the coded extent that replaces this stand-in. It keeps {@link #low}, by which a restore finds it on the disks. It is born at
     * {@code millis}, or a millisecond after this one if that is later, so the two always differ.
     */
    public ExtentId successor(long millis, RandomGenerator random) {
        return new ExtentId(TimeOrderedId.high(Math.max(millis, birthMillis() + 1), random.nextLong()), low);
    }

    /** Whether {@link #successor} of {@code standIn} can have made this id. */
    public boolean succeeds(ExtentId standIn) {
        return low == standIn.low && birthMillis() > standIn.birthMillis();
    }

    /** Milliseconds since 1970 at which the id was made. */
    public long birthMillis() {
        return TimeOrderedId.birthMillis(high);
    }

    @Override
    public int compareTo(ExtentId other) {
        return TimeOrderedId.compare(high, low, other.high, other.low);
    }

    @Override
    public String toString() {
        return TimeOrderedId.hex(high, low);
    }
}
