package io.coffer.gateway.s3;

import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.request.Identity;
import java.util.HashMap;
import java.util.Map;

/**
 * The heap that documents of requests hold, counted as their bytes arrive. An account gets no more once it holds three times what is
 * left, so that there is always something left for the others; all requests that nobody signed count as one account. Thread-safe.
 */
final class DocumentMemory {
    /** The first bytes of every document, which aren't counted: so many there are of them as requests, and small documents always fit. */
    static final int UNCOUNTED_BYTES = 16 << 10;

    private static final int MOST_OF_WHAT_IS_LEFT = 3;

    /** What is made of a document takes up to five times its bytes, so that all of them leave most of the heap to others. */
    private static final int PART_OF_HEAP = 16;

    /** Enough for the longest document alone, however small the heap is. */
    private static final long MIN_BYTES = 12L << 20;

    // Both guarded by this.
    private final Map<String, Long> held = new HashMap<>();
    private long left;

    /** @param bytes that all documents may hold together */
    DocumentMemory(long bytes) {
        this.left = bytes;
    }

    static DocumentMemory ofHeap() {
        return new DocumentMemory(Math.max(MIN_BYTES, Runtime.getRuntime().maxMemory() / PART_OF_HEAP));
    }

    /** What one more request holds, which is nothing yet. */
    Share share(Identity identity) {
        return new Share(identity.shareName());
    }

    /** Bytes that are left, for tests. */
    synchronized long left() {
        return left;
    }

    private synchronized boolean take(String account, int bytes) {
        long then = held.getOrDefault(account, 0L) + bytes;
        if (then > MOST_OF_WHAT_IS_LEFT * (left - bytes)) {
            return false;
        }
        held.put(account, then);
        left -= bytes;
        return true;
    }

    private synchronized void giveBack(String account, long bytes) {
        left += bytes;
        held.computeIfPresent(account, (_, all) -> all == bytes ? null : all - bytes);
    }

    /** What one request's document holds. Used by the request's own thread. */
    final class Share implements AutoCloseable {
        private final String account;
        private long received;
        private long counted;

        private Share(String account) {
            this.account = account;
        }

        /** Counts bytes that came. SlowDown when there is no memory for them. */
        void take(int bytes) throws RequestException {
            received += bytes;
            int more = (int) Math.min(bytes, received - UNCOUNTED_BYTES);
            if (more <= 0) {
                return;
            }
            if (!DocumentMemory.this.take(account, more)) {
                throw new RequestException(RequestError.SLOW_DOWN);
            }
            counted += more;
        }

        @Override
        public void close() {
            if (counted > 0) {
                giveBack(account, counted);
                counted = 0;
            }
        }
    }
}
