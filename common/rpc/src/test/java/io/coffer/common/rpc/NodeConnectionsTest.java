package io.coffer.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.wire.RpcCodec;
import io.coffer.common.time.Ticker;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.Answers;
import io.coffer.proto.rpc.MetadataMessages.CallAnswer;
import io.coffer.proto.rpc.MetadataMessages.Calls;
import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import io.coffer.proto.rpc.MetadataMessages.PingReply;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import io.grpc.BindableService;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import io.grpc.ServerCredentials;
import io.grpc.StatusRuntimeException;
import io.grpc.health.v1.HealthCheckRequest;
import io.grpc.health.v1.HealthCheckResponse;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.netty.util.concurrent.FastThreadLocalThread;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The connections of gRPC while the authority is replaced, on the loopback. */
final class NodeConnectionsTest {
    private static final HealthCheckRequest REQUEST = HealthCheckRequest.getDefaultInstance();
    private static final HealthCheckResponse RESPONSE = HealthCheckResponse.getDefaultInstance();

    private final TestAuthority former = new TestAuthority();
    private final TestAuthority renewed = new TestAuthority(former.authority().cluster());
    private final RenewedNode server = node(Node.Role.METASERVER);
    private final RenewedNode caller = node(Node.Role.GATEWAY);
    private final List<StreamObserver<HealthCheckResponse>> watchers = new CopyOnWriteArrayList<>();
    private final List<Runnable> closing = new ArrayList<>();

    @AfterEach
    void close() {
        closing.forEach(Runnable::run);
    }

    private RenewedNode node(Node.Role role) {
        return new RenewedNode(former, renewed, role, new NodeId(UUID.randomUUID()));
    }

    private int serve(ServerCredentials credentials) throws IOException {
        return serve(credentials, new HealthGrpc.HealthImplBase() {
            @Override
            public void watch(HealthCheckRequest request, StreamObserver<HealthCheckResponse> out) {
                // Otherwise a write throws if the server has noticed the end before the client.
                ((ServerCallStreamObserver<HealthCheckResponse>) out).setOnCancelHandler(() -> {});
                watchers.add(out);
                out.onNext(RESPONSE);
            }
        });
    }

    private int serve(ServerCredentials credentials, BindableService service) throws IOException {
        Server started = Grpc.newServerBuilderForPort(0, credentials)
                .addService(service)
                .build()
                .start();
        closing.add(started::shutdownNow);
        return started.getPort();
    }

    private ManagedChannel channel(RenewedNode from, int port) {
        ManagedChannel channel = Grpc.newChannelBuilderForAddress(
                        "127.0.0.1", port, from.tls().channel(Node.Role.METASERVER))
                .build();
        closing.add(channel::shutdownNow);
        return channel;
    }

    /** Returns a stream that has begun and never ends. */
    private static Iterator<HealthCheckResponse> watch(ManagedChannel channel) {
        Iterator<HealthCheckResponse> stream = HealthGrpc.newBlockingStub(channel)
                .withDeadlineAfter(1, TimeUnit.MINUTES)
                .watch(REQUEST);
        stream.next();
        return stream;
    }

    private void assertThatTheLastStreamRuns(Iterator<HealthCheckResponse> stream) {
        watchers.getLast().onNext(RESPONSE);
        assertThat(stream.next()).isEqualTo(RESPONSE);
    }

    @Test
    void aCallerOfTheFormerAuthorityIsCutOffAndCannotResume() throws Exception {
        server.present();
        int port = serve(server.tls().joinableServer());
        StubbornCaller intruder = new StubbornCaller(node(Node.Role.GATEWAY).tls());
        SSLSocket held = intruder.connect(port);
        Iterator<HealthCheckResponse> intruders = watch(channel(node(Node.Role.GATEWAY), port));
        caller.present();
        Iterator<HealthCheckResponse> trusted = watch(channel(caller, port));

        server.distrust();

        assertThat(StubbornCaller.ends(held)).isTrue();
        assertThatThrownBy(intruders::next).hasMessageStartingWith("UNAVAILABLE");
        assertThatThrownBy(() -> intruder.connect(port)).isInstanceOf(IOException.class);
        assertThatTheLastStreamRuns(trusted);
    }

    @Test
    void aServerOfTheFormerAuthorityIsCutOffAndCannotResume() throws Exception {
        caller.present();
        ManagedChannel channel = channel(caller, serve(server.tls().server()));
        Iterator<HealthCheckResponse> stream = watch(channel);

        caller.distrust();

        assertThatThrownBy(stream::next).hasMessageStartingWith("UNAVAILABLE");
        assertThatThrownBy(() -> watch(channel)).isInstanceOf(StatusRuntimeException.class);
        assertThat(watchers).hasSize(1);
    }

