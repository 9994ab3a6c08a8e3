package io.coffer.deploy.cli.cluster;

import io.coffer.common.io.ProcessFiles;
import java.io.IOException;
import java.time.Duration;

/**
 * Checks whether processes that are not children of this one still run. An ended process stays in Linux's process table
 * as a zombie until its parent reaps it. If the parent is gone too, the container's first process does that, which may
 * be seconds later or never.
 */
public final class Liveness {
    private static final Duration POLL = Duration.ofMillis(50);

    private Liveness() {}

    public static boolean isAlive(ProcessHandle process) {
        return process.isAlive() && !isZombie(process.pid());
    }

    /** Waits for a process to end, and returns whether it did so in time. */
    public static boolean awaitEnd(ProcessHandle process, Duration atMost) throws InterruptedException {
        long deadline = System.nanoTime() + atMost.toNanos();
        while (isAlive(process)) {
            if (System.nanoTime() > deadline) {
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    private static boolean isZombie(long pid) {
        try {
            return new ProcessFiles(pid).stat().getFirst().equals("Z");
        } catch (IOException e) {
            return false;
        }
    }
}
