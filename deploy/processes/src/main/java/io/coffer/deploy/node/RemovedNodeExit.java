package io.coffer.deploy.node;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends this process when its node is removed from the cluster, with an exit code that tells a supervisor not to restart it. Thread-safe. */
public final class RemovedNodeExit {
    /**
     * The exit code, which is "permission denied" in sysexits.h. The systemd units and
     * docs/reference/setup.md#join-tokens name it. The JVM never exits with it by itself, unlike 3, which means that it
     * ran out of memory and must be restarted.
     */
    public static final int EXIT_CODE = 77;

    private static final Logger LOG = LoggerFactory.getLogger(RemovedNodeExit.class);

    private final String subject;
    private final Runnable end;
    private final AtomicBoolean told = new AtomicBoolean();

    /** @param end ends the process */
    public RemovedNodeExit(Runnable end) {
        this("this process", end);
    }

    /** @param subject names the part of the process that {@code end} ends */
    RemovedNodeExit(String subject, Runnable end) {
        this.subject = subject;
        this.end = end;
    }

    /**
     * Stops the process if the node's removal caused this failed start, which may happen before the first heartbeat
     * reports the removal. Returns whether the node is known to be removed.
     */
    public boolean stopIfCauseOf(Throwable failure) {
        if (failure.getCause() instanceof RefusedException refused && refused.refusal() == Refusal.NODE_REMOVED) {
            stop(refused.detail());
        }
        return isTold();
    }

    /** Begins to stop the process, even if it is still starting, and returns at once. */
    public void stop(String why) {
        if (told.compareAndSet(false, true)) {
            LOG.error("{}: {} is stopping", why, subject);
            // This needs its own thread, because the shutdown may have to stop the caller's thread.
            Thread.ofPlatform().name("dismissal").start(end);
        }
    }

    public boolean isTold() {
        return told.get();
    }
}
