package io.coffer.common.metadata.quota;

import io.coffer.proto.metadata.QuotaMessages;

/**
 * One bucket group's part of a quota.
 *
 * @param used the amount that the group's partitions use of the quota
 * @param room the amount by which they may still grow. Deletions add no room; the ledger learns of them through a
 *     recall
 * @param received the total of all grants that have arrived
 */
public record Allowance(Quantity used, Quantity room, Quantity received) {
    public static final Allowance NONE = new Allowance(Quantity.ZERO, Quantity.ZERO, Quantity.ZERO);

    public QuotaMessages.Allowance toMessage() {
        return QuotaMessages.Allowance.newBuilder()
                .setUsed(used.toMessage())
                .setRoom(room.toMessage())
                .setReceived(received.toMessage())
                .build();
    }

    public static Allowance fromMessage(QuotaMessages.Allowance m) {
        return new Allowance(
                Quantity.fromMessage(m.getUsed()),
                Quantity.fromMessage(m.getRoom()),
                Quantity.fromMessage(m.getReceived()));
    }
}
