package io.coffer.metaserver.background.group;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.GroupLoad;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.DerivedCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.metadata.quota.Allowance;
import io.coffer.common.metadata.quota.LedgerEntry;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.common.metadata.quota.QuotaLimits;
import io.coffer.common.metadata.remote.MetadataGrpcLimits;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.common.suite.ProcessorTime;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.memory.MemoryMetadata;
import io.coffer.metaserver.state.quota.Ledgers;
import io.coffer.proto.metadata.QuotaMessages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The system group's work for 14,000 groups on 500 metaservers. It prints the figures of docs/internals/scale.md, and fails if
 * some work costs vastly more than encoding the map, which is linear in the number of groups.
 */
@Tag(Suite.STORAGE)
final class LargeMapTest {
    private static final int GROUPS = 14_000;
    private static final int SERVERS = 500;
    private static final AccountId OWNER = new AccountId("000000000001");
    private static final GroupLoad LOAD = new GroupLoad(14L << 30, 0);

    @AutoClose
    private final MemoryCluster cluster = new MemoryCluster(new ManualTime(0), 0);

    @AutoClose
    private final ExecutorService movers = Executors.newCachedThreadPool();

    private final MemoryMetadata metadata = cluster.metadata;
    private final Map<NodeId, List<MemberStatus>> hosted = new HashMap<>();
    private long encodingNanos;

    @Test
    void nothingTakesQuadraticTimeOrOutgrowsAMessage() throws Exception {
        fill();
        encodingNanos = ProcessorTime.of(5, _ -> metadata.map().toMessage().toByteArray());
        measureRound("a round of group-membership", movers);
        // Only the work of this thread counts as a cost.
        measureRound("that round on one thread", Runnable::run);
        measure("its plan", 100, _ -> assertThat(plan()).isEmpty());
        measure("a change of one group", 50, i -> {
            metadata.execute(new NodeCommand.SetGroupLoad(group(i), new GroupLoad(LOAD.bytes() + 1, 0)));
            metadata.map();
        });
        measure("CreateBucket", 100, i -> create("bucket-" + i));
        metadata.execute(new NodeCommand.SetNodeDraining(node(0), true));
        measure(
                "the plan of a drain",
                100,
                _ -> assertThat(plan())
                        .filteredOn(group -> group.move() != null)
                        .hasSize(5 * GROUPS / SERVERS));
        splitAHugeBucket();
        recallAHugeQuota();
        report("the map", metadata.map().toMessage().getSerializedSize(), MetadataGrpcLimits.ANSWER_BYTES);
    }

    private void measureRound(String what, Executor executor) throws Exception {
        GroupMembership membership = new GroupMembership(
                cluster.calls(),
                cluster.groups,
                Host::new,
                map -> new GroupPlan(map, 0, List.of("replica-3")),
                executor,
                Duration.ofMinutes(1));
        measure(what, 500, _ -> assertThat(membership.run()).isEqualTo(Step.Progress.DONE));
    }

    private void fill() {
        metadata.execute(new AccountCommand.CreateAccount(OWNER, OWNER.value(), "owner", "", false));
        for (int i = 0; i < SERVERS; i++) {
            String host = "host-" + i;
            metadata.execute(new NodeCommand.RegisterNode(new Node(
                    node(i),
                    Node.Role.METASERVER,
                    host,
                    "site/rack-" + i % 25 + "/" + host,
                    host + ":7000",
                    host + ":7001",
                    Node.State.UP,
                    false)));
        }
        for (int i = 0; i < GROUPS; i++) {
            List<NodeId> members = IntStream.range(i, i + 5)
                    .mapToObj(number -> node(number % SERVERS))
                    .toList();
            metadata.execute(new NodeCommand.SetGroup(new MetadataGroup(group(i), members).withLoad(LOAD)));
            List<Peer> peers = members.stream()
                    .map(member -> new Peer(member, "host:7001"))
                    .toList();
            for (NodeId member : members) {
                NodeId leader = members.getFirst();
                hosted.computeIfAbsent(member, _ -> new ArrayList<>())
                        .add(new MemberStatus(
                                group(i),
                                member.equals(leader),
                                Optional.of(leader),
                                peers,
                                1,
                                true,
                                Set.of(),
                                false,
                                LOAD.bytes(),
                                0));
            }
        }
    }

    /** The groups have ids that the children of later splits do not get. */
    private static GroupId group(int number) {
        return new GroupId(1000 + number);
    }

