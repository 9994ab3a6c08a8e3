package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.rpc.TestAuthority;
import io.coffer.gateway.api.admin.monitoring.ScrapeRoutes;
import io.coffer.gateway.core.http.server.HttpServer;
import io.coffer.gateway.core.tls.TestTls;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class AuthorityRoutesTest extends AdminFixture {
    private static final String PATH = "/v1/constrained-authority";

    private final TestAuthority cluster = new TestAuthority();

    @Override
    int firstVersion() {
        return KnownVersions.RELEASE_0_6 - 1;
    }

    private String issue() throws Exception {
        String pem = cluster.authority().constrainedTo(List.of("store-1"));
        group.given().document(ValueNames.CONSTRAINED_AUTHORITY, StandardCharsets.UTF_8.encode(pem));
        return pem;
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
        byte[] sha256 = MessageDigest.getInstance("SHA-256").digest(shared.getEncoded());
        byte[] sha1 = MessageDigest.getInstance("SHA-1").digest(shared.getEncoded());
        assertThat(lines("proxmox"))
                .endsWith("bucket=YOUR_BUCKET")
                .contains(" --fingerprint " + HexFormat.ofDelimiter(":").formatHex(sha256) + "\n");
        assertThat(lines("veeam")).endsWith("thumbprint is " + HexFormat.of().formatHex(sha1));
        assertThat(lines("proxmox") + lines("veeam")).doesNotContain("BEGIN CERTIFICATE", "ca-certificates");
        assertThat(lines("restic")).contains("BEGIN CERTIFICATE");
    }

    @Test
    void programsThatUseTheTrustOfTheSystemGetTheConstrainedCertificateInPlaceOfAnEarlierFile() throws Exception {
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

        group.upgraded();
        List<String> constrained = issue().lines().toList();
        assertThat(List.of(lines("proxmox"), lines("veeam")))
                .allSatisfy(text ->
                        assertThat(text).contains(constrained).doesNotContain(plainLines.get(1), "upgrade finish"));
        assertThat(lines("proxmox")).contains(file);
        assertThat(List.of(lines("restic"), lines("rclone")))
                .allSatisfy(text -> assertThat(text).contains(plainLines));
    }
}
