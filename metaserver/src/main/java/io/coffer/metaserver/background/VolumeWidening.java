package io.coffer.metaserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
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
 * Which volumes have fewer copies than the policy wants, because they were made when there were fewer disks, and which disks get the copies
 * that are missing: a pure function of the cluster map. Volumes are never made narrower, and those of a kind that some policy asks for stay as
 * they are.
 *
 * <p>A volume gets no more new members at a time than leave one of those that have everything in each write quorum, and no further ones while
 * these are being filled. Otherwise no member could prove that it has everything once a new disk is lost and the store was restarted
 * meanwhile, and without such a member the lost disk isn't replaced.
 *
 * <p>Only a store of one process does this: in a cluster, metaservers of an earlier release would refuse what newer ones accept.
 */
final class VolumeWidening {
    private final DiskChoice choice;

    private VolumeWidening(ClusterMap map) {
        this.choice = new DiskChoice(map);
        map.volumes().values().forEach(volume -> choice.count(volume.members()));
    }

    /** The volumes as they should be, to be given to UpdateVolume with the epoch that they have. */
    static List<Volume> of(ClusterMap map, ProtectionPolicy configured) {
        ProtectionScheme.Replicated wanted = switch (configured.large()) {
            case ProtectionScheme.Replicated copies -> copies;
            // Older objects are not coded. More copies than a store has by itself could fill the disks that the code is
            // to relieve.
            case ProtectionScheme.ErasureCoded code -> ProtectionScheme.automaticCopies(code.losses() + 1);
        };
        Set<VolumeKind> asked = WantedVolumes.kinds(map, List.of(configured));
        VolumeWidening widening = new VolumeWidening(map);
        return map.volumes().values().stream()
                .filter(volume -> volume.scheme() instanceof ProtectionScheme.Replicated now
                        && now.copies() < wanted.copies()
                        && VolumeKind.of(volume).equals(VolumeKind.of(now))
                        && !asked.contains(VolumeKind.of(volume))
                        && volume.members().stream().noneMatch(Member::isBehindFromTheStart)
                        // With a disk missing nobody can tell when the new members have everything.
                        && volume.members().stream().noneMatch(member -> map.isGone(member.location())))
                .sorted(Comparator.comparing(Volume::id))
                .flatMap(volume -> widening.widen(volume, next(volume, wanted)).stream())
                .toList();
    }

    private static ProtectionScheme.Replicated next(Volume volume, ProtectionScheme.Replicated wanted) {
        int present = volume.members().size();
        ProtectionScheme.Replicated next = wanted;
        while (next.copies() > present + 1 && !Completeness.coversEveryQuorum(next, present)) {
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
        // New objects go only where the policy is kept already.
        return Optional.of(new Volume(volume.id(), volume.epoch(), wanted.toString(), wanted, volume.state(), members));
    }

    private static boolean isPrevious(Volume volume, DiskId disk) {
        return volume.members().stream()
                .map(Member::previous)
                .anyMatch(previous -> previous != null && previous.disk().equals(disk));
    }
}
