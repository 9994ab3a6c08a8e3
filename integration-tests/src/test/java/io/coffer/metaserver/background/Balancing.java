package io.coffer.metaserver.background;

import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.UnsettledMember;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.background.volume.VolumeJobLimits;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Makes a simulated cluster rebalance, and checks its moves against the real disks and racks. {@link Invariants} checks their protection. */
final class Balancing {
    private static final int MAX_ROUNDS = 60;

    private final SimulatedCluster cluster;
    private final Set<Move> underWay = new HashSet<>();
    private final Set<Move> forBytes = new HashSet<>();

    private record Move(VolumeId volume, long epoch, DiskId target) {}

    Balancing(SimulatedCluster cluster) {
        this.cluster = cluster;
    }

    /** Begins the moves that a shortage calls for, in two phases of three. Rebalancing waits for repair, so few would begin amid the faults. */
    void begin() {
        for (int steps = cluster.random.nextInt(3) == 0 ? 0 : 3; steps > 0; steps--) {
            cluster.network.time.advance(VolumeJobLimits.QUIET_BEFORE_MOVE);
            cluster.reportDisks();
            cluster.rebalance();
            check();
        }
    }

    /** No move brings more members together in racks, or on hosts, unless it separates some at the other level. */
    void check() {
        for (Volume volume : cluster.metadata.map().volumes().values()) {
            List<Member> moving = volume.members().stream()
                    .filter(member -> member.previous() != null)
                    .toList();
            for (Member member : moving) {
                Move move = new Move(volume.id(), volume.epoch(), member.disk());
                if (!member.rebalancing() && underWay.remove(move)) {
                    cluster.network.tally.saw(Tally.Seen.MOVE_BECAME_REPAIR);
                }
                if (member.rebalancing() && underWay.add(move) && moving.size() == 1) {
                    cluster.network.tally.saw(Tally.Seen.REBALANCED);
                    long racks = addedNeighbours(
                            volume, member, node -> cluster.node(node).rack());
                    long hosts = addedNeighbours(volume, member, node -> node);
                    if (racks > 0 && hosts >= 0 || hosts > 0 && racks >= 0) {
                        throw new AssertionError("rebalancing has narrowed the spread of " + volume);
                    }
                    if (racks == 0 && hosts == 0) {
                        forBytes.add(move);
                    }
                }
                if (cluster.network.chaos && forBytes.remove(move)) {
                    cluster.network.tally.saw(Tally.Seen.MOVED_FOR_BYTES_AMID_FAULTS);
                }
            }
        }
    }

    private static long addedNeighbours(Volume volume, Member moved, Function<NodeId, Object> domain) {
        List<Object> others = volume.members().stream()
                .filter(member -> !member.equals(moved))
                .map(member -> domain.apply(member.node()))
                .toList();
        return Collections.frequency(others, domain.apply(moved.node()))
                - Collections.frequency(others, domain.apply(moved.previous().node()));
    }

    /**
     * Shrinks the disks of a healthy cluster to mixed sizes that its objects fill unevenly, and adds an empty one. The cluster must stay healthy
     * while members move, and the moves must end.
     */
    void growAndSettle(Runnable round) {
        for (SimulatedChunks.Content disk : disks()) {
            disk.resize(disk.usedBytes() + (2000L << cluster.random.nextInt(4)));
        }
        SimulatedNode grown = cluster.anyNode();
        grown.kill();
        grown.disks.add(cluster.newDisk(grown.disks.getLast().wantedClass(), 8000L << cluster.random.nextInt(3)));
        int quiet = 0;
        for (int rounds = 0; quiet < 3; rounds++) {
            if (rounds == MAX_ROUNDS) {
                throw new AssertionError("rebalancing does not end");
            }
            Map<VolumeId, Volume> before = cluster.metadata.map().volumes();
            boolean wasHealthy = cluster.isHealthy();
            cluster.network.time.advance(VolumeJobLimits.QUIET_BEFORE_MOVE);
            cluster.rebalance();
            if (wasHealthy && !cluster.isHealthy()) {
                throw new AssertionError("rebalancing has made a healthy cluster degraded: "
                        + UnsettledMember.of(cluster.metadata.map()));
            }
            round.run();
            quiet = before.equals(cluster.metadata.map().volumes()) ? quiet + 1 : 0;
        }
    }

    private List<SimulatedChunks.Content> disks() {
        return cluster.nodes.stream().flatMap(node -> node.disks.stream()).toList();
    }
}
