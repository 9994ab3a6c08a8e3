package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.core.host.HostMatch;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.core.tls.HostCertificate;
import io.coffer.gateway.core.tls.TestCertificate;
import io.coffer.gateway.feature.domain.DomainWatch;
import io.coffer.gateway.feature.domain.Domains;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The own domains of sites, from the admin interface to what is in force in gateways. */
final class AdminDomainsTest extends AdminFixture {
    private static final String WWW = "www.example.org";
    private static final String CERTIFICATE = "domain-certificate/" + WWW;

    private Bucket site() {
        return group.bucket("site");
    }

    @BeforeEach
    void makeABucket() {
        group.given().bucket("site", ROOT);
    }

    private static String json(String... members) {
        Map<String, String> object = new HashMap<>();
        for (int i = 0; i < members.length; i += 2) {
            object.put(members[i], members[i + 1]);
        }
        return JsonMapper.shared().writeValueAsString(object);
    }

    private FakeExchange add(String name) {
        return run("POST", "/v1/domains", json("name", name, "bucket", "site"));
    }

    private FakeExchange put(String chain, String key) {
        return run("PUT", "/v1/domains/" + WWW + "/certificate", json("certificate", chain, "key", key));
    }

    private DomainWatch otherGateway(String... ownDomains) {
        return new Domains(
                        metadata,
                        sealer.sealer(),
                        new Hosts(TestSwitches.supplied(() -> Switches.DEFAULT), List.of(ownDomains)),
                        clock)
                .watch();
    }

    @Test
    void aDomainComesIntoForceInEveryGatewayAndGoesAgain() throws Exception {
        DomainWatch other = otherGateway();
        try (AutoCloseable watching = new Scheduler(Ticker.SYSTEM, WallClock.SYSTEM).start(other.loadAndFollow())) {
            JsonNode added =
                    ok("POST", "/v1/domains", json("name", " WWW.Example.org. ", "bucket", "site", "kind", "Delivery"));
            assertThat(added.get("name").asString()).isEqualTo(WWW);
            Map<String, HostMatch> expected =
                    Map.of(WWW, new HostMatch(HostMatch.Kind.DELIVERY, "site", null, null, site().id()));
            assertThat(domains.watch().hosts()).isEqualTo(expected);
            await().until(() -> other.hosts().equals(expected));
            done(run("DELETE", "/v1/domains/WWW.example.org", ""));
            await().until(() -> other.hosts().isEmpty());
        }
        refused(run("GET", "/v1/domains/" + WWW, ""), 404, "NoSuchDomain");
        refused(run("DELETE", "/v1/domains/" + WWW, ""), 404, "NoSuchDomain");
    }

    @Test
    void aNewBucketOfTheOldNameDoesNotInheritIt() {
        assertThat(add(WWW).text()).contains("ACTIVE");
        HostMatch host = Objects.requireNonNull(domains.watch().hosts().get(WWW));
        assertThat(host.isOf(site())).isTrue();
        done(run("DELETE", "/v1/buckets/site", ""));
        assertThat(ok("GET", "/v1/domains/" + WWW, "").get("state").asString()).isEqualTo("BUCKET_GONE");
        assertThat(host.isOf(group.given().bucket("site", ROOT))).isFalse();
        assertThat(ok("GET", "/v1/domains/" + WWW, "").get("state").asString()).isEqualTo("BUCKET_GONE");
    }

    @Test
    void nobodyGetsANameOfTheStoreOrOfAnotherBucket() throws Exception {
        refused(add("s3.example.com"), 409, "DomainTaken");
        refused(add("photos.S3.example.com."), 409, "DomainTaken");
        assertThat(add(WWW).status()).isEqualTo(200);
        refused(add("WWW.example.org"), 409, "DomainTaken");
        refused(run("POST", "/v1/domains", json("name", "a.example.org", "bucket", "none")), 404, "NoSuchBucket");
        refused(
                run("POST", "/v1/domains", json("name", "a.example.org", "bucket", "site", "kind", "s3")),
                400,
                "InvalidArgument");

        TestCertificate certificate = TestCertificate.of(clock.instant(), WWW);
        assertThat(put(certificate.chain(), certificate.key()).status()).isEqualTo(200);
        DomainWatch configuredLater = otherGateway("example.org");
        configuredLater.loadAndFollow();
        assertThat(configuredLater.hosts()).isEmpty();
        assertThat(configuredLater.certificates()).isEmpty();
    }

