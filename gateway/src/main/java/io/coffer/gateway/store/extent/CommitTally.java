package io.coffer.gateway.store.extent;

import io.coffer.common.concurrent.CoarseWait;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Counts the members that have answered a commit. Any thread may count. One thread waits, and is woken only when its condition holds. */
final class CommitTally {
    private int pending;
    private int succeeded;
    private @Nullable Wait wait;

    private record Wait(BooleanSupplier goesOn, CompletableFuture<Void> over) {}

    /** @param pending commits that are on their way */
    CommitTally(int pending) {
        this.pending = pending;
    }

    void settled(boolean success) {
        Wait ended;
        synchronized (this) {
            pending--;
            succeeded += success ? 1 : 0;
            ended = wait;
            if (ended == null || ended.goesOn().getAsBoolean()) {
                return;
            }
        }
        ended.over().complete(null);
    }

    /** Returns when so many commits have succeeded, when so many can't any more, or after {@code timeout}. */
    void await(int needed, Duration timeout) throws InterruptedException {
        awaitWhile(() -> succeeded < needed && succeeded + pending >= needed, timeout);
    }

    /** If so many commits have succeeded, gives the others {@code grace} to answer. */
    void awaitRest(int needed, Duration grace) throws InterruptedException {
        awaitWhile(() -> succeeded >= needed && pending > 0, grace);
    }

    private void awaitWhile(BooleanSupplier goesOn, Duration timeout) throws InterruptedException {
        CompletableFuture<Void> over = new CompletableFuture<>();
        synchronized (this) {
            if (!goesOn.getAsBoolean()) {
                return;
            }
            wait = new Wait(goesOn, over);
        }
        try {
            CoarseWait.get(over, timeout.toNanos());
        } catch (ExecutionException | TimeoutException e) {
            // The caller looks at the commits to learn which of them are late.
        }
    }
}
