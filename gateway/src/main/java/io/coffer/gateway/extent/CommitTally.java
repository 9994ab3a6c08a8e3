package io.coffer.gateway.extent;

import java.time.Duration;
import java.util.function.BooleanSupplier;

/** Counts the members that have answered a commit. Thread-safe. */
final class CommitTally {
    private int pending;
    private int succeeded;

    /** @param pending commits that are on their way */
    CommitTally(int pending) {
        this.pending = pending;
    }

    synchronized void settled(boolean success) {
        pending--;
        succeeded += success ? 1 : 0;
        notifyAll();
    }

    /** Returns when so many commits have succeeded, when so many can't any more, or after {@code timeout}. */
    synchronized void await(int needed, Duration timeout) throws InterruptedException {
        awaitWhile(() -> succeeded < needed && succeeded + pending >= needed, timeout);
    }

    /** If so many commits have succeeded, gives the others {@code grace} to answer. */
    synchronized void awaitRest(int needed, Duration grace) throws InterruptedException {
        awaitWhile(() -> succeeded >= needed && pending > 0, grace);
    }

    private synchronized void awaitWhile(BooleanSupplier goesOn, Duration timeout) throws InterruptedException {
        long deadline = System.nanoTime() + timeout.toNanos();
        for (long left = timeout.toNanos(); left > 0 && goesOn.getAsBoolean(); left = deadline - System.nanoTime()) {
            wait(Math.max(1, Duration.ofNanos(left).toMillis()));
        }
    }
}
