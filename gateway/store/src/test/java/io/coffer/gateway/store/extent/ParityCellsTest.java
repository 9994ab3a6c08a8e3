package io.coffer.gateway.store.extent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.PooledBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class ParityCellsTest {
    @Test
    void anUploadWaitsForTheCellsOfAnother() throws Exception {
        ParityCells cells = new ParityCells(2, Duration.ofMinutes(1), () -> 0);
        List<PooledBuffer> first = cells.take(2).orElseThrow();
        FutureTask<Optional<List<PooledBuffer>>> second = new FutureTask<>(() -> cells.take(2));
        Thread waiting = Thread.startVirtualThread(second);
        await().until(() -> waiting.getState() == Thread.State.TIMED_WAITING);

        first.forEach(PooledBuffer::close);

        assertThat(second.get().orElseThrow()).hasSize(2).allSatisfy(PooledBuffer::close);
    }

    @Test
    void cellsThatStayInUseAreDoneWithout() {
        ParityCells cells = new ParityCells(2, Duration.ofMillis(1), () -> 0);
        List<PooledBuffer> slow = cells.take(2).orElseThrow();

        assertThat(cells.take(2)).isEmpty();
        slow.forEach(PooledBuffer::close);
        assertThat(cells.take(2).orElseThrow()).hasSize(2).allSatisfy(PooledBuffer::close);
    }
}
