package io.coffer.common.checksum;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.Test;

class KernelProbeTest {
    private static final Duration LONG = Duration.ofSeconds(60);

    private static LongSupplier work(long micros, long result) {
        return () -> {
            long end = System.nanoTime() + micros * 1_000;
            while (System.nanoTime() < end) {
                Thread.onSpinWait();
            }
            return result;
        };
    }

    private static KernelProbe probe(LongSupplier plain, LongSupplier vector) {
        return new KernelProbe("test", plain, vector, Optional::empty, 1000);
    }

    @Test
    void aFasterKernelThatAgreesIsUsed() throws Exception {
        KernelProbe probe = probe(work(1_000, 7), work(100, 7));
        assertThat(probe.awaitDecision(LONG)).isTrue();
        assertThat(probe.gainFor(1)).isGreaterThanOrEqualTo(KernelProbe.REQUIRED_GAIN);
    }

    @Test
    void aProbeStartsOnlyWhenThePlainCodeHasDoneMuchWork() {
        long before = probes();
        Semaphore prepared = new Semaphore(0);
        KernelProbe probe = new KernelProbe(
                "late",
                () -> 1,
                () -> 1,
                () -> {
                    prepared.acquireUninterruptibly();
                    return Optional.of("no module");
                },
                3);

        assertThat(probe.gainFor(KernelProbe.BYTES_BEFORE_PROBE - 1)).isZero();
        assertThat(probes()).isEqualTo(before);
        assertThat(probe.gainFor(1)).isZero();
        assertThat(probes()).isEqualTo(before + 1);
        prepared.release();
    }

    private static long probes() {
        return Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> thread.getName().equals("probe-late"))
                .count();
    }

    @Test
    void aKernelThatGetsFasterLaterIsUsedThen() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        LongSupplier slow = work(1_000, 7);
        LongSupplier quick = work(20, 7);
        KernelProbe probe = probe(work(200, 7), () -> (calls.incrementAndGet() < 20 ? slow : quick).getAsLong());
        assertThat(probe.awaitDecision(LONG)).isTrue();
        assertThat(calls).hasValueGreaterThanOrEqualTo(20);
    }

    @Test
    void aKernelThatCannotWinIsRunOnceALookAndThenGivenUp() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        LongSupplier slow = work(20_000, 7);
        LongSupplier counted = () -> {
            calls.incrementAndGet();
            return slow.getAsLong();
        };
        KernelProbe probe = new KernelProbe("test", () -> 7, counted, Optional::empty, 3);
        assertThat(probe.awaitDecision(LONG)).isFalse();
        assertThat(calls).hasValue(3);
    }

    @Test
    void aKernelWhoseVectorsAreOnTheHeapIsNotUsedThoughItIsFaster() throws Exception {
        AtomicReference<byte[]> heap = new AtomicReference<>();
        LongSupplier allocating = () -> {
            heap.set(new byte[100_000]);
            return 7;
        };
        KernelProbe probe = new KernelProbe("test", work(2_000, 7), allocating, Optional::empty, 3);
        assertThat(probe.awaitDecision(LONG)).isFalse();
    }

    @Test
    void noKernelIsRunWhereVectorsAreOfNoUse() throws Exception {
        AtomicInteger calls = new AtomicInteger();
        KernelProbe probe = new KernelProbe("test", () -> 1, calls::incrementAndGet, () -> Optional.of("no module"), 3);
        assertThat(probe.awaitDecision(LONG)).isFalse();
        assertThat(calls).hasValue(0);
    }

    @Test
    void aWrongOrBrokenKernelIsNeverUsed() throws Exception {
        KernelProbe wrong = probe(work(100, 7), work(1, 8));
        assertThat(wrong.awaitDecision(LONG)).isFalse();
        assertThat(wrong.gainFor(1)).isZero();
        KernelProbe broken = probe(work(100, 7), () -> {
            throw new NoClassDefFoundError("jdk/incubator/vector/ByteVector");
        });
        assertThat(broken.awaitDecision(LONG)).isFalse();
        assertThat(broken.gainFor(1)).isZero();
    }
}
