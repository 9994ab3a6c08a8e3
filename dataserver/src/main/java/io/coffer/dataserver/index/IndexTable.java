package io.coffer.dataserver.index;

import io.coffer.common.io.FileSystem;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The writable key-value table that stores the index. A prefix of the written batches is always durable. Thread-safe, with one
 * writer at a time.
 */
interface IndexTable extends IndexSource {
    /** The ways to open a table. */
    enum Mode {
        READ,
        WRITE,
        /** Nothing becomes durable before {@link #flush} is called. */
        WRITE_ON_FLUSH
    }

    /** Opens the table in a directory. */
    static IndexTable open(FileSystem files, String directory, IndexMemory memory, Mode mode) throws IndexException {
        Optional<String> path = files.realPath(directory);
        IndexTable table = path.isPresent()
                ? RocksTable.open(path.get(), memory, mode)
                : SnapshotTable.open(files.subdirectory(directory));
        return mode == Mode.READ ? new OverlayTable(table) : table;
    }

    /** Puts, or deletes where the value is null; all or nothing. */
    void write(List<Change> changes) throws IndexException;

    /** Makes everything written so far durable. */
    void flush() throws IndexException;

    /** One put or delete. */
    @SuppressWarnings("ArrayRecordComponent") // short-lived, never compared
    record Change(byte[] key, byte @Nullable [] value) {}
}
