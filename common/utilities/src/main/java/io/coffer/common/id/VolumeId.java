package io.coffer.common.id;

/** A placement group: a protection scheme and its ordered members. */
public record VolumeId(long value) implements Comparable<VolumeId> {
    private static final int TIER_BITS = 60;
    private static final long TIER_MARK = 4;

    public VolumeId {
        if (value <= 0) {
            throw new IllegalArgumentException("VolumeId must be positive: " + value);
        }
    }

    /** The id of a storage class, which is also the volume of the extents in its remote tier. No volume of a map gets so high an id. */
    public static VolumeId ofTier(long random) {
        return new VolumeId((TIER_MARK << TIER_BITS) | (random >>> (Long.SIZE - TIER_BITS)));
    }

    public boolean isTier() {
        return value >>> TIER_BITS == TIER_MARK;
    }

    @Override
    public int compareTo(VolumeId other) {
        return Long.compare(value, other.value);
    }
}
