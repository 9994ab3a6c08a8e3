package io.coffer.common.checksum;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import org.jspecify.annotations.Nullable;

/** CRC-64/NVME, reflected, complemented before and after; the check value of "123456789" is ae8b14860a799888. */
final class Crc64Nvme implements Checksummer {
    private static final long START = -1L;

    /**
     * The least input for which the folding window is allocated. A body of a few kilobytes does not repay the
     * allocation.
     */
    private static final int MIN_BYTES_FOR_MEMORY = 32 * 1024;

    private long register = START;
    private long bytes;
    private @Nullable Crc64Folding folding;

    @Override
    public void update(ByteBuffer data) {
        int from = data.position();
        int to = data.limit();
        bytes += to - from;
        register = to - from >= Crc64Folding.WORTHWHILE_BYTES && bytes >= MIN_BYTES_FOR_MEMORY
                ? folding().update(register, data, from, to)
                : Crc64Slicing.update(register, data.duplicate().order(ByteOrder.LITTLE_ENDIAN), from, to);
        data.position(to);
    }

    private Crc64Folding folding() {
        if (folding == null) {
            folding = new Crc64Folding();
        }
        return folding;
    }

    @Override
    public void update(byte[] data, int offset, int length) {
        update(ByteBuffer.wrap(data, offset, length));
    }

    @Override
    public byte[] digest() {
        byte[] digest = ByteBuffer.allocate(Long.BYTES).putLong(~register).array();
        reset();
        return digest;
    }

    @Override
    public void reset() {
        register = START;
    }
}
