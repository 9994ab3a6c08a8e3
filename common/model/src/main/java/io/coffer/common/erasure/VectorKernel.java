package io.coffer.common.erasure;

import static jdk.incubator.vector.VectorOperators.LSHR;
import static jdk.incubator.vector.VectorOperators.XOR;

import io.coffer.common.io.ProcessorFlags;
import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import jdk.incubator.vector.ByteVector;
import jdk.incubator.vector.VectorSpecies;

/**
 * Multiplies cells in direct buffers by a matrix, with table lookups inside of vector registers. The product of a byte is the sum of the
 * products of its two nibbles, and the sixteen products of a nibble fit into a register. A lookup ignores the bits of an index that lie
 * beyond the length of the vector, and the tables repeat every sixteen lanes, so the other nibble need not be masked off.
 *
 * <p><b>How it must be written.</b> The species is a constant, no vector is passed to a method of ours or returned from one, and all
 * segments are native. Otherwise the compiler may put every vector on the heap, which is fifty times slower. {@code VectorKernelTest}
 * guards against that. The loops count in ints, because with longs they run at half the speed.
 */
final class VectorKernel {
    private static final VectorSpecies<Byte> SPECIES = species();

    private static final int LANES = SPECIES.length();
    private static final ByteOrder ORDER = ByteOrder.LITTLE_ENDIAN;
    private static final byte NIBBLE = 0x0f;

    /** A length that is a whole number of vectors of any species. */
    static final int STEP_BYTES = 64;

    /**
     * The bytes that are processed at a time, so that the targets' blocks stay in the first-level cache while all
     * sources are added to them.
     */
    private static final int BLOCK_BYTES = 4096;

    /** For each factor, a vector with its products with the low nibbles, and then one for the high nibbles. */
    private static final byte[] TABLES = tables();

    private VectorKernel() {}

    /** The widest vectors in which a lookup is cheap. Without VBMI, the JVM needs so many instructions for one of 512 bits that 256 are faster. */
    private static VectorSpecies<Byte> species() {
        int bits = ByteVector.SPECIES_PREFERRED.vectorBitSize();
        if (bits >= 512 && ProcessorFlags.has("avx512vbmi")) {
            return ByteVector.SPECIES_512;
        }
        return bits >= 256 ? ByteVector.SPECIES_256 : ByteVector.SPECIES_128;
    }

    private static byte[] tables() {
        byte[] tables = new byte[256 * 2 * LANES];
        for (int factor = 0; factor < 256; factor++) {
            for (int lane = 0; lane < LANES; lane++) {
                tables[2 * factor * LANES + lane] = (byte) GaloisField.times(factor, lane & NIBBLE);
                tables[(2 * factor + 1) * LANES + lane] = (byte) GaloisField.times(factor, (lane & NIBBLE) << 4);
            }
        }
        return tables;
    }

    /**
     * Does what {@link PlainKernel#multiply} does, for the first {@code length} remaining bytes.
     *
     * @param length a multiple of {@link #STEP_BYTES}
     */
    static void multiply(int[][] factors, ByteBuffer[] sources, ByteBuffer[] targets, int length, boolean add) {
        MemorySegment[] from = segments(sources);
        MemorySegment[] to = segments(targets);
        for (int start = 0, end; start < length; start = end) {
            end = start + Math.min(BLOCK_BYTES, length - start);
            if (!add) {
                for (MemorySegment target : to) {
                    clear(target, start, end);
                }
            }
            for (int i = 0; i < from.length; i++) {
                int row = 0;
                for (; row + 1 < to.length; row += 2) {
                    addToTwo(from[i], factors[row][i], to[row], factors[row + 1][i], to[row + 1], start, end);
                }
                if (row < to.length) {
                    addToOne(from[i], factors[row][i], to[row], start, end);
                }
            }
        }
    }

    private static MemorySegment[] segments(ByteBuffer[] buffers) {
        MemorySegment[] segments = new MemorySegment[buffers.length];
        for (int i = 0; i < buffers.length; i++) {
            segments[i] = MemorySegment.ofBuffer(buffers[i]);
        }
        return segments;
    }

    private static void clear(MemorySegment target, int start, int end) {
        for (int at = start; at < end; at += LANES) {
            ByteVector.zero(SPECIES).intoMemorySegment(target, at, ORDER);
        }
    }

    private static void addToOne(MemorySegment source, int factor, MemorySegment target, int start, int end) {
        ByteVector ofLow = ByteVector.fromArray(SPECIES, TABLES, 2 * factor * LANES);
        ByteVector ofHigh = ByteVector.fromArray(SPECIES, TABLES, (2 * factor + 1) * LANES);
        for (int at = start; at < end; at += LANES) {
            ByteVector low = ByteVector.fromMemorySegment(SPECIES, source, at, ORDER);
            ByteVector high = low.reinterpretAsInts().lanewise(LSHR, 4).reinterpretAsBytes();
            ByteVector.fromMemorySegment(SPECIES, target, at, ORDER)
                    .lanewise(XOR, low.selectFrom(ofLow))
                    .lanewise(XOR, high.selectFrom(ofHigh))
                    .intoMemorySegment(target, at, ORDER);
        }
    }

    /** Adds one source to two targets, which share the work of loading the source and splitting its bytes. */
    private static void addToTwo(
            MemorySegment source,
            int firstFactor,
            MemorySegment first,
            int secondFactor,
            MemorySegment second,
            int start,
            int end) {
        ByteVector firstOfLow = ByteVector.fromArray(SPECIES, TABLES, 2 * firstFactor * LANES);
        ByteVector firstOfHigh = ByteVector.fromArray(SPECIES, TABLES, (2 * firstFactor + 1) * LANES);
        ByteVector secondOfLow = ByteVector.fromArray(SPECIES, TABLES, 2 * secondFactor * LANES);
        ByteVector secondOfHigh = ByteVector.fromArray(SPECIES, TABLES, (2 * secondFactor + 1) * LANES);
        for (int at = start; at < end; at += LANES) {
            ByteVector low = ByteVector.fromMemorySegment(SPECIES, source, at, ORDER);
            ByteVector high = low.reinterpretAsInts().lanewise(LSHR, 4).reinterpretAsBytes();
            ByteVector.fromMemorySegment(SPECIES, first, at, ORDER)
                    .lanewise(XOR, low.selectFrom(firstOfLow))
                    .lanewise(XOR, high.selectFrom(firstOfHigh))
                    .intoMemorySegment(first, at, ORDER);
            ByteVector.fromMemorySegment(SPECIES, second, at, ORDER)
                    .lanewise(XOR, low.selectFrom(secondOfLow))
                    .lanewise(XOR, high.selectFrom(secondOfHigh))
                    .intoMemorySegment(second, at, ORDER);
        }
    }
}
