package io.coffer.metaserver.join;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.TimedCalls;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.ConstrainedAuthority;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.seal.Sealer;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.common.trust.ClientTrust;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ClientCertificateIssuerTest {
    private static final SharedAddresses NAMED = SharedAddresses.NONE.named("s3.example.test");
    private static final String OF_NAME = ValueNames.SHARED_HOST_CERTIFICATE + "s3.example.test";
    private static final String OF_HOST = ValueNames.GATEWAY_CERTIFICATE + "a.example.test";

    private final SecureRandom random = new SecureRandom();
    private final LiveClusterKey key = new LiveClusterKey(ClusterKey.make(random));
    private final CertificateAuthority first = authority(Instant.now());

    @AutoClose
    private final MemoryMetadata metadata = new MemoryMetadata(WallClock.SYSTEM);

    private final TimedCalls<MetadataUnavailableException> calls =
            TimedCalls.of(metadata, WallClock.SYSTEM, random, Duration.ofMinutes(1));
    private final AuthorityDocument document = new AuthorityDocument(metadata, key, WallClock.SYSTEM, random);
    private ClusterMap map = ClusterMap.EMPTY;
    private final ClientCertificateIssuer issuer =
            new ClientCertificateIssuer(metadata, () -> map, key, WallClock.SYSTEM, random);

    private CertificateAuthority authority(Instant made) {
        return CertificateAuthority.make(new ClusterId(new UUID(1, 1)), made, random);
    }

    private void join(Node.Role role, String address) {
        map = map.with(new Node(
                new NodeId(UUID.randomUUID()), role, "n" + map.nodes().size(), "", address, "", Node.State.UP, false));
    }

    private void issue(SharedAddresses shared) throws Exception {
        metadata.given().document(ValueNames.SHARED_ADDRESSES, shared.encode());
        issuer.issue();
    }

    private void found(CertificateAuthority authority) throws Exception {
        document.store(authority, Duration.ofMinutes(1));
        metadata.upgraded();
        join(Node.Role.GATEWAY, "a.example.test:9000");
        issue(NAMED);
    }

    /** Does the work of a renewal, up to the replacement of the authority. */
    private CertificateAuthority renew() throws Exception {
        CertificateAuthority next = authority(Instant.now());
        key.set(key.get().with(ClusterKey.make(random)));
        document.replace(next, key.sealer(random).newestOnly());
        document.replace(next, key.sealer(random).newestOnly());
        key.set(key.get().sealingWithNewest());
        return next;
    }

    private static String text(CertificateAuthority authority) {
        return new String(authority.encode(), StandardCharsets.US_ASCII);
    }

    private void askForSwitch() throws Exception {
        ClientTrust.stored(calls).update(trust -> trust.switching(key.get(), 1));
    }

    private ClientTrust trust() throws Exception {
        return ClientTrust.stored(calls).read().value();
    }

    private ByteBuffer value(String name) throws Exception {
        return NamedValue.ofBytes(calls, name).read().value();
    }

    private byte[] issued(String name) throws Exception {
        return key.sealer(random).open(name, value(name));
    }

    private X509Certificate certificate(String name) throws Exception {
        assertThat(trust().withChain(issued(name))).isPresent();
        return CertificateAuthority.certificateOf(issued(name));
    }

    private List<X509Certificate> authorities() throws Exception {
        return trust().authorities().stream()
                .map(ConstrainedAuthority::certificate)
                .toList();
    }

    @Test
    @Tag(Suite.CI)
    void aHostThatFindsNoRoomHoldsUpNoRenewalAndGetsItsRootWithTheSwitch() throws Exception {
        found(first);
        String last;
        do {
            last = "rack%d-store-1.internal".formatted(map.nodes().size());
            join(Node.Role.GATEWAY, last + ":9000");
            issuer.issue();
        } while (trust().withChain(issued(ValueNames.GATEWAY_CERTIFICATE + last))
                .isPresent());
        assertThat(map.nodes()).hasSizeGreaterThan(35);
        assertThatThrownBy(issuer::issueForAll).hasMessageContaining("renew the secrets");

        renew();
        issuer.issue();
        certificate(OF_HOST);
        assertThat(trust().authorities().getLast().roots()).isNotEmpty();

        askForSwitch();
        issuer.issue();
        issuer.issueForAll();
        certificate(ValueNames.GATEWAY_CERTIFICATE + last);
    }

    @Test
    void aNewHostChangesNoOtherCertificateAndNeedsARootOnlyOutsideTheDomain() throws Exception {
        found(first);
        X509Certificate pinned = certificate(OF_NAME);
        String roots = trust().roots();

        join(Node.Role.GATEWAY, "b.example.test:9000");
        join(Node.Role.DATASERVER, "disks.elsewhere.test:9100");
        issue(NAMED);
        assertThat(trust().roots()).isEqualTo(roots);
        certificate(ValueNames.GATEWAY_CERTIFICATE + "b.example.test");

        join(Node.Role.GATEWAY, "[2001:db8::2]:9000");
        issue(NAMED.with("192.0.2.100", Optional.empty(), 0));
        X509Certificate ofAddress = certificate(ValueNames.GATEWAY_CERTIFICATE + "2001:db8::2");
        issuer.issue();
        assertThat(trust().roots()).isNotEqualTo(roots);
        assertThat(certificate(ValueNames.GATEWAY_CERTIFICATE + "2001:db8::2")).isEqualTo(ofAddress);
        assertThat(certificate(OF_NAME)).isEqualTo(pinned);
        assertThat(CertificateAuthority.hostsOf(issued(OF_NAME)))
                .containsExactly("s3.example.test", "*.s3.example.test");
        assertThat(CertificateAuthority.hostsOf(issued(ValueNames.SHARED_HOST_CERTIFICATE + "192.0.2.100")))
                .containsExactly("192.0.2.100");
    }

    @Test
    void theCombinedCertificateServesUntilTheSwitch() throws Exception {
        document.store(first, Duration.ofMinutes(1));
        join(Node.Role.GATEWAY, "a.example.test:9000");
        issue(NAMED);
        issue(NAMED.with("192.0.2.100", Optional.empty(), 0));
        issue(NAMED);
        assertThat(metadata.document(ValueNames.SHARED_CERTIFICATE)
                        .orElseThrow()
                        .revision())
                .isEqualTo(2);
        assertThat(StandardCharsets.ISO_8859_1
                        .decode(value(ValueNames.SHARED_CERTIFICATE))
                        .toString())
                .doesNotContain("PRIVATE KEY");
        assertThat(metadata.document(ValueNames.CLIENT_TRUST)).isEmpty();
        assertThat(metadata.document(OF_HOST)).isEmpty();

        metadata.upgraded();
        issue(NAMED);
        certificate(OF_NAME).verify(first.certificate().getPublicKey());
        String plain = ConstrainedAuthority.pem(List.of(first.certificate()));
        assertThat(metadata.document(ValueNames.SHARED_CERTIFICATE)
                        .orElseThrow()
                        .revision())
                .isEqualTo(2);
        assertThat(trust().roots()).endsWith(plain).isNotEqualTo(plain);

        askForSwitch();
        issuer.issue();
        assertThat(value(ValueNames.SHARED_CERTIFICATE).remaining()).isZero();
        assertThat(trust().roots()).doesNotContain(plain).isNotEmpty();
        assertThat(trust().hasFormerCertificates() || trust().switchWanted()).isFalse();
    }

    @Test
    void theCertificateOfAHostIsRenewedEveryYearAndASharedOneLasts() throws Exception {
        found(first);
        X509Certificate pinned = certificate(OF_NAME);
        X509Certificate ofHost = certificate(OF_HOST);
        assertThat(CertificateAuthority.isLasting(pinned)).isTrue();
        assertThat(CertificateAuthority.isLasting(ofHost)).isFalse();

        WallClock later =
                () -> System.currentTimeMillis() + Duration.ofDays(250).toMillis();
        new ClientCertificateIssuer(metadata, () -> map, key, later, random).issue();

        assertThat(certificate(OF_NAME)).isEqualTo(pinned);
        assertThat(certificate(OF_HOST).getNotAfter()).isAfter(ofHost.getNotAfter());
    }

    @Test
    void theFirstAuthoritySignsThroughTwoRenewalsUntilTheSwitch() throws Exception {
        found(first);
        List<X509Certificate> before = List.of(certificate(OF_NAME), certificate(OF_HOST));
        String roots = trust().roots();

        renew();
        issuer.issue();
        askForSwitch();
        CertificateAuthority last = renew();
        join(Node.Role.GATEWAY, "b.example.test:9000");
        issuer.issue();
        assertThat(List.of(certificate(OF_NAME), certificate(OF_HOST))).isEqualTo(before);
        certificate(ValueNames.GATEWAY_CERTIFICATE + "b.example.test")
                .verify(first.certificate().getPublicKey());
        assertThat(authorities()).containsExactly(first.certificate(), last.certificate());
        assertThat(trust().roots()).startsWith(roots);
        String newRoot = trust().roots().substring(roots.length());

        askForSwitch();
        issuer.issue();
        certificate(OF_NAME).verify(last.certificate().getPublicKey());
        assertThat(certificate(OF_HOST).getPublicKey())
                .isNotEqualTo(before.getLast().getPublicKey());
        assertThat(value(ValueNames.FORMER_AUTHORITY).remaining()).isZero();
        assertThat(trust().roots()).isEqualTo(newRoot).isNotEmpty();
        assertThat(trust().awaitsSwitch(key.get()) || trust().switchWanted()).isFalse();
    }

    @Test
    void aSwitchWaitsForARunningRenewal() throws Exception {
        found(first);
        CertificateAuthority next = renew();
        askForSwitch();
        Renewal.stored(calls)
                .update(_ -> Optional.of(new Renewal(
                        UUID.randomUUID(),
                        Renewal.Scope.CLUSTER,
                        new NodeId(UUID.randomUUID()),
                        "",
                        List.of(),
                        RenewalStep.RESEAL,
                        "",
                        0,
                        0,
                        0)));
        issuer.issue();
        assertThat(authorities()).containsExactly(first.certificate(), next.certificate());
    }

    @Test
    void theLeaderSwitchesByItselfShortlyBeforeTheFormerAuthorityExpires() throws Exception {
        found(authority(Instant.now().minus(CertificateAuthority.AUTHORITY_LIFE).plus(Duration.ofDays(29))));
        CertificateAuthority next = renew();
        issuer.issue();
        assertThat(authorities()).containsExactly(next.certificate());
        certificate(OF_HOST).verify(next.certificate().getPublicKey());
    }

    @Test
    void aRootThatWasStoredForTheNextAuthorityBeforehandIsDropped() throws Exception {
        found(first);
        CertificateAuthority next = authority(Instant.now());
        ConstrainedAuthority planted = new ConstrainedAuthority(next.certificate(), List.of())
                .permitting(List.of(List.of("a.example.test")), random);
        ClientTrust.stored(calls)
                .update(trust -> trust.with(List.of(trust.authorities().getFirst(), planted)));

        document.replace(next, key.sealer(random));
        issuer.issue();
        assertThat(trust().roots()).doesNotContain(ConstrainedAuthority.pem(planted.roots()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"authority", "former-authority"})
    void theNextCertificateWithAnotherKeyDoesNotOutlastTheRenewal(String name) throws Exception {
        found(first);
        CertificateAuthority next = authority(Instant.now());
        ConstrainedAuthority planted = new ConstrainedAuthority(next.certificate(), List.of())
                .permitting(List.of(List.of("a.example.test")), random);
        ClientTrust.stored(calls)
                .update(trust -> trust.with(List.of(trust.authorities().getFirst(), planted)));
        byte[] forged = (text(authority(Instant.now())).replaceAll("(?s)-+BEGIN CERTIFICATE.*END CERTIFICATE-+\\s*", "")
                        + ConstrainedAuthority.pem(List.of(next.certificate())))
                .getBytes(StandardCharsets.US_ASCII);
        NamedValue.ofBytes(calls, name).update(_ -> key.sealer(random).seal(AuthorityDocument.SEALED_OF, forged));

        key.set(key.get().with(ClusterKey.make(random)));
        document.replace(next, key.sealer(random).newestOnly());
        askForSwitch();
        issuer.issue();

        assertThat(trust().roots()).doesNotContain(ConstrainedAuthority.pem(planted.roots()));
        certificate(OF_HOST).verify(next.certificate().getPublicKey());
    }

    @Test
    void afterResealingTheFormerClusterKeyOpensNothing() throws Exception {
        found(first);
        X509Certificate before = certificate(OF_HOST);
        key.set(key.get().with(ClusterKey.make(random)).sealingWithNewest());
        document.replace(authority(Instant.now()), key.get().first().sealer(random));

        issuer.reseal();
        Sealer newest = key.get().newest().sealer(random);
        assertThat(CertificateAuthority.certificateOf(newest.open(OF_HOST, value(OF_HOST))))
                .isEqualTo(before);
        assertThat(newest.open(OF_NAME, value(OF_NAME))).isNotEmpty();
        assertThat(newest.open(AuthorityDocument.SEALED_OF, value(ValueNames.AUTHORITY)))
                .isNotEmpty();
        assertThat(newest.open(AuthorityDocument.SEALED_OF, value(ValueNames.FORMER_AUTHORITY)))
                .isEqualTo(first.encode());
    }
}
