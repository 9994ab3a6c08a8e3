package io.coffer.common.erasure;

import io.coffer.common.cluster.ProtectionScheme;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** Microseconds for one row of full cells. A row of 8+4 has 2 MiB of data, so 150 microseconds are 14 GB/s. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.MICROSECONDS)
@Fork(1)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
public class ErasureBench {
    @Param({"ec-4+2", "ec-8+4", "ec-20+6"})
    String scheme;

    @Param({"PROBED", "PLAIN"})
    String kernel;

    private ErasureCode code;
    private ByteBuffer[] cells;
    private ByteBuffer[] parity;
    private int[] sources;

    @Setup
    public void start() throws InterruptedException {
        var coded = (ProtectionScheme.ErasureCoded) ProtectionScheme.parse(scheme);
        code = new ErasureCode(coded, Kernel.valueOf(kernel));
        cells = Rows.cells(coded.data(), Striping.CELL_BYTES);
        parity = Rows.cells(coded.parity(), Striping.CELL_BYTES);
        sources = IntStream.rangeClosed(1, coded.data()).toArray();
        Kernel.PROBE.awaitDecision(Duration.ofSeconds(60));
    }

    @Benchmark
    public void encode() {
        code.encode(cells, parity);
    }

    @Benchmark
    public void addCellByCell() {
        for (int index = 0; index < cells.length; index++) {
            code.addToParity(index, cells[index], parity);
        }
    }

    @Benchmark
    public void rebuildOneCell() {
        code.rebuild(sources, cells, 0, parity[0]);
    }
}
