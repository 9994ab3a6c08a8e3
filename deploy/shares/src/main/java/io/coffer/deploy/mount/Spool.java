package io.coffer.deploy.mount;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.Set;
import java.util.UUID;
import software.amazon.awssdk.core.sync.RequestBody;

/** A sparse local file, which is deleted when it is closed. Everything that was not written reads as zeros. Thread-safe. */
final class Spool implements AutoCloseable {
    private static final int PIECE_BYTES = 1 << 16;

    static final String ENDING = ".draft";

    private final Path path;
    private final FileChannel channel;

    private Spool(Path path, StandardOpenOption... options) throws IOException {
        this.path = path;
        this.channel = FileChannel.open(
                path,
                Set.of(options),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
    }

    static Spool create(Path directory) throws IOException {
        return new Spool(
                directory.resolve(UUID.randomUUID() + ENDING),
                StandardOpenOption.CREATE_NEW,
                StandardOpenOption.READ,
                StandardOpenOption.WRITE);
    }

    static Spool open(Path path) throws IOException {
        return new Spool(path, StandardOpenOption.READ, StandardOpenOption.WRITE);
    }

    /** Lets the file survive a power cut, and returns its name. */
    String sync() throws IOException {
        channel.force(true);
        try (FileChannel directory = FileChannel.open(path.toAbsolutePath().getParent())) {
            directory.force(true);
        }
        return path.getFileName().toString();
    }

    void write(long offset, ByteBuffer data) throws FileException {
        try {
            for (long at = offset; data.hasRemaining(); ) {
                at += channel.write(data, at);
            }
        } catch (IOException e) {
            throw new FileException(
                    Reason.NO_SPACE, "The disk of the file gateway cannot be written: " + e.getMessage());
        }
    }

    void read(long offset, ByteBuffer into) throws IOException {
        for (long at = offset; into.hasRemaining(); ) {
            int count = channel.read(into, at);
            if (count < 0) {
                into.put(new byte[into.remaining()]);
            }
            at += count;
        }
    }

    void truncate(long size) throws IOException {
        channel.truncate(size);
    }

    /** The Content-MD5 of a range. Over HTTPS no signature covers a body, and a bucket with a default retention then demands a digest. */
    String md5(long start, long end) {
        Checksummer sum = ChecksumAlgorithm.MD5.newChecksummer();
        ByteBuffer piece = ByteBuffer.allocate(PIECE_BYTES);
        try {
            for (long at = start; at < end; at += PIECE_BYTES) {
                read(at, piece.clear().limit((int) Math.min(PIECE_BYTES, end - at)));
                sum.update(piece.flip());
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return Base64.getEncoder().encodeToString(sum.digest());
    }

    /** A range as the body of a request, which the SDK may read several times. */
    RequestBody body(long start, long end) {
        return RequestBody.fromContentProvider(
                () -> new BufferedInputStream(new Slice(start, end), PIECE_BYTES),
                end - start,
                "application/octet-stream");
    }

    @Override
    public void close() throws IOException {
        channel.close();
        Files.deleteIfExists(path);
    }

    private final class Slice extends InputStream {
        private final long end;
        private long at;

        Slice(long start, long end) {
            this.at = start;
            this.end = end;
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            if (at == end) {
                return -1;
            }
            int count = (int) Math.min(length, end - at);
            Spool.this.read(at, ByteBuffer.wrap(into, offset, count));
            at += count;
            return count;
        }
    }
}
