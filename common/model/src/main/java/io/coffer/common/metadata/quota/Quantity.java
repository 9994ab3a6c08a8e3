package io.coffer.common.metadata.quota;

import io.coffer.proto.metadata.QuotaMessages;

/**
 * Bytes, objects and metadata entries, as quotas count them. Each operation treats the three separately.
 *
 * @param entries versions, delete markers, uploads and surplus parts; 0 in records of usage, and before cluster version 7
 * @param keptBytes the part of the bytes in use that recovery windows keep. It is only shown, so sums and differences carry it, but no limit, need or grant
 */
public record Quantity(long bytes, long objects, long entries, long keptBytes) {
    public static final Quantity ZERO = new Quantity(0, 0);

    public Quantity(long bytes, long objects) {
        this(bytes, objects, 0);
    }

    public Quantity(long bytes, long objects, long entries) {
        this(bytes, objects, entries, 0);
    }

    public Quantity withEntries(long count) {
        return new Quantity(bytes, objects, count, keptBytes);
    }

    public Quantity plus(Quantity other) {
        return new Quantity(
                bytes + other.bytes, objects + other.objects, entries + other.entries, keptBytes + other.keptBytes);
    }

    public Quantity minus(Quantity other) {
        return new Quantity(
                bytes - other.bytes, objects - other.objects, entries - other.entries, keptBytes - other.keptBytes);
    }

    public Quantity atLeast(Quantity other) {
        return new Quantity(
                Math.max(bytes, other.bytes), Math.max(objects, other.objects), Math.max(entries, other.entries));
    }

    /** The part of this that lies above the other; never negative. */
    public Quantity above(Quantity other) {
        return minus(other).atLeast(ZERO);
    }

    /** Whether this much room suffices. Negative room suffices for a need of zero. */
    public boolean covers(Quantity need) {
        return need.bytes <= Math.max(0, bytes)
                && need.objects <= Math.max(0, objects)
                && need.entries <= Math.max(0, entries);
    }

    public QuotaMessages.Quantity toMessage() {
        return QuotaMessages.Quantity.newBuilder()
                .setBytes(bytes)
                .setObjects(objects)
                .setEntries(entries)
                .setKeptBytes(keptBytes)
                .build();
    }

    public static Quantity fromMessage(QuotaMessages.Quantity m) {
        return new Quantity(m.getBytes(), m.getObjects(), m.getEntries(), m.getKeptBytes());
    }
}
