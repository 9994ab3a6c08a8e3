package io.coffer.metaserver.consensus;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lets many reads share one check that this server may serve them. A check covers the reads that were waiting when it began, because
 * its success proves that the state has all writes acknowledged before then. Reads that arrive during a check share the next.
 *
 * <p>Thread-safe. Continuations run on the thread that completes the check, or on the caller's if it completes at once.
 */
final class ReadBarrier {
    private final Supplier<CompletableFuture<Void>> check;
    private final ReentrantLock lock = new ReentrantLock();

    private boolean checking;
    private @Nullable CompletableFuture<Void> waiting;

    /** @param check begins a check; never throws */
    ReadBarrier(Supplier<CompletableFuture<Void>> check) {
        this.check = check;
    }

    /** Completes when a read that the caller began before this call may be answered; fails as the check did. */
    CompletableFuture<Void> pass() {
        lock.lock();
        try {
            if (checking) {
                CompletableFuture<Void> next = waiting;
                if (next == null) {
                    next = new CompletableFuture<>();
                    waiting = next;
                }
                return next;
            }
            checking = true;
        } finally {
            lock.unlock();
        }
        return begin();
    }

    private CompletableFuture<Void> begin() {
        CompletableFuture<Void> result = check.get();
        if (result.isDone()) {
            ended();
            return result;
        }
        return result.whenComplete((done, failure) -> ended());
    }

    private void ended() {
        CompletableFuture<Void> next;
        lock.lock();
        try {
            next = waiting;
            waiting = null;
            checking = next != null;
        } finally {
            lock.unlock();
        }
        if (next != null) {
            begin().whenComplete((done, failure) -> {
                if (failure == null) {
                    next.complete(null);
                } else {
                    next.completeExceptionally(failure);
                }
            });
        }
    }
}
