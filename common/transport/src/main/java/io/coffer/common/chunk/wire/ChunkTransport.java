package io.coffer.common.chunk.wire;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.handler.ssl.SslHandler;

/** The buffers of both sides of the chunk transport. */
public final class ChunkTransport {
    private static final int MIN_READ_BYTES = 2 << 10;
    private static final int FIRST_READ_BYTES = 16 << 10;
    private static final int MAX_READ_BYTES = 256 << 10;

    /** Larger requests use a lane or the bulk connection, so that short ones need not queue behind them. */
    public static final long MAX_SMALL_BYTES = 64 << 10;

    /** The allocator of direct buffers for bodies and frames, shared by all connections of a process. */
    public static final PooledByteBufAllocator ALLOCATOR = PooledByteBufAllocator.DEFAULT;

    private ChunkTransport() {}

    /** Returns an allocator that adapts the size of each socket read to the sizes of the recent reads. */
    public static AdaptiveRecvByteBufAllocator readSizes() {
        return new AdaptiveRecvByteBufAllocator(MIN_READ_BYTES, FIRST_READ_BYTES, MAX_READ_BYTES);
    }

    /**
     * Makes a bulk connection encrypt each body into one buffer, instead of one for each TLS record. Other connections keep the
     * default, which joins short frames in one record.
     */
    public static void encryptBodiesWhole(SslHandler tls) {
        tls.setWrapDataSize(0);
    }
}
