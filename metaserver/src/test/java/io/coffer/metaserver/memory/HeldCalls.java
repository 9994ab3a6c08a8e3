package io.coffer.metaserver.memory;

import io.coffer.common.metadata.Reply;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** Holds every call on its way to its group until the test releases it. Thread-safe. */
public final class HeldCalls implements Interceptor {
    private static final long PATIENCE_SECONDS = 60;

    private final BlockingQueue<Held> waiting = new LinkedBlockingQueue<>();

    /** A call that waits. */
    public record Held(MetadataCall call, CompletableFuture<Void> gate) {
        /** Lets the group answer it, from the state that it has now. */
        public void release() {
            gate.complete(null);
        }
    }

    @Override
    public CompletableFuture<Reply> intercept(MetadataCall call, Supplier<CompletableFuture<Reply>> proceed) {
        Held held = new Held(call, new CompletableFuture<>());
        CompletableFuture<Reply> answer = held.gate().thenCompose(released -> proceed.get());
        waiting.add(held);
        return answer;
    }

    /** Takes the oldest call, and waits for one if there is none. */
    public Held take() throws InterruptedException {
        Held next = waiting.poll(PATIENCE_SECONDS, TimeUnit.SECONDS);
        if (next == null) {
            throw new AssertionError("no call was made");
        }
        return next;
    }

    /** The number of calls that were not taken yet. */
    public int size() {
        return waiting.size();
    }
}
