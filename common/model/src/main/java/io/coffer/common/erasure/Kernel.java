package io.coffer.common.erasure;

import io.coffer.common.checksum.KernelProbe;
import java.nio.ByteBuffer;
import java.util.function.LongSupplier;
import java.util.zip.CRC32C;

/** Selects the implementation that multiplies cells by a matrix. All implementations produce the same bytes. */
enum Kernel {
    PLAIN,

    /** Vectors for direct buffers. Heap buffers, and the bytes behind the last whole vector, are left to the plain code. */
    VECTOR,

    /** {@link #PLAIN} until the probe has found {@link #VECTOR} to be right and faster in this JVM. */
    PROBED;

    private static final int PROBE_BYTES = 8 * 1024;

    static final KernelProbe PROBE = new KernelProbe("erasure-code", PLAIN.sample(), VECTOR.sample());

    /** Sets each target to the sum of the sources times its row of {@code factors}, or adds that sum to it. */
    void multiply(int[][] factors, ByteBuffer[] sources, ByteBuffer[] targets, boolean add) {
        int length = targets[0].remaining();
        int done = 0;
        if (length >= VectorKernel.STEP_BYTES
                && areDirect(sources)
                && areDirect(targets)
                && usesVectors((long) length * sources.length)) {
            done = length - length % VectorKernel.STEP_BYTES;
            VectorKernel.multiply(factors, sources, targets, done, add);
        }
        if (done < length) {
            PlainKernel.multiply(factors, sources, targets, done, add);
        }
    }

    private boolean usesVectors(long bytes) {
        return switch (this) {
            case PLAIN -> false;
            case VECTOR -> true;
            case PROBED -> PROBE.gainFor(bytes) > 0;
        };
    }

    private static boolean areDirect(ByteBuffer[] buffers) {
        for (ByteBuffer buffer : buffers) {
            if (!buffer.isDirect()) {
                return false;
            }
        }
        return true;
    }

    /**
     * A sample workload for the probe. It takes all the code paths of real work, so that the JIT compiler does not
     * discard the compiled kernel at its first real use.
     */
    private LongSupplier sample() {
        ByteBuffer memory = ByteBuffer.allocateDirect(6 * PROBE_BYTES);
        for (int i = 0; i < 3 * PROBE_BYTES; i++) {
            memory.put(i, (byte) ((i * 31) >>> 3));
        }
        ByteBuffer[] cells = new ByteBuffer[6];
        for (int i = 0; i < cells.length; i++) {
            cells[i] = memory.slice(i * PROBE_BYTES, PROBE_BYTES);
        }
        ByteBuffer[] sources = {cells[0], cells[1], cells[2].asReadOnlyBuffer()};
        ByteBuffer[] targets = {cells[3], cells[4], cells[5]};
        int[][] factors = {{2, 71, 167}, {122, 186, 1}, {173, 157, 221}};
        return () -> {
            multiply(factors, sources, targets, false);
            multiply(new int[][] {{93}}, new ByteBuffer[] {cells[0]}, new ByteBuffer[] {cells[3]}, true);
            CRC32C sum = new CRC32C();
            sum.update(memory.clear());
            return sum.getValue();
        };
    }
}
