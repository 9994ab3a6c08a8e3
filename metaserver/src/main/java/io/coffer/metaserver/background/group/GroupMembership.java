package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroup;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroupBehind;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroupLoad;
import io.coffer.common.metadata.split.GetSplitStatus;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.consensus.MemberStatus;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles the metadata groups with their intended members in the cluster map, on the system group's leader. It plans new groups and
 * members, and lets each group make its membership changes ({@link GroupWork}). A group is created only while the map says so, by its single
 * member at that time; later members start empty and are added by the others.
 *
 * <p>A member that answers but has lost the group's state with its disk must not vote under its old identity. It is removed and added again
 * like a new member. So is a member with damaged files, as long as the group has an intact one.
 *
 * <p>A change may take minutes, because a new member receives the group's entire state. Groups therefore change in parallel, and a slow group
 * gets its next change when it has finished the present one.
 *
 * <p>It also removes the {@link LeavingHosts}, because only it knows when their metaservers have lost their votes.
 */
public final class GroupMembership implements Step {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMembership.class);

    /** A drain is late if no member has left for so long. */
    private static final Duration DRAIN_STEP = Duration.ofHours(1);

    /** The number of members on draining metaservers, and the time of its last change. */
    private record Drain(long members, long sinceMillis) {
        static final Drain NONE = new Drain(0, 0);
    }

    private volatile Drain drain = Drain.NONE;

    private final Calls calls;
    private final Groups groups;
    private final GroupHost.All hosts;
    private final Function<ClusterMap, GroupPlan> plans;
    private final Executor movers;
    private final Duration patience;
    private final Map<GroupId, Moves> moves = new HashMap<>();
    private final GroupLoads loads = new GroupLoads();
    private HostedGroups lastLook = new HostedGroups(ClusterMap.EMPTY, Map.of());

    /** The members that each group's leader reported as behind in the last run. A second report in a row is committed to the map. */
    private Map<GroupId, Set<NodeId>> behind = Map.of();

    /**
     * @param movers run the moves of the groups, each of which waits for others
     * @param patience how long a run waits for the moves that it began, so that the next one comes soon where there is more to do
     */
    public GroupMembership(
            Calls calls,
            Groups groups,
            GroupHost.All hosts,
            Function<ClusterMap, GroupPlan> plans,
            Executor movers,
            Duration patience) {
        this.calls = calls;
        this.groups = groups;
        this.hosts = hosts;
        this.plans = plans;
        this.movers = movers;
        this.patience = patience;
    }

    /** A group's moves, one after the other. */
    private final class Moves {
        private final GroupWork work = new GroupWork(calls, hosts);

        /** The last one; its result is whether there was anything to do. */
        private CompletableFuture<Boolean> last = CompletableFuture.completedFuture(false);

        boolean areUnderWay() {
            return !last.isDone();
        }

        CompletableFuture<Boolean> next(MetadataGroup group, HostedGroups look) {
            last = CompletableFuture.supplyAsync(() -> move(group, look), movers);
            return last;
        }

        private boolean move(MetadataGroup group, HostedGroups look) {
            try {
                return work.move(group, look);
            } catch (MetadataUnavailableException e) {
                LOG.debug(
                        "the change of metadata group {} is postponed: {}",
                        group.id().value(),
                        e.getMessage());
            } catch (RefusedException e) {
                LOG.warn(
                        "a change of metadata group {} was refused: {}",
                        group.id().value(),
                        e.getMessage());
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } catch (RuntimeException e) {
                LOG.error(
                        "a change of metadata group {} failed, and will be retried",
                        group.id().value(),
                        e);
            }
            return false;
        }
    }

    @Override
    public Progress run() throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!groups.leads(GroupId.SYSTEM)) {
            loads.forget();
            drain = Drain.NONE;
            return Progress.DONE;
        }
        // This comes before the map and the poll, which must show the effect of each group's last move.
        Set<GroupId> busy = moves.entrySet().stream()
                .filter(entry -> entry.getValue().areUnderWay())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        ClusterMap map = calls.map();
        List<MetadataGroup> intents = plans.apply(map).next(lastLook::room);
        for (MetadataGroup intent : intents) {
            LOG.info(
                    "changing the members of metadata group {} to {}",
                    intent.id().value(),
                    intent.afterMove().members());
            intend(map, intent);
        }
        if (!intents.isEmpty()) {
            map = calls.map();
        }
        List<MetadataGroup> idle = map.groups().values().stream()
                .filter(group -> !busy.contains(group.id()))
                .toList();
        HostedGroups look = look(map);
        lastLook = look;
        List<CompletableFuture<Boolean>> begun = new ArrayList<>();
        for (MetadataGroup group : idle) {
            begun.add(movesOf(group).next(group, look));
        }
        note(look);
        LeavingHosts.remove(look, calls);
        noteLoads(look);
        discardCancelledForks(look);
        return anyMoved(begun) || !intents.isEmpty() ? Progress.MORE : Progress.DONE;
    }

    /** The time by which a drain of metaservers is overdue. The map has no time for a drain, so each leader counts from zero. */
    public Duration lateness() throws MetadataUnavailableException, RefusedException, InterruptedException {
        ClusterMap map = calls.map();
        long members = map.groups().values().stream()
                .flatMap(group -> group.members().stream())
                .map(map.nodes()::get)
                .filter(node ->
                        node != null && node.draining() && node.departure() != Node.Departure.AWAITING_SUCCESSOR)
                .count();
        Drain seen = drain;
        if (members == 0 || members != seen.members()) {
            drain = new Drain(members, calls.now());
            return Duration.ZERO;
        }
        return Duration.ofMillis(calls.now() - seen.sinceMillis()).minus(DRAIN_STEP);
    }

    private Moves movesOf(MetadataGroup group) {
        return moves.computeIfAbsent(group.id(), id -> new Moves());
    }

    /** Whether any of the moves has changed something. A slow move is not awaited. */
    private boolean anyMoved(List<CompletableFuture<Boolean>> begun) throws InterruptedException {
        try {
            CompletableFuture.allOf(begun.toArray(CompletableFuture[]::new))
                    .get(patience.toMillis(), TimeUnit.MILLISECONDS);
        } catch (TimeoutException e) {
            LOG.debug("changes of metadata groups are still running");
        } catch (ExecutionException e) {
            throw new IllegalStateException(e.getCause());
        }
        return begun.stream().anyMatch(move -> move.getNow(false));
    }

    /** Commits the plan, unless an operator has changed the members meanwhile. The next run then plans again. */
    private void intend(ClusterMap map, MetadataGroup intent)
            throws MetadataUnavailableException, InterruptedException {
        MetadataGroup before = map.groups().get(intent.id());
        try {
            calls.submit(GroupId.SYSTEM, new SetGroup(intent, before == null ? List.of() : before.members()));
        } catch (RefusedException e) {
            LOG.debug("metadata group {} is planned again: {}", intent.id().value(), e.getMessage());
        }
    }

    /** Asks all metaservers in parallel, because a hung one costs a full timeout. */
    private HostedGroups look(ClusterMap map) throws InterruptedException {
        Map<Node, CompletableFuture<Optional<GroupHost.Status>>> asked = new HashMap<>();
        for (Node node : map.nodes().values()) {
            if (node.role() == Node.Role.METASERVER && node.state() == Node.State.UP) {
                asked.put(node, CompletableFuture.supplyAsync(() -> status(node), movers));
            }
        }
        Map<NodeId, GroupHost.Status> hosted = new HashMap<>();
        for (Map.Entry<Node, CompletableFuture<Optional<GroupHost.Status>>> entry : asked.entrySet()) {
            try {
                entry.getValue()
                        .get()
                        .ifPresent(status -> hosted.put(entry.getKey().id(), status));
            } catch (ExecutionException e) {
                throw new IllegalStateException(e.getCause());
            }
        }
        return new HostedGroups(map, hosted);
    }

    private Optional<GroupHost.Status> status(Node node) {
        try {
            return Optional.of(hosts.of(node).status());
        } catch (MetadataUnavailableException e) {
            LOG.debug("metaserver {} did not report its groups: {}", node.label(), e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Optional.empty();
    }

    /** A member that was away while its split was undone is found here too. */
    private void discardCancelledForks(HostedGroups look)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (Map.Entry<NodeId, GroupHost.Status> server : look.hosted().entrySet()) {
            for (MemberStatus member : server.getValue().members()) {
                GroupId group = member.group();
                if (group.isForked()
                        && !look.map().groups().containsKey(group)
                        && calls.ask(GroupId.SYSTEM, new GetSplitStatus(group)) == SplitStatus.CANCELLED) {
                    hosts.of(Objects.requireNonNull(look.map().nodes().get(server.getKey())))
                            .discardFork(group);
                }
            }
        }
    }

    private void noteLoads(HostedGroups look)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        for (MetadataGroup group : look.map().groups().values()) {
            Optional<GroupLoad> load =
                    look.leader(group.id()).flatMap(leader -> loads.observe(group.load(), leader, calls.now()));
            if (load.isPresent()) {
                calls.submit(GroupId.SYSTEM, new SetGroupLoad(group.id(), load.get()));
            }
        }
    }

    /** Records in the map which members are behind: a lag once it persists, and its end at once. */
    private void note(HostedGroups look) throws MetadataUnavailableException, RefusedException, InterruptedException {
        Map<GroupId, Set<NodeId>> before = behind;
        Map<GroupId, Set<NodeId>> current = new HashMap<>();
        behind = current;
        for (MetadataGroup group : look.map().groups().values()) {
            Optional<MemberStatus> leader = look.leader(group.id());
            if (leader.isEmpty()) {
                continue;
            }
            Set<NodeId> now = new HashSet<>(group.members());
            now.removeIf(member -> leader.get().nodes().contains(member)
                    && !leader.get().lagging().contains(member)
                    && !look.isDamaged(member, group.id()));
            current.put(group.id(), now);
            boolean lasts = group.behind().containsAll(now) || now.equals(before.get(group.id()));
            if (lasts && !now.equals(Set.copyOf(group.behind()))) {
                calls.submit(GroupId.SYSTEM, new SetGroupBehind(group.id(), List.copyOf(now)));
            }
        }
    }
}
