package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.ForkHistory;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The bucket groups of {@link GrowthSim}, whose rows and requests are only numbers. {@link SplitPlan} decides their splits, and the system group's
 * rules place new buckets and record the layouts.
 */
final class GrowingBuckets {
    static final SplitLimits LIMITS = new SplitLimits();
    static final int TICK_SECONDS = 3600;

    private static final AccountId OWNER = new AccountId("000000000001");
    private static final int ROW_BYTES = 200;
    private static final int INLINE_ROW_BYTES = 4096;
    private static final int REQUESTS_PER_NEW_ROW = 2;

    /** Each group reports its load in one tick of so many. */
    private static final int TICKS_PER_REPORT = 4;

    final List<Source> sources = new ArrayList<>();
    final List<Group> groups = new ArrayList<>();
    int splitsForSize;
    int splitsForLoad;

    private final MemoryMetadata metadata;
    private final GroupLoads loads = new GroupLoads();
    private final int ticks;

    /** The clients of a bucket. They write at a rate that rises evenly from its creation to the end of the growth. */
    static final class Source {
        final String name;
        final double finalRows;
        final int born;
        int rowBytes = ROW_BYTES;
        boolean ascending;
        double newRows;
        long extraRequests;

        Source(String name, double finalRows, int born) {
            this.name = name;
            this.finalRows = finalRows;
            this.born = born;
        }
    }

    /** A partition, whose keys are the numbers from {@code low} to {@code high}. */
    private static final class Part {
        final Source source;
        final BucketId bucket;
        Partition partition;
        long low;
        long high = Long.MAX_VALUE;
        double rows;

        /** Its share of the bucket's requests. */
        double share = 1;

        Part(Source source, BucketId bucket, Partition partition) {
            this.source = source;
            this.bucket = bucket;
            this.partition = partition;
        }

        PartitionsPage.Load load() {
            double requests = source.newRows * REQUESTS_PER_NEW_ROW / TICK_SECONDS + source.extraRequests;
            return new PartitionsPage.Load(
                    bucket, partition, (long) rows, 0, (long) (share * requests), RenameUse.NONE);
        }
    }

    static final class Group {
        final GroupId id;
        private final List<Part> parts = new ArrayList<>();
        private ForkHistory history = ForkHistory.NONE;
        private long requests;
        long rows;
        long bytes;
        long requestsPerSecond;

        /** The time for which it has been too busy, although it has enough rows to be split. */
        int busyTicks;

        Group(GroupId id) {
            this.id = id;
        }

        private List<PartitionsPage.Load> measure() {
            List<PartitionsPage.Load> partitions = new ArrayList<>(parts.size());
            rows = 0;
            bytes = 0;
            requestsPerSecond = 0;
            for (Part part : parts) {
                PartitionsPage.Load load = part.load();
                partitions.add(load);
                rows += load.rows();
                bytes += load.rows() * part.source.rowBytes;
                requestsPerSecond += load.requestsPerSecond();
            }
            return partitions;
        }
    }

    /** One bucket gets 40 % of the objects, one with ascending keys 5 %, one of inline objects 0.5 %, and the others the rest by Zipf's law. */
    GrowingBuckets(MemoryMetadata metadata, Random random, long objects, int buckets, int ticks) {
        this.metadata = metadata;
        this.ticks = ticks;
        metadata.execute(new AccountCommand.CreateAccount(OWNER, OWNER.value(), "owner", "", false));
        metadata.map().bucketGroups().forEach(id -> groups.add(new Group(id)));
        sources.add(new Source("huge", 0.4 * objects, 0));
        sources.add(new Source("ascending", 0.05 * objects, 0));
        sources.getLast().ascending = true;
        sources.add(new Source("inline", 0.005 * objects, 0));
        sources.getLast().rowBytes = INLINE_ROW_BYTES;
        double sum = IntStream.rangeClosed(1, buckets)
                .mapToDouble(rank -> 1.0 / rank)
                .sum();
        for (int rank = 1; rank <= buckets; rank++) {
            sources.add(new Source("bucket-" + rank, 0.545 * objects / sum / rank, random.nextInt(ticks * 3 / 4)));
        }
    }

