package io.coffer.common.concurrent;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes threads. A component that gets this by constructor runs on whatever threads its user wants: those of the platform, or those of a
 * simulation, which decides whose turn it is.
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
