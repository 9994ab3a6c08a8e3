package io.coffer.common.concurrent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes threads. A component that takes this factory in its constructor can run on platform threads, or on the threads
 * of a simulation that controls their scheduling.
 */
@FunctionalInterface
public interface Threads {
    /** Daemon threads of the operating system, which log the exception that ends them. */
    Threads PLATFORM = (name, task) -> Thread.ofPlatform()
            .name(name)
            .daemon()
            .uncaughtExceptionHandler(Threads::logDeath)
            .unstarted(task);

    /** A thread that isn't started yet. */
    Thread unstarted(String name, Runnable task);

    private static void logDeath(Thread thread, Throwable failure) {
        Logger log = LoggerFactory.getLogger(Threads.class);
        log.error("thread {} ended with an exception", thread.getName(), failure);
    }
}
