package io.coffer.deploy.mount;

import com.google.common.collect.Range;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import org.jspecify.annotations.Nullable;
import org.rocksdb.InfoLogLevel;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;
import org.rocksdb.RocksIterator;
import org.rocksdb.WriteBatch;
import org.rocksdb.WriteOptions;

/**
 * Keeps the ids of files and folders across restarts, the uploads that a crash would leave behind, the changes that it would undo, and those that wait to be stored:
 * docs/internals/formats/share.md. Thread-safe.
 */
final class NodeTable implements AutoCloseable {
    private static final byte FORMAT = 1;
    private static final byte NODE = 'n';
    private static final byte CHILD = 'c';
    private static final byte WAITING = 'k';
    private static final byte TRUNCATED = 't';
    private static final byte UPLOAD = 'u';
    private static final byte WRITTEN = 'w';
    private static final int FIXED_ROW_BYTES = 44;
    private static final long WRITE_BUFFER_BYTES = 8L << 20;
    private static final int MAX_OPEN_FILES = 128;

    static {
        RocksDB.loadLibrary();
    }

    /** The place and the attributes of a file or folder. */
    record Row(long parent, String name, Attributes attributes) {}

    /** A multipart upload that is neither completed nor aborted. */
    record OpenUpload(String export, String id, String key) {}

    /**
     * The changes of a closed file that wait to be stored.
     *
     * @param spool the name of the local file that has the written ranges
     * @param kept the number of leading bytes of the stored file that no truncation has removed
     */
    record Changes(String spool, long size, long kept, List<Range<Long>> written) {}

    @FunctionalInterface
    private interface Access<T extends @Nullable Object> {
        T run() throws RocksDBException;
    }

    private final Options options = new Options()
            .setCreateIfMissing(true)
            .setWriteBufferSize(WRITE_BUFFER_BYTES)
            .setMaxOpenFiles(MAX_OPEN_FILES)
            .setInfoLogLevel(InfoLogLevel.WARN_LEVEL)
            .setKeepLogFileNum(2);
    private final WriteOptions plain = new WriteOptions();
    private final RocksDB database;

    /** A call into a closed RocksDB crashes the process. */
    private final ReadWriteLock use = new ReentrantReadWriteLock();

    private boolean closed;

    NodeTable(Path directory) throws IOException {
        try {
            database = RocksDB.open(options, directory.toString());
        } catch (RocksDBException e) {
            plain.close();
            options.close();
            throw new IOException(
                    "the table of file handles in " + directory + " cannot be opened: " + e.getMessage(), e);
        }
    }

    Optional<Row> get(long id) throws IOException {
        return access(() -> Optional.ofNullable(database.get(key(NODE, id, ""))))
                .flatMap(NodeTable::decode);
    }

    /** The id of a folder's entry; 0 if it has none. */
    long child(long parent, String name) throws IOException {
        return access(() -> {
            byte[] id = database.get(key(CHILD, parent, name));
            return id == null ? 0 : wrap(id).getLong();
        });
    }

    /** Saves a row, and gives it its name. The caller excludes other changes of that name. */
    void link(long id, Row row) throws IOException {
        access(() -> {
            try (WriteBatch batch = new WriteBatch()) {
                batch.put(key(NODE, id, ""), encode(row));
                batch.put(
                        key(CHILD, row.parent(), row.name()),
                        wrap(new byte[Long.BYTES]).putLong(id).array());
                database.write(plain, batch);
                return true;
            }
        });
    }

    /** Frees a name, unless another id has taken it. */
    void unlink(long id, long parent, String name) throws IOException {
        if (child(parent, name) == id) {
            delete(key(CHILD, parent, name));
        }
    }

    void update(long id, Row row) throws IOException {
        put(key(NODE, id, ""), encode(row));
    }

    void remove(long id) throws IOException {
        delete(key(NODE, id, ""));
        removeChanges(id);
    }

    /** Lets all earlier changes survive a power cut. Without it, they survive only the end of the process. */
    void sync() throws IOException {
        access(() -> {
            database.syncWal();
            return true;
        });
    }

    /** Records durably that a client has emptied a file, while the bucket still has the object with this ETag. */
    void addTruncation(long parent, String name, String etag) throws IOException {
        put(key(TRUNCATED, parent, name), etag.getBytes(StandardCharsets.UTF_8));
        sync();
    }

    boolean hasTruncation(long parent, String name, String etag) throws IOException {
        return access(
                () -> Arrays.equals(database.get(key(TRUNCATED, parent, name)), etag.getBytes(StandardCharsets.UTF_8)));
    }

    void removeTruncation(long parent, String name) throws IOException {
        byte[] key = key(TRUNCATED, parent, name);
        if (access(() -> database.get(key) != null)) {
            delete(key);
        }
    }

    /** Records durably that an SMB client has changed a file, and that the bucket does not have the changes yet. */
    void addChanges(long id) throws IOException {
        if (!hasChanges(id)) {
            put(key(WRITTEN, id, ""), new byte[0]);
            sync();
        }
    }

    boolean hasChanges(long id) throws IOException {
        return access(() -> database.get(key(WRITTEN, id, "")) != null);
    }

    void removeChanges(long id) throws IOException {
        if (hasChanges(id)) {
            delete(key(WRITTEN, id, ""));
        }
    }

