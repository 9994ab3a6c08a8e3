package io.coffer.metaserver.consensus.ratis;

import static io.coffer.metaserver.consensus.Groups.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.cluster.Node;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.time.WallClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.grpc.GrpcTlsConfig;
import org.apache.ratis.grpc.GrpcUtil;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.thirdparty.io.grpc.Server;
import org.apache.ratis.thirdparty.io.grpc.netty.NettyServerBuilder;
import org.apache.ratis.thirdparty.io.netty.channel.EventLoopGroup;
import org.apache.ratis.util.NettyUtils;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A link to a Raft port on the loopback. Its members answer a request with its term, and those of the group "hanging" wait for a disk. */
final class RaftLinkTest {
    private final TestAuthority cluster = new TestAuthority();
    private final EventLoopGroup loops = NettyUtils.newEventLoopGroup("caller", 1, true);
    private final CompletableFuture<Void> disk = new CompletableFuture<>();
    private final List<Long> begun = new CopyOnWriteArrayList<>();
    private @Nullable RaftLinks links;
    private @Nullable Server server;

    @AfterEach
    void stop() throws InterruptedException {
        disk.complete(null);
        server.shutdownNow().awaitTermination();
        if (links != null) {
            links.close();
        }
        loops.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    }

    private static NettyServerBuilder port() {
        return NettyServerBuilder.forAddress(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    }

    private void serve(@Nullable ClusterTls tls) throws IOException {
        links = new RaftLinks(tls);
        links.deliverTo(request -> {
            begun.add(request.getLeaderTerm());
            switch (request.getServerRequest().getRaftGroupId().getId().toStringUtf8()) {
                case "hanging" -> disk.join();
                case "absent" -> throw new IOException("no such group");
                default -> {}
            }
            return CompletableFuture.completedFuture(AppendEntriesReplyProto.newBuilder()
                    .setTerm(request.getLeaderTerm())
                    .build());
        });
        server = links.share(port()).build().start();
    }

    private static GrpcTlsConfig tls(NodeIdentity identity) {
        return RaftTls.config(new ClusterTls(() -> identity));
    }

    /** Returns a link that is open or has ended. */
    private RaftLink connect(@Nullable GrpcTlsConfig tls) {
        RaftLink link = new RaftLink("127.0.0.1:" + server.getPort(), loops.next(), RatisLimits.LINK_CHECKS);
        link.connect(tls == null ? null : GrpcUtil.buildSslContextForClient(tls));
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(5)).until(() -> link.isOpen() || link.hasEnded());
        return link;
    }

    private static CompletableFuture<Optional<Long>> append(RaftLink link, String group, long term) {
        AppendEntriesRequestProto.Builder request =
                AppendEntriesRequestProto.newBuilder().setLeaderTerm(term);
        request.getServerRequestBuilder().getRaftGroupIdBuilder().setId(ByteString.copyFromUtf8(group));
        CompletableFuture<Optional<Long>> answer = new CompletableFuture<>();
        link.append(
                request.build(),
                reply -> answer.complete(Optional.ofNullable(reply).map(AppendEntriesReplyProto::getTerm)));
        return answer.orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void onlyMetaserversOfTheClusterThatAreNotRemovedAreAccepted() throws IOException {
        NodeIdentity own = cluster.node(Node.Role.METASERVER);
        NodeIdentity removed = cluster.node(Node.Role.METASERVER);
        serve(new ClusterTls(() -> own, removed.node()::equals, WallClock.SYSTEM));

        assertThat(append(connect(tls(cluster.node(Node.Role.METASERVER))), "a", 7)
                        .join())
                .contains(7L);
        assertThat(connect(tls(cluster.node(Node.Role.GATEWAY))).isOpen()).isFalse();
        assertThat(connect(tls(cluster.node(Node.Role.DATASERVER))).isOpen()).isFalse();
        assertThat(connect(tls(new TestAuthority().node(Node.Role.METASERVER))).isOpen())
                .isFalse();
        assertThat(connect(tls(removed)).isOpen()).isFalse();
    }

    @Test
    void aPortOfRatisAloneRefusesALink() throws IOException {
        server = port().sslContext(GrpcUtil.buildSslContextForServer(tls(cluster.node(Node.Role.METASERVER))))
                .build()
                .start();

        assertThat(connect(tls(cluster.node(Node.Role.METASERVER))).isOpen()).isFalse();
    }

    @Test
    void aGroupThatHangsKeepsItsOrderAndHoldsUpNoOther() throws IOException {
        serve(null);
        RaftLink link = connect(null);
        CompletableFuture<Optional<Long>> first = append(link, "hanging", 1);
        CompletableFuture<Optional<Long>> second = append(link, "hanging", 2);

        assertThat(append(link, "absent", 3).join()).isEmpty();
        assertThat(append(link, "other", 4).join()).contains(4L);
        assertThat(begun).doesNotContain(2L);
        disk.complete(null);
        assertThat(first.join()).contains(1L);
        assertThat(second.join()).contains(2L);
    }

    @Test
    void aBrokenConnectionFailsEveryUnansweredRequest() throws IOException {
        serve(null);
        RaftLink link = connect(null);
        CompletableFuture<Optional<Long>> waiting = append(link, "hanging", 1);
        assertThat(append(link, "other", 2).join()).contains(2L);

        server.shutdownNow();

        assertThat(waiting.join()).isEmpty();
        assertThat(append(link, "other", 3).join()).isEmpty();
        assertThat(link.isOpen()).isFalse();
        assertThat(link.mayBeReplaced()).isTrue();
    }

    @Test
    void anIdleLinkIsPingedAndEndsOnceAFirewallHasForgottenIt() throws IOException {
        serve(null);
        try (LinkRelay firewall = new LinkRelay(server.getPort())) {
            RaftLink link = new RaftLink(firewall.address(), loops.next(), Duration.ofMillis(500));
            link.connect(null);

            // Only an answered ping is followed by another.
            await().until(() -> firewall.linkBytes.get() >= 2 * (Integer.BYTES + Long.BYTES));
            assertThat(begun).isEmpty();

            assertThat(firewall.forgetLinks()).hasSize(1);
            await().until(link::mayBeReplaced);
        }
    }

    @Test
    void theBytesOnTheWireStayAsTheyAre() throws IOException {
        serve(null);
        HexFormat hex = HexFormat.ofDelimiter(" ");
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.getPort())) {
            socket.getOutputStream().write(hex.parseHex("43 52 4c 31 00 00 00 0a 00 00 00 00 00 00 00 05 10 07"));

            assertThat(hex.formatHex(socket.getInputStream().readNBytes(26)))
                    .isEqualTo("00 00 00 08 00 00 00 00 00 00 00 00 00 00 00 0a 00 00 00 00 00 00 00 05 10 07");
        }
    }
}
