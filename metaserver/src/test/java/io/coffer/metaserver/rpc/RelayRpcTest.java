package io.coffer.metaserver.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.concurrent.Signal;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.remote.Connector;
import io.coffer.common.relay.NotListeningException;
import io.coffer.common.relay.Relay;
import io.coffer.common.relay.RelayClient;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.proto.rpc.RelayGrpc;
import io.coffer.proto.rpc.RelayMessages.RelayAnswer;
import io.coffer.proto.rpc.RelayMessages.RelayQuestion;
import io.grpc.Grpc;
import io.grpc.ManagedChannel;
import io.grpc.Server;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Questions between nodes, through metaservers with TLS on the loopback. */
final class RelayRpcTest {
    private static final Relay.Responder ECHO =
            (topic, _) -> CompletableFuture.completedFuture(topic.getBytes(StandardCharsets.UTF_8));

    private final TestAuthority cluster = new TestAuthority();
    private final List<Node> metaservers = new CopyOnWriteArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();
    private final NodeIdentity asked = cluster.node(Node.Role.GATEWAY);

    @AfterEach
    void close() throws Exception {
        for (AutoCloseable each : opened.reversed()) {
            each.close();
        }
    }

    private void metaserver(RelayRpc service) throws IOException {
        NodeIdentity self = cluster.node(Node.Role.METASERVER);
        var builder = Grpc.newServerBuilderForPort(0, new ClusterTls(() -> self).joinableServer());
        builder.addService(service);
        CallerRights.guard(builder, _ -> false);
        Server server = builder.build().start();
        opened.add(server::shutdownNow);
        metaservers.add(new Node(
                self.node(), Node.Role.METASERVER, "", "", "127.0.0.1:" + server.getPort(), "", Node.State.UP, false));
    }

    private static Connector connector(NodeIdentity identity) {
        return address -> Grpc.newChannelBuilder(address, new ClusterTls(() -> identity).channel(Node.Role.METASERVER));
    }

    private Relay listening(NodeIdentity identity, Relay.Responder responder) {
        Relay relay = new RelayClient(
                identity.node(),
                connector(identity),
                () -> ClusterMap.of(1, metaservers, List.of(), List.of()),
                new Signal());
        opened.add(relay.listen(new Scheduler(Ticker.SYSTEM, WallClock.SYSTEM), responder));
        return relay;
    }

    private RelayGrpc.RelayBlockingStub stubOf(Node.Role role) {
        ManagedChannel channel = connector(cluster.node(role))
                .to(metaservers.getFirst().address())
                .build();
        opened.add(channel::shutdownNow);
        return RelayGrpc.newBlockingStub(channel);
    }

    private void awaitEcho(Relay asker) {
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(() -> assertThat(
                                asker.ask(asked.node(), "hello", new byte[0]).join())
                        .asString(StandardCharsets.UTF_8)
                        .isEqualTo("hello"));
    }

    @Test
    void aQuestionAvoidsMetaserversThatHaveStopped() throws Exception {
        RelayRpc first = new RelayRpc();
        metaserver(first);
        Relay asker = listening(cluster.node(Node.Role.GATEWAY), ECHO);
        assertThatThrownBy(asker.ask(asked.node(), "hello", new byte[0])::join)
                .hasCauseInstanceOf(NotListeningException.class);
        listening(asked, ECHO);
        awaitEcho(asker);

        first.close();
        assertThatThrownBy(asker.ask(asked.node(), "hello", new byte[0])::join)
                .hasCauseInstanceOf(NotListeningException.class);
        metaserver(new RelayRpc());
        awaitEcho(asker);
    }

    @Test
    void aDataserverAnswers() throws Exception {
        metaserver(new RelayRpc());
        NodeIdentity dataserver = cluster.node(Node.Role.DATASERVER);
        Relay asker = listening(cluster.node(Node.Role.GATEWAY), ECHO);
        listening(dataserver, ECHO);

        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> asker.ask(dataserver.node(), "hello", new byte[0]).join().length == "hello".length());
    }

    @Test
    void onlyTheAskedNodeAnswersAndNoDataserverAsks() throws Exception {
        metaserver(new RelayRpc());
        CompletableFuture<byte[]> late = new CompletableFuture<>();
        CompletableFuture<Boolean> arrived = new CompletableFuture<>();
        Relay asker = listening(cluster.node(Node.Role.METASERVER), ECHO);
        listening(
                asked,
                (topic, question) ->
                        topic.equals("late") && arrived.complete(true) ? late : ECHO.answer(topic, question));
        awaitEcho(asker);
        RelayGrpc.RelayBlockingStub other = stubOf(Node.Role.GATEWAY);
        other.reply(RelayAnswer.getDefaultInstance());

        CompletableFuture<byte[]> answer = asker.ask(asked.node(), "late", new byte[0]);
        arrived.join();
        for (long id = 1; id < 30; id++) {
            other.reply(RelayAnswer.newBuilder().setId(id).build());
        }
        late.completeExceptionally(new IOException("its own failure"));
        assertThatThrownBy(answer::join).hasMessageContaining("its own failure");

        assertThatThrownBy(() -> stubOf(Node.Role.DATASERVER).ask(RelayQuestion.getDefaultInstance()))
                .hasMessageContaining("PERMISSION_DENIED");
    }
}
