package io.coffer.common.io.model;

import io.coffer.common.hardware.HardDiskModel;
import java.util.Collection;

/**
 * The work of one or several disks in a span of time.
 *
 * @param commits the journal's commits; their seeks and flushes are included in the other counts
 * @param busyNanos summed over the disks
 * @param nanos the span
 */
public record DiskCounts(
        int disks,
        long seeks,
        long flushes,
        long commits,
        long readBytes,
        long writtenBytes,
        long busyNanos,
        long nanos) {

    /** The sum since the start of the simulation. */
    public static DiskCounts of(Collection<HardDisk> disks) {
        return disks.stream().map(HardDisk::counts).reduce(DiskCounts::beside).orElseThrow();
    }

    private DiskCounts beside(DiskCounts other) {
        return new DiskCounts(
                disks + other.disks,
                seeks + other.seeks,
                flushes + other.flushes,
                commits + other.commits,
                readBytes + other.readBytes,
                writtenBytes + other.writtenBytes,
                busyNanos + other.busyNanos,
                nanos);
    }

    public DiskCounts since(DiskCounts before) {
        return new DiskCounts(
                disks,
                seeks - before.seeks,
                flushes - before.flushes,
                commits - before.commits,
                readBytes - before.readBytes,
                writtenBytes - before.writtenBytes,
                busyNanos - before.busyNanos,
                nanos - before.nanos);
    }

    public double seconds() {
        return nanos / 1e9;
    }

    /** The fraction of all disks' sequential rate that so many bytes in this span amount to. */
    public double shareOfSequentialRate(long usefulBytes) {
        return usefulBytes / seconds() / disks / HardDiskModel.BYTES_PER_SECOND;
    }

    @Override
    public String toString() {
        return "%d disks, %.3f s, %.0f%% busy: %d seeks, %d flushes, %d commits, %.1f MB read, %.1f MB written"
                .formatted(
                        disks,
                        seconds(),
                        100.0 * busyNanos / disks / nanos,
                        seeks,
                        flushes,
                        commits,
                        readBytes / 1e6,
                        writtenBytes / 1e6);
    }
}
