package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.common.trust.ClientTrust;
import io.coffer.gateway.api.admin.monitoring.ScrapeRoutes;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.tls.TestTls;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.net.InetSocketAddress;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class AuthorityRoutesTest extends AdminFixture {
    private static final String PATH = "/v1/constrained-authority";

    private static final String SWITCH = "/v1/certificates/switch";

    private final TestAuthority cluster = new TestAuthority();

    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_6 - 1;
    }

    private String issue() throws Exception {
        return store(cluster).roots();
    }

    private ClientTrust store(TestAuthority... authorities) throws Exception {
        List<ConstrainedAuthority> all = new ArrayList<>();
        for (TestAuthority one : authorities) {
            all.add(new ConstrainedAuthority(one.authority().certificate(), List.of())
                    .permitting(List.of(List.of("store-1")), new SecureRandom()));
        }
        ClientTrust trust = ClientTrust.NONE.with(all);
        group.given().document(ValueNames.CLIENT_TRUST, trust.encode());
        return trust;
    }

    private boolean isSwitchWanted() {
        return ClientTrust.decode(
                        group.document(ValueNames.CLIENT_TRUST).orElseThrow().value())
                .switchWanted();
    }

    private void renewalAt(RenewalStep step) throws Exception {
        Renewal renewal = new Renewal(
                UUID.randomUUID(),
                Renewal.Scope.CLUSTER,
                new NodeId(UUID.randomUUID()),
                "",
                List.of(),
                step,
                "",
                0,
                0,
                0);
        group.given().document(ValueNames.RENEWAL, renewal.encode());
    }

    @Test
    void theSwitchIsOrderedOnlyAfterARenewalAndAnAlarmAsksForIt() throws Exception {
        authority = Optional.of(cluster.authority().certificate());
        group.upgraded();
        issue();
        assertThat(ok("POST", SWITCH, "").path("authority").asBoolean()).isFalse();

        String both = store(cluster, new TestAuthority()).roots();
        renewalAt(RenewalStep.RESEAL);
        refused(run("POST", SWITCH, ""), 409, "RenewalRunning");
        assertThat(isSwitchWanted()).isFalse();

        renewalAt(RenewalStep.DONE);
        assertThat(ok("GET", "/v1/health", "").toString()).contains("CERTIFICATE_SWITCH_DUE");
        assertThat(ok("GET", PATH, "").path("certificate").asString()).isEqualTo(both);
        assertThat(ok("POST", SWITCH, "").path("authority").asBoolean()).isTrue();
        assertThat(isSwitchWanted()).isTrue();
        assertThat(ok("GET", "/v1/certificates/pins", "").path("overlap").asBoolean())
                .isTrue();
    }

    private String lines(String program) {
        return ok("GET", "/v1/backup-target-options", "")
                .at("/lines/" + program)
                .valueStream()
                .map(JsonNode::asString)
                .collect(Collectors.joining("\n"));
    }

    @Test
    void theRouteNeverReturnsThePlainCertificate() throws Exception {
        assertThat(run("GET", PATH, "").text()).contains("single node");
        authority = Optional.of(cluster.authority().certificate());
        assertThat(run("GET", PATH, "").text()).contains("upgrade");
        group.upgraded();
        refused(run("GET", PATH, ""), 409, "NotIssuedYet");

        String issued = issue();
        assertThat(ok("GET", PATH, "").path("certificate").asString()).isEqualTo(issued);
    }

    @Test
    void proxmoxAndVeeamPinASharedCertificateOnceItIsNeverReplaced() throws Exception {
        byte[] pem = cluster.authority().issueShared(List.of("s3.example.test"), Instant.now());
        X509Certificate shared = TestTls.certificate(new TlsIdentity(pem, pem));
        authority = Optional.of(cluster.authority().certificate());
        gateway.addresses().servesS3At(new HttpServer.Port(new InetSocketAddress(9000), true));
        gateway.addresses().presents(_ -> Optional.of(shared));
        assertThat(lines("proxmox") + lines("veeam")).doesNotContain("fingerprint", "thumbprint");

        group.upgraded();
        List<String> roots = issue().lines().toList();
        byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(shared.getEncoded());
        byte[] sha1 = MessageDigest.getInstance("SHA-1").digest(shared.getEncoded());
        assertThat(lines("proxmox"))
                .endsWith("bucket=YOUR_BUCKET")
                .contains(" --fingerprint " + HexFormat.ofDelimiter(":").formatHex(sha256) + "\n");
        assertThat(lines("veeam")).endsWith("thumbprint is " + HexFormat.of().formatHex(sha1));
        assertThat(lines("proxmox") + lines("veeam")).doesNotContain("BEGIN CERTIFICATE", "ca-certificates");
        assertThat(List.of(
                        lines("restic"),
                        lines("rclone"),
                        ok("POST", "/v1/scrape-config", "{}").path("authority").asString()))
                .allSatisfy(text -> assertThat(text)
                        .contains(roots)
                        .doesNotContain(ScrapeRoutes.pem(authority.get())
                                .lines()
                                .toList()
                                .get(1)));
    }

    @Test
    void untilAnUpgradeIsFinishedProgramsGetTheAuthorityItself() throws Exception {
        X509Certificate plain = cluster.authority().certificate();
        X509Certificate presented = cluster.node(Node.Role.GATEWAY).certificate();
        authority = Optional.of(plain);
        gateway.addresses().servesS3At(new HttpServer.Port(new InetSocketAddress(9000), true));
        gateway.addresses().presents(_ -> Optional.of(presented));
        List<String> plainLines = ScrapeRoutes.pem(plain).lines().toList();
        String file = lines("proxmox").replaceFirst("(?s).* > (\\S+\\.crt)\n.*", "$1");
        assertThat(file).startsWith("/usr/local/share/ca-certificates/");
        assertThat(List.of(lines("proxmox"), lines("veeam")))
                .allSatisfy(text -> assertThat(text).contains(plainLines).contains("upgrade finish"));

        assertThat(List.of(lines("restic"), lines("rclone")))
                .allSatisfy(text -> assertThat(text).contains(plainLines));
    }
}
