package io.coffer.dataserver.index;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.dataserver.format.IndexKeys;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * A table on another drive than its disk. Each durable state has a random stamp, which the disk's {@link IndexLink} accepts only from just
 * before its flush until the end of the next one. A disk and an index that match are therefore in a state that a crash could have left.
 */
final class StampedTable implements IndexTable {
    /** About the size of a change in a write buffer. */
    private static final int CHANGE_BYTES = 160;

    private final IndexTable table;
    private final FileSystem disk;
    private final IndexMemory memory;
    private final RandomGenerator random;
    private final String directory;
    private long stamp;
    private long next;
    private long unflushedBytes;

    StampedTable(IndexTable table, FileSystem disk, IndexLink link, IndexMemory memory, RandomGenerator random) {
        this.table = table;
        this.disk = disk;
        this.memory = memory;
        this.random = random;
        this.directory = link.directory();
        this.stamp = link.stamp();
        this.next = random.nextLong();
        memory.countStamped(1);
    }

    static void flush(IndexTable table, long stamp) throws IndexException {
        table.write(List.of(new Change(
                IndexKeys.stamp(),
                ByteBuffer.allocate(Long.BYTES).putLong(stamp).array())));
        table.flush();
    }

    @Override
    public void flush() throws IndexException {
        accept(stamp);
        try {
            flush(table, next);
        } catch (IndexException e) {
            throw e.in(directory);
        }
        accept(next);
        stamp = next;
        next = random.nextLong();
        unflushedBytes = 0;
    }

    private void accept(long oldest) throws IndexException {
        try {
            new IndexLink(directory, oldest, next).overwrite(disk);
        } catch (IOException e) {
            throw new IndexException(
                    e instanceof NoSpaceException ? IndexException.Reason.NO_SPACE : IndexException.Reason.FAILED,
                    "can't write the link to the index: " + e.getMessage(),
                    e);
        }
    }

    @Override
    public void write(List<Change> changes) throws IndexException {
        try {
            table.write(changes);
        } catch (IndexException e) {
            throw e.in(directory);
        }
        unflushedBytes += (long) changes.size() * CHANGE_BYTES;
        if (unflushedBytes > memory.stampedBufferBytes()) {
            flush();
        }
    }

    @Override
    public byte @Nullable [] get(byte[] key) throws IndexException {
        return table.get(key);
    }

    @Override
    public byte @Nullable [] getCached(byte[] key) {
        return table.getCached(key);
    }

    @Override
    public void scan(byte[] from, Visitor visitor) throws IndexException {
        table.scan(from, visitor);
    }

    @Override
    public void close() {
        table.close();
        memory.countStamped(-1);
    }
}
