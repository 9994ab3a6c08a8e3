package io.coffer.deploy.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.cluster.LoopbackPorts;
import io.coffer.gateway.core.outbound.Trust;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.PublicKey;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.HashSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLSocket;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The view of clients on a host that was set up, through a renewal, a restart and the switch. */
@Tag(Suite.CLUSTER)
final class CertificateSwitchTest {
    private static final Duration PATIENCE = Duration.ofMinutes(3);

    @TempDir
    private Path directory;

    @Test
    void nothingChangesForClientsUntilTheSwitch() throws Exception {
        try (FakeHost host = new FakeHost(directory, "store-1")) {
            host.mounted("A", "disks/1");
            succeed(host.setup("--yes", "--hosts", "1"));
            int sftp = LoopbackPorts.free(new HashSet<>(host.ports.values()));
            Files.writeString(
                    host.root.resolve("etc/coffer/node.yaml"),
                    "sftp:\n  address: 127.0.0.1:" + sftp + "\n",
                    StandardOpenOption.APPEND);
            restart(host);
            Path file = host.root.resolve("etc/coffer/ca.pem");
            String former = Files.readString(file);
            assertThat(succeed(host.admin("certificate", "authority"))).isEqualTo(former);
            X509Certificate before = presented(host, former);
            PublicKey hostKey = hostKey(sftp);

            succeed(host.admin("secrets", "renew", "--trust", "store-1", "--yes"));
            assertThat(presented(host, former)).isEqualTo(before);
            restart(host);
            assertThat(presented(host, former)).isEqualTo(before);
            assertThat(hostKey(sftp)).isEqualTo(hostKey);
            assertThat(host.admin("status").out()).contains("CERTIFICATE_SWITCH_DUE");
            String both = succeed(host.admin("certificate", "authority"));
            assertThat(both).startsWith(former);
            assertThat(file).hasContent(both);

            String told = succeed(host.admin("certificate", "switch"));
            String next = both.substring(former.length());
            await().atMost(PATIENCE)
                    .ignoreException(SSLHandshakeException.class)
                    .until(() -> !presented(host, next).equals(before));
            assertThat(told).contains("SFTP", "present new certificates");
            assertThatThrownBy(() -> presented(host, former)).isInstanceOf(SSLHandshakeException.class);
            assertThat(hostKey(sftp)).isNotEqualTo(hostKey);
            await().atMost(PATIENCE).untilAsserted(() -> {
                assertThat(file).hasContent(next);
                assertThat(host.admin("status").out())
                        .contains("metadata on disks")
                        .doesNotContain("CERTIFICATE_SWITCH_DUE");
            });
            assertThat(succeed(host.admin("certificate", "switch"))).contains("Nothing was changed");
        }
    }

    private static String succeed(FakeHost.Run run) {
        assertThat(run.exitCode()).as("%s", run).isZero();
        return run.out();
    }

    private static void restart(FakeHost host) {
        succeed(host.restart("--force"));
    }

    private static X509Certificate presented(FakeHost host, String roots) throws Exception {
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(
                null,
                Trust.ofPem(roots.getBytes(StandardCharsets.US_ASCII)).factory().getTrustManagers(),
                null);
        try (SSLSocket socket =
                (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", host.ports.get("s3"))) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    private static PublicKey hostKey(int port) throws Exception {
        CompletableFuture<PublicKey> seen = new CompletableFuture<>();
        try (SshClient client = SshClient.setUpDefaultClient()) {
            client.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
            client.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
            client.setServerKeyVerifier((_, _, key) -> seen.complete(key));
            client.start();
            try (ClientSession _ =
                    client.connect("nobody", "127.0.0.1", port).verify(PATIENCE).getSession()) {
                return seen.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
            }
        }
    }
}
