package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.GroupMoves;
import io.coffer.common.cluster.GroupSize;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.suite.Seeds;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster grows for a year, while its metaservers are lost, drained and replaced. The planners, the cluster map and the rules of the system
 * group are real. Rows are numbers, there is no Raft and no object data, and a transfer is only a delay. A tick is an hour and has one round of
 * the planner, which in a real cluster has one every two seconds.
 *
 * <p>The long run grows from 20 to 500 metaservers, and takes about seven minutes of one core; docs/internals/scale.md has its results. A shorter run
 * has 40 days with 40 metaservers, in one site and in three.
 *
 * <p>The long run has 2,003 buckets and five members in each group. One bucket gets 40 % of the objects, one has ascending keys, and 24 times a
 * bucket gets 100,000 requests a second for a week. Sixty metaservers are lost or drained. A row has 200 bytes, or 4 KiB in one bucket of inline
 * objects. A member moves at 10 MB/s.
 *
 * <p>No move may endanger a majority or put two members into one rack, no metaserver may exceed 2.5 times the average, and no group may reach 2.5
 * times its limit or stay too busy for two days. In the end the moves must stop, bytes, members and leaders must be balanced, and less than twice the
 * needed bytes may have moved.
 */
@Tag(Suite.STORAGE)
final class GrowthSim {
    private static final int TICKS_PER_DAY = 24;
    private static final long TRANSFER_BYTES_PER_TICK = 10_000_000L * GrowingBuckets.TICK_SECONDS;
    private static final long DISK_BYTES = 7_680_000_000_000L;
    private static final int FIRST_NODES = 20;
    private static final int MEMBERS = GroupSize.FOR_TWO_LOSSES;
    private static final int RACK_NODES = 20;

    /** @param departures the number of metaservers that are lost or drained */
    private record Size(
            int days,
            int nodes,
            int sites,
            long objects,
            int buckets,
            int departures,
            int hotWeeks,
            long hotRequests) {}

