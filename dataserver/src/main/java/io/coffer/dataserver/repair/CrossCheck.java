package io.coffer.dataserver.repair;

import io.coffer.common.id.DiskId;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.chunk.OwnChunks;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Semaphore;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the {@link DiskCrossCheck} of each disk when it is due, side by side on the copy threads. Used by one thread. */
final class CrossCheck implements RepairStep {
    /** The number of disks that compare a page at the same moment. */
    static final int AT_A_TIME = 8;

    private static final Logger LOG = LoggerFactory.getLogger(CrossCheck.class);
    private static final Duration TICK = Duration.ofSeconds(1);
    private static final Duration AFTER_A_BUG = Duration.ofMinutes(1);

    private final RepairContext context;
    private final RepairTally tally;
    private final Duration period;
    private final WallClock clock;
    private final Map<DiskId, Task> tasks = new HashMap<>();
    private final Semaphore slots = new Semaphore(AT_A_TIME);
    private long nextTickNanos;

    private final class Task {
        private final DiskCrossCheck check;
        private volatile boolean running;
        private volatile long dueNanos = context.ticker().nanos();

        Task(OwnChunks.CheckedDisk disk) {
            check = new DiskCrossCheck(context, tally, period, clock, disk);
        }

        void run(OwnChunks.CheckedDisk disk) {
            long start = context.ticker().nanos();
            Duration pause = AFTER_A_BUG;
            try {
                pause = check.step(disk);
            } catch (RuntimeException e) {
                LOG.error("the cross-check of disk {} failed", disk.id(), e);
            } finally {
                dueNanos = start + pause.toNanos();
                running = false;
                slots.release();
            }
        }
    }

    /** @param period the interval between the starts of two passes over a disk */
    CrossCheck(RepairContext context, RepairTally tally, Duration period, WallClock clock) {
        this.context = context;
        this.tally = tally;
        this.period = period;
        this.clock = clock;
        this.nextTickNanos = context.ticker().nanos();
    }

    @Override
    public boolean hasWork() {
        return context.ticker().nanos() - nextTickNanos >= 0 && !due().isEmpty();
    }

    @Override
    public Duration step() {
        nextTickNanos = context.ticker().nanos() + TICK.toNanos();
        for (OwnChunks.CheckedDisk disk : due()) {
            if (slots.tryAcquire()) {
                Task task = taskOf(disk);
                task.running = true;
                context.copyThreads().execute(() -> task.run(disk));
            }
        }
        return TICK;
    }

    private List<OwnChunks.CheckedDisk> due() {
        long now = context.ticker().nanos();
        return context.own().checkedDisks().stream()
                .filter(disk -> !taskOf(disk).running && taskOf(disk).dueNanos - now <= 0)
                .sorted(Comparator.comparingLong(disk -> taskOf(disk).dueNanos - now))
                .toList();
    }

    private Task taskOf(OwnChunks.CheckedDisk disk) {
        return tasks.computeIfAbsent(disk.id(), _ -> new Task(disk));
    }
}
