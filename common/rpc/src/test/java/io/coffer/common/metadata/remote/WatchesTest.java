package io.coffer.common.metadata.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.cluster.TimeReply;
import io.coffer.common.metadata.wire.MapUpdates;
import io.coffer.common.metadata.wire.RpcCodec;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.ClusterClock;
import io.coffer.common.time.ManualTime;
import io.coffer.common.time.WallClock;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.Answer;
import io.coffer.proto.rpc.MetadataMessages.Changed;
import io.coffer.proto.rpc.MetadataMessages.HeartbeatRequest;
import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import io.coffer.proto.rpc.MetadataMessages.PingReply;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.coffer.proto.rpc.MetadataMessages.WatchChangesRequest;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import io.grpc.Grpc;
import io.grpc.InsecureChannelCredentials;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The heartbeats and watches of a client, against a metaserver that does as each test says. */
@Tag(Suite.CLUSTER)
@Timeout(60)
final class WatchesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(40);
    private static final NodeId METASERVER = new NodeId(new UUID(1, 1));
    private static final NodeId GATEWAY = new NodeId(new UUID(1, 2));

    private final ManualTime time = new ManualTime(1);
    private final BlockingQueue<HeartbeatRequest> heartbeats = new LinkedBlockingQueue<>();
    private final BlockingQueue<StreamObserver<Changed>> changeStreams = new LinkedBlockingQueue<>();
    private final List<Boolean> mapStreamsChecked = new CopyOnWriteArrayList<>();
    private volatile long revision = 1;
    private volatile boolean isOldRelease;
    private Server server;
    private RemoteMetadataClient client;

    /** It sends the map only at the start of a stream, like a server that hangs afterwards. */
    private final class Metaserver extends MetadataGrpc.MetadataImplBase {
        @Override
        public void watchMap(WatchMapRequest request, StreamObserver<MapUpdate> out) {
            ((ServerCallStreamObserver<MapUpdate>) out).setOnCancelHandler(() -> {});
            Node self = new Node(METASERVER, Node.Role.METASERVER, "m", "s/r/h", address(), "", Node.State.UP, false);
            MapUpdates.encode(ClusterMapDelta.full(ClusterMap.EMPTY))
                    .forEach(update -> out.onNext(update.toBuilder()
                            .setRevision(revision)
                            .addNodes(self.toMessage())
                            .build()));
            mapStreamsChecked.add(request.getChecked());
        }

        @Override
        public void watchChanges(WatchChangesRequest request, StreamObserver<Changed> out) {
            changeStreams.add(out);
        }

        @Override
        public void heartbeat(HeartbeatRequest request, StreamObserver<Answer> out) {
            heartbeats.add(request);
            out.onNext(RpcCodec.answer(
                    new TimeReply(System.currentTimeMillis(), isOldRelease ? 0 : revision, !isOldRelease)));
            out.onCompleted();
        }

        @Override
        public void ping(PingRequest request, StreamObserver<PingReply> out) {
            out.onNext(PingReply.getDefaultInstance());
            out.onCompleted();
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = NettyServerBuilder.forAddress(new InetSocketAddress("127.0.0.1", 0))
                .addService(new Metaserver())
                .build()
                .start();
        client = new RemoteMetadataClient(
                address -> Grpc.newChannelBuilder(address, InsecureChannelCredentials.create()),
                List.of(address()),
                RemoteMetadataClient.Settings.DEFAULT,
                () -> System.nanoTime() + time.nanos());
    }

    @AfterEach
    void stop() {
        client.close();
        server.shutdownNow();
    }

    private String address() {
        return "127.0.0.1:" + server.getPort();
    }

    private HeartbeatSender beat(NodeId node) {
        return HeartbeatSender.start(client, node, List::of, new ClusterClock(WallClock.SYSTEM), _ -> {});
    }

    private Duration calmAfterAnHour(Changes.Kind kind) {
        time.advance(Duration.ofHours(1));
        return client.changes().calm(kind);
    }

    @Test
    @Tag(Suite.QUICK)
    void theMetadataCountAsCalmOnlyWhileAllChangesAreAnnounced() throws Exception {
        assertThat(calmAfterAnHour(Changes.Kind.DATA)).isZero();
        StreamObserver<Changed> stream = changeStreams.take();
        assertThat(calmAfterAnHour(Changes.Kind.DATA)).isZero();
        stream.onNext(Changed.getDefaultInstance());
        await().atMost(PATIENCE).until(() -> calmAfterAnHour(Changes.Kind.DATA).isPositive());

        stream.onNext(Changed.newBuilder().setData(true).build());
        await().atMost(PATIENCE)
                .until(() -> client.changes().calm(Changes.Kind.DATA).toMinutes() < 30);
        assertThat(client.changes().calm(Changes.Kind.SETTINGS)).isGreaterThan(Duration.ofMinutes(30));

        stream.onCompleted();
        await().atMost(PATIENCE)
                .until(() -> calmAfterAnHour(Changes.Kind.SETTINGS).isZero());
    }

    @Test
    void aHeartbeatIsCarriedOnlyWhileTheLeaderAcceptsThat() throws Exception {
        try (HeartbeatSender carrier = beat(METASERVER);
                HeartbeatSender carried = beat(GATEWAY)) {
            carrier.carry(carried);
            awaitHeartbeatsInARow(METASERVER, 3);
            assertThat(heartbeats.take().getCarriedList())
                    .extracting(one -> IdCodec.node(one.getNode()))
                    .containsExactly(GATEWAY);
            isOldRelease = true;
            awaitHeartbeatsInARow(GATEWAY, 1);
            await().atMost(PATIENCE).until(() -> !mapStreamsChecked.getLast());
        }
    }

    @Test
    void aCarriedHeartbeatOutlivesItsCarrier() throws Exception {
        try (HeartbeatSender carried = beat(GATEWAY)) {
            try (HeartbeatSender carrier = beat(METASERVER)) {
                carrier.carry(carried);
                awaitHeartbeatsInARow(METASERVER, 2);
            }
            awaitHeartbeatsInARow(GATEWAY, 2);
            assertThat(heartbeats.take().getCarriedList()).isEmpty();
        }
    }

    @Test
    @Tag(Suite.CLUSTER)
    void aRoleThatHangsHoldsUpNoHeartbeatOfItsCarrier() throws Exception {
        CompletableFuture<List<DiskStatus>> disks = new CompletableFuture<>();
        try (HeartbeatSender hanging = HeartbeatSender.start(
                        client, GATEWAY, disks::join, new ClusterClock(WallClock.SYSTEM), _ -> {});
                HeartbeatSender carrier = beat(METASERVER)) {
            carrier.carry(hanging);
            awaitHeartbeatsInARow(METASERVER, 2);
            assertThat(heartbeats.take().getCarriedList()).isEmpty();
        } finally {
            disks.complete(List.of());
        }
    }

    @Test
    @Tag(Suite.CLUSTER)
    void aRoleThatReachesNoMetaserverIsNotCarried() throws Exception {
        try (RemoteMetadataClient cutOff = new RemoteMetadataClient(
                        _ -> {
                            throw new IllegalStateException("the certificate has expired");
                        },
                        List.of(address()),
                        RemoteMetadataClient.Settings.DEFAULT,
                        System::nanoTime);
                HeartbeatSender lost =
                        HeartbeatSender.start(cutOff, GATEWAY, List::of, new ClusterClock(WallClock.SYSTEM), _ -> {});
                HeartbeatSender carrier = beat(METASERVER)) {
            carrier.carry(lost);
            awaitHeartbeatsInARow(METASERVER, 1);
            assertThat(heartbeats.take().getCarriedList()).isEmpty();
        }
    }

    private void awaitHeartbeatsInARow(NodeId sender, int count) throws InterruptedException {
        for (int seen = 0; seen < count; ) {
            seen = IdCodec.node(heartbeats.take().getNode()).equals(sender) ? seen + 1 : 0;
        }
    }

    @Test
    void aSilentMapStreamIsLeftWhenAHeartbeatShowsANewerMap() {
        try (HeartbeatSender _ = beat(GATEWAY)) {
            await().atMost(PATIENCE).until(() -> mapStreamsChecked.contains(true));
            revision = 2;
            await().atMost(PATIENCE).until(() -> client.watch().current().revision() == 2);
        }
    }
}
