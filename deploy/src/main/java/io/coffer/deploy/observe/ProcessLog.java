package io.coffer.deploy.observe;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.bridge.SLF4JBridgeHandler;

/** Sends to a server's log what would reach standard error in a format of its own. */
public final class ProcessLog {
    private static final Logger LOG = LoggerFactory.getLogger(ProcessLog.class);

    private ProcessLog() {}

    /** From here on the log has what libraries say to the JDK's logging, and exceptions that end a thread. Running out of memory ends the process. */
    public static void takeOver() {
        SLF4JBridgeHandler.removeHandlersForRootLogger();
        SLF4JBridgeHandler.install();
        OutOfMemoryExit.install();
        Thread.setDefaultUncaughtExceptionHandler(
                (thread, failure) -> LOG.error("the thread '{}' ended with an exception", thread.getName(), failure));
    }
}