    @Test
    void templatesThatAreSetForTheClusterAreCheckedAndComeBeforeDomains() throws Exception {
        assertThat(add(WWW).status()).isEqualTo(200);
        FakeExchange bad = run("PATCH", "/v1/profile", "{\"switches\": {\"website.hosts\": \"*.example.org\"}}");
        refused(bad, 400, "ValidationError");
        assertThat(bad.text()).contains("in place of *");
        ok("PATCH", "/v1/profile", "{\"switches\": {\"website.hosts\": \"{bucket}.example.org\"}}");
        refused(add("docs.example.org"), 409, "DomainTaken");
        domains.watch().loadAndFollow();
        assertThat(domains.watch().hosts()).isEmpty();
    }

    @Test
    void whatIsNoNameOfADomainIsRefused() {
        List.of(
                        "localhost",
                        "127.0.0.1",
                        "[::1]",
                        "*.example.org",
                        "https://a.example.org",
                        "a.example.org:80",
                        "a..org",
                        "a b.org",
                        "a\nb.org",
                        "-a.org",
                        "straße.example",
                        ".",
                        "org..")
                .forEach(name -> refused(add(name), 400, "InvalidArgument"));
        assertThat(group.document("domains")).isEmpty();
    }

    @Test
    void domainsAreListedInPagesAsBrowsersSpellThem() {
        List.of("b.example.org", "Bücher.example.org", "a.example.org").forEach(this::add);
        JsonNode page = ok("GET", "/v1/domains?limit=2", "");
        assertThat(page.get("items").findValuesAsString("name")).containsExactly("a.example.org", "b.example.org");
        JsonNode rest = ok("GET", "/v1/domains?after=" + page.get("next").asString(), "");
        assertThat(rest.get("items").findValuesAsString("name")).containsExactly("xn--bcher-kva.example.org");
    }

    @Test
    void aCertificateIsCheckedSealedRenewedAndErased() throws Exception {
        TestCertificate first = TestCertificate.of(clock.instant(), "*.example.org");
        TestCertificate renewed = TestCertificate.of(clock.instant().plusSeconds(60), WWW);
        TestCertificate foreign = TestCertificate.of(clock.instant(), "www.example.net");
        TestCertificate ended = TestCertificate.of(clock.instant().minus(Duration.ofDays(900)), WWW);
        ok(
                "POST",
                "/v1/domains",
                json("name", WWW, "bucket", "site", "certificate", first.chain(), "key", first.key()));
        String keyLine = first.key().lines().toList().get(1);
        ByteBuffer stored = group.document(CERTIFICATE).orElseThrow().value();
        assertThat(StandardCharsets.ISO_8859_1.decode(stored.duplicate()).toString())
                .doesNotContain(keyLine);

        refused(put(foreign.chain(), foreign.key()), 400, "InvalidCertificate");
        refused(put(ended.chain(), ended.key()), 400, "InvalidCertificate");
        refused(put(renewed.chain(), first.key()), 400, "InvalidCertificate");
        refused(put(renewed.chain(), ""), 400, "InvalidCertificate");
        refused(put("rubbish", first.key()), 400, "InvalidCertificate");
        assertShown(first);
        assertThat(events.toString()).doesNotContain(keyLine);

        long changes = domains.watch().certificateChanges();
        assertThat(put(renewed.key() + renewed.chain(), "").text()).doesNotContain("BEGIN");
        assertShown(renewed);
        assertThat(domains.watch().certificateChanges()).isGreaterThan(changes);

        done(run("DELETE", "/v1/domains/" + WWW + "/certificate", ""));
        assertThat(domains.watch().certificates()).isEmpty();
        assertThat(group.document(CERTIFICATE).orElseThrow().value().remaining())
                .isZero();
    }

    private void assertShown(TestCertificate expected) throws IOException {
        HostCertificate shown = domains.watch().certificates().getFirst();
        assertThat(shown.onlyFor()).isEqualTo(WWW);
        assertThat(shown.source().identity().expires())
                .isEqualTo(expected.identity().expires());
    }
}
