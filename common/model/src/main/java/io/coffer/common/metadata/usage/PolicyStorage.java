package io.coffer.common.metadata.usage;

import com.google.protobuf.ByteString;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.proto.metadata.UsageMessages;
import java.math.BigInteger;

/**
 * The sum of all changes of size under one protection policy. Changes can be added in any order, and a constant size needs no update.
 *
 * @param offset the sum of each change's bytes multiplied by its hour
 * @param keptOffset the same for its kept bytes
 */
public record PolicyStorage(String policy, Quantity size, BigInteger offset, BigInteger keptOffset) {
    static PolicyStorage ofChange(String policy, Quantity change, int hour) {
        return new PolicyStorage(policy, change, times(change.bytes(), hour), times(change.keptBytes(), hour));
    }

    PolicyStorage plus(PolicyStorage other) {
        return new PolicyStorage(
                policy, size.plus(other.size), offset.add(other.offset), keptOffset.add(other.keptOffset));
    }

    /** The byte-hours before an hour that is later than all changes. */
    public BigInteger byteHoursBefore(int hour) {
        return times(size.bytes(), hour).subtract(offset);
    }

    BigInteger keptByteHoursBefore(int hour) {
        return times(size.keptBytes(), hour).subtract(keptOffset);
    }

    private static BigInteger times(long bytes, int hour) {
        return BigInteger.valueOf(bytes).multiply(BigInteger.valueOf(hour));
    }

    UsageMessages.PolicyStorage toMessage() {
        return UsageMessages.PolicyStorage.newBuilder()
                .setPolicy(policy)
                .setSize(size.toMessage())
                .setOffset(ByteString.copyFrom(offset.toByteArray()))
                .setKeptOffset(
                        keptOffset.signum() == 0 ? ByteString.EMPTY : ByteString.copyFrom(keptOffset.toByteArray()))
                .build();
    }

    static PolicyStorage fromMessage(UsageMessages.PolicyStorage m) {
        return new PolicyStorage(
                m.getPolicy(),
                Quantity.fromMessage(m.getSize()),
                new BigInteger(m.getOffset().toByteArray()),
                m.getKeptOffset().isEmpty()
                        ? BigInteger.ZERO
                        : new BigInteger(m.getKeptOffset().toByteArray()));
    }
}
