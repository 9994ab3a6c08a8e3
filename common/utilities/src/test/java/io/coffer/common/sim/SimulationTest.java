package io.coffer.common.sim;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

final class SimulationTest {
    /** As the JVM does it with who waits for memory. */
    @Test
    void aThreadGoesOnThatOneOutsideHasWoken() {
        new Simulation(1).run(simulation -> {
            Thread waiting = simulation.start("waiting", LockSupport::park);
            simulation.sleep(Duration.ofSeconds(1));
            Thread outside = Thread.ofPlatform().start(() -> LockSupport.unpark(waiting));
            while (outside.isAlive()) {
                Thread.onSpinWait();
            }
            simulation.sleep(Duration.ofSeconds(1));
            assertThat(waiting.isAlive()).isFalse();
        });
    }
}
