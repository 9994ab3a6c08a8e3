package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.config.AuditConfig;
import io.coffer.deploy.config.OutboundConfig;
import io.coffer.deploy.role.AuditDestinations;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.audit.AuditTrail;
import io.coffer.gateway.core.audit.ChainCheck;
import io.coffer.gateway.core.audit.Destination;
import io.coffer.it.OwnStore;
import java.io.BufferedReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The audit log at a real rsyslog that demands a client's certificate. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class RsyslogIT {
    private static final String RSYSLOGD = "/usr/sbin/rsyslogd";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    @Test
    void recordsWaitWhileTheCertificateIsRefusedAndArriveWithTheRightOne(@TempDir Path directory) throws Exception {
        Daemon.assumeInstalled(RSYSLOGD, "rsyslog-gnutls");
        TestAuthority authority = new TestAuthority();
        Path ca = authority.write(directory.resolve("ca.pem"));
        Path server = authority.server("127.0.0.1").write(directory.resolve("server.pem"));
        Path client = certify(new TestAuthority(), directory);
        Path received = Files.createFile(directory.resolve("received"));
        int port = Daemon.freePort();
        Path settings = Files.writeString(
                directory.resolve("rsyslog.conf"), """
                global(workDirectory="%s" DefaultNetstreamDriverCAFile="%s"
                       DefaultNetstreamDriverCertFile="%s" DefaultNetstreamDriverKeyFile="%s")
                module(load="imtcp" StreamDriver.Name="gtls" StreamDriver.Mode="1" StreamDriver.AuthMode="x509/certvalid")
                input(type="imtcp" address="127.0.0.1" port="%d")
                if $app-name == "coffer" then action(type="omfile" file="%s")
                """.formatted(directory, ca, server, server, port, received));
        AuditConfig config = new AuditConfig(
                new AuditConfig.File(),
                new AuditConfig.Syslog(
                        "tls://127.0.0.1:" + port, ca.toString(), "", client.toString(), client.toString()),
                new AuditConfig.Webhook(),
                100,
                false);
        String[] command = {RSYSLOGD, "-n", "-f", settings.toString(), "-i", directory + "/pid"};
        try (Daemon _ = new Daemon(directory.resolve("rsyslog.log"), port, command);
                AuditTrail trail = AuditDestinations.start(
                        config,
                        new OutboundConfig(),
                        "gw-1",
                        RealFileSystem.at(directory.toString()),
                        InstantSource.system())) {
            Destination syslog = trail.destinations().getLast();
            trail.record(AuditEvent.begin(
                            AuditEvent.Api.IAM, "1", 0, new InetSocketAddress(InetAddress.getLoopbackAddress(), 1))
                    .operation("CreateUser")
                    .target("Jürgen \"한\"\t\n")
                    .succeeded(200));
            await().atMost(PATIENCE)
                    .until(() -> syslog.metrics().value("coffer.audit.failures")
                                    + syslog.metrics().value("coffer.audit.written")
                            > 0);
            assertThat(syslog.metrics().value("coffer.audit.written")).isZero();
            assertThat(syslog.metrics().value("coffer.audit.waiting")).isOne();

            certify(authority, directory);
            await().atMost(PATIENCE).until(() -> Files.readString(received).contains("CreateUser"));

            ChainCheck check = new ChainCheck();
            try (BufferedReader lines = Files.newBufferedReader(received)) {
                check.read("received", lines);
            }
            assertThat(check.finish().problems()).isEmpty();
        }
    }

    private static Path certify(TestAuthority authority, Path directory) throws Exception {
        return authority
                .client("CN=gw-1", KeyPurposeId.id_kp_clientAuth, Duration.ofDays(1))
                .write(directory.resolve("client.pem"));
    }
}