    /** Durable when it returns. */
    void addWaiting(long id, Changes changes) throws IOException {
        put(key(WAITING, id, ""), encode(changes));
        sync();
    }

    void removeWaiting(long id) throws IOException {
        delete(key(WAITING, id, ""));
    }

    /** By the ids of their files. */
    Map<Long, Changes> waiting() throws IOException {
        return access(() -> {
            Map<Long, Changes> all = new HashMap<>();
            try (RocksIterator rows = database.newIterator()) {
                for (rows.seek(new byte[] {WAITING}); rows.isValid() && rows.key()[0] == WAITING; rows.next()) {
                    all.put(wrap(rows.key()).getLong(1), decodeChanges(rows.value()));
                }
            }
            return all;
        });
    }

    private static byte[] encode(Changes changes) {
        byte[] name = changes.spool().getBytes(StandardCharsets.UTF_8);
        byte[] bytes = new byte[2 * Long.BYTES * (1 + changes.written().size()) + Integer.BYTES + name.length];
        ByteBuffer out = wrap(bytes)
                .putLong(changes.size())
                .putLong(changes.kept())
                .putInt(changes.written().size());
        changes.written().forEach(range -> out.putLong(range.lowerEndpoint()).putLong(range.upperEndpoint()));
        out.put(name);
        return bytes;
    }

    private static Changes decodeChanges(byte[] bytes) {
        ByteBuffer in = wrap(bytes);
        long size = in.getLong();
        long kept = in.getLong();
        List<Range<Long>> written = new ArrayList<>();
        for (int left = in.getInt(); left > 0; left--) {
            written.add(Range.closedOpen(in.getLong(), in.getLong()));
        }
        return new Changes(StandardCharsets.UTF_8.decode(in).toString(), size, kept, written);
    }

    void add(OpenUpload upload) throws IOException {
        put(key(upload), new byte[0]);
        sync();
    }

    void remove(OpenUpload upload) throws IOException {
        delete(key(upload));
    }

    List<OpenUpload> uploads() throws IOException {
        return access(() -> {
            List<OpenUpload> all = new ArrayList<>();
            try (RocksIterator rows = database.newIterator()) {
                for (rows.seek(new byte[] {UPLOAD}); rows.isValid() && rows.key()[0] == UPLOAD; rows.next()) {
                    String[] fields = new String(rows.key(), StandardCharsets.UTF_8)
                            .substring(1)
                            .split(" ", 3);
                    all.add(new OpenUpload(fields[0], fields[1], fields[2]));
                }
            }
            return all;
        });
    }

    static byte[] key(OpenUpload upload) {
        return ((char) UPLOAD + upload.export() + " " + upload.id() + " " + upload.key())
                .getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] key(byte kind, long id, String name) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        return wrap(new byte[1 + Long.BYTES + text.length])
                .put(kind)
                .putLong(id)
                .put(text)
                .array();
    }

    private static byte[] encode(Row row) {
        Attributes attributes = row.attributes();
        byte[] name = row.name().getBytes(StandardCharsets.UTF_8);
        byte[] etag = attributes.etag().getBytes(StandardCharsets.UTF_8);
        Instant modified = attributes.modified();
        Instant changed = attributes.changed();
        return wrap(new byte[FIXED_ROW_BYTES + name.length + etag.length])
                .put(FORMAT)
                .put((byte) (attributes.folder() ? 1 : 0))
                .putLong(row.parent())
                .putLong(attributes.size())
                .putLong(modified.getEpochSecond())
                .putInt(modified.getNano())
                .putLong(changed.getEpochSecond())
                .putInt(changed.getNano())
                .putShort((short) name.length)
                .put(name)
                .put(etag)
                .array();
    }

    private static Optional<Row> decode(byte[] bytes) {
        ByteBuffer in = wrap(bytes);
        if (in.get() != FORMAT) {
            return Optional.empty();
        }
        boolean folder = in.get() == 1;
        long parent = in.getLong();
        long size = in.getLong();
        Instant modified = Instant.ofEpochSecond(in.getLong(), in.getInt());
        Instant changed = Instant.ofEpochSecond(in.getLong(), in.getInt());
        int etagStart = FIXED_ROW_BYTES + in.getShort();
        String name = new String(bytes, FIXED_ROW_BYTES, etagStart - FIXED_ROW_BYTES, StandardCharsets.UTF_8);
        String etag = new String(bytes, etagStart, bytes.length - etagStart, StandardCharsets.UTF_8);
        return Optional.of(new Row(parent, name, new Attributes(folder, etag, size, modified, changed)));
    }

    private static ByteBuffer wrap(byte[] bytes) {
        return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }

    private void put(byte[] key, byte[] value) throws IOException {
        access(() -> {
            database.put(key, value);
            return true;
        });
    }

    private void delete(byte[] key) throws IOException {
        access(() -> {
            database.delete(key);
            return true;
        });
    }

    private <T> T access(Access<T> access) throws IOException {
        use.readLock().lock();
        try {
            if (closed) {
                throw new IOException("the table of file handles is closed");
            }
            return access.run();
        } catch (RocksDBException e) {
            throw new IOException("the table of file handles has failed: " + e.getMessage(), e);
        } finally {
            use.readLock().unlock();
        }
    }

    @Override
    public void close() {
        use.writeLock().lock();
        try {
            closed = true;
            database.close();
            plain.close();
            options.close();
        } finally {
            use.writeLock().unlock();
        }
    }
}
