package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Outcomes;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.consensus.MemberStatus;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls this metaserver's {@link Neighbours}, and hands its groups to members that more of them can call (decision 0009). Each leader decides for itself,
 * because no order may reach it. Used by one thread at a time.
 */
public final class ReachWatch {
    private static final Logger LOG = LoggerFactory.getLogger(ReachWatch.class);

    private static final Duration PERIOD = Duration.ofSeconds(2);
    private static final Duration PERIOD_IN_TROUBLE = Duration.ofSeconds(1);

    /** A group takes no writes during a hand-over, so one that fails is not repeated at once. */
    private static final Duration BETWEEN_HAND_OVERS = Duration.ofSeconds(5);

    private final Neighbours neighbours;
    private final Caller caller;
    private final Consumer<NodeId> reconnect;
    private final Supplier<ClusterMap> maps;
    private final GroupHost here;
    private final GroupHost.All hosts;
    private final Executor movers;
    private final Ticker ticker;

    /** Whether the last round found complaints. A single round may see those about a fault that has just ended. */
    private boolean hadComplaints;

    private long nextHandOverNanos;

    /** The network between neighbours. */
    @FunctionalInterface
    public interface Caller {
        /** Fails if the neighbour cannot be called. One that refuses the call is reachable, but gives no report. */
        CompletableFuture<Optional<Neighbours.Report>> exchange(NodeId neighbour, Neighbours.Report report);
    }

    /**
     * @param reconnect replaces Raft's connections to a neighbour that answers again
     * @param maps gives the last known map without a call
     * @param movers run the hand-overs and reconnections, which wait
     */
    public ReachWatch(
            Neighbours neighbours,
            Caller caller,
            Consumer<NodeId> reconnect,
            Supplier<ClusterMap> maps,
            GroupHost here,
            GroupHost.All hosts,
            Executor movers,
            Ticker ticker) {
        this.neighbours = neighbours;
        this.caller = caller;
        this.reconnect = reconnect;
        this.maps = maps;
        this.here = here;
        this.hosts = hosts;
        this.movers = movers;
        this.ticker = ticker;
        this.nextHandOverNanos = ticker.nanos();
    }

    public Job job() {
        return Job.every(JobKind.REACH_WATCH, () -> neighbours.areWell() ? PERIOD : PERIOD_IN_TROUBLE, this::run);
    }

    void run() throws MetadataUnavailableException, InterruptedException {
        ClusterMap map = maps.get();
        neighbours.follow(map).forEach(this::call);
        boolean lasting = hadComplaints;
        hadComplaints = !neighbours.complainers().isEmpty();
        if (lasting && hadComplaints && ticker.nanos() - nextHandOverNanos >= 0) {
            giveWay(map);
        }
    }

    private void call(NodeId neighbour) {
        long began = ticker.nanos();
        Outcomes.observe(caller.exchange(neighbour, neighbours.reportFor(neighbour)), (report, failure) -> {
            if (failure == null) {
                if (neighbours.reached(neighbour)) {
                    movers.execute(() -> reconnect.accept(neighbour));
                }
                report.ifPresent(neighbours::note);
            } else {
                neighbours.missed(neighbour, began);
            }
        });
    }

    private void giveWay(ClusterMap map) throws MetadataUnavailableException, InterruptedException {
        GroupHost.Status own = here.status();
        Map<NodeId, GroupHost.Status> others = new HashMap<>();
        for (MemberStatus led : own.members()) {
            MetadataGroup group = map.groups().get(led.group());
            if (!led.leads() || group == null) {
                continue;
            }
            for (NodeId heir : neighbours.betterLeaders(led.nodes())) {
                Node node = map.nodes().get(heir);
                if (node == null
                        || led.lagging().contains(heir)
                        || !group.afterMove().members().contains(heir)) {
                    continue;
                }
                GroupHost.Status other = others.get(heir);
                if (other == null) {
                    other = hosts.of(node).status();
                    others.put(heir, other);
                }
                // GroupWork would take the group from a member without room or with damaged files.
                if ((own.tight() || !other.tight()) && isIntact(other, group.id())) {
                    handOver(map, group.id(), node);
                    break;
                }
            }
        }
    }

    private static boolean isIntact(GroupHost.Status server, GroupId group) {
        return server.members().stream().anyMatch(member -> member.group().equals(group) && !member.damaged());
    }

    private void handOver(ClusterMap map, GroupId group, Node heir) {
        Set<NodeId> complainers = neighbours.complainers();
        if (complainers.isEmpty()) {
            return; // The complaints have ended while the heir was asked.
        }
        LOG.warn(
                "metadata group {} is handed to {}, because {} cannot call this metaserver: check the firewalls and the network between these hosts",
                group.value(),
                heir.label(),
                complainers.stream()
                        .flatMap(id -> Stream.ofNullable(map.nodes().get(id)))
                        .map(Node::label)
                        .collect(Collectors.joining(" and ")));
        neighbours.beginProbation();
        nextHandOverNanos = ticker.nanos() + BETWEEN_HAND_OVERS.toNanos();
        movers.execute(() -> {
            try {
                here.transfer(group, heir.id());
            } catch (MetadataUnavailableException e) {
                // A server behind a firewall never hears that its heir has won.
                LOG.debug("the hand-over of metadata group {} was not confirmed", group.value(), e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
    }
}
