package org.apache.ratis.util;

import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the cache eviction of a Raft log after each signal. It replaces Ratis' class of this name, whose {@code close} waits for the eviction while
 * the caller holds the lock that the eviction needs (decision 0038). Thread-safe.
 */
public final class AwaitToRun implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AwaitToRun.class);

    private final Semaphore signals = new Semaphore(0);
    private final Thread thread;

    public AwaitToRun(Object name, Runnable eviction) {
        thread = Thread.ofPlatform().daemon().name(name.toString()).unstarted(() -> serve(eviction));
    }

    private void serve(Runnable eviction) {
        while (true) {
            try {
                signals.acquire();
                signals.drainPermits();
                eviction.run();
            } catch (InterruptedException closed) {
                return;
            } catch (RuntimeException e) {
                LOG.warn("the cache of a Raft log was not reduced", e);
            }
        }
    }

    public AwaitToRun start() {
        thread.start();
        return this;
    }

    public void signal() {
        signals.release();
    }

    /** Returns at once. An eviction that has begun finds an empty cache once it has the lock. */
    @Override
    public void close() {
        thread.interrupt();
    }
}
