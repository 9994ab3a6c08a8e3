package io.coffer.metaserver.memory;

import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Reply;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Stands between the code under test and the groups, where it can fail or delay calls, or let something else happen first. */
@FunctionalInterface
public interface Interceptor {
    Interceptor NONE = (call, proceed) -> proceed.get();

    /**
     * Runs on the caller's thread, with no lock held.
     *
     * @param proceed passes the call on to its group, and returns the answer
     */
    CompletableFuture<Reply> intercept(MetadataCall call, Supplier<CompletableFuture<Reply>> proceed);

    /** Every call fails before it reaches its group. */
    static Interceptor failing(Exception failure) {
        return (call, proceed) -> CompletableFuture.failedFuture(failure);
    }

    /** No call reaches its group, and the caller is told so. */
    static Interceptor unavailable() {
        return (call, proceed) -> CompletableFuture.failedFuture(new MetadataUnavailableException("no leader", null));
    }

    /** Every call is carried out, but its answer is lost. */
    static Interceptor losingAnswers() {
        return (call, proceed) -> proceed.get()
                .exceptionally(refused -> Reply.DONE)
                .thenCompose(lost ->
                        CompletableFuture.failedFuture(new MetadataUnavailableException("the answer was lost", null)));
    }

    /** No call is ever answered. */
    static Interceptor silent() {
        return (call, proceed) -> new CompletableFuture<>();
    }

    /** Something else happens before each call reaches its group. */
    static Interceptor before(Consumer<MetadataCall> action) {
        return (call, proceed) -> {
            action.accept(call);
            return proceed.get();
        };
    }

    /** Applies to the matching calls only, and lets the others pass. */
    default Interceptor when(Predicate<MetadataCall> matches) {
        return (call, proceed) -> matches.test(call) ? intercept(call, proceed) : proceed.get();
    }

    /** Applies to the next {@code count} calls only. */
    default Interceptor times(int count) {
        AtomicInteger seen = new AtomicInteger();
        return when(call -> seen.getAndIncrement() < count);
    }

    /** Applies to one call only, after {@code passing} others. */
    default Interceptor onceAfter(int passing) {
        AtomicInteger seen = new AtomicInteger();
        return when(call -> seen.getAndIncrement() == passing);
    }

    /** The calls that this one lets pass go through {@code next}. */
    default Interceptor andThen(Interceptor next) {
        return (call, proceed) -> intercept(call, () -> next.intercept(call, proceed));
    }
}
