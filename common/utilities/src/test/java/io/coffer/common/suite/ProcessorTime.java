package io.coffer.common.suite;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;

/**
 * Measures work that cannot be counted. Other processes do not add to a thread's processor time, and the ratio of two such times does not depend
 * on the speed of the machine. So compare a result only with another result, and with a wide margin.
 */
public final class ProcessorTime {
    private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();

    private ProcessorTime() {}

    /** Runs the work several times on this thread, and returns the nanoseconds of the cheapest run. */
    public static long of(int runs, Work work) throws Exception {
        long least = Long.MAX_VALUE;
        for (int run = 0; run < runs; run++) {
            long start = THREADS.getCurrentThreadCpuTime();
            work.run(run);
            least = Math.min(least, THREADS.getCurrentThreadCpuTime() - start);
        }
        return least;
    }

    /** One run of the work, which gets its number. */
    public interface Work {
        void run(int number) throws Exception;
    }
}
