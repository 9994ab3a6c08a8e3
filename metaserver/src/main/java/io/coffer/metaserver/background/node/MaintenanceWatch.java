package io.coffer.metaserver.background.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.SetNodeMaintenance;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.step.Calls;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps silent nodes in maintenance from being declared lost, and ends their maintenance on time. Only a lost node's members are rebuilt, so
 * nothing else has to know about maintenance. Used by one thread.
 */
public final class MaintenanceWatch {
    private static final Logger LOG = LoggerFactory.getLogger(MaintenanceWatch.class);

    private final Calls calls;
    private final Ticker ticker;
    private final Duration lostAfter;

    /** When each node was last seen in maintenance. */
    private final Map<NodeId, Long> maintainedNanos = new HashMap<>();

    public MaintenanceWatch(Calls calls, Ticker ticker, Duration lostAfter) {
        this.calls = calls;
        this.ticker = ticker;
        this.lostAfter = lostAfter;
    }

    /** Notes the nodes in maintenance, and ends one maintenance whose time is over. */
    public void follow(ClusterMap map) throws MetadataUnavailableException, RefusedException, InterruptedException {
        long now = ticker.nanos();
        maintainedNanos.values().removeIf(seen -> now - seen >= lostAfter.toNanos());
        List<Node> maintained =
                map.nodes().values().stream().filter(Node::isInMaintenance).toList();
        maintained.forEach(node -> maintainedNanos.put(node.id(), now));
        Optional<Node> over = maintained.stream()
                .filter(node -> node.maintenanceUntilMillis() <= calls.now())
                .findFirst();
        if (over.isEmpty()) {
            return;
        }
        try {
            calls.submit(GroupId.SYSTEM, SetNodeMaintenance.of(map, over.get().id(), 0));
            LOG.info("the maintenance of {} has ended", over.get().label());
        } catch (RefusedException e) {
            // An operator may have extended it. The next map decides.
            if (e.refusal() != Refusal.STALE_EPOCH) {
                throw e;
            }
        }
    }

    /**
     * Whether a node that has been silent for too long is still waited for. It gets a full timeout after its maintenance too, because it may be
     * starting just then.
     */
    public boolean postponesLoss(ClusterMap map, Node node) {
        if (node.state() == Node.State.LOST || !maintainedNanos.containsKey(node.id())) {
            return false;
        }
        Optional<Volume> exposed = map.volumesOn(node.id()).stream()
                .filter(volume -> cannotWait(map, volume, node))
                .findFirst();
        exposed.ifPresent(volume -> LOG.warn(
                "the maintenance of {} ends early, because volume {} has lost another member and tolerates no further failure",
                node.label(),
                volume.id().value()));
        return exposed.isEmpty();
    }

    /** Other members that are only down or catching up do not count, because they need no rebuild. */
    private boolean cannotWait(ClusterMap map, Volume volume, Node node) {
        if (volume.members().stream()
                .noneMatch(member -> member.node().equals(node.id()) && !hasLostChunks(map, member))) {
            return false;
        }
        IntPredicate remaining = volume.slots(member -> !hasLostChunks(map, member)
                && (map.answers(member.location()) || !maintainedNanos.containsKey(member.node())));
        return volume.members().stream().anyMatch(member -> hasLostChunks(map, member))
                && volume.scheme().spare(remaining) <= 0;
    }

    private static boolean hasLostChunks(ClusterMap map, Member member) {
        Member.Location previous = member.previous();
        boolean keepsPrevious = previous != null && member.previousComplete() && !map.isGone(previous);
        return map.isGone(member.location()) || member.isBehindFromTheStart() && !keepsPrevious;
    }
}
