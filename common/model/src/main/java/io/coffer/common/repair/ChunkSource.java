package io.coffer.common.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** A replica location that may have a volume's chunks of one slot: the slot's member, or its previous disk. */
public record ChunkSource(int index, Member.Location location) {
    public ChunkAddress chunk(Volume volume, ExtentId extent) {
        return new ChunkAddress(location.disk(), volume.id(), volume.epoch(), extent, index);
    }

    /** Lists the sources for a member: the other members, followed by the previous disks of all moving slots. */
    public static List<ChunkSource> of(Volume volume, int index) {
        List<ChunkSource> sources = new ArrayList<>();
        List<ChunkSource> previous = new ArrayList<>();
        for (int other = 0; other < volume.members().size(); other++) {
            Member member = volume.members().get(other);
            if (other != index) {
                sources.add(new ChunkSource(other, member.location()));
            }
            if (member.previous() != null) {
                previous.add(new ChunkSource(other, member.previous()));
            }
        }
        sources.addAll(previous);
        return sources;
    }

    /** Lists the same sources with those in the member's own site first. */
    public static List<ChunkSource> nearestFirst(ClusterMap map, Volume volume, int index) {
        List<ChunkSource> sources = of(volume, index);
        sources.sort(Comparator.comparing(source -> !source.isNear(map, volume, index)));
        return sources;
    }

    /** Whether it is in the same site as the member of a slot. */
    public boolean isNear(ClusterMap map, Volume volume, int slot) {
        return map.site(location.node())
                .equals(map.site(volume.members().get(slot).node()));
    }

    /** Whether it is a member that {@linkplain Volume#shouldHave should have} an extent. */
    public boolean shouldHave(Volume volume, ExtentId extent) {
        return volume.members().get(index).location().equals(location) && volume.shouldHave(index, extent);
    }

    /** Whether the map shows that its node is up and its disk has not failed. */
    public boolean isLive(ClusterMap map) {
        return map.answers(location);
    }

    /** Whether its node has been away for so long that repair no longer waits for it. */
    public boolean isLost(ClusterMap map) {
        Node node = map.nodes().get(location.node());
        return node == null || node.state() == Node.State.LOST;
    }

    /** Whether it is a current member, which has every acknowledged extent. */
    public boolean isCurrent(Volume volume) {
        Member member = volume.members().get(index);
        return member.location().equals(location) && member.isCurrent();
    }
}
