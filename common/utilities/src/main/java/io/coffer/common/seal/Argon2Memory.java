package io.coffer.common.seal;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.bouncycastle.crypto.digests.Blake2bDigest;

/**
 * One computation of Argon2id (RFC 9106), outside the heap. Bouncy Castle keeps its blocks on the heap, where the smallest budget has no room
 * for 64 MiB beside a full load. The tests compare the two.
 */
final class Argon2Memory {

    private static final int SLICES = 4;

    private static final int BLOCK_BYTES = 1024;
    private static final int WORDS = BLOCK_BYTES / Long.BYTES;

    private static final int VERSION = 0x13;
    private static final int TYPE = 2;
    private static final int DIGEST_BYTES = 64;
    private static final long LOW_HALF = 0xffff_ffffL;

    private final int lanes;
    private final int passes;
    private final int segmentBlocks;
    private final int laneBlocks;
    private final MemorySegment memory;
    private final long[] mixed = new long[WORDS];

    private Argon2Memory(Argon2 cost, Arena arena) {
        lanes = cost.lanes();
        passes = cost.passes();
        segmentBlocks = cost.memoryKib() / (SLICES * lanes);
        laneBlocks = SLICES * segmentBlocks;
        memory = arena.allocate((long) lanes * laneBlocks * BLOCK_BYTES, Long.BYTES);
    }

    /** @param length at most 64 */
    static byte[] derive(Argon2 cost, byte[] secret, byte[] salt, int length) {
        byte[] seed = digest(
                DIGEST_BYTES,
                numbers(cost.lanes(), length, cost.memoryKib(), cost.passes(), VERSION, TYPE, secret.length),
                secret,
                numbers(salt.length),
                salt,
                numbers(0, 0));
        try (Arena arena = Arena.ofConfined()) {
            long[] last = new Argon2Memory(cost, arena).fill(seed);
            ByteBuffer bytes = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
            bytes.asLongBuffer().put(last);
            return digest(length, numbers(length), bytes.array());
        }
    }

    /** Returns the exclusive or of the last blocks of all lanes. */
    private long[] fill(byte[] seed) {
        for (int lane = 0; lane < lanes; lane++) {
            write(firstBlock(seed, 0, lane), lane, 0);
            write(firstBlock(seed, 1, lane), lane, 1);
        }
        for (int pass = 0; pass < passes; pass++) {
            for (int slice = 0; slice < SLICES; slice++) {
                for (int lane = 0; lane < lanes; lane++) {
                    fillSegment(pass, lane, slice);
                }
            }
        }
        long[] sum = new long[WORDS];
        long[] block = new long[WORDS];
        for (int lane = 0; lane < lanes; lane++) {
            read(block, lane, laneBlocks - 1);
            xor(sum, block);
        }
        return sum;
    }

    /** The references of the first half of the first pass do not depend on the secret. */
    private void fillSegment(int pass, int lane, int slice) {
        int start = slice * segmentBlocks;
        boolean isFirst = pass == 0 && slice == 0;
        int first = isFirst ? 2 : 0;
        boolean isIndependent = pass == 0 && slice < SLICES / 2;
        // A block may refer to the finished segments, of which a later pass has three, beginning after this one.
        int finished = pass == 0 ? start : laneBlocks - segmentBlocks;
        int oldest = pass == 0 ? 0 : start + segmentBlocks;
        long[] addresses = new long[WORDS];
        long[] other = new long[WORDS];
        long[] block = new long[WORDS];
        read(block, lane, Math.floorMod(start + first - 1, laneBlocks));
        for (int index = first; index < segmentBlocks; index++) {
            if (isIndependent && (index == first || index % WORDS == 0)) {
                addresses = addresses(lane, slice, index / WORDS + 1);
            }
            long random = isIndependent ? addresses[index % WORDS] : block[0];
            int otherLane = isFirst ? lane : (int) ((random >>> Integer.SIZE) % lanes);
            long choices = otherLane == lane ? finished + index - 1 : finished - (index == 0 ? 1 : 0);
            long square = ((random & LOW_HALF) * (random & LOW_HALF)) >>> Integer.SIZE;
            read(other, otherLane, (int) ((oldest + choices - 1 - ((choices * square) >>> Integer.SIZE)) % laneBlocks));
            xor(block, other);
            compress(block);
            if (pass > 0) {
                read(other, lane, start + index);
                xor(block, other);
            }
            write(block, lane, start + index);
        }
    }

