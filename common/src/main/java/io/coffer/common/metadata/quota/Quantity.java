package io.coffer.common.metadata.quota;

import io.coffer.proto.metadata.QuotaMessages;

/** Bytes and objects, as quotas count them. Each operation treats the two separately. */
public record Quantity(long bytes, long objects) {
    public static final Quantity ZERO = new Quantity(0, 0);

    public Quantity plus(Quantity other) {
        return new Quantity(bytes + other.bytes, objects + other.objects);
    }

    public Quantity minus(Quantity other) {
        return new Quantity(bytes - other.bytes, objects - other.objects);
    }

    public Quantity atLeast(Quantity other) {
        return new Quantity(Math.max(bytes, other.bytes), Math.max(objects, other.objects));
    }

    /** The part of this that lies above the other; never negative. */
    public Quantity above(Quantity other) {
        return minus(other).atLeast(ZERO);
    }

    /** Whether this much room suffices. Negative room suffices for a need of zero. */
    public boolean covers(Quantity need) {
        return need.bytes <= Math.max(0, bytes) && need.objects <= Math.max(0, objects);
    }

    public QuotaMessages.Quantity toMessage() {
        return QuotaMessages.Quantity.newBuilder()
                .setBytes(bytes)
                .setObjects(objects)
                .build();
    }

    public static Quantity fromMessage(QuotaMessages.Quantity m) {
        return new Quantity(m.getBytes(), m.getObjects());
    }
}
