package io.coffer.it.identity;

import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The ACME server pebble, with a DNS server that resolves every name to loopback. It requires external account binding. */
final class Pebble implements AutoCloseable {
    static final String SECRET = "c2VjcmV0LW9mLXRoZS1leHRlcm5hbC1hY2NvdW50LWZvci10ZXN0cy0xMjM0NTY3";

    /** The HTTP challenges arrive here, as at port 80 of a load balancer. */
    final Forwarder challenges = new Forwarder();

    /** The DNS hook waits before it creates a record while this file exists. */
    final Path hookBarrier;

    private final Forwarder entrance = new Forwarder();
    private final int port = Daemon.freePort();
    private final int managementPort = Daemon.freePort();
    private final int dnsPort = Daemon.freePort();
    private final Path directory;
    private final Daemon dns;
    private @Nullable Daemon server;

    Pebble(Path directory) throws Exception {
        this.directory = directory;
        this.hookBarrier = directory.resolve("barrier");
        TestAuthority authority = new TestAuthority();
        authority.write(directory.resolve("ca.pem"));
        authority.server("127.0.0.1").write(directory.resolve("pebble.pem"));
        int records = Daemon.freePort();
        Path hook = Files.writeString(directory.resolve("hook"), """
                #!/bin/sh
                echo "$1 $2" >> '%s'
                while [ -e '%s' ]; do sleep 1; done
                [ "$1" = present ] && call=set-txt || call=clear-txt
                exec curl -sSf --noproxy '*' -d "{\\"host\\":\\"$2\\",\\"value\\":\\"$3\\"}" "http://127.0.0.1:%d/$call"
                """.formatted(
                        Files.createFile(directory.resolve("hook.log")), hookBarrier, records));
        Files.setPosixFilePermissions(hook, PosixFilePermissions.fromString("rwx------"));
        this.dns = new Daemon(
                directory.resolve("dns.log"),
                records,
                "/usr/bin/pebble-challtestsrv",
                "-dns01=127.0.0.1:" + dnsPort,
                "-management=127.0.0.1:" + records,
                "-defaultIPv6=",
                "-http01=",
                "-https01=",
                "-tlsalpn01=");
    }

    /** Every start has a new root certificate, and no accounts or orders. Returns the trust in that root alone. */
    Trust start(Duration lifetime) throws Exception {
        if (server != null) {
            server.close();
        }
        Path pem = directory.resolve("pebble.pem");
        Path settings = Files.writeString(directory.resolve("pebble.json"), """
                {"pebble": {"listenAddress": "127.0.0.1:%d", "managementListenAddress": "127.0.0.1:%d",
                  "certificate": "%s", "privateKey": "%s", "httpPort": %d, "certificateValidityPeriod": %d,
                  "externalAccountBindingRequired": true, "externalAccountMACKeys": {"test": "%s"}}}
                """.formatted(
                        port, managementPort, pem, pem, challenges.port(), lifetime.toSeconds(), SECRET));
        server = new Daemon(
                directory.resolve("pebble.log"),
                managementPort,
                "env",
                "PEBBLE_VA_NOSLEEP=1",
                "PEBBLE_AUTHZREUSE=0",
                "/usr/bin/pebble",
                "-config=" + settings,
                "-dnsserver=127.0.0.1:" + dnsPort);
        setReachable(true);
        Trust own = Trust.ofFile(directory.resolve("ca.pem").toString());
        return Trust.ofPem(new WebClient(Outbound.DEFAULT.configured(), own, Duration.ofMinutes(1), 1 << 16)
                .get(URI.create("https://127.0.0.1:" + managementPort + "/roots/0"), Map.of())
                .body());
    }

    void setReachable(boolean reachable) {
        entrance.to(reachable ? List.of(port) : List.of());
    }

    String directoryUrl() {
        return "https://127.0.0.1:" + entrance.port() + "/dir";
    }

    /** The settings of {@code tls.acme} except the names, as members of a YAML mapping. */
    String settings() {
        return """
                directory: "https://127.0.0.1:%d/dir", ca-file: "%s", email: admin@coffer.test, agree-to-terms: true, \
                eab-key-id: test, eab-secret: %s, dns-hook: "%s"\
                """.formatted(entrance.port(), directory.resolve("ca.pem"), SECRET, directory.resolve("hook"));
    }

    long orders() throws IOException {
        return logged("Added order");
    }

    long accounts() throws IOException {
        return logged("accounts in memory");
    }

    private long logged(String text) throws IOException {
        return Files.readAllLines(directory.resolve("pebble.log")).stream()
                .filter(line -> line.contains(text))
                .count();
    }

    List<String> hookCalls() throws IOException {
        return Files.readAllLines(directory.resolve("hook.log"));
    }

    @Override
    public void close() throws IOException {
        if (server != null) {
            server.close();
        }
        dns.close();
        entrance.close();
        challenges.close();
    }
}