    private static NodeId node(int number) {
        return new NodeId(new UUID(1, number));
    }

    private List<MetadataGroup> plan() {
        return new GroupPlan(metadata.map(), 0, List.of("replica-3")).next(_ -> Long.MAX_VALUE);
    }

    private Bucket create(String name) {
        return metadata.execute(TestValues.createBucket(name, name, OWNER, "us-east-1", "", BucketSettings.UNSET))
                .bucket();
    }

    private static String key(int partition) {
        return "customers/%015d/a.jpeg".formatted(partition);
    }

    private void splitAHugeBucket() throws Exception {
        Bucket huge = create("huge")
                .withPartitions(IntStream.range(0, GROUPS)
                        .mapToObj(i -> new Partition(
                                new PartitionId(100_000 + i),
                                i == 0 ? "" : key(i),
                                i == GROUPS - 1 ? "" : key(i + 1),
                                group(i),
                                14))
                        .toList());
        metadata.given().unopenedBucket(huge);
        measure("a split of a bucket that is in every group", 100, i -> {
            Fork fork = metadata.execute(new LayoutCommand.BeginSplit(group(i))).cutting(huge.id(), key(i) + "x");
            assertThat(metadata.execute(new LayoutCommand.FinishSplit(fork, List.of(node(1)))))
                    .isEqualTo(SplitStatus.FINISHED);
        });
        report("its layout", huge.toMessage().getSerializedSize(), MetadataGrpcLimits.ANSWER_BYTES);
    }

    private void recallAHugeQuota() throws Exception {
        Quantity used = new Quantity(70L << 40, 70_000_000);
        List<LedgerEntry> ledger = IntStream.range(0, GROUPS)
                .mapToObj(i -> new LedgerEntry(group(i), used, new Allowance(used, Quantity.ZERO, used), 1))
                .toList();
        Quota quota = new Quota(
                1,
                new QuotaHolder.OfAccount(OWNER),
                "owner",
                QuotaLimits.none(QuotaLimits.Authority.ACCOUNT),
                1,
                true,
                ledger);
        QuotaCommand.RequestGrant recall = new QuotaCommand.RequestGrant(1, ledger, group(0), used);
        measure("the recall of a quota from every group", 100, _ -> Ledgers.grant(quota, recall));
        report(
                "its ledger",
                DerivedCodec.encode(quota, QuotaMessages.Quota.class).getSerializedSize(),
                MetadataGrpcLimits.REQUEST_BYTES);
    }

    /** Prints the time of the fastest run, and limits the processor time to that of so many encodings of the map. */
    private void measure(String what, int mostEncodings, ProcessorTime.Work work) throws Exception {
        LongSummaryStatistics nanos = new LongSummaryStatistics();
        long cost = ProcessorTime.of(Suite.share(15), number -> {
            long start = System.nanoTime();
            work.run(number);
            nanos.accept(System.nanoTime() - start);
        });
        double encodings = (double) cost / encodingNanos;
        System.out.printf(
                "LargeMapTest: %s takes %.2f ms, and costs %.1f encodings%n", what, nanos.getMin() / 1e6, encodings);
        assertThat(encodings)
                .as("the cost of %s, in encodings of the map", what)
                .isLessThan(mostEncodings);
    }

    private static void report(String what, int bytes, int limit) {
        System.out.printf("LargeMapTest: %s has %,d bytes%n", what, bytes);
        assertThat(bytes).as("the bytes of %s", what).isLessThan(limit);
    }

    /** A metaserver whose groups need no change. */
    private final class Host implements GroupHost {
        private final Node node;

        Host(Node node) {
            this.node = node;
        }

        @Override
        public GroupHost.Status status() {
            return new GroupHost.Status(hosted.get(node.id()), false, Long.MAX_VALUE, false);
        }

        @Override
        public void host(GroupId group, boolean found) {
            throw new AssertionError();
        }

        @Override
        public void drop(GroupId group) {
            throw new AssertionError();
        }

        @Override
        public void setMembers(GroupId group, List<Peer> members) {
            throw new AssertionError();
        }

        @Override
        public void transfer(GroupId group, NodeId to) {
            throw new AssertionError();
        }

        @Override
        public void openFork(GroupId parent, GroupSpec child, boolean leads) {
            throw new AssertionError();
        }

        @Override
        public void discardFork(GroupId child) {
            throw new AssertionError();
        }
    }
}
