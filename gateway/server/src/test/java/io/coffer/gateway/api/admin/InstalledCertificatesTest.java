package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.ValueNames;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.ClientInfo;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TestIssuer;
import io.coffer.gateway.feature.domain.DomainWatch;
import io.coffer.gateway.feature.domain.Domains;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

final class InstalledCertificatesTest extends AdminFixture {
    private static final String ROUTE = "/v1/certificates/installed";

    private TestIssuer certificate(String... names) {
        return TestIssuer.root("Company", clock.instant()).issue("store", "EC", clock.instant(), names);
    }

    private static String body(TestIssuer certificate) {
        return JsonMapper.shared()
                .writeValueAsString(Map.of("certificate", certificate.pem(), "key", certificate.key()));
    }

    private JsonNode install(String... names) {
        return ok("POST", ROUTE, body(certificate(names)));
    }

    private List<String> listed() {
        return ok("GET", "/v1/certificates", "")
                .get("items")
                .valueStream()
                .map(one -> one.get("kind").asString() + " " + one.get("name").asString())
                .toList();
    }

    private List<HostCertificate> presentedElsewhere(Sealer key) {
        DomainWatch other = new Domains(
                        metadata, key, new Hosts(TestSwitches.supplied(() -> Switches.DEFAULT), List.of()), clock)
                .watch();
        other.loadAndFollow();
        return other.installed().presented();
    }

    @Test
    void aCertificateReplacesThoseWhoseNamesItCovers() {
        install("a.example.com");
        install("a.example.com", "other.test");

        JsonNode answer = install("*.example.com");
        assertThat(answer.get("replaced")).isEmpty();
        assertThat(install("*.example.com", "other.test")
                        .get("replaced")
                        .valueStream()
                        .map(JsonNode::asString))
                .containsExactly("a.example.com, other.test", "*.example.com");

        assertThat(listed()).containsExactly("INSTALLED *.example.com, other.test");
        assertThat(presentedElsewhere(sealer.sealer())).hasSize(1);
    }

    @Test
    void aRemovalNeedsANameThatMeansOneCertificate() {
        install("a.test", "b.test");
        install("b.test", "c.test");

        refused(run("DELETE", ROUTE + "/b.test", ""), 400, "InvalidArgument");
        refused(run("DELETE", ROUTE + "/d.test", ""), 404, "NoSuchCertificate");
        done(run("DELETE", ROUTE + "/A.test", ""));
        assertThat(listed()).containsExactly("INSTALLED b.test, c.test");
        done(run("DELETE", ROUTE + "/b.test%2C%20c.test", ""));

        assertThat(presentedElsewhere(sealer.sealer())).isEmpty();
        assertThat(group.document(ValueNames.INSTALLED_CERTIFICATES)
                        .orElseThrow()
                        .value()
                        .remaining())
                .isZero();
    }

    @Test
    void theKeyIsNeitherAuditedNorLeftUnderAFormerClusterKey() throws Exception {
        TestIssuer given = certificate("a.test");
        String fingerprint = ok("POST", ROUTE, body(given)).get("sha256").asString();
        ClusterKey renewed =
                clusterKey.get().with(ClusterKey.make(new SecureRandom())).sealingWithNewest();
        clusterKey.set(renewed);

        gateway.resealSecrets();

        assertThat(events.toString())
                .contains(fingerprint)
                .doesNotContain(given.key().lines().toList().get(1));
        assertThat(presentedElsewhere(renewed.newest().sealer(new SecureRandom())))
                .hasSize(1);
        assertThat(presentedElsewhere(renewed.first().sealer(new SecureRandom())))
                .isEmpty();
    }

    @Test
    void plainHttpIsRefusedFromAnotherHost() throws Exception {
        InetSocketAddress elsewhere = new InetSocketAddress(InetAddress.ofLiteral("192.0.2.7"), 1);
        client = new ClientInfo(elsewhere, null);
        refused(run("POST", ROUTE, body(certificate("a.test"))), 400, "InvalidArgument");
        assertThat(listed()).isEmpty();

        client = new ClientInfo(elsewhere, "1.3");
        install("a.test");
    }

    @Test
    void itsExpiryRaisesAnAlarm() throws Exception {
        install("a.test");
        now += TestIssuer.LIFE.minusDays(1).toMillis();

        assertThat(ok("GET", "/v1/health", "").get("alarms").toString())
                .contains("CERTIFICATE_EXPIRING", "a.test", "coffer admin certificate install");
    }
}
