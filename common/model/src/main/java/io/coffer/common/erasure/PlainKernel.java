package io.coffer.common.erasure;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Multiplies cells by a matrix in plain Java, eight bytes at a time. A product is the sum of the products of the byte's bits. One bit of
 * each of eight bytes, times an element of the field, is an ordinary multiplication of longs in which nothing carries.
 *
 * <p>It works on copies in arrays, so that the inner loop has no calls and is fast with the JVM's first compiler too, for every kind of
 * buffer.
 */
final class PlainKernel {
    /** The bytes that are processed at a time, so that the copies stay in the first-level cache. */
    private static final int BLOCK_BYTES = 4096;

    private static final long LOWEST_BITS = 0x0101010101010101L;

    private PlainKernel() {}

    /**
     * Sets each target to the sum of the sources times its row of {@code factors}, or adds that sum to it.
     *
     * @param from the first byte to work on, counted from each buffer's position; the work ends at the limits
     */
    static void multiply(int[][] factors, ByteBuffer[] sources, ByteBuffer[] targets, int from, boolean add) {
        int length = targets[0].remaining();
        int blockWords = Math.ceilDiv(Math.min(BLOCK_BYTES, length - from), Long.BYTES);
        long[] source = new long[blockWords];
        long[][] sums = new long[targets.length][blockWords];
        for (int at = from, bytes; at < length; at += bytes) {
            bytes = Math.min(BLOCK_BYTES, length - at);
            for (int row = 0; row < targets.length; row++) {
                if (add) {
                    load(targets[row], at, bytes, sums[row]);
                } else {
                    Arrays.fill(sums[row], 0);
                }
            }
            for (int column = 0; column < sources.length; column++) {
                load(sources[column], at, bytes, source);
                for (int row = 0; row < targets.length; row++) {
                    addProduct(factors[row][column], source, sums[row], Math.ceilDiv(bytes, Long.BYTES));
                }
            }
            for (int row = 0; row < targets.length; row++) {
                copy(MemorySegment.ofArray(sums[row]), 0, MemorySegment.ofBuffer(targets[row]), at, bytes);
            }
        }
    }

    private static void load(ByteBuffer buffer, int at, int bytes, long[] into) {
        copy(MemorySegment.ofBuffer(buffer), at, MemorySegment.ofArray(into), 0, bytes);
    }

    private static void copy(MemorySegment from, int fromOffset, MemorySegment to, int toOffset, int bytes) {
        MemorySegment.copy(from, ValueLayout.JAVA_BYTE, fromOffset, to, ValueLayout.JAVA_BYTE, toOffset, bytes);
    }

    private static void addProduct(int factor, long[] source, long[] sum, int words) {
        long bit1 = GaloisField.times(factor, 2);
        long bit2 = GaloisField.times(factor, 4);
        long bit3 = GaloisField.times(factor, 8);
        long bit4 = GaloisField.times(factor, 16);
        long bit5 = GaloisField.times(factor, 32);
        long bit6 = GaloisField.times(factor, 64);
        long bit7 = GaloisField.times(factor, 128);
        long bit0 = factor;
        for (int i = 0; i < words; i++) {
            long word = source[i];
            sum[i] ^= ((word & LOWEST_BITS) * bit0)
                    ^ (((word >>> 1) & LOWEST_BITS) * bit1)
                    ^ (((word >>> 2) & LOWEST_BITS) * bit2)
                    ^ (((word >>> 3) & LOWEST_BITS) * bit3)
                    ^ (((word >>> 4) & LOWEST_BITS) * bit4)
                    ^ (((word >>> 5) & LOWEST_BITS) * bit5)
                    ^ (((word >>> 6) & LOWEST_BITS) * bit6)
                    ^ (((word >>> 7) & LOWEST_BITS) * bit7);
        }
    }
}
