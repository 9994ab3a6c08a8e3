package io.coffer.gateway.core.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

final class RecentTest {
    private final AtomicLong now = new AtomicLong();
    private final Recent<String, String> cache = new Recent<>(() -> Instant.ofEpochMilli(now.get()));

    @Test
    void anAnswerLastsOneSecondAndNotPastAClockThatIsSetBack() throws Exception {
        cache.get("key", () -> "first");
        now.set(Recent.MAX_AGE_MILLIS - 1);
        assertThat(cache.get("key", () -> "second")).isEqualTo("first");
        now.incrementAndGet();
        assertThat(cache.get("key", () -> "second")).isEqualTo("second");
        now.decrementAndGet();
        assertThat(cache.get("key", () -> "third")).isEqualTo("third");
    }

    @Test
    void aLookupThatBeganBeforeALocalChangeIsNotCached() throws Exception {
        cache.get("key", () -> {
            cache.forget("key");
            return "old";
        });
        assertThat(cache.get("key", () -> "new")).isEqualTo("new");
    }

    @Test
    void aCallAfterALocalChangeDoesNotJoinAnEarlierLookup() throws Exception {
        FutureTask<String> after = new FutureTask<>(() -> cache.get("key", () -> "new"));
        cache.get("key", () -> {
            cache.forget("key");
            Thread.ofPlatform().start(after);
            await().until(after::isDone);
            return "old";
        });
        assertThat(after.get()).isEqualTo("new");
        assertThat(cache.get("key", () -> "unused")).isEqualTo("new");
    }

    @Test
    void concurrentCallersShareALookupThatIsNotKept() throws Exception {
        FutureTask<String> second = new FutureTask<>(() -> cache.share("key", () -> "second"));
        cache.share("key", () -> {
            Thread joining = Thread.ofPlatform().start(second);
            await().until(() -> joining.getState() == Thread.State.WAITING);
            return "first";
        });
        assertThat(second.get()).isEqualTo("first");
        assertThat(cache.share("key", () -> "third")).isEqualTo("third");
    }

    @Test
    void aFailureIsNotCached() throws Exception {
        assertThatThrownBy(() -> cache.get("key", () -> {
                    throw new RequestException(RequestError.SLOW_DOWN);
                }))
                .isInstanceOf(RequestException.class);
        assertThat(cache.get("key", () -> "found")).isEqualTo("found");
    }

    @Test
    void theValuesOfAllInstancesCountTowardsOneBound() throws Exception {
        int bytes = (int) (HeapShare.RECENT_ANSWERS.bytes() / 16);
        List<Recent<Integer, String>> all = new ArrayList<>();
        for (int key = 0; key < 100; key++) {
            all.add(new Recent<>(() -> Instant.EPOCH, _ -> 1, _ -> bytes));
            all.getLast().get(key, () -> "kept");
        }
        List<Integer> kept = new ArrayList<>();
        all.forEach(one -> one.forgetAll(kept::add));
        assertThat(kept).hasSizeBetween(1, 16);
    }

    @Test
    void instancesDoNotShareAnswers() throws Exception {
        Recent<String, String> other = new Recent<>(() -> Instant.ofEpochMilli(now.get()));
        cache.get("key", () -> "own");

        assertThat(other.get("key", () -> "other")).isEqualTo("other");
        other.forgetAll(_ -> true);
        assertThat(cache.get("key", () -> "again")).isEqualTo("own");
    }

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
