package io.coffer.deploy.single;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.concurrent.NamedThreads;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the metadata release unused space while a disk is too full for chunks. Every disk holds a copy of the metadata and keeps a reserve for them, so
 * the metadata alone would not notice the shortage.
 */
final class MetadataSpaceReclaimer implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataSpaceReclaimer.class);

    /** As often as a disk looks whether it has room again. */
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Supplier<List<DiskStatus>> disks;
    private final Runnable giveBack;
    private final ScheduledExecutorService thread =
            Executors.newSingleThreadScheduledExecutor(new NamedThreads("metadata-room"));

    /** @param giveBack asks the metadata; returns at once, and may be called again and again */
    MetadataSpaceReclaimer(Supplier<List<DiskStatus>> disks, Runnable giveBack) {
        this.disks = disks;
        this.giveBack = giveBack;
    }

    /** Begins to look at the disks. */
    MetadataSpaceReclaimer start() {
        thread.scheduleWithFixedDelay(this::lookSafely, 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
        return this;
    }

    /** An exception would end the looks for ever. */
    private void lookSafely() {
        try {
            look();
        } catch (RuntimeException e) {
            LOG.warn("can't tell whether the metadata should make room", e);
        }
    }

    /** Looks once. A full disk tells that it is read-only. */
    void look() {
        if (disks.get().stream().anyMatch(disk -> disk.state() == Disk.State.READ_ONLY)) {
            giveBack.run();
        }
    }

    @Override
    public void close() {
        thread.close();
    }
}
