package io.coffer.deploy.observe;

import com.sun.management.OperatingSystemMXBean;
import io.coffer.gateway.feature.inspect.ProcessView.ProcessorUse;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.locks.ReentrantLock;

/** Measures how much of the processors this process and its whole machine use. Thread-safe. */
final class ProcessorMeter {
    private static final Duration PERIOD = Duration.ofSeconds(1);
    private static final String PROCESS = UUID.randomUUID().toString();
    private static final String MACHINE = bootId();

    private static final ReentrantLock MEASURING = new ReentrantLock();
    private static ProcessorUse last = ProcessorUse.UNKNOWN;
    private static long lastEndNanos = System.nanoTime();

    private ProcessorMeter() {}

    /** The JDK reports the load since its last call, so callers that overlap share one measurement. */
    static ProcessorUse measure() {
        long asked = System.nanoTime();
        MEASURING.lock();
        try {
            if (lastEndNanos - asked < 0) {
                last = sample();
                lastEndNanos = System.nanoTime();
            }
            return last;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return ProcessorUse.UNKNOWN;
        } finally {
            MEASURING.unlock();
        }
    }

    private static ProcessorUse sample() throws InterruptedException {
        OperatingSystemMXBean system = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        double _ = system.getCpuLoad();
        long begun = System.nanoTime();
        long used = system.getProcessCpuTime();
        Thread.sleep(PERIOD);
        double available = (double) (System.nanoTime() - begun) * system.getAvailableProcessors();
        return new ProcessorUse(
                MACHINE, PROCESS, Math.max(0, system.getCpuLoad()), (system.getProcessCpuTime() - used) / available);
    }

    /** Without Linux's id, each process counts as a machine of its own. */
    private static String bootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip();
        } catch (IOException _) {
            return PROCESS;
        }
    }
}
