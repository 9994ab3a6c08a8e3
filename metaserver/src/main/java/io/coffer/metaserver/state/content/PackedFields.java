package io.coffer.metaserver.state.content;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.proto.metadata.RowMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.util.Base64;
import java.util.HexFormat;

/** Converts the fields that rows of versions, parts and uploads keep as raw bytes: ETags, checksums and attributes. */
public final class PackedFields {
    private static final HexFormat HEX = HexFormat.of();

    private PackedFields() {}

    public static ByteString hex(String digits) {
        return UnsafeByteOperations.unsafeWrap(HEX.parseHex(digits));
    }

    public static String hex(ByteString bytes) {
        return HEX.formatHex(bytes.toByteArray());
    }

    public static ObjectAttributes decodeAttributes(ByteString bytes) {
        try {
            return ObjectAttributes.fromMessage(ValueMessages.Attributes.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("not attributes", e);
        }
    }

    public static RowMessages.RawChecksum encodeChecksum(StoredChecksum checksum) {
        return RowMessages.RawChecksum.newBuilder()
                .setAlgorithm(StoredChecksum.algorithmToMessage(checksum.algorithm()))
                .setType(StoredChecksum.Type.toMessage(checksum.type()))
                .setValue(UnsafeByteOperations.unsafeWrap(Base64.getDecoder().decode(checksum.value())))
                .build();
    }

    public static StoredChecksum decodeChecksum(RowMessages.RawChecksum row) {
        ChecksumAlgorithm algorithm = StoredChecksum.algorithmFromMessage(row.getAlgorithm());
        StoredChecksum.Type type = StoredChecksum.Type.fromMessage(row.getType());
        if (algorithm == null || type == null) {
            throw new IllegalArgumentException("a checksum without algorithm or type");
        }
        return new StoredChecksum(
                algorithm,
                type,
                Base64.getEncoder().encodeToString(row.getValue().toByteArray()));
    }
}
