package io.coffer.deploy.observe;

import io.coffer.common.unit.MemoryBudget;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Sends to a server's log what would reach standard error in a format of its own. */
public final class ProcessLog {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.class);

    private ProcessLog() {}

    /** Tells the limits that the launcher has chosen. */
    public static void logResources() {
        LOG.info(
                "memory budget {} MiB ({} overrides it), heap up to {} MiB, {} processors",
                MemoryBudget.PROCESS.bytes() >> 20,
                MemoryBudget.VARIABLE,
                Runtime.getRuntime().maxMemory() >> 20,
                Runtime.getRuntime().availableProcessors());
    }

    /** From here on the log has what libraries say to the JDK's logging, and exceptions that end a thread. Running out of memory ends the process. */
    public static void takeOver() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        OutOfMemoryExit.install();
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> LOG.error("the thread '{}' ended with an exception", thread.getName(), failure));
    }
}
