package io.coffer.common.concurrent;

import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/** Observes futures whose failures are ordinary answers, such as that for a missing key. */
public final class Outcomes {
    private Outcomes() {}

    /** Like {@link CompletableFuture#whenComplete}, which would wrap each failure in an exception with a stack trace. */
    public static <T> void observe(CompletableFuture<T> future, BiConsumer<? super T, @Nullable Throwable> observer) {
        future.handle((value, failure) -> {
            observer.accept(value, failure);
            return value;
        });
    }
}
