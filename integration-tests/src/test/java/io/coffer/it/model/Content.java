package io.coffer.it.model;

import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.stream.Stream;
import java.util.zip.CRC32C;

/** The bytes of an object, which are generated again whenever they are needed. */
record Content(List<Piece> pieces, long fingerprint) {
    /** Inline, small enough to be packed, one erasure-coded stripe, and several. */
    private static final int[] LIMITS = {200, 8_000, 60_000, 60_000, 120_000, 400_000, 400_000, 1_500_000};

    record Piece(long seed, int length, boolean isCompressible) {
        byte[] bytes() {
            byte[] bytes = new byte[length];
            new SplittableRandom(seed).nextBytes(bytes);
            for (int i = 0; isCompressible && i < length; i++) {
                bytes[i] = (byte) ('a' + (bytes[i] & 3));
            }
            return bytes;
        }
    }

    static Content any(Random random) {
        return of(random, 1 + random.nextInt(LIMITS[random.nextInt(LIMITS.length)]));
    }

    static Content of(Random random, int length) {
        return of(List.of(new Piece(random.nextLong(), length, random.nextBoolean())));
    }

    private static Content of(List<Piece> pieces) {
        return new Content(pieces, fingerprint(bytes(pieces)));
    }

    Content followedBy(Content more) {
        return of(Stream.concat(pieces.stream(), more.pieces.stream()).toList());
    }

    int length() {
        return pieces.stream().mapToInt(Piece::length).sum();
    }

    byte[] bytes() {
        return bytes(pieces);
    }

    private static byte[] bytes(List<Piece> pieces) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        pieces.forEach(piece -> all.writeBytes(piece.bytes()));
        return all.toByteArray();
    }

    /** The length and a checksum. */
    static long fingerprint(byte[] bytes) {
        CRC32C checksum = new CRC32C();
        checksum.update(bytes);
        return (long) bytes.length << Integer.SIZE | checksum.getValue();
    }
}