    /** Lets the clients work for one tick, and splits each group at most once. */
    void advance(int tick) {
        for (Source source : sources) {
            if (source.born == tick) {
                create(source);
            }
            double life = ticks - source.born;
            source.newRows = tick < source.born || tick >= ticks
                    ? 0
                    : source.finalRows * (2 * (tick - source.born) + 1) / (life * life);
        }
        ClusterMap map = metadata.map();
        for (Group group : List.copyOf(groups)) {
            group.parts.forEach(part -> part.rows += part.share * part.source.newRows);
            SplitPlan plan = new SplitPlan(LIMITS, group.measure());
            group.requests += group.requestsPerSecond * TICK_SECONDS;
            boolean busy = plan.isBusy() && plan.byLoad().isPresent();
            group.busyTicks = busy ? group.busyTicks + 1 : 0;
            boolean large = plan.isLarge(group.bytes, group.history);
            if (large || busy && plan.hasRoomForLoad(map)) {
                (large ? plan.bySize() : plan.byLoad()).ifPresent(choice -> split(group, choice, large));
            }
            if ((group.id.value() + tick) % TICKS_PER_REPORT == 0) {
                report(group, map, tick);
            }
        }
    }

    private void create(Source source) {
        Bucket bucket = metadata.execute(
                        TestValues.createBucket(source.name, source.name, OWNER, "us-east-1", "", BucketSettings.UNSET))
                .bucket();
        Partition partition = bucket.partitions().getFirst();
        groups.stream()
                .filter(group -> group.id.equals(partition.group()))
                .forEach(group -> group.parts.add(new Part(source, bucket.id(), partition)));
    }

    private void report(Group group, ClusterMap map, long tick) {
        MemberStatus leader = new MemberStatus(
                group.id,
                true,
                Optional.empty(),
                List.of(),
                0,
                true,
                Set.of(),
                false,
                Math.max(1, group.bytes),
                group.requests);
        loads.observe(map.groups().get(group.id).load(), leader, tick * TICK_SECONDS * 1000)
                .ifPresent(load -> metadata.execute(new NodeCommand.SetGroupLoad(group.id, load)));
    }

    private void split(Group parent, SplitPlan.Choice choice, boolean large) {
        MetadataGroup entry = metadata.map().groups().get(parent.id);
        if (entry.move() != null || !entry.behind().isEmpty()) {
            return;
        }
        Fork ids = metadata.execute(new LayoutCommand.BeginSplit(parent.id));
        Group child = new Group(ids.child());
        Fork fork = switch (choice) {
            case SplitPlan.Move move -> hand(parent, child, ids.moving(move.buckets()));
            case SplitPlan.Halve halve ->
                cut(parent, child, ids, halve.partition().bucket());
        };
        assertThat(metadata.execute(new LayoutCommand.FinishSplit(fork, entry.members())))
                .isEqualTo(SplitStatus.FINISHED);
        groups.add(child);
        child.busyTicks = parent.busyTicks;
        for (Group half : List.of(parent, child)) {
            half.measure();
            half.history = new ForkHistory(List.of(), half.rows);
        }
        metadata.execute(new NodeCommand.SetGroupLoad(child.id, new GroupLoad(child.bytes, child.requestsPerSecond)));
        splitsForSize += large ? 1 : 0;
        splitsForLoad += large ? 0 : 1;
    }

    private static Fork hand(Group parent, Group child, Fork fork) {
        parent.parts.stream()
                .filter(part -> fork.buckets().contains(part.bucket))
                .forEach(child.parts::add);
        parent.parts.removeAll(child.parts);
        child.parts.forEach(part -> part.partition = fork.divide(part.partition).getFirst());
        return fork;
    }

    private static Fork cut(Group parent, Group child, Fork ids, BucketId bucket) {
        Part lower = parent.parts.stream()
                .filter(part -> part.bucket.equals(bucket))
                .findFirst()
                .orElseThrow();
        long middle = lower.low + (lower.source.ascending ? 1 : (lower.high - lower.low) / 2);
        Fork fork = ids.cutting(bucket, "customers/%016x/a.jpeg".formatted(middle));
        List<Partition> halves = fork.divide(lower.partition);
        Part upper = new Part(lower.source, bucket, halves.getLast());
        lower.partition = halves.getFirst();
        upper.low = middle;
        upper.high = lower.high;
        lower.high = middle;
        lower.rows /= 2;
        upper.rows = lower.rows;
        upper.share = lower.source.ascending ? lower.share : lower.share / 2;
        lower.share -= upper.share;
        child.parts.add(upper);
        return fork;
    }

    /** Checks that the layouts in the system group name exactly the partitions of the groups. */
    void checkLayouts() {
        Set<Partition> stored = sources.stream()
                .flatMap(source -> metadata.bucket(source.name).partitions().stream())
                .collect(Collectors.toSet());
        Set<Partition> served = groups.stream()
                .flatMap(group -> group.parts.stream().map(part -> part.partition))
                .collect(Collectors.toSet());
        assertThat(stored.equals(served)).as("the layouts match the groups").isTrue();
    }
}
