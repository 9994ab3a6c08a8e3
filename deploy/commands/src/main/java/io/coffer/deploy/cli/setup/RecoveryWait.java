package io.coffer.deploy.cli.setup;

import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.HostClient;
import io.coffer.common.rpc.JoinException;
import java.time.Duration;
import java.util.List;

/** Lets {@code coffer join} wait for a recovery that has gone on without its host. */
record RecoveryWait(HostClient client, Dialogue dialogue) {
    /** The time allowed between the end of a recovery and the start of its metaserver, during which nothing answers. */
    private static final Duration START = Duration.ofSeconds(90);

    private static final Duration PAUSE = Duration.ofSeconds(2);

    /** A placeholder for the host's address in a check that connects to no port. */
    private static final String LOCAL = "localhost";

    /**
     * Asks the cluster about this host, and waits while the metadata are being restored.
     *
     * @param mayBeStarting whether to wait while nothing answers, because the recovery may just have ended
     */
    HostCheck check(boolean mayBeStarting) throws JoinException, InterruptedException {
        long untilNanos = System.nanoTime() + (mayBeStarting ? START.toNanos() : 0);
        for (boolean first = true; ; first = false) {
            try {
                return client.check(LOCAL, List.of());
            } catch (JoinException e) {
                if (e.isDuringRestore()) {
                    untilNanos = System.nanoTime() + START.toNanos();
                } else if (e.isRefusal() || System.nanoTime() - untilNanos >= 0) {
                    throw e;
                }
                if (first) {
                    dialogue.say("Waiting for a metaserver: " + e.getMessage());
                }
            }
            Thread.sleep(PAUSE);
        }
    }

    /** Returns the answer of the recovered cluster. */
    HostCheck awaitEnd() throws SetupException, InterruptedException {
        try {
            HostCheck cluster = check(true);
            while (cluster.back().recovering()) {
                Thread.sleep(PAUSE);
                cluster = check(true);
            }
            return cluster;
        } catch (JoinException e) {
            throw new SetupException(
                    "this host stays stopped until you run the newest line of the recovery here: " + e.getMessage());
        }
    }
}
