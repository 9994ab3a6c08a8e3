package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;

/** A contiguous run of an object's bytes. */
public sealed interface DataRun {
    /** Bytes in the run. */
    long length();

    /**
     * Bytes that are stored in the metadata. Encrypted bytes are included in full with their tags, because a part of
     * them cannot be decrypted.
     *
     * @param bytes the stored bytes. The run is {@code size} of them from {@code offset}, which is all of them unless
     *     they are encrypted
     */
    record InlineRun(ByteBuffer bytes, int offset, int size, Seal seal) implements DataRun {
        public InlineRun {
            bytes = bytes.asReadOnlyBuffer();
            if (offset < 0 || size < 0 || offset > bytes.remaining() - size) {
                throw new IllegalArgumentException("bytes " + offset + "+" + size + " of " + bytes.remaining());
            }
            if (seal.isNone() && size != bytes.remaining()) {
                throw new IllegalArgumentException("a part of bytes that can be cut");
            }
        }

        public InlineRun(ByteBuffer bytes) {
            this(bytes, 0, bytes.remaining(), Seal.NONE);
        }

        /** A range of the run. Encrypted bytes stay whole, because they are decrypted together. */
        public InlineRun cut(int skip, int length) {
            return seal.isNone()
                    ? new InlineRun(bytes.slice(bytes.position() + skip, length))
                    : new InlineRun(bytes, offset + skip, length, seal);
        }

        @Override
        public long length() {
            return size;
        }
    }

    /** Bytes in an extent. */
    record ExtentRun(ExtentSlice slice) implements DataRun {
        @Override
        public long length() {
            return slice.length();
        }
    }

    default ValueMessages.DataRun toMessage() {
        ValueMessages.DataRun.Builder m = ValueMessages.DataRun.newBuilder();
        return switch (this) {
            case InlineRun(ByteBuffer bytes, int offset, int size, Seal seal) -> {
                if (seal.isNone()) {
                    yield m.setInline(Messages.wrap(bytes)).build();
                }
                yield m.setInline(Messages.wrap(bytes))
                        .setInlineSeal(Messages.wrap(seal.bytes()))
                        .setInlineOffset(offset)
                        .setInlineLength(size)
                        .build();
            }
            case ExtentRun(ExtentSlice slice) -> m.setExtent(slice.toMessage()).build();
        };
    }

    static DataRun fromMessage(ValueMessages.DataRun m) {
        return switch (m.getRunCase()) {
            case INLINE -> {
                ByteBuffer bytes = m.getInline().asReadOnlyByteBuffer();
                yield m.getInlineSeal().isEmpty()
                        ? new InlineRun(bytes)
                        : new InlineRun(
                                bytes, m.getInlineOffset(), m.getInlineLength(), Seal.fromMessage(m.getInlineSeal()));
            }
            case EXTENT -> new ExtentRun(ExtentSlice.fromMessage(m.getExtent()));
            case RUN_NOT_SET -> throw new IllegalArgumentException("an empty run");
        };
    }
}