    @Test
    void fiveHundredNodesAndATrillionObjectsEndBalanced() {
        simulate(new Size(365, 500, 1, 1_000_000_000_000L, 2000, 60, 24, 100_000));
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void fortyNodesEndBalanced(int sites) {
        simulate(new Size(40, 40, sites, 20_000_000_000L, 50, 6, 4, 50_000));
    }

    private static void simulate(Size size) {
        Seeds.simulate("GrowthSim", 1, seed -> {
            Run run = new Run(size, new Random(seed));
            try (run.metadata) {
                run.simulate();
            }
        });
    }

    /** The sums over the groups of one metaserver. */
    private static final class Held {
        long bytes;
        long members;
        long leaders;
        long requests;
    }

    private static final class Run {
        private final ManualTime time = new ManualTime(0);
        private final MemoryMetadata metadata = new MemoryMetadata(time).upgraded();
        private final Size size;
        private final Random random;
        private final int ticks;
        private final GrowingBuckets buckets;
        private final Map<Integer, List<Runnable>> agenda = new HashMap<>();
        private final Set<GroupId> moving = new HashSet<>();
        private final Set<NodeId> departing = new LinkedHashSet<>();
        private Map<NodeId, Held> held = Map.of();
        private int tick;
        private int slots;
        private int names;
        private int lastChange;
        private long moves;
        private long leaderChanges;
        private int mostMoving;
        private double movedBytes;
        private double fullest;
        private double largest;
        private int longestBusy;
        private long busiest;

        /** The bytes of the metaservers that left, and an even share for each one that came, as of that time. */
        private double neededBytes;

        Run(Size size, Random random) {
            this.size = size;
            this.random = random;
            this.ticks = size.days() * TICKS_PER_DAY;
            grow(FIRST_NODES);
            metadata.execute(new NodeCommand.SetGroup(new MetadataGroup(GroupId.SYSTEM, List.of(id(0)))));
            for (List<MetadataGroup> plan; !(plan = plan()).isEmpty(); ) {
                for (MetadataGroup group : plan) {
                    metadata.execute(new NodeCommand.SetGroup(
                            new MetadataGroup(group.id(), group.afterMove().members())));
                    metadata.execute(new NodeCommand.SetGroupBehind(group.id(), List.of()));
                }
            }
            this.buckets = new GrowingBuckets(metadata, random, size.objects(), size.buckets(), ticks);
        }

        void simulate() {
            for (int i = 0; i < size.departures(); i++) {
                // Later days have more nodes, and so more departures.
                at((int) (ticks * Math.sqrt(random.nextDouble())), this::depart);
            }
            for (int i = 1; i <= size.hotWeeks(); i++) {
                at(ticks * i / (size.hotWeeks() + 1), this::heat);
            }
            for (; tick < ticks || !agenda.isEmpty() || tick - lastChange < 2 * TICKS_PER_DAY; tick++) {
                assertThat(tick).as("the moves end").isLessThan(ticks + 30 * TICKS_PER_DAY);
                time.advance(Duration.ofSeconds(GrowingBuckets.TICK_SECONDS));
                Objects.requireNonNullElse(agenda.remove(tick), List.<Runnable>of())
                        .forEach(Runnable::run);
                buyNodes();
                removeEmptied();
                plan().forEach(this::carryOut);
                mostMoving = Math.max(mostMoving, moving.size());
                buckets.advance(tick);
                if (tick % (TICKS_PER_DAY / 4) == 0) {
                    check();
                }
            }
            checkEnd();
        }

        private void at(int when, Runnable event) {
            agenda.computeIfAbsent(Math.max(tick + 1, when), _ -> new ArrayList<>())
                    .add(event);
        }

        private List<MetadataGroup> plan() {
            return new GroupPlan(metadata.map(), 3, List.of("replica-3"))
                    .next(node -> DISK_BYTES - held.getOrDefault(node, new Held()).bytes);
        }

        // The operator and the clients

        /** Nodes come in batches of a tenth, and keep ahead of the objects. */
        private void buyNodes() {
            double age = Math.min(1, 1.05 * tick / ticks);
            if (FIRST_NODES + (size.nodes() - FIRST_NODES) * age * age > slots) {
                grow(Math.min(size.nodes(), slots + MEMBERS * Math.ceilDiv(slots, 10 * MEMBERS)));
            }
        }

        /** Five racks are filled side by side. With three sites, two of them have two of these racks each. */
        private void grow(int nodes) {
            for (; slots < nodes; slots++) {
                int rack = slots % MEMBERS + MEMBERS * (slots / (MEMBERS * RACK_NODES));
                add("site-%d/rack-%d".formatted(slots % MEMBERS / 2 % size.sites(), rack), nodes);
            }
        }

        private void add(String rack, int nodes) {
            String name = "host-" + names;
            metadata.execute(new NodeCommand.RegisterNode(new Node(
                    id(names++),
                    Node.Role.METASERVER,
                    name,
                    rack + "/" + name,
                    name + ":7000",
                    name + ":7001",
                    Node.State.UP,
                    false)));
            neededBytes += held.values().stream()
                            .mapToDouble(one -> (double) one.bytes)
                            .sum()
                    / nodes;
        }

        private static NodeId id(int number) {
            return new NodeId(new UUID(1, number));
        }

        /** A metaserver is drained, or it is lost and some hours later drained or removed. Its rack gets a new one within three days. */
        private void depart() {
            if (departing.size() >= 2) {
                at(tick + 1, this::depart);
                return;
            }
            List<Node> nodes = metadata.map().nodes().values().stream()
                    .filter(node -> GroupMoves.takesMembers(node) && !departing.contains(node.id()))
                    .toList();
            Node node = nodes.get(random.nextInt(nodes.size()));
            departing.add(node.id());
            neededBytes += (double) held.getOrDefault(node.id(), new Held()).bytes;
            int kind = names % 3;
            if (kind != 0) {
                metadata.execute(new NodeCommand.SetNodeState(node.id(), Node.State.LOST));
            }
            at(tick + random.nextInt(TICKS_PER_DAY), () -> {
                metadata.execute(new NodeCommand.SetNodeDraining(node.id(), true));
                if (kind == 1) {
                    replaceAtOnce(node.id());
                }
            });
            at(
                    tick + random.nextInt(3 * TICKS_PER_DAY),
                    () -> add(FailureDomains.name(FailureDomain.RACK, node), slots));
        }

        /** Does what {@code metaserver remove} does with a metaserver that is away. */
        private void replaceAtOnce(NodeId lost) {
            GroupMoves choices = new GroupMoves(metadata.map(), _ -> Long.MAX_VALUE);
            for (MetadataGroup group : metadata.map().groups().values()) {
                if (group.members().contains(lost)) {
                    List<NodeId> members = new ArrayList<>(group.membersExcept(lost));
                    members.add(choices.newMember(new MetadataGroup(group.id(), members).withLoad(group.load()))
                            .orElseThrow());
                    checkSpread(group, members);
                    metadata.execute(new NodeCommand.SetGroup(new MetadataGroup(group.id(), members)));
                    afterTransfer(group, () -> {
                        movedBytes += (double) group.load().bytes();
                        metadata.execute(new NodeCommand.SetGroupBehind(group.id(), List.of()));
                    });
                }
            }
        }

        private void removeEmptied() {
            ClusterMap map = metadata.map();
            for (NodeId node : List.copyOf(departing)) {
                if (map.nodes().get(node).draining()
                        && map.groups().values().stream().noneMatch(group -> group.uses(node))) {
                    metadata.execute(new NodeCommand.RemoveNode(node));
                    departing.remove(node);
                }
            }
        }

        /** One of the smaller buckets that have been in use for a while gets many reads for a week. */
        private void heat() {
            List<GrowingBuckets.Source> old = buckets.sources.stream()
                    .filter(source -> !source.ascending && source.born < tick / 2)
                    .toList();
            GrowingBuckets.Source source = old.get(random.nextInt(old.size()));
            source.extraRequests = size.hotRequests();
            at(tick + 7 * TICKS_PER_DAY, () -> {
                busiest = Math.max(
                        busiest,
                        figures(one -> one.requests).getMax()
                                - (long) figures(one -> one.requests).getAverage());
                source.extraRequests = 0;
            });
        }

        // The metaservers

        private void carryOut(MetadataGroup planned) {
            ClusterMap map = metadata.map();
            MetadataGroup before = map.groups().get(planned.id());
            MetadataGroup.Move move = planned.move();
            lastChange = tick;
            assertThat(before.move()).isNull();
            assertThat(Set.copyOf(planned.members())).isEqualTo(Set.copyOf(before.members()));
            metadata.execute(new NodeCommand.SetGroup(planned, before.members()));
            if (move == null) {
                leaderChanges++;
                return;
            }
            checkSpread(before, planned.afterMove().members());
            assertThat(working(map, before.membersExcept(move.from()), before))
                    .as("the members of %s that keep its majority", before)
                    .isGreaterThan(MEMBERS / 2 - (map.nodes().get(move.from()).state() == Node.State.UP ? 0 : 1));
            moving.add(planned.id());
            afterTransfer(before, () -> endMove(planned.id(), move));
        }

        private static long working(ClusterMap map, List<NodeId> members, MetadataGroup group) {
            return members.stream()
                    .filter(member -> map.nodes().get(member).state() == Node.State.UP
                            && !group.behind().contains(member))
                    .count();
        }

        private void afterTransfer(MetadataGroup group, Runnable end) {
            at(tick + (int) Math.ceilDiv(group.load().bytes(), TRANSFER_BYTES_PER_TICK), end);
        }

        private void endMove(GroupId id, MetadataGroup.Move move) {
            ClusterMap map = metadata.map();
            MetadataGroup group = map.groups().get(id);
            moving.remove(id);
            moves++;
            movedBytes += (double) group.load().bytes();
            if (move.equals(group.move())) {
                metadata.execute(new NodeCommand.SetGroup(
                        GroupMoves.isSafe(map, group, move) ? group.afterMove() : group.withMove(null)));
            }
        }

        // The invariants

        private void checkSpread(MetadataGroup before, List<NodeId> members) {
            ClusterMap map = metadata.map();
            assertThat(members.stream()
                            .map(member -> FailureDomains.name(
                                    FailureDomain.RACK, map.nodes().get(member)))
                            .distinct()
                            .count())
                    .as("the racks of %s", before)
                    .isEqualTo(MEMBERS);
            if (size.sites() > 1) {
                List<String> sites = members.stream().map(map::site).toList();
                assertThat(sites).allMatch(site -> Collections.frequency(sites, site) <= MEMBERS / 2);
            }
        }

        private void check() {
            ClusterMap map = metadata.map();
            held = new HashMap<>();
            map.nodes().keySet().forEach(node -> held.put(node, new Held()));
            for (GrowingBuckets.Group group : buckets.groups) {
                MetadataGroup entry = map.groups().get(group.id);
                for (NodeId member : entry.members()) {
                    Held sums = held.get(member);
                    sums.bytes += group.bytes;
                    sums.members++;
                    sums.requests += group.requestsPerSecond;
                }
                held.get(entry.members().getFirst()).leaders++;
                largest = Math.max(largest, (double) group.rows / GrowingBuckets.LIMITS.rows());
                largest = Math.max(
                        largest,
                        (double) group.bytes / GrowingBuckets.LIMITS.size().bytes());
                longestBusy = Math.max(longestBusy, group.busyTicks);
            }
            LongSummaryStatistics bytes = figures(one -> one.bytes);
            // Whole groups cannot be spread evenly while they are few.
            if (bytes.getAverage() > 2.0 * GrowingBuckets.LIMITS.size().bytes()) {
                fullest = Math.max(fullest, bytes.getMax() / bytes.getAverage());
            }
            assertThat(fullest)
                    .as("the fullest metaserver over the mean, in hour %d", tick)
                    .isLessThan(2.5);
            assertThat(largest)
                    .as("the largest group over the limit, in hour %d", tick)
                    .isLessThan(2.5);
            assertThat(longestBusy)
                    .as("the hours for which a group stays too busy, in hour %d", tick)
                    .isLessThan(48);
        }

        private LongSummaryStatistics figures(ToLongFunction<Held> figure) {
            return held.values().stream().mapToLong(figure).summaryStatistics();
        }

        private void checkEnd() {
            check();
            ClusterMap map = metadata.map();
            long rows = buckets.groups.stream().mapToLong(group -> group.rows).sum();
            System.out.printf(
                    "GrowthSim: %d nodes, %.3g objects, %d groups, %d splits for size and %d for load, %d partitions in the largest bucket%n"
                            + "  %d moves, at most %d at a time, of %.0f TB, which is %.2f times the needed bytes; %d changes of leader; the last on day %d%n"
                            + "  at worst: a metaserver at %.2f of the mean, a group at %.2f of its limit, a group too busy for %d hours%n"
                            + "  encoded: the map has %d bytes, and the largest bucket %d%n",
                    map.nodes().size(),
                    (double) rows,
                    map.groups().size(),
                    buckets.splitsForSize,
                    buckets.splitsForLoad,
                    metadata.bucket("huge").partitions().size(),
                    moves,
                    mostMoving,
                    movedBytes / 1e12,
                    movedBytes / neededBytes,
                    leaderChanges,
                    lastChange / TICKS_PER_DAY + 1,
                    fullest,
                    largest,
                    longestBusy,
                    map.toMessage().getSerializedSize(),
                    metadata.bucket("huge").toMessage().getSerializedSize());
            System.out.printf(
                    "  after a hot week, a metaserver has at most %d requests a second more than the average%n",
                    busiest);
            assertThat(busiest)
                    .as("the excess requests of the busiest metaserver")
                    .isLessThan(4 * GrowingBuckets.LIMITS.requestsPerSecond());
            checkBalance("bytes", one -> one.bytes, 1.6);
            checkBalance("members", one -> one.members, 2);
            checkBalance("leaders", one -> one.leaders, 1.5);
            assertThat((double) rows).isBetween(0.999 * size.objects(), 1.001 * size.objects());
            assertThat(map.nodes()).hasSize(size.nodes());
            assertThat(map.groups().values())
                    .allMatch(group -> group.move() == null && group.behind().isEmpty());
            assertThat(movedBytes / neededBytes)
                    .as("the moved over the needed bytes")
                    .isLessThan(2);
            buckets.checkLayouts();
        }

        private void checkBalance(String what, ToLongFunction<Held> figure, double factor) {
            LongSummaryStatistics all = figures(figure);
            System.out.printf(
                    "  %s of a metaserver: %,d to %,d, %,.0f on average%n",
                    what, all.getMin(), all.getMax(), all.getAverage());
            assertThat((double) all.getMax()).as("the most %s", what).isLessThan(factor * all.getAverage());
            assertThat((double) all.getMin()).as("the fewest %s", what).isGreaterThan(all.getAverage() / factor);
        }
    }
}
