package io.coffer.common.concurrent;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CarrierWatchTest {
    private static final int CARRIERS = 2;

    /** A process whose carriers wait for a class, which waits for the last virtual thread in the queue. It ends with its spare threads. */
    static final class Deadlocked {
        private static final CountDownLatch LAST_HAS_RUN = new CountDownLatch(1);
        private static final Duration POLL = Duration.ofMillis(10);

        private Deadlocked() {}

        private static final class Awaited {
            static {
                Uninterruptibles.awaitUninterruptibly(LAST_HAS_RUN);
            }

            static void use() {}
        }

        public static void main(String[] arguments) throws InterruptedException {
            for (int i = 0; i < 6 * CARRIERS; i++) {
                Thread.startVirtualThread(() -> Awaited.use());
            }
            Thread last = Thread.startVirtualThread(LAST_HAS_RUN::countDown);

            CarrierWatch.start();

            last.join();
            while (Thread.getAllStackTraces().keySet().stream()
                    .anyMatch(thread -> thread.getName().equals("spare-carrier"))) {
                Thread.sleep(POLL);
            }
        }
    }

    @Test
    void aDeadlockOfAllCarriersEndsAndSoDoTheSpareThreads() throws Exception {
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Djdk.virtualThreadScheduler.parallelism=" + CARRIERS,
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Deadlocked.class.getName())
                .inheritIO()
                .start();
        try {
            assertThat(process.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(process.exitValue()).isZero();
        } finally {
            process.destroyForcibly();
        }
    }
}
