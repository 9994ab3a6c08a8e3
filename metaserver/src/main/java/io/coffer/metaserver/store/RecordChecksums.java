package io.coffer.metaserver.store;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;

/**
 * Verifies the two kinds of file for which RocksDB has no complete check: it verifies a blob only when it reads that value, and it takes a damaged end
 * of a manifest for an interrupted write. {@code docs/internals/formats/raft-storage.md} has the layouts. Used by one thread.
 */
final class RecordChecksums {
    private static final int BLOB_MAGIC = 0x248f37;
    private static final int BLOB_VERSION = 1;
    private static final int BLOB_FILE_HEADER_BYTES = 30;
    private static final int BLOB_FAMILY_OFFSET = 8;
    private static final int BLOB_HEADER_BYTES = 32;
    private static final int BLOB_FOOTER_BYTES = 32;

    private static final int MANIFEST_BLOCK_BYTES = 32 << 10;
    private static final int MANIFEST_HEADER_BYTES = 7;

    /** RocksDB stores a CRC32C rotated by these bits, with the constant added. */
    private static final int MASK_ROTATION = 15;

    private static final int MASK_DELTA = 0xa282ead8;
    private static final int WINDOW_BYTES = 256 << 10;

    private final StorageFile file;
    private final String path;
    private final long size;

    /** The bytes of the file from {@link #windowStart} on. */
    private final ByteBuffer window = ByteBuffer.allocate(WINDOW_BYTES).limit(0);

    private long windowStart;

    RecordChecksums(StorageFile file, String path) throws IOException {
        this.file = file;
        this.path = path;
        this.size = file.size();
    }

    void verifyBlobs() throws IOException {
        ByteBuffer header = read(0, BLOB_FILE_HEADER_BYTES);
        require(header.getInt() == BLOB_MAGIC && header.getInt() == BLOB_VERSION, 0);
        // Behind the family come flags, compression and times to live, none of which is in use.
        header.position(BLOB_FAMILY_OFFSET + Integer.BYTES);
        while (header.hasRemaining()) {
            require(header.get() == 0, 0);
        }
        long footer = size - BLOB_FOOTER_BYTES;
        long at = BLOB_FILE_HEADER_BYTES;
        while (at < footer) {
            ByteBuffer record = read(at, BLOB_HEADER_BYTES);
            long length = record.getLong() + record.getLong();
            record.getLong();
            int ofHeader = record.getInt();
            int ofContent = record.getInt();
            require(checksum(at, 3 * Long.BYTES) == ofHeader, at);
            require(checksum(at + BLOB_HEADER_BYTES, length) == ofContent, at);
            at += BLOB_HEADER_BYTES + length;
        }
        require(at == footer, at);
        int stored = read(footer, BLOB_FOOTER_BYTES).getInt(BLOB_FOOTER_BYTES - Integer.BYTES);
        require(checksum(footer, BLOB_FOOTER_BYTES - Integer.BYTES) == stored, footer);
    }

    /** The number of the column family in the header of a blob file, which no checksum covers. */
    int blobFamily() throws IOException {
        return read(0, BLOB_FILE_HEADER_BYTES).getInt(BLOB_FAMILY_OFFSET);
    }

    /** @param end the end of the last record that was written completely */
    void verifyManifest(long end) throws IOException {
        long at = 0;
        while (at < end) {
            long left = MANIFEST_BLOCK_BYTES - at % MANIFEST_BLOCK_BYTES;
            if (left < MANIFEST_HEADER_BYTES) {
                at += left;
                continue;
            }
            ByteBuffer header = read(at, MANIFEST_HEADER_BYTES);
            int stored = header.getInt();
            int length = Short.toUnsignedInt(header.getShort());
            // The checksum begins with the type, which is the last byte of the header.
            require(checksum(at + MANIFEST_HEADER_BYTES - 1, length + 1L) == stored, at);
            at += MANIFEST_HEADER_BYTES + length;
        }
    }

    private int checksum(long from, long length) throws IOException {
        CRC32C sum = new CRC32C();
        for (long done = 0; done < length; done += WINDOW_BYTES) {
            sum.update(read(from + done, (int) Math.min(WINDOW_BYTES, length - done)));
        }
        return Integer.rotateRight((int) sum.getValue(), MASK_ROTATION) + MASK_DELTA;
    }

    /** The result is valid until the next call. */
    private ByteBuffer read(long from, int length) throws IOException {
        if (from + length > size) {
            throw new DamagedFileException(path, "it ends inside the record at offset " + from);
        }
        if (from < windowStart || from + length > windowStart + window.limit()) {
            window.clear().limit((int) Math.min(WINDOW_BYTES, size - from));
            file.readFully(window, from);
            windowStart = from;
        }
        return window.slice((int) (from - windowStart), length).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void require(boolean intact, long offset) throws DamagedFileException {
        if (!intact) {
            throw new DamagedFileException(path, "bad record at offset " + offset);
        }
    }
}
