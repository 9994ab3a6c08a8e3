package io.coffer.gateway.store.object;

import io.coffer.common.io.BufferPool;
import io.coffer.gateway.core.http.ResponseSink;

/**
 * Shares the buffers among downloads, whose clients may be slow. As free buffers become scarce, each download may have fewer in flight, down to
 * one. The last buffers are never lent to a client: their bytes are sent in pieces that the connection copies, which frees the buffer at once. So
 * slow clients cannot block others. Thread-safe.
 */
final class DownloadBuffers {
    /** One in this many buffers is never lent to a client. */
    private static final int BUFFERS_PER_KEPT = 16;

    /** Downloads that may wait for their first buffer; each takes the place of a request that could be worked on. */
    private static final int MAX_WAITING = 512;

    private final BufferPool pool;

    DownloadBuffers(BufferPool pool) {
        this.pool = pool;
    }

    /** Buffers that are never lent to a client. */
    private int kept() {
        return Math.max(1, pool.count() / BUFFERS_PER_KEPT);
    }

    /** The most bytes that a download may have on their way to its client when it reads its next piece. */
    long onTheirWay() {
        int free = pool.free();
        int buffers = free > 3 * kept() ? 2 : free > 2 * kept() ? 1 : 0;
        return (long) buffers * BufferPool.DEFAULT_DATA_BYTES;
    }

    /** Whether the next buffer can't be lent to a client. */
    private boolean isShort() {
        return pool.free() <= kept() + 1;
    }

    /** The most bytes that are worth to be read into the next buffer. */
    int readBytes() {
        return isShort() ? ResponseSink.COPIED_BYTES : BufferPool.DEFAULT_DATA_BYTES;
    }

    /** The most bytes that may be sent of a buffer that was just filled. As it is taken, of several at once none is lent too many. */
    int sentBytes() {
        return pool.free() <= kept() ? ResponseSink.COPIED_BYTES : BufferPool.DEFAULT_DATA_BYTES;
    }

    /** Whether so many downloads wait for a buffer that no other may begin. */
    boolean isCrowded() {
        return pool.waiting() >= MAX_WAITING;
    }
}
