package io.coffer.common.chunk.remote;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.wire.ChunkTransport;
import io.coffer.common.net.EventLoops;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Maintains one connection to a dataserver, which is opened on first use. Thread-safe.
 *
 * <p>Callers wait for the connection unless the dataserver is known to be unreachable. After a failure they are refused at once
 * until an attempt succeeds. Attempts continue in the background, so the link recovers before the next request.
 */
final class PeerLink {
    private static final Logger LOG = LoggerFactory.getLogger(PeerLink.class);
    private static final int MAX_DOUBLINGS = 10;

    private final PeerDialer dialer;
    private final DataserverAddress peer;
    private final boolean bulk;
    private final ReentrantLock lock = new ReentrantLock();

    private volatile @Nullable PeerConnection current;

    /** Guarded by the lock, as is all that follows. */
    private @Nullable CompletableFuture<PeerConnection> attempt;

    private int failures;
    private long retryNanos;
    private String lastFailure = "";
    private boolean closed;

    /** @param bulk whether it carries long bodies */
    PeerLink(ChunkClient client, DataserverAddress peer, boolean bulk) {
        this.bulk = bulk;
        this.dialer = new PeerDialer(client, peer);
        this.peer = peer;
    }

    /** Returns the connection if it is open now, and otherwise null. */
    @Nullable
    PeerConnection ifConnected() {
        PeerConnection open = current;
        return open != null && open.isOpen() ? open : null;
    }

    /** A connection that is open; waits for it unless the peer is known to be unreachable. */
    PeerConnection get() throws ChunkException {
        PeerConnection open = ifConnected();
        if (open != null) {
            return open;
        }
        CompletableFuture<PeerConnection> awaited;
        lock.lock();
        try {
            awaited = attempt();
            if (failures > 0 && !awaited.isDone()) {
                throw unreachable(lastFailure);
            }
        } finally {
            lock.unlock();
        }
        try {
            return awaited.get(2 * ChunkClientLimits.CONNECT_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            throw unreachable(String.valueOf(cause == null ? e.getMessage() : cause.getMessage()));
        } catch (TimeoutException e) {
            throw unreachable("no connection in time");
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }

    private ChunkException unreachable(String why) {
        return new ChunkException(ChunkError.UNAVAILABLE, "node " + peer + " can't be reached: " + why);
    }

    private CompletableFuture<PeerConnection> attempt() throws ChunkException {
        if (closed) {
            throw unreachable("it has left, or has another address");
        }
        PeerConnection lost = current;
        if (lost != null) {
            if (lost.isOpen()) {
                return CompletableFuture.completedFuture(lost);
            }
            current = null;
            if (lost.wasSilent()) {
                failed("nothing was heard of it");
            }
        }
        CompletableFuture<PeerConnection> running = attempt;
        if (running != null) {
            return running;
        }
        if (failures > 0 && System.nanoTime() - retryNanos < 0) {
            throw unreachable(lastFailure);
        }
        CompletableFuture<PeerConnection> begun = new CompletableFuture<>();
        attempt = begun;
        dialer.dial(0, (connection, why) -> settle(begun, connection, why));
        return begun;
    }

    private void failed(String why) {
        if (failures == 0) {
            LOG.warn("node {} can't be reached: {}", peer, why);
        }
        long backoff = Math.min(
                ChunkClientLimits.MAX_BACKOFF.toNanos(),
                ChunkClientLimits.FIRST_BACKOFF.toNanos() << Math.min(failures, MAX_DOUBLINGS));
        failures++;
        lastFailure = why;
        retryNanos = System.nanoTime() + backoff;
        EventLoops.CHUNKS.group().schedule(this::retry, backoff, TimeUnit.NANOSECONDS);
    }

    private void retry() {
        lock.lock();
        try {
            attempt();
        } catch (ChunkException e) {
            LOG.debug("cannot reconnect to node {} now: {}", peer, e.getMessage());
        } finally {
            lock.unlock();
        }
    }

    private void settle(CompletableFuture<PeerConnection> begun, @Nullable PeerConnection connection, String why) {
        SslHandler tls =
                connection == null ? null : connection.channel().pipeline().get(SslHandler.class);
        if (bulk && tls != null) {
            ChunkTransport.encryptBodiesWhole(tls);
        }
        boolean unwanted;
        lock.lock();
        try {
            attempt = null;
            unwanted = closed;
            if (connection == null) {
                failed(why);
            } else if (!unwanted) {
                if (failures > 0) {
                    LOG.info("node {} is reachable again", peer);
                }
                failures = 0;
                current = connection;
            }
        } finally {
            lock.unlock();
        }
        if (connection == null) {
            begun.completeExceptionally(unreachable(why));
        } else if (unwanted) {
            connection.close("not wanted any more");
            begun.completeExceptionally(unreachable("it has left, or has another address"));
        } else {
            begun.complete(connection);
        }
    }

    void close() {
        PeerConnection open;
        lock.lock();
        try {
            closed = true;
            open = current;
        } finally {
            lock.unlock();
        }
        if (open != null) {
            open.close("not wanted any more");
        }
    }
}
