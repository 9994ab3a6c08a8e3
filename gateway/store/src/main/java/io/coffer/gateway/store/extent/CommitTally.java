package io.coffer.gateway.store.extent;

import io.coffer.common.concurrent.CoarseWait;
import java.time.Duration;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Counts the members that have answered a commit. Any thread may count. One thread waits, and is woken only when its condition holds. */
final class CommitTally {
    private final BitSet pending = new BitSet();
    private final BitSet succeeded = new BitSet();
    private @Nullable Wait wait;

    private record Wait(BooleanSupplier goesOn, CompletableFuture<Void> over) {}

    /** @param slots those whose commits are on their way */
    CommitTally(IntStream slots) {
        slots.forEach(pending::set);
    }

    void settled(int slot, boolean success) {
        Wait ended;
        synchronized (this) {
            pending.clear(slot);
            succeeded.set(slot, success);
            ended = wait;
            if (ended == null || ended.goesOn().getAsBoolean()) {
                return;
            }
        }
        ended.over().complete(null);
    }

    /** Returns when the commits of a quorum have succeeded, when they can't any more, or after {@code timeout}. */
    void await(Predicate<IntPredicate> quorum, Duration timeout) throws InterruptedException {
        awaitWhile(
                () -> !quorum.test(succeeded::get) && quorum.test(slot -> succeeded.get(slot) || pending.get(slot)),
                timeout);
    }

    /** The slots whose commits are still on their way. */
    synchronized IntStream pending() {
        return ((BitSet) pending.clone()).stream();
    }

    /** If the commits of a quorum have succeeded, gives the others {@code grace} to answer. */
    void awaitRest(Predicate<IntPredicate> quorum, Duration grace) throws InterruptedException {
        awaitWhile(() -> !pending.isEmpty() && quorum.test(succeeded::get), grace);
    }

    void awaitAll(Duration timeout) throws InterruptedException {
        awaitWhile(() -> !pending.isEmpty(), timeout);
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
