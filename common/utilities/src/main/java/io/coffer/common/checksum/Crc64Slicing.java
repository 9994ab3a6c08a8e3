package io.coffer.common.checksum;

import java.nio.ByteBuffer;

/**
 * CRC-64/NVME with tables: eight bytes at a time, and three runs side by side where there is enough, because one alone waits
 * for its loads. Measured faster than one or two or four runs, and than sixteen bytes at a time.
 *
 * <p>Works on the register as it is between two bytes: bit-reflected, before the final complement. {@code TABLES[k][b]} is
 * what byte {@code b} leaves behind when {@code k} zero bytes follow it: eight tables of 256, half of a first-level cache.
 */
final class Crc64Slicing {
    /** The polynomial 0xad93d23594c93659, bit-reflected. */
    static final long POLYNOMIAL = 0x9a6c9329ac4bc9b5L;

    private static final int SLICES = 8;

    /** Long enough that joining the runs costs little, short enough that small buffers gain too. */
    private static final int RUN_BYTES = 1024;

    private static final int RUNS_BYTES = 3 * RUN_BYTES;

    private static final long[][] TABLES = tables();
    private static final long[] T0 = TABLES[0];
    private static final long[] T1 = TABLES[1];
    private static final long[] T2 = TABLES[2];
    private static final long[] T3 = TABLES[3];
    private static final long[] T4 = TABLES[4];
    private static final long[] T5 = TABLES[5];
    private static final long[] T6 = TABLES[6];
    private static final long[] T7 = TABLES[7];

    /**
     * Entry {@code [k][b]} is the register that results when {@link #RUN_BYTES} zeros are fed to a register whose byte
     * {@code k} is {@code b} and whose other bytes are zero.
     */
    private static final long[][] BEHIND_RUN = behindRun();

    private Crc64Slicing() {}

    private static long[][] tables() {
        long[][] tables = new long[SLICES][256];
        for (int b = 0; b < 256; b++) {
            long register = b;
            for (int bit = 0; bit < 8; bit++) {
                register = (register >>> 1) ^ ((register & 1) == 0 ? 0 : POLYNOMIAL);
            }
            tables[0][b] = register;
        }
        for (int b = 0; b < 256; b++) {
            for (int slice = 1; slice < SLICES; slice++) {
                long before = tables[slice - 1][b];
                tables[slice][b] = tables[0][(int) before & 0xff] ^ (before >>> 8);
            }
        }
        return tables;
    }

    private static long[][] behindRun() {
        long[][] shifted = new long[Long.BYTES][256];
        CrcCombine.Field field = new CrcCombine.Field(POLYNOMIAL, Long.SIZE);
        long power = field.power(RUN_BYTES);
        for (int at = 0; at < Long.BYTES; at++) {
            for (int b = 0; b < 256; b++) {
                shifted[at][b] = field.multiply((long) b << at * Byte.SIZE, power);
            }
        }
        return shifted;
    }

    /** @param data little-endian; read from {@code from} to {@code to} by index */
    static long update(long register, ByteBuffer data, int from, int to) {
        long crc = register;
        int at = from;
        for (; at <= to - RUNS_BYTES; at += RUNS_BYTES) {
            crc = updateRuns(crc, data, at);
        }
        for (; at <= to - Long.BYTES; at += Long.BYTES) {
            crc = fold(crc ^ data.getLong(at));
        }
        for (; at < to; at++) {
            crc = updateByte(crc, data.get(at));
        }
        return crc;
    }

    static long updateByte(long register, byte b) {
        return T0[(int) (register ^ b) & 0xff] ^ (register >>> 8);
    }

    private static long updateRuns(long register, ByteBuffer data, int from) {
        long first = register;
        long second = 0;
        long third = 0;
        for (int at = from; at < from + RUN_BYTES; at += Long.BYTES) {
            first = fold(first ^ data.getLong(at));
            second = fold(second ^ data.getLong(at + RUN_BYTES));
            third = fold(third ^ data.getLong(at + 2 * RUN_BYTES));
        }
        return behindRun(behindRun(first) ^ second) ^ third;
    }

    private static long behindRun(long register) {
        long result = 0;
        for (int at = 0; at < Long.BYTES; at++) {
            result ^= BEHIND_RUN[at][(int) (register >>> at * Byte.SIZE) & 0xff];
        }
        return result;
    }

    private static long fold(long word) {
        return T7[(int) word & 0xff]
                ^ T6[(int) (word >>> 8) & 0xff]
                ^ T5[(int) (word >>> 16) & 0xff]
                ^ T4[(int) (word >>> 24) & 0xff]
                ^ T3[(int) (word >>> 32) & 0xff]
                ^ T2[(int) (word >>> 40) & 0xff]
                ^ T1[(int) (word >>> 48) & 0xff]
                ^ T0[(int) (word >>> 56)];
    }
}
