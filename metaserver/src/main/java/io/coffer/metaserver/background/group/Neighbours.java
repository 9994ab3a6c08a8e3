package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Knows the broken links between this metaserver and its neighbours, with which it shares a group. A server complains about each neighbour that it
 * cannot call. A dead server complains about nobody, which tells it from one behind a broken link. Thread-safe.
 */
public final class Neighbours {
    /** Calls must fail for so long before they cause a complaint. One call that times out is too little, because overload does that too. */
    private static final Duration COMPLAIN_AFTER = Duration.ofSeconds(6);

    private static final Duration REPORT_LIFE = Duration.ofSeconds(5);

    /** A server that has given way gets no group back until it has had no complaint for so long. */
    private static final Duration PROBATION = Duration.ofMinutes(1);

    private final NodeId self;
    private final Ticker ticker;
    private final Map<NodeId, Received> received = new HashMap<>();

    /** The start of the first call of those that have failed in a row. */
    private final Map<NodeId, Long> failingSinceNanos = new HashMap<>();

    /** The neighbours that have not answered since their calls failed for {@link #COMPLAIN_AFTER}. */
    private final Set<NodeId> broken = new HashSet<>();

    private Set<NodeId> all = Set.of();
    private long probationEndNanos;

    /**
     * The message between two neighbours, in both directions of a call.
     *
     * @param unreachable the servers that the sender cannot call
     * @param complainers the servers that have told the sender that they cannot call the receiver
     * @param complaints the number of servers that cannot call the sender
     */
    public record Report(NodeId sender, Set<NodeId> unreachable, Set<NodeId> complainers, int complaints) {}

    private record Received(Report report, long nanos) {}

    public Neighbours(NodeId self, Ticker ticker) {
        this.self = self;
        this.ticker = ticker;
        this.probationEndNanos = ticker.nanos();
    }

    /** Returns the neighbours on this map. Those that are down count too, because only the system group's leader may have lost them. */
    synchronized Set<NodeId> follow(ClusterMap map) {
        all = map.groups().values().stream()
                .filter(group -> group.uses(self))
                .flatMap(group -> group.members().stream())
                .filter(member -> !member.equals(self))
                .collect(Collectors.toUnmodifiableSet());
        failingSinceNanos.keySet().retainAll(all);
        broken.retainAll(all);
        received.values().removeIf(last -> ticker.nanos() - last.nanos() > REPORT_LIFE.toNanos());
        if (isOnProbation() && !complainers().isEmpty()) {
            beginProbation();
        }
        return all;
    }

    /** Answers a neighbour's call. */
    public synchronized Report exchange(Report report) {
        note(report);
        return reportFor(report.sender());
    }

    synchronized void note(Report report) {
        received.put(report.sender(), new Received(report, ticker.nanos()));
    }

    /** Returns whether this ends a long outage of the link. */
    synchronized boolean reached(NodeId neighbour) {
        if (failingSinceNanos.keySet().containsAll(all)) {
            // This server was cut off itself, and its other connections need a moment too.
            failingSinceNanos.clear();
        }
        failingSinceNanos.remove(neighbour);
        return broken.remove(neighbour);
    }

    synchronized void missed(NodeId neighbour, long calledNanos) {
        long since = failingSinceNanos.computeIfAbsent(neighbour, _ -> calledNanos);
        if (ticker.nanos() - since >= COMPLAIN_AFTER.toNanos()) {
            broken.add(neighbour);
        }
    }

    synchronized Report reportFor(NodeId neighbour) {
        Set<NodeId> unreachable = failingSinceNanos.entrySet().stream()
                .filter(since -> ticker.nanos() - since.getValue() >= COMPLAIN_AFTER.toNanos())
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return new Report(
                self, unreachable, complainingAbout(neighbour), complainers().size());
    }

    private Set<NodeId> complainingAbout(NodeId server) {
        return received.values().stream()
                .map(Received::report)
                .filter(report -> report.unreachable().contains(server))
                .map(Report::sender)
                .collect(Collectors.toSet());
    }

    /** The servers that cannot call this one, by their own reports or those of others. */
    synchronized Set<NodeId> complainers() {
        Set<NodeId> complainers = new HashSet<>(complainingAbout(self));
        received.values().forEach(last -> complainers.addAll(last.report().complainers()));
        return complainers;
    }

    /** The members that have fewer complaints than this server and can call a majority, the best first. */
    synchronized List<NodeId> betterLeaders(List<NodeId> members) {
        int own = complainers().size();
        return members.stream()
                .filter(member -> !failingSinceNanos.containsKey(member))
                .flatMap(member -> Stream.ofNullable(received.get(member)))
                .map(Received::report)
                .filter(report -> report.complaints() < own && callsMajority(report, members))
                .sorted(Comparator.comparingInt(Report::complaints))
                .map(Report::sender)
                .toList();
    }

    private static boolean callsMajority(Report report, List<NodeId> members) {
        return 2 * members.stream().filter(report.unreachable()::contains).count() < members.size();
    }

    /** Whether all calls from and to this server succeed. */
    synchronized boolean areWell() {
        return failingSinceNanos.isEmpty() && complainers().isEmpty();
    }

    synchronized void beginProbation() {
        probationEndNanos = ticker.nanos() + PROBATION.toNanos();
    }

    private boolean isOnProbation() {
        return probationEndNanos - ticker.nanos() > 0;
    }

    /** Whether the balancing of leaders should pass this server over. */
    public synchronized boolean isShunned() {
        return isOnProbation() || !complainers().isEmpty();
    }
}
