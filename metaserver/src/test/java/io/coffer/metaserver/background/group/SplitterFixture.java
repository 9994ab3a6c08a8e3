package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.time.ManualTime;
import io.coffer.metaserver.background.MemoryCluster;
import io.coffer.metaserver.background.step.Groups;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.consensus.Peer;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;

/** One metaserver that leads two bucket groups in memory. */
abstract class SplitterFixture {
    static final GroupId FIRST = new GroupId(1);
    static final GroupId SECOND = new GroupId(2);
    private static final Peer SELF = new Peer(new NodeId(new UUID(1, 1)), "host:1");

    final ManualTime time = new ManualTime(1_800_000_000_000L);

    @AutoClose
    final MemoryCluster cluster = MemoryCluster.atFirstVersion(time, 2);

    final MemoryMetadata metadata = cluster.metadata;
    final CountDownLatch thaw = new CountDownLatch(1);
    final SplitCounts counts = new SplitCounts();
    boolean opensForks = true;

    @Nullable
    GroupId hanging;

    SplitLimits limits = new SplitLimits();

    @BeforeEach
    void found() {
        cluster.found();
        metadata.given()
                .node(new Node(
                        SELF.node(), Node.Role.METASERVER, "", "s/r/h", "host:1", "host:1", Node.State.UP, false));
        List.of(FIRST, SECOND).forEach(group -> metadata.given().group(new MetadataGroup(group, List.of(SELF.node()))));
    }

    void upgrade() {
        metadata.upgraded();
    }

    void orderCut(Bucket bucket) {
        Partition partition = bucket.partitions().getFirst();
        metadata.execute(partition.group(), new SplitCommand.BeginCut(SplitClients.ref(bucket, partition), "m"));
    }

    void runFor(GroupSplitter splitter, Duration length) throws Exception {
        for (long end = time.millis() + length.toMillis(); time.millis() < end; time.advance(Duration.ofMillis(500))) {
            splitter.run();
        }
    }

    GroupSplitter splitter(Executor threads) {
        GroupHost host = (GroupHost) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {GroupHost.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "status" -> status((GroupId) arguments[0]);
                    case "openFork" -> open((GroupId) arguments[0], (GroupSpec) arguments[1]);
                    default -> true;
                });
        Groups groups = new Groups() {
            @Override
            public boolean leads(GroupId group) {
                return true;
            }

            @Override
            public long applied(GroupId group) {
                return metadata.read(group, store -> store.applied().index());
            }

            @Override
            public List<GroupId> local() {
                return all();
            }

            @Override
            public List<GroupId> all() {
                return metadata.map().bucketGroups();
            }
        };
        return new GroupSplitter(
                new GroupSplit.Dependencies(cluster.calls(), host, _ -> host, threads, time, limits, counts), groups);
    }

    private Optional<MemberStatus> status(GroupId group) throws InterruptedException {
        if (group.equals(hanging)) {
            thaw.await();
        }
        return Optional.of(
                new MemberStatus(group, true, Optional.of(SELF.node()), List.of(SELF), 1, true, Set.of(), false, 1, 0));
    }

    private boolean open(GroupId parent, GroupSpec child) throws MetadataUnavailableException {
        if (!opensForks) {
            time.advance(GroupSplit.PATIENCE);
            throw new MetadataUnavailableException("the member has no copy", null);
        }
        metadata.openFork(parent, child.group());
        return true;
    }
}
