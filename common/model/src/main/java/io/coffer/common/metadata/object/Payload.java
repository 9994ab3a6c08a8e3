package io.coffer.common.metadata.object;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;
import java.util.List;

/** The content of an object or part in the command that commits it. */
public sealed interface Payload {
    /**
     * The bytes themselves; small.
     *
     * @param seal the seal of encrypted bytes, which are followed by their tags
     */
    record Inline(ByteBuffer bytes, Seal seal) implements Payload {
        public Inline {
            bytes = bytes.asReadOnlyBuffer();
        }

        public Inline(ByteBuffer bytes) {
            this(bytes, Seal.NONE);
        }
    }

    /** Extents that the writer has made durable and that nothing references yet. */
    record Extents(List<ExtentSlice> slices) implements Payload {
        public Extents {
            slices = List.copyOf(slices);
        }
    }

    /**
     * The bytes, or a range of the bytes, of a version that exists: its extents are referenced once more and nothing is
     * copied (inlined bytes are, inside the group). Refused with {@link Refusal#SOURCE_CHANGED} if that version is gone.
     *
     * @param offset the start of the range
     * @param length the length of the range, which is the whole version if {@code offset} is 0 and this is its size
     */
    record Shared(PartitionRef partition, String key, io.coffer.common.id.VersionId version, long offset, long length)
            implements Payload {}

    /** A completed upload's parts; only {@code CompleteUpload} and {@code PutReplica} assemble them. */
    record Assembled(UploadId upload, int parts) implements Payload {}

    default ValueMessages.Payload toMessage() {
        ValueMessages.Payload.Builder m = ValueMessages.Payload.newBuilder();
        switch (this) {
            case Inline(ByteBuffer bytes, Seal seal) -> {
                m.setInline(Messages.wrap(bytes));
                if (!seal.isNone()) {
                    m.setInlineSeal(Messages.wrap(seal.bytes()));
                }
            }
            case Extents(List<ExtentSlice> slices) ->
                m.setExtents(ValueMessages.Payload.Extents.newBuilder()
                        .addAllSlices(Messages.map(slices, ExtentSlice::toMessage)));
            case Shared shared ->
                m.setShared(ValueMessages.Payload.Shared.newBuilder()
                        .setPartition(shared.partition().toMessage())
                        .setKey(shared.key())
                        .setVersion(shared.version().sequence())
                        .setOffset(shared.offset())
                        .setLength(shared.length()));
            case Assembled(UploadId upload, int parts) ->
                m.setAssembled(ValueMessages.Payload.Assembled.newBuilder()
                        .setUpload(IdCodec.encode(upload))
                        .setParts(parts));
        }
        return m.build();
    }

    static Payload fromMessage(ValueMessages.Payload m) {
        return switch (m.getPayloadCase()) {
            case INLINE -> new Inline(m.getInline().asReadOnlyByteBuffer(), Seal.fromMessage(m.getInlineSeal()));
            case EXTENTS -> new Extents(Messages.map(m.getExtents().getSlicesList(), ExtentSlice::fromMessage));
            case SHARED -> {
                ValueMessages.Payload.Shared shared = m.getShared();
                yield new Shared(
                        PartitionRef.fromMessage(shared.getPartition()),
                        shared.getKey(),
                        new VersionId(shared.getVersion()),
                        shared.getOffset(),
                        shared.getLength());
            }
            case ASSEMBLED ->
                new Assembled(
                        IdCodec.upload(m.getAssembled().getUpload()),
                        m.getAssembled().getParts());
            case PAYLOAD_NOT_SET -> throw new IllegalArgumentException("an empty payload");
        };
    }
}
