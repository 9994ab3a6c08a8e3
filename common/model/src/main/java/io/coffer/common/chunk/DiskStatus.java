package io.coffer.common.chunk;

import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.cluster.RepairReport;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.Backing;
import java.util.Map;

/**
 * The status of a disk as its own node reports it.
 *
 * @param liveBytes bytes of readable chunks
 * @param sequence the number of the disk's last durable commit. It only rises, so a lower one than before reveals an
 *     old image of the disk
 * @param reason why it isn't healthy, for people; empty when it is
 * @param obeyedRevision the highest revision of the cluster map that the disk's node has obeyed, as the disk remembers it; 0 if it
 *     doesn't. Metadata with a lower one were restored from an older copy
 * @param repair the report of the disk's node, which comes with the first of its disks; {@link RepairReport#IDLE} with the others
 * @param members the bytes of each volume that has any on the disk
 * @param accessMicros the recent time that the disk has needed for one access; 0 if it is unknown
 * @param diskClass the class that the disk remembers, which counts only at its first registration and in a restore
 * @param backing identifies the underlying drive, which shows the disks of the node that fail together
 */
public record DiskStatus(
        DiskId disk,
        String path,
        Disk.State state,
        long totalBytes,
        long freeBytes,
        long liveBytes,
        long sequence,
        String reason,
        long obeyedRevision,
        RepairReport repair,
        Map<VolumeId, MemberBytes> members,
        long accessMicros,
        DiskClass diskClass,
        Backing backing) {
    public DiskStatus {
        members = Map.copyOf(members);
    }

    /** A disk without a report of repair. */
    public DiskStatus(
            DiskId disk,
            String path,
            Disk.State state,
            long totalBytes,
            long freeBytes,
            long liveBytes,
            long sequence,
            String reason,
            long obeyedRevision) {
        this(
                disk,
                path,
                state,
                totalBytes,
                freeBytes,
                liveBytes,
                sequence,
                reason,
                obeyedRevision,
                RepairReport.IDLE,
                Map.of(),
                0,
                DiskClass.DEFAULT,
                Backing.UNKNOWN);
    }

    public DiskStatus withRepair(RepairReport report) {
        return with(report, members, accessMicros, diskClass, backing);
    }

    public DiskStatus withMembers(Map<VolumeId, MemberBytes> bytes) {
        return with(repair, bytes, accessMicros, diskClass, backing);
    }

    public DiskStatus withAccessMicros(long micros) {
        return with(repair, members, micros, diskClass, backing);
    }

    public DiskStatus withClass(DiskClass other) {
        return with(repair, members, accessMicros, other, backing);
    }

    public DiskStatus withBacking(Backing other) {
        return with(repair, members, accessMicros, diskClass, other);
    }

    private DiskStatus with(
            RepairReport report,
            Map<VolumeId, MemberBytes> bytes,
            long micros,
            DiskClass newClass,
            Backing newBacking) {
        return new DiskStatus(
                disk,
                path,
                state,
                totalBytes,
                freeBytes,
                liveBytes,
                sequence,
                reason,
                obeyedRevision,
                report,
                bytes,
                micros,
                newClass,
                newBacking);
    }

    public String drive() {
        return backing.drive();
    }

    /** The disk as its node registers it. */
    public Disk toDisk(NodeId node) {
        return new Disk(disk, node, path, state, totalBytes, freeBytes)
                .withClass(diskClass)
                .withDrive(drive());
    }
}
