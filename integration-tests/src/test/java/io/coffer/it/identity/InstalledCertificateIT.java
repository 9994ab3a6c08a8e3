package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.node.DataserverProcess;
import io.coffer.deploy.node.GatewayProcess;
import io.coffer.deploy.node.MetaserverProcess;
import io.coffer.deploy.node.ProcessEnvironment;
import io.coffer.deploy.node.RemovedNodeExit;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** A certificate from OpenSSL is installed with the command, in stores that run in the JVM of the test. */
@OwnCluster
@Tag(Suite.FEATURES)
class InstalledCertificateIT {
    private static final Map<String, String> ROOT =
            Map.of("COFFER_ROOT_ACCESS_KEY", "AKIACOFFERTEST000000", "COFFER_ROOT_SECRET_KEY", "a-secret-for-tests");
    private static final String S3 = "s3.coffer.test";
    private static final String HOST = "gateway.localhost";

    @TempDir
    Path directory;

    @BeforeEach
    void makeACertificate() throws Exception {
        Daemon.assumeInstalled("/usr/bin/openssl", "openssl");
        openssl(
                "req -x509 -newkey rsa:2048 -noenc -subj /CN=own -keyout own.key -out own.pem -addext subjectAltName=DNS:%s,DNS:%s,DNS:localhost,IP:127.0.0.1"
                        .formatted(S3, HOST));
    }

    @Test
    void aSingleNodePresentsItOnAllPortsAndAfterARestart() throws Exception {
        openssl("x509 -in own.pem -outform DER -out own.cer");
        openssl("rsa -in own.key -traditional -outform DER -out key.der");
        openssl("pkcs12 -export -in own.pem -inkey own.key -passout pass:secret -out own.pfx");
        List<Integer> ports = List.of(Daemon.freePort(), Daemon.freePort(), Daemon.freePort());
        ServerConfig config =
                load(ServerConfig.class, """
                directories: ["%s"]
                s3: {address: "127.0.0.1:%d", domains: [%s]}
                admin: {address: "127.0.0.1:%d"}
                swift: {address: "127.0.0.1:%d"}
                tls: {enabled: true}
                """.formatted(file("data"), ports.get(0), S3, ports.get(1), ports.get(2)));
        String connection =
                "--admin https://127.0.0.1:%d --ca %s ".formatted(ports.get(1), file("data/keys/certificate.pem"));

        try (CofferServer _ = CofferServer.start(config, ROOT, AcceptedLosses.NONE)) {
            assertThatThrownBy(() -> admin(connection + "certificate install --certificate " + file("own.pfx")))
                    .hasMessageContaining("openssl pkcs12");
            admin(connection
                    + "certificate install --certificate %s --key %s".formatted(file("own.cer"), file("key.der")));
            await().until(() -> ports.stream().allMatch(port -> presentsIt(port, S3)));
            assertThat(admin(connection.replace("127.0.0.1", "localhost") + "certificate list"))
                    .containsPattern("INSTALLED +" + S3 + ".* VALID");
        }
        try (CofferServer _ = CofferServer.start(config, ROOT, AcceptedLosses.NONE)) {
            assertThat(ports).allMatch(port -> presentsIt(port, S3));
            admin(connection + "certificate remove --yes " + S3);
            await().until(() -> ports.stream().noneMatch(port -> presentsIt(port, S3)));
        }
    }

    @Test
    void aGatewayPresentsWhatAMetaserverHasStoredExceptToItsOwnHost() throws Exception {
        int rpc = Daemon.freePort();
        int admin = Daemon.freePort();
        int s3 = Daemon.freePort();
        String connection = "--admin http://127.0.0.1:" + admin + " ";
        String node =
                "node: {name: %1$s, location: site/rack/%1$s, directory: \"%2$s/%1$s\", metaservers: [\"127.0.0.1:%3$d\"], token: \"%4$s\"}\n";
        ProcessEnvironment environment = new ProcessEnvironment(ROOT, WallClock.SYSTEM, new RemovedNodeExit(() -> {}));
        try (MetaserverProcess _ = MetaserverProcess.start(
                load(
                        MetaserverConfig.class,
                        node.formatted("meta", directory, rpc, "") + """
                initialize: true
                founding: {protection: replica-1, bucket-groups: 1}
                rpc: {address: "127.0.0.1:%d"}
                raft: {address: "127.0.0.1:%d"}
                admin: {address: "127.0.0.1:%d"}
                """.formatted(rpc, Daemon.freePort(), admin)),
                environment)) {
            try (DataserverProcess _ = DataserverProcess.start(
                            load(
                                    DataserverConfig.class,
                                    node.formatted("data", directory, rpc, token(connection, "dataserver"))
                                            + """
                    disks: ["%s"]
                    chunks: {address: "127.0.0.1:%d"}
                    admin: {address: "127.0.0.1:%d"}
                    """.formatted(file("disk"), Daemon.freePort(), Daemon.freePort())),
                            environment);
                    GatewayProcess _ = GatewayProcess.start(
                            load(
                                    GatewayConfig.class,
                                    node.formatted("gateway", directory, rpc, token(connection, "gateway"))
                                            + """
                    advertise: %s
                    s3: {address: "127.0.0.1:%d"}
                    admin: {address: "127.0.0.1:%d"}
                    shutdown: {drain: 0s}
                    tls: {enabled: true}
                    """.formatted(HOST, s3, Daemon.freePort())),
                            environment)) {
                admin(connection
                        + "certificate install --certificate %s --key %s".formatted(file("own.pem"), file("own.key")));

                await().until(() -> presentsIt(s3, S3));
                assertThat(presentsIt(s3, HOST)).isFalse();
            }
        }
    }

    @Test
    void theCommandSendsNoKeyByPlainHttpBeyondLoopback() throws Exception {
        assertThatThrownBy(() -> admin("--admin http://0.0.0.0:" + Daemon.freePort()
                        + " certificate install --certificate " + file("missing.pem")))
                .hasMessageContaining("unencrypted");
    }

    private static String token(String connection, String role) throws IOException {
        return JsonMapper.shared()
                .readTree(admin(connection + "--json token create --role " + role))
                .path("token")
                .asString();
    }

    private boolean presentsIt(int port, String host) {
        try (SSLSocket socket = Trust.ofFile(file("own.pem")).secure(new Socket("127.0.0.1", port), host)) {
            socket.getSession().invalidate();
            return true;
        } catch (SSLHandshakeException _) {
            return false;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private String file(String name) {
        return directory.resolve(name).toString();
    }

    private void openssl(String arguments) throws Exception {
        Process openssl = new ProcessBuilder(("/usr/bin/openssl " + arguments).split(" "))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(openssl.waitFor()).as(output).isZero();
    }

    private static String admin(String line) throws IOException {
        return InProcessAdmin.run(ROOT, line.split(" "));
    }

    private static <R extends Record> R load(Class<R> type, String yaml) throws ConfigException {
        return ConfigLoader.load(type, new ConfigSource("test", yaml, Map.of(), Set.of()));
    }
}
