package io.coffer.common.id;

/** The permanent id of a bucket. The system group assigns ids in ascending order and never reuses them. */
public record BucketId(long value) implements Comparable<BucketId> {
    public BucketId {
        if (value <= 0) {
            throw new IllegalArgumentException("bucket id must be positive: " + value);
        }
    }

    @Override
    public int compareTo(BucketId other) {
        return Long.compare(value, other.value);
    }
}
