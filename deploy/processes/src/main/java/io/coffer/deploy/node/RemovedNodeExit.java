package io.coffer.deploy.node;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends this process when its node is removed from the cluster, with an exit code that tells a supervisor not to restart it. Thread-safe. */
public final class RemovedNodeExit {
    /**
     * The exit code, which docs/reference/setup.md#join-tokens and the units of systemd name: "permission denied" in sysexits.h. No JVM ends with it by
     * itself; 3, for one, means that it ran out of memory and has to be started again.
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

    /** Tells of the removal if it is the cause of a failed start, which may hear of it before the first heartbeat does. */
    public boolean stopIfCauseOf(Throwable failure) {
        if (failure.getCause() instanceof RefusedException refused && refused.refusal() == Refusal.NODE_REMOVED) {
            stop(refused.detail());
        }
        return isTold();
    }

    /** Returns at once; also a start that isn't done yet ends. */
    public void stop(String why) {
        if (told.compareAndSet(false, true)) {
            LOG.error("{}: {} is stopping", why, subject);
            // Not on the caller's thread, which the end may have to stop.
            Thread.ofPlatform().name("dismissal").start(end);
        }
    }

    public boolean isTold() {
        return told.get();
    }
}
