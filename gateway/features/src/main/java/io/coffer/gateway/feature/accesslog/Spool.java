package io.coffer.gateway.feature.accesslog;

import io.coffer.common.id.AccountId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.xml.BucketLoggingStatus;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The files in which lines wait while their target does not take them: docs/internals/formats/access-logs.md. A file is written once and is not
 * synced, since it has to outlive the process only. One that a power cut has torn fails its checksum. Thread-safe.
 */
final class Spool {
    private static final Logger LOG = LoggerFactory.getLogger(Spool.class);

    private static final int MAGIC = 0x4346414c; // CFAL
    private static final int PLAIN = 1;
    private static final int SEALED = 2;
    private static final String SEALED_FOR = "access log";
    private static final String ENDING = ".lines";

    /** The least space that a file takes on a disk. Counting it bounds the number of files as well. */
    private static final int BLOCK_BYTES = 4096;

    /** A batch and its route are far shorter. */
    private static final int MAX_FILE_BYTES = 16 << 20;

    private final FileSystem home;
    private final String directory;
    private final Sealer sealer;
    private final BooleanSupplier maySeal;
    private final AtomicLong next;

    /** A file was read, and is of no use. Other errors of reading may pass. */
    static final class DamagedException extends IOException {
        DamagedException(String message, @Nullable Throwable cause) {
            super(message, cause);
        }
    }

    /** The content of a file. */
    record Content(LogRoute route, long day, int count, ByteBuffer lines) {}

    /**
     * @param directory in {@code home}; it is made when it is first needed
     * @param maySeal whether no earlier release can come to read the files; must not block
     * @param nowMillis names of files begin with it, so that they sort behind those of earlier runs
     */
    Spool(FileSystem home, String directory, Sealer sealer, BooleanSupplier maySeal, long nowMillis) {
        this.sealer = sealer;
        this.maySeal = maySeal;
        this.home = home;
        this.directory = directory;
        this.next = new AtomicLong(nowMillis << 16);
    }

    /** The space that lines of this length are charged against the spool's limits. */
    static long cost(int length) {
        return (length / BLOCK_BYTES + 1L) * BLOCK_BYTES;
    }

    /** The paths of the files, the oldest first. */
    List<String> files() throws IOException {
        return home.exists(directory)
                ? home.list(directory).stream()
                        .filter(name -> name.endsWith(ENDING))
                        .map(name -> directory + "/" + name)
                        .toList()
                : List.of();
    }

    /** Returns the path of the new file. */
    String write(Content content) throws IOException {
        if (!home.exists(directory)) {
            home.createDirectories(directory);
        }
        String path = directory + "/" + HexFormat.of().toHexDigits(next.getAndIncrement()) + ENDING;
        StorageFile file = home.open(path, OpenMode.CREATE_NEW);
        try (file) {
            file.write(ByteBuffer.wrap(encode(content)), 0);
        } catch (IOException e) {
            delete(path);
            throw e;
        }
        return path;
    }

    Content read(String path) throws IOException {
        return decode(home.readSmall(path, MAX_FILE_BYTES));
    }

    void delete(String path) {
        try {
            home.delete(path);
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be deleted, so its lines may be delivered again after a restart: {}",
                    path,
                    e.getMessage());
        }
    }

    byte[] encode(Content content) throws IOException {
        boolean seals = maySeal.getAsBoolean();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        DataOutputStream out = new DataOutputStream(bytes);
        LogRoute route = content.route();
        out.writeInt(MAGIC);
        out.writeByte(seals ? SEALED : PLAIN);
        out.writeUTF(route.source());
        out.writeUTF(route.owner().value());
        out.writeUTF(route.region());
        writeBytes(route.logging().toXml(), out);
        out.writeLong(content.day());
        out.writeInt(content.count());
        writeBytes(seals ? sealed(content.lines()) : content.lines(), out);
        out.writeInt(checksum(bytes.toByteArray(), bytes.size()));
        return bytes.toByteArray();
    }

    private ByteBuffer sealed(ByteBuffer lines) {
        byte[] plain = new byte[lines.remaining()];
        lines.get(lines.position(), plain);
        return sealer.seal(SEALED_FOR, plain);
    }

    Content decode(byte[] file) throws IOException {
        int end = file.length - Integer.BYTES;
        if (end < 0 || ByteBuffer.wrap(file).getInt(end) != checksum(file, end)) {
            throw new DamagedException("the file is incomplete or damaged", null);
        }
        DataInputStream in = new DataInputStream(new ByteArrayInputStream(file, 0, end));
        int version = in.readInt() == MAGIC ? in.readUnsignedByte() : 0;
        if (version != PLAIN && version != SEALED) {
            throw new DamagedException("the file is of another format", null);
        }
        try {
            LogRoute route = new LogRoute(
                    in.readUTF(),
                    new AccountId(in.readUTF()),
                    in.readUTF(),
                    BucketLoggingStatus.Stored.parse(readBytes(in)));
            return new Content(
                    route,
                    in.readLong(),
                    in.readInt(),
                    version == PLAIN ? readBytes(in) : ByteBuffer.wrap(sealer.open(SEALED_FOR, readBytes(in))));
        } catch (GeneralSecurityException e) {
            throw new DamagedException("the file was encrypted with another cluster key", e);
        } catch (RequestException e) {
            throw new DamagedException("the file does not say where its lines go", e);
        }
    }

    private static void writeBytes(ByteBuffer bytes, DataOutputStream out) throws IOException {
        out.writeInt(bytes.remaining());
        out.write(bytes.array(), bytes.arrayOffset() + bytes.position(), bytes.remaining());
    }

    private static ByteBuffer readBytes(DataInputStream in) throws IOException {
        return ByteBuffer.wrap(in.readNBytes(in.readInt()));
    }

    private static int checksum(byte[] bytes, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, 0, length);
        return (int) crc.getValue();
    }
}
