package io.coffer.common.erasure;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.management.HotSpotDiagnosticMXBean;
import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class VectorKernelTest {
    private static final int CELL_BYTES = 32 * 1024;

    /**
     * A kernel whose vectors don't stay in registers is fifty times slower, and allocates an object for each of them: more bytes than it
     * codes. Counting those bytes notices the loss on a busy machine too, which measuring time would not.
     */
    @Test
    void onceCompiledItKeepsItsVectorsOffTheHeap() {
        String lastTier = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class)
                .getVMOption("TieredStopAtLevel")
                .getValue();
        assumeTrue(lastTier.equals("4"), "only the second compiler knows vectors");
        ThreadMXBean threads = ManagementFactory.getPlatformMXBean(ThreadMXBean.class);
        ErasureCode code = Rows.code(2, 3, Kernel.VECTOR);
        ByteBuffer[] cells = Rows.cells(2, CELL_BYTES);
        ByteBuffer[] parity = Rows.cells(3, CELL_BYTES);
        await().atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(10))
                .untilAsserted(() -> {
                    long before = threads.getCurrentThreadAllocatedBytes();
                    code.encode(cells, parity);
                    assertThat(threads.getCurrentThreadAllocatedBytes() - before)
                            .isLessThan(CELL_BYTES / 16);
                });
    }
}
