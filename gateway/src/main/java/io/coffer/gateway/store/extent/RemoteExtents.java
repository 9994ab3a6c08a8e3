package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.gateway.core.error.RequestException;
import java.nio.ByteBuffer;

/** Reads the extents in remote tiers. Thread-safe; blocks. */
@FunctionalInterface
public interface RemoteExtents {

    RemoteExtents NONE = _ -> {
        throw new ChunkException(ChunkError.NOT_FOUND, "this process reaches no remote tier");
    };

    /** Returns the verified bytes of the range. */
    ByteBuffer read(ExtentRange range) throws ChunkException, RequestException;
}
