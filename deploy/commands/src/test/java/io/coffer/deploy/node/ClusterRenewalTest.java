package io.coffer.deploy.node;

import static io.coffer.deploy.node.RenewingCluster.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ClusterKeyClient;
import io.coffer.common.rpc.ClusterTls;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.JoinClient;
import io.coffer.common.rpc.JoinException;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.api.admin.renewal.RenewalJson.PreparedRenewal;
import io.coffer.gateway.store.kms.LocalRootKey;
import io.coffer.metaserver.join.AuthorityDocument;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPair;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Renewals of a cluster whose nodes run in this JVM, and call each other over the network. */
@Tag(Suite.CLUSTER)
final class ClusterRenewalTest {
    private final SecureRandom random = new SecureRandom();

    @TempDir
    private Path temp;

    @Test
    @Tag(Suite.CI)
    void noRequestFailsAndAnEarlierCopyIsThenWorthless() throws Exception {
        try (SmallCluster cluster = new SmallCluster(temp)) {
            RenewingCluster renewing = new RenewingCluster(cluster, temp);
            cluster.startMetaserver("second", cluster.token("metaserver"));
            cluster.startMetaserver("third", cluster.token("metaserver"));
            Load load = new Load(cluster);
            Invitation leaked = Invitation.parse(cluster.token("metaserver"));
            FileSystem stolen = RealFileSystem.at(renewing.copyKeys("meta", "copy"));
            NodeIdentity thief = NodeIdentity.load(stolen).orElseThrow();
            ClusterKey oldKey = ClusterKey.load(stolen).orElseThrow();
            try (RemoteMetadataClient held = client(cluster, thief)) {
                CertificateAuthority oldAuthority =
                        AuthorityDocument.open(value(held, ValueNames.AUTHORITY), oldKey, random);

                PreparedRenewal prepared = renewing.renew("meta", "second", "third", "data", "gate");
                load.stopAndVerify();

                assertThatThrownBy(() -> value(held, ValueNames.KEY_STORE))
                        .as("a call on a connection from before")
                        .isInstanceOf(MetadataUnavailableException.class);
                assertNoNodeAnswers(cluster, forged(oldAuthority, thief, renewing.identity("meta")));
                assertNoJoin(cluster, leaked, renewing.identity("meta").authority());
                assertOpensNothing(cluster, renewing.identity("meta"), oldKey);
                assertNoFileHas(prepared.rootSecretKey(), temp.resolve("meta/meta"));
            }

            // The processes still have the former root key in their environment.
            cluster.stop();
            FutureTask<?> second = new FutureTask<>(() -> cluster.startMetaserver("second", ""));
            Thread.ofPlatform().start(second);
            cluster.startMetaserver();
            second.get();
            cluster.startDataserver("");
            cluster.startGateway("");
            load.verify();
            assertThat(cluster.request("GET", "/", new byte[0]).statusCode()).isEqualTo(200);
            assertThat(cluster.request(
                                    signer(SmallCluster.ACCESS_KEY, SmallCluster.SECRET_KEY), "GET", "/", new byte[0])
                            .statusCode())
                    .isEqualTo(403);
            cluster.startDataserver("later", cluster.token("dataserver"));
        }
    }

    @Test
    void aRenewalThatWaitsForAStoppedHostAdmitsNoNodeAndIsReplacedByOneWithoutIt() throws Exception {
        try (SmallCluster cluster = new SmallCluster(temp)) {
            RenewingCluster renewing = new RenewingCluster(cluster, temp);
            Load load = new Load(cluster);
            String token = cluster.token("dataserver");
            cluster.startOtherGateway("away", cluster.token("gateway")).close();
            renewing.begin("meta", "data", "gate", "away");
            assertThatThrownBy(() -> cluster.startDataserver("stranger", token))
                    .hasMessageContaining("is renewing its secrets");

            renewing.renew("meta", "data", "gate");
            load.stopAndVerify();
            assertThat(renewing.identity("away").authority())
                    .isNotEqualTo(renewing.identity("gate").authority());
        }
    }

