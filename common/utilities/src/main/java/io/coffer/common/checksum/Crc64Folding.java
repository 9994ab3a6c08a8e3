package io.coffer.common.checksum;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;

/**
 * CRC-64/NVME of long runs by exclusive-or alone. Native code folds with carry-less multiplication, which Java lacks. Used by one thread at
 * a time.
 *
 * <p><b>How it works.</b> Adding a multiple of the polynomial to a message does not change its CRC. The polynomial has a multiple with only
 * eight terms, and the eighth power of that has the same terms, bytes apart where they were bits apart. So a byte can be taken out of the
 * message if it is added to the seven bytes that lie {@link #DISTANCES} further on. That is done with every byte from the first one on, until
 * only {@link #REACH} are left, and those go through {@link Crc64Slicing}.
 *
 * <p><b>How it must be written.</b> The compiler turns the loop of {@link #fold} into vector instructions of any width, but only while it
 * reads words of one byte array at constant distances. Over single bytes it is twenty times slower.
 */
final class Crc64Folding {
    /** Below this, the bytes that are left over cost more than folding gains. */
    static final int WORTHWHILE_BYTES = 8 * 1024;

    /**
     * The number of bytes that are folded at a time. Together with the preceding {@link #REACH} bytes they fit into a
     * first-level cache.
     */
    static final int BLOCK_BYTES = 16 * 1024;

    /** How far the lower terms of the multiple are from its highest. {@link #fold} spells out the same numbers. */
    private static final int[] DISTANCES = {416, 811, 1544, 1798, 1898, 1901, 2602};

    private static final int REACH = 2602;

    private static final VarHandle WORDS = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);

    /** The last {@link #REACH} bytes that were taken out, then a block. */
    private final byte[] window = new byte[REACH + BLOCK_BYTES];

    /** Returns the register after at least {@link #WORTHWHILE_BYTES} of the data, which are read by index. */
    long update(long register, ByteBuffer data, int from, int to) {
        int end = from + (to - from - REACH) / Long.BYTES * Long.BYTES;
        Arrays.fill(window, 0, REACH, (byte) 0);
        for (int at = from; at < end; ) {
            int count = Math.min(BLOCK_BYTES, end - at);
            data.get(at, window, REACH, count);
            if (at == from) {
                add(window, REACH, register);
            }
            fold(window, REACH + count);
            System.arraycopy(window, count, window, 0, REACH);
            at += count;
        }
        return finish(data, end, to - end);
    }

    /** Adds to each word of the block, by exclusive-or, the words that lie {@link #DISTANCES} before it. */
    private static void fold(byte[] window, int end) {
        for (int at = REACH; at < end; at += Long.BYTES) {
            WORDS.set(
                    window,
                    at,
                    word(window, at)
                            ^ word(window, at - 416)
                            ^ word(window, at - 811)
                            ^ word(window, at - 1544)
                            ^ word(window, at - 1798)
                            ^ word(window, at - 1898)
                            ^ word(window, at - 1901)
                            ^ word(window, at - 2602));
        }
    }

    /**
     * Folds the preceding bytes into the last bytes, which are not folded any further, and returns their CRC register.
     * A word of zeros in the window separates the two.
     */
    private long finish(ByteBuffer data, int from, int count) {
        int rest = REACH + Long.BYTES;
        WORDS.set(window, REACH, 0L);
        data.get(from, window, rest, count);
        for (int distance : DISTANCES) {
            for (int at = 0; at < distance; at += Long.BYTES) {
                add(window, rest + at, word(window, REACH - distance + at));
            }
        }
        return Crc64Slicing.update(0, ByteBuffer.wrap(window).order(ByteOrder.LITTLE_ENDIAN), rest, rest + count);
    }

    private static long word(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }

    private static void add(byte[] bytes, int at, long word) {
        WORDS.set(bytes, at, word(bytes, at) ^ word);
    }
}
