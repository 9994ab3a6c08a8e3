package io.coffer.common.metadata.object;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.proto.metadata.ValueMessages;

/**
 * A run of bytes inside an extent.
 *
 * @param owner the bucket group that keeps the extent's reference count: the one that first committed it
 * @param extentLength bytes of the whole extent
 * @param offset of the first byte inside the extent
 * @param length bytes, at least 1
 * @param seal of the extent; an encrypted one is longer than the bytes in it, whose tags follow them
 */
public record ExtentSlice(
        ExtentId extent, VolumeId volume, GroupId owner, long extentLength, long offset, long length, Seal seal) {
    public ExtentSlice {
        if (offset < 0 || length < 1 || offset > extentLength - length) {
            throw new IllegalArgumentException("slice " + offset + "+" + length + " of " + extentLength);
        }
    }

    /** Bytes that aren't encrypted. */
    public ExtentSlice(ExtentId extent, VolumeId volume, GroupId owner, long extentLength, long offset, long length) {
        this(extent, volume, owner, extentLength, offset, length, Seal.NONE);
    }

    public ExtentSlice withSeal(Seal now) {
        return new ExtentSlice(extent, volume, owner, extentLength, offset, length, now);
    }

    /** The part of this slice that starts {@code skip} bytes in and has {@code take} bytes. */
    public ExtentSlice cut(long skip, long take) {
        return new ExtentSlice(extent, volume, owner, extentLength, offset + skip, take, seal);
    }

    public ValueMessages.ExtentSlice toMessage() {
        ValueMessages.ExtentSlice.Builder m = ValueMessages.ExtentSlice.newBuilder()
                .setExtent(IdCodec.encode(extent))
                .setVolume(volume.value())
                .setOwner(owner.value())
                .setExtentLength(extentLength);
        if (offset != 0 || length != extentLength) {
            m.setOffset(offset).setLength(length);
        }
        if (!seal.isNone()) {
            m.setSeal(Messages.wrap(seal.bytes()));
        }
        return m.build();
    }

    public static ExtentSlice fromMessage(ValueMessages.ExtentSlice m) {
        return new ExtentSlice(
                IdCodec.extent(m.getExtent()),
                new VolumeId(m.getVolume()),
                new GroupId(m.getOwner()),
                m.getExtentLength(),
                m.getOffset(),
                m.getLength() == 0 ? m.getExtentLength() : m.getLength(),
                Seal.fromMessage(m.getSeal()));
    }
}
