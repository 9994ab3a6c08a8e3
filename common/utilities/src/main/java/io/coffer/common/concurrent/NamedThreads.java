package io.coffer.common.concurrent;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/** Makes the threads of a pool, with a name and a number. */
public final class NamedThreads implements ThreadFactory {
    private final Threads threads;
    private final String name;
    private final AtomicLong made = new AtomicLong();

    /** Makes platform threads. */
    public NamedThreads(String name) {
        this(name, Threads.PLATFORM);
    }

    public NamedThreads(String name, Threads threads) {
        this.name = name;
        this.threads = threads;
    }

    @Override
    public Thread newThread(Runnable task) {
        return threads.unstarted(name + "-" + made.incrementAndGet(), task);
    }
}