    @Test
    void anAuthorityIsRenewedWithoutACommandAYearBeforeItExpires() throws Exception {
        Instant founded =
                Instant.now().minus(CertificateAuthority.AUTHORITY_LIFE).plus(Duration.ofDays(367));
        CertificateAuthority old = CertificateAuthority.make(new ClusterId(UUID.randomUUID()), founded, random);
        Files.write(Files.createDirectories(temp.resolve("meta/keys")).resolve("authority.pem"), old.encode());
        try (SmallCluster cluster = new SmallCluster(temp)) {
            RenewingCluster renewing = new RenewingCluster(cluster, temp);
            assertThat(renewing.identity("gate").authority()).isEqualTo(old.certificate());
            assertThat(renewing.last()).isNull();

            cluster.stop();
            cluster.setClock(
                    () -> System.currentTimeMillis() + Duration.ofDays(3).toMillis());
            cluster.startMetaserver();
            cluster.startDataserver("");
            cluster.startGateway("");
            renewing.awaitEnd();

            assertThat(renewing.last().scope()).isEqualTo(Renewal.Scope.AUTHORITY);
            for (String node : List.of("meta", "data", "gate")) {
                assertThat(renewing.identity(node).trusted())
                        .singleElement()
                        .matches(authority ->
                                authority.getNotAfter().after(old.certificate().getNotAfter()));
            }
            assertThat(cluster.request("PUT", "/later", new byte[0]).statusCode())
                    .isEqualTo(200);
            cluster.startDataserver("later", cluster.token("dataserver"));
        }
    }

