package io.coffer.common.repair;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.ExtentId;
import java.util.ArrayList;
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
