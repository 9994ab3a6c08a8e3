package io.coffer.dataserver.format;

import java.nio.ByteBuffer;

/**
 * The index entry of a segment. See docs/internals/formats/chunk-index.md.
 *
 * @param full whether no more records will be appended
 * @param covered every record that starts below is in the index
 * @param reserved the index names no record that ends above; it is stored rounded up, and is 0 if {@code covered} says as much
 * @param erasedBytes the size of the punched holes
 * @param lastDead for a marks segment, the number of the last dead record that it caused
 */
public record SegmentEntry(
        long id,
        SegmentHeader.Kind kind,
        long generation,
        long volume,
        int member,
        long size,
        boolean full,
        long covered,
        long reserved,
        long liveBytes,
        long liveRecords,
        long erasedBytes,
        long lastDead) {
    private static final int BYTES = 72;
    private static final int VERSION = 1;

    /** {@code reserved} is stored in one byte, as a number of these parts of the file. */
    private static final int PARTS = 255;

    private static long partBytes(long size) {
        return Math.max(1, Math.ceilDiv(size, (long) PARTS * RecordLayout.ALIGNMENT)) * RecordLayout.ALIGNMENT;
    }

    public byte[] encode() {
        ByteBuffer out = ByteBuffer.allocate(BYTES);
        out.put((byte) VERSION)
                .put((byte) kind.code())
                .put((byte) (full ? 1 : 0))
                .put((byte) Math.ceilDiv(reserved, partBytes(size)));
        out.putInt(member).putLong(generation).putLong(volume).putLong(size).putLong(covered);
        out.putLong(liveBytes).putLong(liveRecords).putLong(erasedBytes).putLong(lastDead);
        return out.array();
    }

    public static SegmentEntry decode(long id, byte[] bytes) throws FormatException {
        ByteBuffer in = ByteBuffer.wrap(bytes);
        if (bytes.length != BYTES || in.get() != VERSION) {
            throw new FormatException("index entry of a segment isn't readable");
        }
        int code = in.get();
        SegmentHeader.Kind kind = SegmentHeader.Kind.of(code)
                .orElseThrow(() -> new FormatException("index entry of a segment of unknown kind " + code));
        boolean full = in.get() == 1;
        int reservedParts = Byte.toUnsignedInt(in.get());
        int member = in.getInt();
        long generation = in.getLong();
        long volume = in.getLong();
        long size = in.getLong();
        long covered = in.getLong();
        return new SegmentEntry(
                id,
                kind,
                generation,
                volume,
                member,
                size,
                full,
                covered,
                Math.min(size, reservedParts * partBytes(size)),
                in.getLong(),
                in.getLong(),
                in.getLong(),
                in.getLong());
    }
}
