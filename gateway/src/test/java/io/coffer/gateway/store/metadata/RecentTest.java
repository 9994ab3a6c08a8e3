package io.coffer.gateway.store.metadata;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.time.Instant;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RecentTest {
    private final AtomicLong now = new AtomicLong();
    private final Recent<String, String> cache = new Recent<>(() -> Instant.ofEpochMilli(now.get()));

    @Test
    void aCallerThatJoinsASlowLookupGetsNoOldAnswer() throws Exception {
        FutureTask<String> late = new FutureTask<>(() -> cache.get("key", () -> "new"));
        String first = cache.get("key", () -> {
            now.addAndGet(Recent.MAX_AGE_MILLIS);
            Thread joining = Thread.ofPlatform().start(late);
            await().until(() -> joining.getState() == Thread.State.WAITING);
            return "old";
        });
        assertThat(first).isEqualTo("old");
        assertThat(late.get()).isEqualTo("new");
    }
}
