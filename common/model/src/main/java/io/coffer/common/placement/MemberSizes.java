package io.coffer.common.placement;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MemberBytes;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Stream;

/** The sizes of volume members, as the dataservers report them. They change with every write, so the cluster map does not hold them. Immutable. */
public final class MemberSizes {
    public static final MemberSizes UNKNOWN = new MemberSizes(List.of());

    /** A volume closes when its members reach the size of its smallest disk divided by this number. */
    public static final int MEMBERS_PER_DISK = 128;

    /**
     * The minimum size at which a volume closes. On tiny disks, members would otherwise reach their closing size
     * between two polls.
     */
    private static final long MIN_CLOSING_BYTES = 4L << 20;

    private final Map<DiskId, DiskStatus> statuses = new HashMap<>();
    private final Map<DiskId, Long> repairBandwidths = new HashMap<>();

    /** Ignores failed disks, and reports that count live bytes but name no member. */
    public MemberSizes(Collection<DiskStatus> reported) {
        for (DiskStatus status : reported) {
            if (status.repair().bandwidth() > 0) {
                repairBandwidths.put(status.disk(), status.repair().bandwidth());
            }
            if (status.state() != Disk.State.FAILED
                    && (status.liveBytes() == 0 || !status.members().isEmpty())) {
                statuses.put(status.disk(), status);
            }
        }
    }

    /** The size of a member at which its volume closes. */
    public static long closingBytes(ClusterMap map, Volume volume) {
        long smallest = volume.members().stream()
                .flatMap(member -> Stream.ofNullable(map.disks().get(member.disk())))
                .mapToLong(Disk::totalBytes)
                .filter(bytes -> bytes > 0)
                .min()
                .orElse(Long.MAX_VALUE);
        return Math.max(MIN_CLOSING_BYTES, smallest / MEMBERS_PER_DISK);
    }

    /** The last report on a disk; empty if there is none with the sizes of members. */
    public Optional<DiskStatus> status(DiskId disk) {
        return Optional.ofNullable(statuses.get(disk));
    }

    public Collection<DiskStatus> statuses() {
        return List.copyOf(statuses.values());
    }

    /** The bandwidth of each node that reports one, under the disk that carries its report. That disk may have failed. */
    public Map<DiskId, Long> repairBandwidths() {
        return Map.copyOf(repairBandwidths);
    }

    /** The recent rate at which all dataservers fill members. */
    long filledBytesPerSecond() {
        return statuses.values().stream()
                .mapToLong(status -> status.repair().bytesPerSecond())
                .sum();
    }

    /** The bytes that a disk holds of a volume; none if the disk has not reported. */
    public MemberBytes on(DiskId disk, VolumeId volume) {
        DiskStatus status = statuses.get(disk);
        return status == null ? MemberBytes.NONE : status.members().getOrDefault(volume, MemberBytes.NONE);
    }

    /** The size of a complete member of a volume, which is the same for all slots; empty if no disk with a filled member has reported. */
    public OptionalLong of(Volume volume) {
        long largest = -1;
        for (Member member : volume.members()) {
            Member.Location filled = member.isBehindFromTheStart() ? member.previous() : member.location();
            if (filled != null && statuses.containsKey(filled.disk())) {
                largest = Math.max(largest, on(filled.disk(), volume.id()).live());
            }
        }
        return largest < 0 ? OptionalLong.empty() : OptionalLong.of(largest);
    }

    /** The bytes that a member's disk has yet to receive; 0 if they are unknown. */
    public long lacking(Volume volume, Member member) {
        return member.isCurrent()
                ? 0
                : Math.max(
                        0, of(volume).orElse(0) - on(member.disk(), volume.id()).live());
    }
}
