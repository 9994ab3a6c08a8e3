package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinClient;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.NodeConfig;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.join.FirstMetaserver;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag(Suite.CLUSTER)
final class JoiningTest {
    @Test
    void aNodeJoinsThroughAMetaserverThatDoesNotLeadTheSystemGroup(@TempDir Path directory) throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory)) {
            cluster.startSecondMetaserver(cluster.token("metaserver"));
            JoinClient client = new JoinClient(
                    RealFileSystem.at(directory.resolve("keys")),
                    WallClock.SYSTEM,
                    Ticker.SYSTEM,
                    new SecureRandom(),
                    Duration.ofMillis(100));
            NodeIdentity joined = client.join(
                    Invitation.parse(cluster.token("gateway")),
                    List.of(cluster.secondMetaserver()),
                    new JoinClient.Applicant(Node.Role.GATEWAY, "another", List.of("localhost")),
                    Duration.ofSeconds(30));
            assertThat(joined.role()).isEqualTo(Node.Role.GATEWAY);
        }
    }

    @Test
    void aMetaserverWithATokenNeverFoundsOrServesAClusterOfItsOwn(@TempDir Path directory) throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory)) {
            String token = cluster.token("metaserver");
            assertThatThrownBy(() -> cluster.startMetaserver("second", token, true))
                    .hasMessageContaining("both 'initialize: true' and a join token");
            assertThatThrownBy(() -> cluster.startMetaserver("second", "", false))
                    .hasMessageContainingAll("--role metaserver", "or set 'initialize: true'");
            assertThat(directory.resolve("second/keys")).isEmptyDirectory();

            cluster.startMetaserver("second", "", true);
            cluster.stopLast();
            assertThatThrownBy(() -> cluster.startMetaserver("second", token, false))
                    .hasMessageContaining("the join token is of another one");

            // A metaserver that has joined may keep both settings.
            cluster.startMetaserver("third", token, false);
            cluster.stopLast();
            cluster.startMetaserver("third", token, true);
        }
    }

    /** The running cluster stands for the renewed one, and then for an intruder who has the former authority. */
    @Test
    void aConfiguredTokenLeadsOnlyToALaterAuthority(@TempDir Path directory) throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory)) {
            NodeIdentity meta = NodeIdentity.load(RealFileSystem.at(directory.resolve("meta/keys")))
                    .orElseThrow();
            NodeConfig config = cluster.node("other", cluster.token("metaserver"));
            NodeIdentity leftOut = identityAt(Instant.now().minus(Duration.ofDays(1)), meta.cluster(), config);
            NodeIdentity renewed = identityAt(Instant.now().plus(Duration.ofDays(1)), meta.cluster(), config);
            NodeIdentity stranger =
                    identityAt(Instant.now().minus(Duration.ofDays(1)), new ClusterId(new UUID(1, 1)), config);

            assertThat(Readmission.configuredToken(config, leftOut)).isPresent();
            assertThat(Readmission.configuredToken(config, renewed)).isEmpty();
            assertThat(Readmission.configuredToken(config, stranger)).isEmpty();
            assertThat(ConfiguredToken.isForeign(config, renewed)).isFalse();
            assertThat(ConfiguredToken.isForeign(config, stranger)).isTrue();
            Awaitility.await()
                    .atMost(Duration.ofMinutes(2))
                    .until(new LeftOutWatch(() -> true, () -> leftOut, config::metaservers)::getAsBoolean);
        }
    }

    private static NodeIdentity identityAt(Instant made, ClusterId cluster, NodeConfig config) throws Exception {
        SecureRandom random = new SecureRandom();
        return new FirstMetaserver(config.keys(), CertificateAuthority.NODE_LIFE, WallClock.SYSTEM, random)
                .identity(CertificateAuthority.make(cluster, made, random), List.of("localhost"));
    }

    /** A second system group of the same cluster would accept writes, and lose them when the others reach it. */
    @Test
    void aJoinedMetaserverWithoutEntriesDoesNotFoundItsClusterAgain(@TempDir Path directory) throws Exception {
        try (SmallCluster cluster = new SmallCluster(directory)) {
            cluster.startMetaserver("second", cluster.token("metaserver"), false);
        }
        FileSystem keys = RealFileSystem.at(directory.resolve("second/keys"));
        FileSystem metadata = RealFileSystem.at(directory.resolve("second/meta"));
        ClusterId id = NodeIdentity.load(keys).orElseThrow().cluster();
        metadata.deleteRecursively("raft");

        assertThat(MetaServerIdentity.read(metadata)).isPresent();
        assertThat(MetaserverProcess.mayFound(
                        new FirstMetaserver(keys, CertificateAuthority.NODE_LIFE, WallClock.SYSTEM, new SecureRandom()),
                        metadata,
                        id))
                .isFalse();
    }

    @Test
    @Tag(Suite.CI)
    void aReinstalledDataserverServesTheObjectsOnItsDisk(@TempDir Path directory) throws Exception {
        byte[] content = new byte[300_000];
        new Random(1).nextBytes(content);
        try (SmallCluster cluster = new SmallCluster(directory)) {
            assertThat(cluster.request("PUT", "/photos", new byte[0]).statusCode())
                    .isEqualTo(200);
            assertThat(cluster.request("PUT", "/photos/a", content).statusCode())
                    .isEqualTo(200);
            cluster.endGateway();
            cluster.stopLast();

            Files.move(directory.resolve("disk"), directory.resolve("reinstalled-disk"));
            cluster.startDataserver("reinstalled", cluster.token("dataserver"));
            cluster.startGateway("");
            assertThat(cluster.request("GET", "/photos/a", new byte[0]).body()).isEqualTo(content);
        }
    }
}
