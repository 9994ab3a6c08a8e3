package io.coffer.dataserver.rpc;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.dataserver.chunk.ChunkStoreContract;
import io.coffer.dataserver.chunk.OpenStore;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;

/** The contract for callers in the same process, on a real disk, where some calls are served from memory and others are not. */
final class InProcessChunksTest extends ChunkStoreContract {
    @TempDir
    private Path directory;

    private InProcessChunkStore chunks;

    @Override
    protected FileSystem files() {
        return RealFileSystem.at(directory);
    }

    @Override
    protected ChunkStore connect(OpenStore opened) {
        chunks = new InProcessChunkStore(opened.store, 2, Threads.PLATFORM);
        return chunks;
    }

    @Override
    protected void disconnect() {
        chunks.close();
    }
}
