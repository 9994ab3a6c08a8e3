package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ChunkWriter;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Stands for a writer that its disk is slow to open, so that the caller can limit its wait before the first bytes. Used by one thread at a
 * time.
 */
final class OpeningWriter implements ChunkWriter {
    private final DiskCall<ChunkWriter> opening;
    private Supplier<Duration> patience = () -> DiskCall.DEADLINE;
    private @Nullable ChunkWriter writer;
    private boolean givenUp;

    OpeningWriter(DiskCall<ChunkWriter> opening) {
        this.opening = opening;
    }

    @Override
    public CompletableFuture<Void> opened() {
        return opening.answered();
    }

    @Override
    public void limitStalls(Supplier<Duration> limit) {
        patience = limit;
    }

    private ChunkWriter writer() throws ChunkException {
        if (writer == null) {
            if (givenUp) {
                throw new ChunkException(ChunkError.UNAVAILABLE, "the chunk's writer is closed");
            }
            givenUp = true; // A wait that fails gives the call up.
            writer = opening.await(patience);
            writer.limitStalls(() -> patience.get());
        }
        return writer;
    }

    @Override
    public void write(ByteBuffer data) throws ChunkException {
        writer().write(data);
    }

    @Override
    public CompletableFuture<Void> commit(int[] blockChecksums) {
        try {
            return writer().commit(blockChecksums);
        } catch (ChunkException e) {
            return CompletableFuture.failedFuture(e);
        }
    }

    @Override
    public void close() {
        if (writer != null) {
            writer.close();
        } else if (!givenUp) {
            givenUp = true;
            opening.giveUp();
        }
    }
}
