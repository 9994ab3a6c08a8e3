package io.coffer.common.chunk.remote;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DistanceWatchTest {
    @ParameterizedTest
    @CsvSource({"0,1,0,0,0", "30,40,30,0,0", "0,30,0,1,0", "0,30,30,1,1", "30,1,0,1,1"})
    void pingsCauseRareProbesAndOnlyAProbeChangesTheDistance(int known, int ping, int real, int probed, int changed) {
        AtomicInteger probes = new AtomicInteger();
        AtomicInteger changes = new AtomicInteger();
        DistanceWatch watch = new DistanceWatch(
                Duration.ofMillis(known),
                () -> {
                    probes.incrementAndGet();
                    return CompletableFuture.completedFuture(Duration.ofMillis(real));
                },
                changes::incrementAndGet);

        for (int tick = 0; tick < 16; tick++) {
            Duration sent = ChunkClientLimits.TICK.multipliedBy(tick);
            watch.answered(sent.toNanos(), sent.plusMillis(ping).toNanos());
        }

        assertThat(probes).hasValue(probed);
        assertThat(changes).hasValue(changed);
    }
}
