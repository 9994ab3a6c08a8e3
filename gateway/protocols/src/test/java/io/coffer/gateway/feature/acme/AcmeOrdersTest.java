package io.coffer.gateway.feature.acme;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.gateway.api.web.AcmeChallenges;
import io.coffer.gateway.core.host.Hosts;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.FrontEnd;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.policy.IpRange;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.core.tls.TlsIdentity;
import io.coffer.gateway.feature.acme.AcmeCertificate.PendingOrder;
import io.coffer.gateway.feature.domain.Domains;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The waiting times and the bookkeeping of orders, with an authority that answers every request with 503. {@code AcmeIT} has a real one. */
final class AcmeOrdersTest extends AcmeFixture {
    private static final String A = "a.example.org";
    private static final String B = "b.example.org";
    private static final NodeId SELF = new NodeId(new UUID(0, 1));

    private final AtomicInteger requests = new AtomicInteger();
    private volatile String retryAfter = "";
    private Outbound outbound = Outbound.DEFAULT;
    private String path = "/directory";
    private HttpsServer authority;
    private Trust trust;

    @BeforeEach
    void startTheAuthority(@TempDir Path directory) throws Exception {
        TlsIdentity identity =
                TlsIdentity.loadOrMake(RealFileSystem.at(directory.toString()), List.of("127.0.0.1"), Instant.now());
        trust = Trust.ofFile(directory.resolve(TlsIdentity.CERTIFICATE_FILE).toString());
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(identity.keyManagers(), null, null);
        authority = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", exchange -> {
            requests.incrementAndGet();
            if (!retryAfter.isEmpty()) {
                exchange.getResponseHeaders().add("Retry-After", retryAfter);
            }
            exchange.sendResponseHeaders(503, -1);
            exchange.close();
        });
        authority.setHttpsConfigurator(new HttpsConfigurator(context));
        authority.start();
    }

    @AfterEach
    void stopTheAuthority() {
        authority.stop(0);
    }

    private Acme acme() {
        Domains domains = new Domains(
                metadata, sealer, new Hosts(TestSwitches.supplied(() -> Switches.DEFAULT), List.of()), clock);
        return new Acme(new Acme.Dependencies(
                metadata,
                new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY),
                sealer,
                domains,
                outbound.configured(),
                clock));
    }

    /** Each step has new objects, as after a restart. */
    private void step(String... names) throws Exception {
        String directory = names.length == 0
                ? ""
                : "https://127.0.0.1:" + authority.getAddress().getPort() + path;
        AcmeSettings settings = new AcmeSettings(
                directory,
                "",
                "",
                "",
                true,
                "",
                "",
                List.of(names),
                false,
                AcmeSettings.Challenge.HTTP,
                "",
                Duration.ofMinutes(1));
        acme().orders(settings, trust, SELF).step();
    }

    private AcmeCertificate stored(String name) throws Exception {
        return ledger.read().find(name).orElseThrow();
    }

    private long minutesToWait(String name) throws Exception {
        return Math.round((stored(name).nextMillis() - now) / 60_000.0);
    }

    @Test
    void failuresBackOffAcrossRestartsAndKeepTheAccountKey() throws Exception {
        step(A);
        String key = ledger.read().account().key();
        List<Long> waits = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            waits.add(minutesToWait(A));
            now = stored(A).nextMillis() - 1;
            step(A);
            assertThat(requests).hasValue(i + 1);
            now++;
            step(A);
        }
        assertThat(waits).containsExactly(1L, 3L, 9L, 27L, 81L, 243L, 360L);
        assertThat(stored(A).error()).isEqualTo("the authority answers: HTTP 503");
        assertThat(ledger.read().account().key()).isNotEmpty().isEqualTo(key);
    }

    @Test
    void retryAfterHoldsForItsNameAndForAnHourForTheOthersUntilAnOperatorRetries() throws Exception {
        retryAfter = "86400";
        step(A, B);
        step(A, B);
        assertThat(requests).hasValue(1);
        assertThat(minutesToWait(A)).isEqualTo(24 * 60);
        assertThat(minutesToWait(B)).isEqualTo(60);

        assertThat(ledger.renew("c.example.org", now)).isFalse();
        assertThat(ledger.renew(A, now)).isTrue();
        step(A, B);
        assertThat(requests).hasValue(2);
    }

    @Test
    void anAuthorityInAForbiddenNetworkIsNotCalled() throws Exception {
        outbound = Outbound.of(List.of(IpRange.parse("127.0.0.1").orElseThrow()), List.of());
        step(A);
        assertThat(requests).hasValue(0);
        assertThat(stored(A).error()).contains("connections to 127.0.0.1 are forbidden");
    }

    @Test
    void nothingIsStoredOrCalledWithoutSettings() throws Exception {
        step();
        assertThat(group.document("acme")).isEmpty();
        assertThat(requests).hasValue(0);
    }

    @Test
    void aRemovedNameKeepsItsCertificateUntilTheExpiry() throws Exception {
        issueAForADay();
        step(B);
        assertThat(ledger.wanted()).extracting(AcmeCertificate::name).containsExactly(B);
        step();
        assertThat(ledger.wanted()).isEmpty();
        requests.set(0);
        step(A);
        assertThat(ledger.wanted()).extracting(AcmeCertificate::revision).containsExactly(1L);
        assertThat(requests).hasValue(0);

        now += Duration.ofDays(1).toMillis();
        step(B);
        assertThat(ledger.read().find(A)).isEmpty();
        assertThat(group.document("acme-certificate/" + A).orElseThrow().value().remaining())
                .isZero();
    }

    @Test
    void anotherDirectoryMakesTheCertificatesDueAndKeepsThemMeanwhile() throws Exception {
        issueAForADay();
        assertThat(minutesToWait(A)).isEqualTo(16 * 60);
        path = "/production";
        step(A);
        assertThat(requests).hasValue(2);
        assertThat(stored(A).revision()).isOne();
    }

    private void issueAForADay() throws Exception {
        step(A);
        long revision = new AcmeSecrets(metadata, sealer).putCertificate(A, new byte[1]);
        ledger.update(state -> state.change(
                A, one -> one.issued(revision, now + Duration.ofDays(1).toMillis(), now)));
    }

    @Test
    void aReplacedOrdererChangesNothing() throws Exception {
        ledger.update(state -> state.withOrderer("new"));
        assertThatThrownBy(() -> ledger.updateAs("old", _ -> AcmeState.EMPTY)).hasMessageContaining("another gateway");
        assertThat(ledger.read().orderer()).isEqualTo("new");
    }

    @Test
    void onlyTheTokenOfAnOpenChallengeIsAnswered() throws Exception {
        PendingOrder order = new PendingOrder("", "", false, "token.thumbprint", 0);
        ledger.update(state -> state.with(List.of(AcmeCertificate.wanted(A, now).with(order))));
        FrontEnd challenges = FrontEnd.under(AcmeChallenges.PREFIX, new AcmeChallenges(acme()));
        String prefix = "/.well-known/acme-challenge/";
        group.forgetCalls();
        assertThat(challenges.answer(request("GET", "/bucket" + prefix + "token")))
                .isFalse();
        assertThat(challenges.answer(request("PUT", prefix + "token"))).isFalse();
        assertThat(group.calls()).isEmpty();

        for (String other : List.of("", "tok", "token2", "token?acl")) {
            assertThat(challenges.answer(request("GET", prefix + other))).isFalse();
        }
        FakeExchange open = request("GET", prefix + "token");
        assertThat(challenges.answer(open)).isTrue();
        assertThat(open.text()).isEqualTo("token.thumbprint");
        assertThat(group.calls()).hasSize(1);
    }

    private static FakeExchange request(String method, String target) {
        return new FakeExchange(method, target, Headers.of("Host", A), new byte[0]);
    }
}