    private long[] addresses(int lane, int slice, int counter) {
        long[] input = {0, lane, slice, (long) lanes * laneBlocks, passes, TYPE, counter};
        long[] block = new long[WORDS];
        System.arraycopy(input, 0, block, 0, input.length);
        compress(block);
        compress(block);
        return block;
    }

    /** The function G of the RFC, for the exclusive or of its two arguments. */
    private void compress(long[] block) {
        System.arraycopy(block, 0, mixed, 0, WORDS);
        for (int row = 0; row < 8; row++) {
            permute(16 * row, 2);
        }
        for (int column = 0; column < 8; column++) {
            permute(2 * column, 16);
        }
        xor(block, mixed);
    }

    /** The permutation P over eight pairs of words, which lie a step apart. */
    private void permute(int at, int step) {
        int b = at + 2 * step;
        int c = at + 4 * step;
        int d = at + 6 * step;
        mix(at, b, c, d);
        mix(at + 1, b + 1, c + 1, d + 1);
        mix(at + step, b + step, c + step, d + step);
        mix(at + step + 1, b + step + 1, c + step + 1, d + step + 1);
        mix(at, b + 1, c + step, d + step + 1);
        mix(at + 1, b + step, c + step + 1, d);
        mix(at + step, b + step + 1, c, d + 1);
        mix(at + step + 1, b, c + 1, d + step);
    }

    private void mix(int atA, int atB, int atC, int atD) {
        long a = add(mixed[atA], mixed[atB]);
        long d = Long.rotateRight(mixed[atD] ^ a, 32);
        long c = add(mixed[atC], d);
        long b = Long.rotateRight(mixed[atB] ^ c, 24);
        a = add(a, b);
        d = Long.rotateRight(d ^ a, 16);
        c = add(c, d);
        mixed[atA] = a;
        mixed[atB] = Long.rotateRight(b ^ c, 63);
        mixed[atC] = c;
        mixed[atD] = d;
    }

    private static long add(long x, long y) {
        return x + y + 2 * (x & LOW_HALF) * (y & LOW_HALF);
    }

    private static void xor(long[] into, long[] other) {
        for (int i = 0; i < WORDS; i++) {
            into[i] ^= other[i];
        }
    }

    private void read(long[] block, int lane, int index) {
        MemorySegment.copy(memory, ValueLayout.JAVA_LONG, offset(lane, index), block, 0, WORDS);
    }

    private void write(long[] block, int lane, int index) {
        MemorySegment.copy(block, 0, memory, ValueLayout.JAVA_LONG, offset(lane, index), WORDS);
    }

    private long offset(int lane, int index) {
        return ((long) lane * laneBlocks + index) * BLOCK_BYTES;
    }

    /** The first half of each digest of a chain, and the whole of the last one. */
    private static long[] firstBlock(byte[] seed, int index, int lane) {
        ByteBuffer bytes = ByteBuffer.allocate(BLOCK_BYTES).order(ByteOrder.LITTLE_ENDIAN);
        byte[] link = digest(DIGEST_BYTES, numbers(BLOCK_BYTES), seed, numbers(index, lane));
        while (bytes.remaining() > DIGEST_BYTES) {
            bytes.put(link, 0, DIGEST_BYTES / 2);
            link = digest(DIGEST_BYTES, link);
        }
        long[] block = new long[WORDS];
        bytes.put(link).flip().asLongBuffer().get(block);
        return block;
    }

    private static byte[] numbers(int... values) {
        ByteBuffer bytes = ByteBuffer.allocate(values.length * Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
        bytes.asIntBuffer().put(values);
        return bytes.array();
    }

    private static byte[] digest(int length, byte[]... parts) {
        Blake2bDigest digest = new Blake2bDigest(length * Byte.SIZE);
        for (byte[] part : parts) {
            digest.update(part, 0, part.length);
        }
        byte[] result = new byte[length];
        digest.doFinal(result, 0);
        return result;
    }
}
