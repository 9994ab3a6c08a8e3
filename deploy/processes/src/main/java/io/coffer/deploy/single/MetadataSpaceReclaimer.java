package io.coffer.deploy.single;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Disk;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;

/**
 * Makes the metadata release unused space while a disk is too full for chunks. Every disk holds a copy of the metadata and keeps a reserve for them, so
 * the metadata alone would not notice the shortage.
 */
final class MetadataSpaceReclaimer {
    /** The poll interval, which matches how often a full disk checks whether it has room again. */
    private static final Duration PERIOD = Duration.ofSeconds(1);

    private final Supplier<List<DiskStatus>> disks;
    private final Runnable giveBack;

    /** @param giveBack asks the metadata to release space; it returns at once, and may be called repeatedly */
    MetadataSpaceReclaimer(Supplier<List<DiskStatus>> disks, Runnable giveBack) {
        this.disks = disks;
        this.giveBack = giveBack;
    }

    Job job() {
        return Job.every(JobKind.METADATA_SPACE, PERIOD, this::look)
                .firstAfter(Duration.ZERO)
                .uninterrupted();
    }

    /** Checks the disks once. A full disk reports itself as read-only. */
    void look() {
        if (disks.get().stream().anyMatch(disk -> disk.state() == Disk.State.READ_ONLY)) {
            giveBack.run();
        }
    }
}
