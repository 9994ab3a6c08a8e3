package io.coffer.common.rpc;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The choice of names and chains. {@code TrustStoresIT} has real clients check the results. */
final class ConstrainedAuthorityTest {
    private final SecureRandom random = new SecureRandom();
    private final CertificateAuthority authority = new TestAuthority().authority();
    private final ConstrainedAuthority none = new ConstrainedAuthority(authority.certificate(), List.of());

    private static List<List<String>> each(String hosts) {
        return Stream.of(hosts.split(" "))
                .map(host -> List.of(host.split("\\+")))
                .toList();
    }

    private Optional<byte[]> chain(ConstrainedAuthority of, List<String> hosts) throws Exception {
        return of.withChain(authority.issueShared(hosts, Instant.now()));
    }

    private void verify(List<X509Certificate> roots, byte[] pem) throws Exception {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (X509Certificate root : roots) {
            store.setCertificateEntry(root.getSerialNumber().toString(), root);
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        ((X509TrustManager) factory.getTrustManagers()[0])
                .checkServerTrusted(Pem.decode(pem).certificates().toArray(X509Certificate[]::new), "UNKNOWN");
    }

    @ParameterizedTest
    @CsvSource({
        "A.Example.com, b.example.com x.y.example.com, example.org xexample.com 10.0.0.1 ::1",
        "shop.co.uk, shop.co.uk, bank.co.uk",
        "host1.duckdns.org, host1.duckdns.org, host2.duckdns.org",
        "host1.com, host1.com, host2.com",
        "store-1, store-2 store-99, store-100 other store-1.com",
        "node07.lan, node08.lan node12.lan, other.lan",
        "com a.com, com a.com, bank.com *.com",
        "s3.example.com+*.s3.example.com, s3.example.com+*.s3.example.com b.s3.example.com, www.example.com *.example.com",
        "10.1.2.3 100.64.0.1, 10.1.2.200 100.64.0.9, 10.1.3.3 example.com fd00::1",
        "192.0.2.7, 192.0.2.7, 192.0.2.8",
        "fd00:1:2:3::4, fd00:1:2:3:a:b:c:d, fd00:1:2:4::4 10.0.0.1",
        "2001:db8::1, 2001:db8::1, 2001:db8::2"
    })
    void itPermitsTheHostsAndTheirNeighboursAndNoOthers(String hosts, String permitted, String refused)
            throws Exception {
        ConstrainedAuthority constrained = none.permitting(each(hosts), random);
        assertThat(constrained.permitting(each(permitted), random)).isSameAs(constrained);
        for (List<String> names : each(permitted)) {
            verify(constrained.roots(), chain(constrained, names).orElseThrow());
        }
        for (List<String> names : each(refused)) {
            assertThat(chain(constrained, names)).as("%s", names).isEmpty();
        }
    }

    @Test
    void everyCopyOfTheRootsKeepsVerifyingTheHostsOfItsTimeThroughShortChains() throws Exception {
        List<ConstrainedAuthority> copies = new ArrayList<>();
        ConstrainedAuthority newest = none;
        for (int host = 0; host <= 2 * ConstrainedAuthority.MAX_LINE; host++) {
            newest = newest.permitting(each("192.0.2." + host), random);
            copies.add(newest);
        }
        assertThat(copies.get(ConstrainedAuthority.MAX_LINE - 1).roots()).hasSize(1);
        for (int host = 0; host < copies.size(); host++) {
            byte[] pem = chain(newest, List.of("192.0.2." + host)).orElseThrow();
            assertThat(Pem.decode(pem).certificates()).hasSizeLessThan(10);
            verify(List.of(authority.certificate()), pem);
            for (ConstrainedAuthority copy : copies.subList(host, copies.size())) {
                verify(copy.roots(), pem);
            }
        }
    }

    @Test
    void changingAddressesDoNotLetItGrowWithoutBounds() throws Exception {
        ConstrainedAuthority first = none.permitting(each("a.example.com"), random);
        ConstrainedAuthority newest = first;
        for (int host = 0; host <= ConstrainedAuthority.MANY_GRANTS; host++) {
            newest = newest.permitting(each("a.example.com 192.0.2." + host), random);
        }
        assertThat(newest.grants()).hasSizeLessThan(ConstrainedAuthority.MANY_GRANTS);
        verify(first.roots(), chain(newest, List.of("a.example.com")).orElseThrow());
    }

    /** 32 KiB is the default of {@code jdk.tls.maxHandshakeMessageSize}. */
    @ParameterizedTest
    @CsvSource({"rack%d-store-1.internal, 3", "rack%d-store-1.internal, 4", "host.LONG.LONG.LONG%d.com, 60"})
    void theChainsOfManyHostsFitIntoAHandshakeOfJava(String form, int count) throws Exception {
        List<List<String>> hosts = IntStream.rangeClosed(1, count)
                .mapToObj(number -> List.of(form.formatted(number).replace("LONG", "a".repeat(60))))
                .toList();
        ConstrainedAuthority constrained = none.permitting(hosts, random);
        for (List<String> names : List.of(hosts.getFirst(), hosts.getLast())) {
            byte[] pem = chain(constrained, names).orElseThrow();
            int bytes = 0;
            for (X509Certificate one : Pem.decode(pem).certificates()) {
                bytes += one.getEncoded().length;
            }
            assertThat(bytes).isLessThan(31 << 10);
            verify(constrained.roots(), pem);
        }
    }

    @Test
    void javaRefusesAForeignNameWithAGenuineChain() throws Exception {
        ConstrainedAuthority constrained = none.permitting(each("a.example.com"), random);
        ConstrainedAuthority.Grant grant = constrained.grants().getFirst();
        List<X509Certificate> forged = List.of(
                CertificateAuthority.certificateOf(authority.issueShared(List.of("bank.com"), Instant.now())),
                grant.intermediate(),
                grant.guard());
        assertThatThrownBy(() -> verify(constrained.roots(), new Pem(List.of(), List.of(), forged).encode()))
                .hasMessageContaining("name constraints");
    }

    @Test
    void javaRefusesEvenAGenuineCertificateThroughTheBypass() throws Exception {
        ConstrainedAuthority constrained = none.permitting(each("a.example.com"), random);
        ConstrainedAuthority.Grant grant = constrained.grants().getFirst();
        List<X509Certificate> path = List.of(
                CertificateAuthority.certificateOf(authority.issueShared(List.of("a.example.com"), Instant.now())),
                grant.bypass(),
                grant.barrier());
        assertThatThrownBy(() -> verify(constrained.roots(), new Pem(List.of(), List.of(), path).encode()))
                .hasMessageContaining("policy");
    }

    @Test
    void aCertificateOfAnotherAuthorityGetsNoChain() throws Exception {
        byte[] other = new TestAuthority().authority().issueShared(List.of("store-1"), Instant.now());
        assertThat(none.permitting(each("store-1"), random).withChain(other)).isEmpty();
    }
}
