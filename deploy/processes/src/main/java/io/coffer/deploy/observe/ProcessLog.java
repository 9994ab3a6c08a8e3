package io.coffer.deploy.observe;

import io.coffer.common.unit.MemoryBudget;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Redirects to the server's log the output that would otherwise reach standard error in another format. */
public final class ProcessLog {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.class);

    private ProcessLog() {}

    /** Logs the limits that the launcher has chosen. */
    public static void logResources() {
        LOG.info(
                "memory budget {} MiB ({} overrides it), heap up to {} MiB, {} processors",
                MemoryBudget.PROCESS.bytes() >> 20,
                MemoryBudget.VARIABLE,
                Runtime.getRuntime().maxMemory() >> 20,
                Runtime.getRuntime().availableProcessors());
    }

    /** Sends the JDK's logging and uncaught exceptions to the server's log from now on, and makes running out of memory end the process. */
    public static void takeOver() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        OutOfMemoryExit.install();
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> LOG.error("the thread '{}' ended with an exception", thread.getName(), failure));
    }
}
