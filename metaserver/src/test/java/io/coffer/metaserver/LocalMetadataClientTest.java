package io.coffer.metaserver;

import static io.coffer.metaserver.Servers.GROUP;
import static io.coffer.metaserver.Servers.IDENTITY;
import static io.coffer.metaserver.Servers.get;
import static io.coffer.metaserver.Servers.openPartition;
import static io.coffer.metaserver.Servers.put;
import static io.coffer.metaserver.Servers.request;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.command.CommandBatcher;
import io.coffer.metaserver.consensus.RaftNode;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.store.StoreResources;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Which queries are answered on the caller's thread, which may be a virtual one, and which are handed over. */
class LocalMetadataClientTest {
    private static final ObjectQuery.ListObjects LISTING = TestValues.listObjects(Servers.REF, "", "", "", 10);

    @TempDir
    Path directory;

    private final Deque<Runnable> handedOver = new ArrayDeque<>();

    private interface Use {
        void of(LocalMetadataClient client) throws Exception;
    }

    private void open(Use use) throws Exception {
        open(handedOver::add, use);
    }

    private void open(Executor queries, Use use) throws Exception {
        MetaServerConfig config = MetaServerConfig.alone(IDENTITY);
        FileSystem files = RealFileSystem.at(directory);
        NodeVersions versions = new NodeVersions(Ticker.SYSTEM, IDENTITY.node());
        Changes changes = new Changes(Ticker.SYSTEM);
        try (StoreResources resources = new StoreResources(config.cacheBytes(), config.writeBufferBytes());
                RaftNode raft = RaftNode.start(
                        files,
                        IDENTITY.cluster(),
                        IDENTITY.node(),
                        Optional.empty(),
                        Optional.empty(),
                        config.raft(),
                        (group, path) -> MachineState.open(group, path, resources, MapListener.NONE, versions, changes),
                        config.groups());
                GroupMembers members = new GroupMembers(group -> new CommandBatcher(
                        group,
                        new ClusterClock(WallClock.SYSTEM),
                        Ticker.SYSTEM,
                        config.batches(),
                        new CommandBatcher.Completions(Runnable::run, Runnable::run)))) {
            raft.groups().forEach(members::add);
            for (GroupMembers.Member member : members.all()) {
                member.group().ready().get(1, TimeUnit.MINUTES);
            }
            use.of(new LocalMetadataClient(
                    members,
                    new MetadataSpace(files::space, Ticker.SYSTEM, () -> {}),
                    new VersionGate(versions),
                    queries,
                    changes));
        }
    }

    private <R extends Reply> R answeredElsewhere(LocalMetadataClient client, Query<R> query) throws Exception {
        CompletableFuture<R> reply = client.query(GROUP, query);
        assertThat(reply).isNotDone();
        handedOver.remove().run();
        return get(reply);
    }

    @Test
    void onlyWhatIsInMemoryIsAnsweredOnTheCallersThread() throws Exception {
        open(client -> {
            openPartition(client);
            get(client.submit(GROUP, request(), put("a", "one", WriteCondition.NONE)));
            assertThat(client.query(GROUP, Servers.get("a"))).isCompleted();
            assertThat(answeredElsewhere(client, LISTING).entries()).hasSize(1);
        });
        open(client -> {
            assertThat(answeredElsewhere(client, Servers.get("a")).version().etag())
                    .isEqualTo("one");
            assertThat(client.query(GROUP, Servers.get("a"))).isCompleted();
        });
    }

    @Test
    void aQueryThatNoThreadTakesIsTurnedAway() throws Exception {
        Executor full = query -> {
            throw new RejectedExecutionException();
        };
        open(
                full,
                client -> assertThat(client.query(GROUP, LISTING).exceptionNow())
                        .isInstanceOfSatisfying(
                                MetadataUnavailableException.class,
                                why -> assertThat(why.reason())
                                        .isEqualTo(MetadataUnavailableException.Reason.OVERLOADED)));
    }
}
