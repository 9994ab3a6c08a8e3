package io.coffer.metaserver.background.volume;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.PerSiteScheme;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.placement.DiskChoice;
import io.coffer.common.repair.Completeness;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Plans additional replicas for volumes that have fewer than the policy requires, because they were created when there were fewer disks: a
 * pure function of the cluster map. Volumes never become narrower, and those of a kind that some policy needs stay unchanged.
 *
 * <p>A volume grows in steps that leave one of its existing members in every write quorum, and only after the members of the last step are
 * filled. Otherwise, after the loss of a new disk and a restart, no member could prove that it is complete, and without such a member the lost
 * disk is not replaced.
 *
 * <p>Only a single-node deployment does this.
 */
public final class VolumeWidening {
    private final DiskChoice choice;

    private VolumeWidening(ClusterMap map) {
        this.choice = new DiskChoice(map);
        map.volumes().values().forEach(volume -> choice.count(volume.members()));
    }

    /** Returns the widened volumes with their present epochs, as arguments of UpdateVolume. */
    public static List<Volume> of(ClusterMap map, ProtectionPolicy configured) {
        ProtectionScheme.Replicated wanted = switch (configured.large()) {
            case ProtectionScheme.Replicated copies -> copies;
            // Existing objects are not converted to the code. More replicas than the automatic number could fill the
            // disks that the code is meant to relieve.
            case ProtectionScheme.ErasureCoded code -> ProtectionScheme.automaticCopies(code.losses() + 1);
            case PerSiteScheme each ->
                throw new IllegalArgumentException("a single process cannot have the scheme " + each);
        };
        Set<VolumeKind> asked = WantedVolumes.kinds(map, List.of(configured));
        VolumeWidening widening = new VolumeWidening(map);
        return map.volumes().values().stream()
                .filter(volume -> volume.scheme() instanceof ProtectionScheme.Replicated now
                        && now.copies() < wanted.copies()
                        && VolumeKind.of(volume).equals(VolumeKind.of(now))
                        && !asked.contains(VolumeKind.of(volume))
                        && volume.members().stream().noneMatch(Member::isBehindFromTheStart)
                        // With a disk missing, the new members could not prove that they are complete.
                        && volume.members().stream().noneMatch(member -> map.isGone(member.location())))
                .sorted(Comparator.comparing(Volume::id))
                .flatMap(volume -> widening.widen(volume, next(volume, wanted)).stream())
                .toList();
    }

    private static ProtectionScheme.Replicated next(Volume volume, ProtectionScheme.Replicated wanted) {
        int present = volume.members().size();
        ProtectionScheme.Replicated next = wanted;
        while (next.copies() > present + 1 && !Completeness.coversEveryQuorum(next, slot -> slot < present)) {
            next = new ProtectionScheme.Replicated(next.copies() - 1);
        }
        return next;
    }

    private Optional<Volume> widen(Volume volume, ProtectionScheme.Replicated wanted) {
        List<Member> members = new ArrayList<>(volume.members());
        while (members.size() < wanted.copies()) {
            List<DiskId> chosen = members.stream().map(Member::disk).toList();
            Optional<Disk> disk = choice.next(
                    VolumeKind.of(wanted),
                    chosen,
                    candidate -> candidate.hasRoom()
                            && !chosen.contains(candidate.id())
                            && !isPrevious(volume, candidate.id()));
            if (disk.isEmpty()) {
                return Optional.empty();
            }
            members.add(new Member(disk.get().node(), disk.get().id()));
            choice.count(disk.get().id(), members);
        }
        // New objects go only to volumes that already satisfy the policy.
        return Optional.of(new Volume(volume.id(), volume.epoch(), wanted.toString(), wanted, volume.state(), members));
    }

    private static boolean isPrevious(Volume volume, DiskId disk) {
        return volume.members().stream()
                .map(Member::previous)
                .anyMatch(previous -> previous != null && previous.disk().equals(disk));
    }
}
