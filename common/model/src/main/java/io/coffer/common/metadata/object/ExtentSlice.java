package io.coffer.common.metadata.object;

import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * A run of bytes inside an extent.
 *
 * @param owner the bucket group that first committed the extent and keeps its reference count
 * @param extentLength the length of the whole extent
 * @param offset the position of the first byte in the extent
 * @param length the number of bytes, at least 1
 * @param seal the extent's seal; an encrypted extent is longer than its data, because tags follow them
 * @param standsInFor for a temporarily replicated extent, the kind of volume to encode it into; otherwise null
 * @param plainLength for a compressed extent, its uncompressed length, to which {@code offset} and {@code length} refer; otherwise 0
 * @param packing set if {@code extent} is a pack. The other lengths, the offset and the seal then describe the small extent that lies in it
 */
public record ExtentSlice(
        ExtentId extent,
        VolumeId volume,
        GroupId owner,
        long extentLength,
        long offset,
        long length,
        Seal seal,
        @Nullable VolumeKind standsInFor,
        long plainLength,
        @Nullable Packing packing) {
    public ExtentSlice {
        if (plainLength < 0 || plainLength > ChunkDescriptor.MAX_WRITTEN_LENGTH) {
            throw new IllegalArgumentException("a compressed extent of " + plainLength + " bytes");
        }
        long whole = plainLength == 0 ? extentLength : plainLength;
        if (offset < 0 || length < 1 || offset > whole - length) {
            throw new IllegalArgumentException("slice " + offset + "+" + length + " of " + whole);
        }
    }

    /** Creates a slice of an extent that is neither temporarily replicated nor compressed. */
    public ExtentSlice(
            ExtentId extent, VolumeId volume, GroupId owner, long extentLength, long offset, long length, Seal seal) {
        this(extent, volume, owner, extentLength, offset, length, seal, null, 0, null);
    }

    /** Creates a slice of an unencrypted extent. */
    public ExtentSlice(ExtentId extent, VolumeId volume, GroupId owner, long extentLength, long offset, long length) {
        this(extent, volume, owner, extentLength, offset, length, Seal.NONE);
    }

    public ExtentSlice withSeal(Seal now) {
        return new ExtentSlice(
                extent, volume, owner, extentLength, offset, length, now, standsInFor, plainLength, packing);
    }

    /** The same bytes, marked as copies that are to be coded into a volume of this kind. */
    public ExtentSlice asStandInFor(VolumeKind kind) {
        return new ExtentSlice(extent, volume, owner, extentLength, offset, length, seal, kind, plainLength, packing);
    }

    /** Returns the same bytes in the coded extent that has replaced this temporarily replicated one. */
    public ExtentSlice codedAs(ExtentId coded, VolumeId codedVolume) {
        return new ExtentSlice(
                coded, codedVolume, owner, extentLength, offset, length, seal, null, plainLength, packing);
    }

    /** All plain bytes of this extent, which holds so many of them in compressed form. */
    public ExtentSlice asCompressed(long plainBytes) {
        return new ExtentSlice(
                extent, volume, owner, extentLength, 0, plainBytes, seal, standsInFor, plainBytes, packing);
    }

    /**
     * The same bytes in another place, which {@code successor} covers as {@link #stored} does. Plaintext gets its derived seal if the successor
     * has the length of its encrypted copy.
     */
    public ExtentSlice movedTo(ExtentSlice successor) {
        boolean encrypts = seal.isNone() && successor.extentLength == encryptedLength();
        return new ExtentSlice(
                successor.extent,
                successor.volume,
                owner,
                encrypts ? successor.extentLength : extentLength,
                offset,
                length,
                encrypts ? Seal.derived(origin(), extentLength) : seal,
                null,
                plainLength,
                successor.packing);
    }

    /** The stored length of these bytes once they are encrypted, if they are not yet. */
    public long encryptedLength() {
        return seal.isNone() ? SealedLayout.sealedLength(extentLength) : extentLength;
    }

    /** All bytes of the extent as they are stored, without regard to encryption and compression. It is equal for all slices of an extent. */
    public ExtentSlice stored() {
        return new ExtentSlice(
                extent, volume, owner, extentLength, 0, extentLength, Seal.NONE, standsInFor, 0, packing);
    }

    /** The length of the extent on the disks, which for packed bytes is the whole pack. */
    public long lengthOnDisks() {
        return packing == null ? extentLength : packing.packLength();
    }

    /** The position of the stored bytes in the extent on the disks. */
    public int packStart() {
        return packing == null ? 0 : packing.start();
    }

    /** Identifies the stored bytes together with their length. It stays the same when they are coded, converted or packed. */
    public long origin() {
        return packing == null ? extent.low() : packing.origin();
    }

    public boolean isCompressed() {
        return plainLength != 0;
    }

    /** The part of this slice that starts {@code skip} bytes in and has {@code take} bytes. */
    public ExtentSlice cut(long skip, long take) {
        return new ExtentSlice(
                extent, volume, owner, extentLength, offset + skip, take, seal, standsInFor, plainLength, packing);
    }

    public ValueMessages.ExtentSlice toMessage() {
        ValueMessages.ExtentSlice.Builder m = ValueMessages.ExtentSlice.newBuilder()
                .setExtent(IdCodec.encode(extent))
                .setVolume(volume.value())
                .setOwner(owner.value())
                .setExtentLength(extentLength)
                .setPlainLength(plainLength);
        if (offset != 0 || length != extentLength || isCompressed()) {
            m.setOffset(offset).setLength(length);
        }
        if (!seal.isNone()) {
            m.setSeal(Messages.wrap(seal.bytes()));
        }
        if (standsInFor != null) {
            m.setStandsInFor(standsInFor.toString());
        }
        if (packing != null) {
            m.setPackLength(packing.packLength()).setPackStart(packing.start()).setPackOrigin(packing.origin());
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
                Seal.fromMessage(m.getSeal()),
                m.getStandsInFor().isEmpty() ? null : VolumeKind.parse(m.getStandsInFor()),
                m.getPlainLength(),
                m.getPackLength() == 0 ? null : new Packing(m.getPackLength(), m.getPackStart(), m.getPackOrigin()));
    }
}
