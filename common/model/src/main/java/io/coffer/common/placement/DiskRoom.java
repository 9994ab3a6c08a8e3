package io.coffer.common.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import java.util.HashMap;
import java.util.Map;

/**
 * Decides whether a disk has room for a member. The size of a member that no dataserver has reported is estimated from the used bytes of its
 * volume's disks, which may include other files. The bytes that members have yet to receive count as used.
 */
public final class DiskRoom {
    /** A disk has ample room if its size divided by this number stays free. */
    private static final int AMPLE_FRACTION = 10;

    private final ClusterMap map;
    private final MemberSizes sizes;
    private final Map<DiskId, Integer> members = new HashMap<>();
    private final Map<DiskId, Long> reserved = new HashMap<>();

    public DiskRoom(ClusterMap map) {
        this(map, MemberSizes.UNKNOWN);
    }

    public DiskRoom(ClusterMap map, MemberSizes sizes) {
        this.sizes = sizes;
        this.map = map;
        for (Volume volume : map.volumesBehind()) {
            for (Member member : volume.members()) {
                if (member.isBehindFromTheStart()) {
                    long copied = sizes.on(member.disk(), volume.id()).live();
                    reserve(member.disk(), Math.max(0, memberBytes(volume) - copied));
                }
            }
        }
    }

    /** The mean size of the members on a disk. */
    private long meanBytes(DiskId id) {
        Disk disk = map.disks().get(id);
        return disk == null
                ? 0
                : (disk.totalBytes() - disk.freeBytes()) / Math.max(1, members.computeIfAbsent(id, map::membersOn));
    }

    /** The size of a volume's members, reported or else estimated. */
    public long memberBytes(Volume volume) {
        return sizes.of(volume).orElseGet(() -> estimate(volume));
    }

    /** Estimates the size of a volume's members as the lowest mean among its disks, which other files distort least. Empty members are ignored. */
    private long estimate(Volume volume) {
        return volume.members().stream()
                .filter(member -> !map.isGone(member.location()))
                .filter(member -> !member.isBehindFromTheStart() || map.isNearlyFull(member.disk()))
                .mapToLong(member -> meanBytes(member.disk()))
                .min()
                .orElse(0);
    }

    /** Whether a disk still has chunks of a volume that it has left. They would count towards the size of a member that moves there. */
    boolean hasRemains(DiskId disk, Volume volume) {
        return sizes.on(disk, volume.id()).live() > 0;
    }

    /** Reserves space for bytes that a disk is going to receive. */
    public void reserve(DiskId disk, long bytes) {
        reserved.merge(disk, bytes, Long::sum);
    }

    /** Whether a disk can take these additional bytes without becoming nearly full. */
    public boolean fits(Disk disk, long bytes) {
        return !disk.withReport(disk.state(), disk.totalBytes(), left(disk, bytes))
                .isNearlyFull();
    }

    /** Whether a tenth of a disk stays free after these additional bytes. */
    public boolean isAmple(Disk disk, long bytes) {
        return left(disk, bytes) >= disk.totalBytes() / AMPLE_FRACTION;
    }

    private long left(Disk disk, long bytes) {
        return disk.freeBytes() - reserved.getOrDefault(disk.id(), 0L) - bytes;
    }
}
