package io.coffer.common.codec;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.id.UploadId;
import io.coffer.proto.metadata.ValueMessages.Id128;
import java.util.UUID;

/** Converts identifiers to fields of protobuf messages and back. */
public final class IdCodec {
    private static final int ACCOUNT_DIGITS = 12;

    private IdCodec() {}

    public static long encode(AccountId account) {
        return Long.parseLong(account.value());
    }

    public static AccountId account(long number) {
        String digits = Long.toUnsignedString(number);
        return new AccountId("0".repeat(Math.max(0, ACCOUNT_DIGITS - digits.length())) + digits);
    }

    public static Id128 encode(ExtentId id) {
        return id128(id.high(), id.low());
    }

    public static ExtentId extent(Id128 id) {
        return new ExtentId(id.getHigh(), id.getLow());
    }

    public static Id128 encode(UploadId id) {
        return id128(id.high(), id.low());
    }

    public static UploadId upload(Id128 id) {
        return new UploadId(id.getHigh(), id.getLow());
    }

    public static Id128 encode(RequestId id) {
        return id128(id.high(), id.low());
    }

    public static RequestId request(Id128 id) {
        return new RequestId(id.getHigh(), id.getLow());
    }

    public static Id128 encode(NodeId node) {
        return encode(node.value());
    }

    public static Id128 encode(UUID id) {
        return id128(id.getMostSignificantBits(), id.getLeastSignificantBits());
    }

    public static UUID uuid(Id128 id) {
        return new UUID(id.getHigh(), id.getLow());
    }

    public static NodeId node(Id128 m) {
        return new NodeId(uuid(m));
    }

    public static Id128 encode(DiskId id) {
        return encode(id.value());
    }

    public static DiskId disk(Id128 id) {
        return new DiskId(uuid(id));
    }

    public static Id128 encode(ClusterId id) {
        return encode(id.value());
    }

    public static ClusterId cluster(Id128 id) {
        return new ClusterId(uuid(id));
    }

    private static Id128 id128(long high, long low) {
        return Id128.newBuilder().setHigh(high).setLow(low).build();
    }
}