    /** A fresh certificate of the former authority for a trusted node. It accepts the new authority, whose certificate is public. */
    private NodeIdentity forged(CertificateAuthority old, NodeIdentity thief, NodeIdentity renewed) throws Exception {
        KeyPair pair = CertificateAuthority.newKeys(random);
        X509Certificate certificate =
                old.issue(pair.getPublic(), thief.self(), List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
        return NodeIdentity.of(pair.getPrivate(), List.of(certificate), old.certificate())
                .trusting(List.of(renewed.authority()));
    }

    private static void assertNoNodeAnswers(SmallCluster cluster, NodeIdentity forged) throws Exception {
        ClusterTls tls = new ClusterTls(() -> forged);
        assertThatThrownBy(() -> ClusterKeyClient.ask(cluster.addresses().getFirst(), tls))
                .isInstanceOf(IOException.class);
        SSLContext context = SSLContext.getInstance("TLSv1.3");
        context.init(
                new KeyManager[] {tls.keyManager()},
                new TrustManager[] {tls.trustManager(EnumSet.allOf(Node.Role.class))},
                null);
        for (HostPort port :
                List.of(cluster.addresses().get(1), cluster.metaserver().raft().address())) {
            try (Socket socket = context.getSocketFactory().createSocket(port.host(), port.port())) {
                socket.setSoTimeout(120_000);
                assertThatThrownBy(() -> socket.getInputStream().read())
                        .as("the handshake at %s", port)
                        .isInstanceOf(SSLException.class);
            }
        }
    }

    private void assertNoJoin(SmallCluster cluster, Invitation leaked, X509Certificate authority) {
        // The fingerprint is public, so only the token's secret counts.
        String fresh = Invitation.make(authority, random).text();
        Invitation adapted = Invitation.parse(
                leaked.text().substring(0, leaked.text().lastIndexOf('.')) + fresh.substring(fresh.lastIndexOf('.')));
        JoinClient client = new JoinClient(
                RealFileSystem.at(temp.resolve("joiner")), WallClock.SYSTEM, Ticker.SYSTEM, random, Duration.ZERO);
        assertThatThrownBy(() -> client.join(
                        adapted,
                        List.of(cluster.addresses().getFirst()),
                        new JoinClient.Applicant(Node.Role.METASERVER, "joiner", List.of("127.0.0.1")),
                        Duration.ofMinutes(1)))
                .isInstanceOf(JoinException.class)
                .hasMessageContaining("the token is unknown");
    }

    /** Even with the present metadata, the former key opens no access key, master key or authority. */
    private void assertOpensNothing(SmallCluster cluster, NodeIdentity insider, ClusterKey oldKey) throws Exception {
        try (RemoteMetadataClient metadata = client(cluster, insider)) {
            KeyChecks keys = KeyChecks.ofRunning(metadata);
            assertThat(keys.secrets()).hasSizeGreaterThan(2);
            assertThat(keys.countOpened(oldKey)).isZero();
            ByteBuffer authority = value(metadata, ValueNames.AUTHORITY);
            assertThatThrownBy(() -> AuthorityDocument.open(authority, oldKey, random))
                    .isInstanceOf(IllegalStateException.class);
            assertThat(StandardCharsets.ISO_8859_1
                            .decode(value(metadata, ValueNames.KEY_STORE))
                            .toString())
                    .contains("key:")
                    .doesNotContain(new LocalRootKey(oldKey, random).name());
        }
    }

    private static void assertNoFileHas(String secret, Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                assertThat(Files.readString(file, StandardCharsets.ISO_8859_1).contains(secret))
                        .as("%s has the secret", file)
                        .isFalse();
            }
        }
    }

    private static RemoteMetadataClient client(SmallCluster cluster, NodeIdentity identity) {
        return new RemoteMetadataClient(
                JoinedNode.connector(new ClusterTls(() -> identity)),
                List.of(cluster.addresses().getFirst().toString()),
                RemoteMetadataClient.Settings.DEFAULT,
                Ticker.SYSTEM);
    }

    private ByteBuffer value(RemoteMetadataClient metadata, String name) throws MetadataUnavailableException {
        return NamedValue.ofBytes(TimedCalls.of(metadata, WallClock.SYSTEM, random, Duration.ofMinutes(1)), name)
                .read()
                .value();
    }

    private static RequestSigner signer(String accessKey, String secretKey) {
        return new RequestSigner(accessKey, Secret.of(secretKey), "us-east-1", "s3");
    }

    /** A customer who writes and reads objects all the time, and repeats no request. */
    private static final class Load {
        private final SmallCluster cluster;
        private final RequestSigner customer;
        private final AtomicBoolean stopped = new AtomicBoolean();
        private final AtomicInteger written = new AtomicInteger();
        private final FutureTask<?> task = new FutureTask<>(this::run);

        Load(SmallCluster cluster) throws Exception {
            this.cluster = cluster;
            try (AdminClient admin = cluster.admin()) {
                admin.post(Map.of("name", "team"), "accounts");
                JsonNode key = admin.post(Map.of("account", "team"), "keys");
                customer = signer(
                        key.path("accessKey").asString(), key.path("secretKey").asString());
            }
            send("PUT", "/load", new byte[0]);
            Thread.ofPlatform().daemon().start(task);
            SOON.until(() -> written.get() > 1 || task.isDone());
        }

        private Void run() throws Exception {
            while (!stopped.get()) {
                int number = written.get();
                send("PUT", "/load/" + number, content(number));
                verify(number / 2);
                written.incrementAndGet();
            }
            return null;
        }

        void stopAndVerify() throws Exception {
            stopped.set(true);
            task.get();
            verify();
        }

        void verify() throws Exception {
            for (int number = 0; number < written.get(); number += 1 + written.get() / 50) {
                verify(number);
            }
        }

        private void verify(int number) throws Exception {
            assertThat(Arrays.equals(send("GET", "/load/" + number, new byte[0]), content(number)))
                    .as("object %d is intact", number)
                    .isTrue();
        }

        private byte[] send(String method, String path, byte[] body) throws Exception {
            HttpResponse<byte[]> response = cluster.request(customer, method, path, body);
            assertThat(response.statusCode())
                    .as(() -> method + " " + path + ": " + new String(response.body(), StandardCharsets.UTF_8))
                    .isEqualTo(200);
            return response.body();
        }

        private static byte[] content(int number) {
            byte[] bytes = new byte[number % 10 == 1 ? 1_500_000 : number % 2 == 0 ? 100 : 70_000];
            new Random(number).nextBytes(bytes);
            return bytes;
        }
    }
}