    @Test
    void aHandshakeThatHasJustPassedTheCheckIsCutOff() throws Exception {
        FutureTask<Boolean> distrust = new FutureTask<>(() -> {
            server.distrust();
            return true;
        });
        // The test for removed nodes is the last part of the check.
        ClusterTls pausing = server.tls().refusing(_ -> {
            Thread thread = Thread.ofPlatform().start(distrust);
            await().until(() ->
                    Set.of(Thread.State.WAITING, Thread.State.TERMINATED).contains(thread.getState()));
            return false;
        });
        int port = serve(pausing.server());

        assertThatThrownBy(() -> {
                    Iterator<HealthCheckResponse> stream = watch(channel(caller, port));
                    stream.next();
                })
                .isInstanceOf(StatusRuntimeException.class)
                .hasMessageNotContaining("DEADLINE_EXCEEDED");
        assertThat(distrust.get(1, TimeUnit.MINUTES)).isTrue();
    }

    @Test
    void aServerChecksCertificatesOutsideItsEventLoops() throws Exception {
        List<Thread> checkers = new CopyOnWriteArrayList<>();
        ClusterTls noting = server.tls().refusing(_ -> {
            checkers.add(Thread.currentThread());
            return false;
        });

        watch(channel(caller, serve(noting.server())));

        assertThat(checkers).isNotEmpty().noneMatch(FastThreadLocalThread.class::isInstance);
    }

    @Test
    void aMetadataCallThatIsUnderWayIsAnsweredOnTheNewConnection() throws Exception {
        AtomicInteger attempts = new AtomicInteger();
        int port = serve(server.tls().joinableServer(), new MetadataGrpc.MetadataImplBase() {
            @Override
            public void watchMap(WatchMapRequest request, StreamObserver<MapUpdate> out) {}

            @Override
            public StreamObserver<Calls> exchange(StreamObserver<Answers> out) {
                return new StreamObserver<>() {
                    @Override
                    public void onNext(Calls calls) {
                        if (attempts.incrementAndGet() > 1) {
                            out.onNext(Answers.newBuilder()
                                    .addAnswers(CallAnswer.newBuilder()
                                            .setId(calls.getCalls(0).getId())
                                            .setAnswer(RpcCodec.answer(new RefusedException(Refusal.NO_SUCH_KEY))))
                                    .build());
                        }
                    }

                    @Override
                    public void onError(Throwable why) {}

                    @Override
                    public void onCompleted() {}
                };
            }

            @Override
            public void ping(PingRequest request, StreamObserver<PingReply> out) {
                out.onNext(PingReply.getDefaultInstance());
                out.onCompleted();
            }
        });
        try (RemoteMetadataClient client = new RemoteMetadataClient(
                address -> Grpc.newChannelBuilder(address, caller.tls().channel(Node.Role.METASERVER)),
                List.of("127.0.0.1:" + port),
                new RemoteMetadataClient.Settings(Duration.ofMinutes(1), 1, 1 << 20),
                Ticker.SYSTEM)) {
            CompletableFuture<?> call = client.query(GroupId.SYSTEM, new ClusterQuery.GetClusterMap());
            await().until(() -> attempts.get() > 0);
            server.present();
            caller.present();

            caller.tls().replaceConnections();

            assertThatThrownBy(call::join).hasCauseInstanceOf(RefusedException.class);
        }
    }

    @Test
    void aConnectionIsReplacedWhenItsKeysAreWorn() throws Exception {
        ManagedChannel channel = channel(caller, serve(server.tls().server()));
        Iterator<HealthCheckResponse> stream = watch(channel);
        WornKeys.leave(caller.tls(), 10_000);

        assertThatThrownBy(() -> {
                    for (int message = 0; message < 1000; message++) {
                        assertThatTheLastStreamRuns(stream);
                    }
                })
                .hasMessageStartingWith("UNAVAILABLE");

        assertThatTheLastStreamRuns(watch(channel));
    }

    @Test
    void aConnectionIsReplacedUntilBothSidesHaveShownTheirNewCertificates() throws Exception {
        ManagedChannel channel = channel(caller, serve(server.tls().server()));
        caller.present();
        Iterator<HealthCheckResponse> half = watch(channel);
        server.present();

        caller.tls().replaceConnections();

        assertThatThrownBy(half::next).hasMessageStartingWith("UNAVAILABLE");
        Iterator<HealthCheckResponse> whole = watch(channel);
        caller.tls().replaceConnections();
        caller.distrust();
        server.distrust();
        assertThatTheLastStreamRuns(whole);
    }
}
