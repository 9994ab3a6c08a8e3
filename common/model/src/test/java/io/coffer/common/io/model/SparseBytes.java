package io.coffer.common.io.model;

import static io.coffer.common.io.model.Drive.PAGE;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;

/** The content of a file. Zeros at the end of a page take no memory. */
final class SparseBytes {
    private static final byte[] ZEROS = new byte[PAGE];

    private final TreeMap<Long, byte[]> pages = new TreeMap<>();

    void read(ByteBuffer target, long position, int length) {
        for (long at = position; at < position + length; ) {
            int offset = (int) (at % PAGE);
            int count = (int) Math.min(PAGE - offset, position + length - at);
            byte[] page = pages.getOrDefault(at / PAGE, ZEROS);
            target.put(page.length == PAGE ? page : Arrays.copyOf(page, PAGE), offset, count);
            at += count;
        }
    }

    void write(ByteBuffer source, long position) {
        byte[] page = new byte[PAGE];
        for (long at = position; source.hasRemaining(); ) {
            int offset = (int) (at % PAGE);
            int count = Math.min(PAGE - offset, source.remaining());
            if (count < PAGE) {
                read(ByteBuffer.wrap(page), at - offset, PAGE);
            }
            source.get(page, offset, count);
            keep(at / PAGE, page);
            at += count;
        }
    }

    private void keep(long index, byte[] page) {
        if (Arrays.equals(page, ZEROS)) {
            pages.remove(index);
            return;
        }
        int length = PAGE;
        while (Arrays.equals(page, length / 2, length, ZEROS, length / 2, length)) {
            length /= 2;
        }
        pages.put(index, Arrays.copyOf(page, length));
    }

    void clear(long from, long to) {
        for (long index :
                List.copyOf(pages.subMap(from / PAGE, true, to / PAGE, true).keySet())) {
            long start = Math.max(from, index * PAGE);
            write(ByteBuffer.wrap(ZEROS, 0, (int) (Math.min(to, (index + 1) * PAGE) - start)), start);
        }
    }
}
