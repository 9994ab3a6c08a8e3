package io.coffer.common.codec;

import com.google.protobuf.ByteString;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.proto.metadata.ValueMessages.Id128;
import java.nio.ByteBuffer;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * The types that a field holds directly: numbers, texts, bytes and identifiers. The conversions are enum constants,
 * because linking a lambda for each would slow down the first use.
 */
enum PlainConversion implements FieldConversion {
    BOOLEAN(Boolean.class, Boolean.class),
    INT(Integer.class, Integer.class),
    LONG(Long.class, Long.class),
    STRING(String.class, String.class),
    BYTES(ByteBuffer.class, ByteString.class),
    ACCOUNT(AccountId.class, Long.class),
    BUCKET(BucketId.class, Long.class),
    PARTITION(PartitionId.class, Long.class),
    VOLUME(VolumeId.class, Long.class),
    GROUP(GroupId.class, Integer.class),
    EXTENT(ExtentId.class, Id128.class),
    UPLOAD(UploadId.class, Id128.class),
    NODE(NodeId.class, Id128.class),
    DISK(DiskId.class, Id128.class),
    DISK_CLASS(DiskClass.class, String.class),
    CLUSTER(ClusterId.class, Id128.class),
    OTHER_ID(UUID.class, Id128.class);

    private final Class<?> valueType;
    private final Class<?> fieldType;

    PlainConversion(Class<?> valueType, Class<?> fieldType) {
        this.valueType = valueType;
        this.fieldType = fieldType;
    }

    /**
     * Finds the conversion between two types. Primitive types must be passed as their wrappers, such as {@code Long}
     * for {@code long}.
     */
    static @Nullable PlainConversion find(Class<?> valueType, Class<?> fieldType) {
        for (PlainConversion conversion : values()) {
            if (conversion.valueType == valueType && conversion.fieldType == fieldType) {
                return conversion;
            }
        }
        return null;
    }

    @Override
    public Object encode(Object value) {
        return switch (this) {
            case BOOLEAN, INT, LONG, STRING -> value;
            case BYTES -> Messages.wrap((ByteBuffer) value);
            case ACCOUNT -> IdCodec.encode((AccountId) value);
            case BUCKET -> ((BucketId) value).value();
            case PARTITION -> ((PartitionId) value).value();
            case VOLUME -> ((VolumeId) value).value();
            case GROUP -> ((GroupId) value).value();
            case EXTENT -> IdCodec.encode((ExtentId) value);
            case UPLOAD -> IdCodec.encode((UploadId) value);
            case NODE -> IdCodec.encode((NodeId) value);
            case DISK -> IdCodec.encode((DiskId) value);
            case DISK_CLASS -> ((DiskClass) value).stored();
            case CLUSTER -> IdCodec.encode((ClusterId) value);
            case OTHER_ID -> IdCodec.encode((UUID) value);
        };
    }

    @Override
    public Object decode(Object field) {
        return switch (this) {
            case BOOLEAN, INT, LONG, STRING -> field;
            case BYTES -> ((ByteString) field).asReadOnlyByteBuffer();
            case ACCOUNT -> IdCodec.account((Long) field);
            case BUCKET -> new BucketId((Long) field);
            case PARTITION -> new PartitionId((Long) field);
            case VOLUME -> new VolumeId((Long) field);
            case GROUP -> new GroupId((Integer) field);
            case EXTENT -> IdCodec.extent((Id128) field);
            case UPLOAD -> IdCodec.upload((Id128) field);
            case NODE -> IdCodec.node((Id128) field);
            case DISK -> IdCodec.disk((Id128) field);
            case DISK_CLASS -> DiskClass.fromStored((String) field);
            case CLUSTER -> IdCodec.cluster((Id128) field);
            case OTHER_ID -> IdCodec.uuid((Id128) field);
        };
    }
}
