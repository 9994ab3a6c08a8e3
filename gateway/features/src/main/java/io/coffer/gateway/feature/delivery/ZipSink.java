package io.coffer.gateway.feature.delivery;

import io.coffer.common.io.PooledBuffer;
import io.coffer.gateway.core.http.CopyingSink;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongSupplier;
import java.util.zip.CRC32;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes bodies as the entries of an uncompressed ZIP archive, with ZIP64 where it is needed. Only {@link #finish} writes the central directory,
 * so an archive that breaks off cannot be opened. Used by one thread.
 */
final class ZipSink implements AutoCloseable {
    private static final short UNICODE_PATH = 0x7075;
    private static final byte[] NO_FIELD = {};

    private final ResponseSink target;
    private final Zip zip;
    private final byte[] piece = new byte[ResponseSink.COPIED_BYTES];

    ZipSink(ResponseSink target) {
        this.target = target;
        this.zip = new Zip(target);
    }

    void add(String name, long modifiedMillis, S3Response.Body body) throws IOException {
        ZipEntry entry = new ZipEntry(name);
        entry.setTime(modifiedMillis);
        entry.setExtra(extraField(name));
        zip.putNextEntry(entry);
        body.writeTo(new Entry());
        zip.closeEntry();
    }

    /** Info-ZIP's Unicode Path field; empty for ASCII. Without an extra field, {@code unzip} ignores that a name is marked as UTF-8. */
    static byte[] extraField(String name) {
        byte[] utf8 = name.getBytes(StandardCharsets.UTF_8);
        if (utf8.length == name.length()) {
            return NO_FIELD;
        }
        CRC32 checksum = new CRC32();
        checksum.update(utf8);
        int length = 1 + Integer.BYTES + utf8.length;
        return ByteBuffer.allocate(2 * Short.BYTES + length)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putShort(UNICODE_PATH)
                .putShort((short) length)
                .put((byte) 1)
                .putInt((int) checksum.getValue())
                .put(utf8)
                .array();
    }

    void finish() throws IOException {
        zip.end();
        target.finish();
    }

    @Override
    public void close() {
        zip.release();
    }

    /** Its {@code close} would complete the archive even after a failure, and is never called. */
    private static final class Zip extends ZipOutputStream {
        Zip(ResponseSink target) {
            super(new BufferedOutputStream(new Out(target), ResponseSink.COPIED_BYTES));
            buf = new byte[ResponseSink.COPIED_BYTES];
            // The method STORED would need each checksum before its bytes.
            setLevel(Deflater.NO_COMPRESSION);
        }

        void end() throws IOException {
            finish();
            flush();
        }

        void release() {
            def.end();
        }
    }

    private static final class Out extends OutputStream {
        private final ResponseSink target;

        Out(ResponseSink target) {
            this.target = target;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            target.write(ByteBuffer.wrap(Arrays.copyOfRange(bytes, offset, offset + length)));
        }
    }

    /** The sink of one entry. Its end is not that of the response. */
    private final class Entry implements CopyingSink {
        @Override
        public void write(PooledBuffer buffer) throws IOException {
            ByteBuffer copy;
            // A slow client must not hold a buffer of the pool.
            try (buffer) {
                copy = ByteBuffer.allocate(buffer.buffer().remaining()).put(buffer.buffer());
            }
            write(copy.flip());
        }

        @Override
        public void write(ByteBuffer bytes) throws IOException {
            ByteBuffer rest = bytes.duplicate();
            while (rest.hasRemaining()) {
                int length = Math.min(rest.remaining(), piece.length);
                rest.get(piece, 0, length);
                zip.write(piece, 0, length);
            }
        }

        @Override
        public void awaitTaken(LongSupplier most) throws IOException {
            target.awaitTaken(most);
        }
    }
}
