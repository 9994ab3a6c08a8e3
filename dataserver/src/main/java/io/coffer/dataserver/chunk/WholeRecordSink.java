package io.coffer.dataserver.chunk;

import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.dataserver.disk.Region;
import io.coffer.dataserver.format.RecordHeader;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Collects a record that fits one long write, and writes it with its head in one call that bypasses the page cache. */
final class WholeRecordSink extends RecordSink {
    private final PooledBuffer record;
    private boolean released;

    /** @param record taken over */
    WholeRecordSink(BufferPool buffers, Region region, int dataOffset, PooledBuffer record) {
        super(buffers, region, dataOffset);
        this.record = record;
        record.buffer().position(dataOffset);
    }

    @Override
    boolean takesWithoutWaiting(int bytes) {
        return true;
    }

    @Override
    void write(ByteBuffer data) {
        record.buffer().put(data);
    }

    @Override
    ByteBuffer room() {
        return record.buffer();
    }

    @Override
    void finish(RecordHeader header, int[] blockChecksums) throws IOException {
        region.writeUncached(complete(record.buffer(), record.buffer().position(), header, blockChecksums), 0);
    }

    @Override
    void release() {
        if (!released) {
            released = true;
            record.close();
        }
    }
}
