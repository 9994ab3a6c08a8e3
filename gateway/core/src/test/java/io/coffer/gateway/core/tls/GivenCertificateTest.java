package io.coffer.gateway.core.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.gateway.core.tls.CertificateSelector.Loaded;
import io.netty.util.ReferenceCountUtil;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.junit.jupiter.api.Test;

final class GivenCertificateTest {
    private static final Instant BEGINS = Instant.parse("2027-01-01T00:00:00Z");
    private static final Instant NOW = BEGINS.plusSeconds(60);
    private static final TestIssuer ROOT = TestIssuer.root("Root", BEGINS);
    private static final TestIssuer MIDDLE = ROOT.issue("Middle", "EC", BEGINS);
    private static final TestIssuer SERVER =
            MIDDLE.issue("s3", "RSA", BEGINS, "S3.example.com", "*.s3.example.com", "192.0.2.1");
    private static final String CHAIN = SERVER.pem() + MIDDLE.pem();

    private static void refused(String chain, String key, String cause) {
        assertThatThrownBy(() -> GivenCertificate.parse(chain, key, NOW))
                .isInstanceOf(IOException.class)
                .hasMessageContaining(cause);
    }

    @Test
    void allUsualFormsGiveTheSameCertificate() throws Exception {
        String pkcs1 = TestIssuer.pem(
                "RSA PRIVATE KEY",
                PrivateKeyInfo.getInstance(SERVER.keys().getPrivate().getEncoded())
                        .getPrivateKey()
                        .getOctets());
        List<String> forms = List.of(
                CHAIN + SERVER.key(),
                pkcs1 + CHAIN,
                (CHAIN + pkcs1).replace("\n", "\r\n"),
                (CHAIN + pkcs1).replace("\n", " \n    "),
                (CHAIN + pkcs1).replace("\n", "\\n"),
                SERVER.pem().strip() + MIDDLE.pem().strip() + pkcs1,
                SERVER.pem() + CHAIN + pkcs1,
                "Bag Attributes\n    friendlyName: Büro\n" + SERVER.pem() + "subject=CN = Middle\n" + MIDDLE.pem()
                        + pkcs1);

        for (String form : forms) {
            assertThat(GivenCertificate.parse(form, "", NOW).pem().lines())
                    .containsExactlyElementsOf((CHAIN + SERVER.key()).lines().toList());
        }
        assertThat(GivenCertificate.parse(CHAIN + ROOT.pem(), pkcs1, NOW).names())
                .containsExactly("s3.example.com", "*.s3.example.com", "192.0.2.1");
    }

    @Test
    void aRefusalOfTheKeyNamesItsCause() {
        refused(CHAIN, ROOT.key(), "the private key does not belong to the certificate 'CN=s3'");
        refused(CHAIN, "", "there is no private key");
        refused(SERVER.key(), CHAIN, "there is no certificate, only a block 'BEGIN PRIVATE KEY'");
        refused(CHAIN, SERVER.key() + ROOT.key(), "there are 2 private keys");
        refused(CHAIN, SERVER.key().replace("PRIVATE", "ENCRYPTED PRIVATE"), "the private key is encrypted");
        refused(
                CHAIN,
                "-----BEGIN RSA PRIVATE KEY-----\nProc-Type: 4,ENCRYPTED\nDEK-Info: AES-128-CBC,00\n\nAAAA\n-----END RSA PRIVATE KEY-----",
                "the private key is encrypted");
        refused(CHAIN, TestIssuer.pem("PRIVATE KEY", new byte[] {0x30, 0}), "the private key is damaged");
    }

    @Test
    void aRefusalOfTheChainNamesItsCause() {
        refused(MIDDLE.pem() + SERVER.pem(), SERVER.key(), "wrong order: 'CN=s3' must come first");
        refused(
                SERVER.pem() + ROOT.pem() + MIDDLE.pem(),
                SERVER.key(),
                "wrong order: 'CN=s3' must be followed by its issuer 'CN=Middle'");
        refused(SERVER.pem() + ROOT.pem(), SERVER.key(), "'CN=Root' has not signed 'CN=s3'");
        refused(CHAIN.substring(0, CHAIN.length() - 50), SERVER.key(), "cut off");
        refused(MIDDLE.pem(), MIDDLE.key(), "no subject alternative name");
    }

    @Test
    void aRefusalForTheTimeNamesTheDate() {
        TestIssuer old = ROOT.issue("old", "EC", BEGINS.minus(TestIssuer.LIFE), "a.test");
        TestIssuer early = ROOT.issue("early", "EC", BEGINS.plusSeconds(120), "a.test");
        TestIssuer belowOld = old.issue("below", "EC", BEGINS, "a.test");

        refused(old.pem(), old.key(), "the certificate expired on 2027-01-01T00:00:00Z");
        refused(early.pem(), early.key(), "the certificate is not valid before 2027-01-01T00:02:00Z");
        refused(belowOld.pem() + old.pem(), belowOld.key(), "the chain's certificate 'CN=old' expired");
    }

    @Test
    void anInstalledCertificateServesItsNamesWhileItIsValid() throws Exception {
        Loaded own = Loaded.of(
                TestCertificate.of(NOW, "s3.example.com", "other.test").identity(), null);
        Loaded ofDomain =
                Loaded.of(TestCertificate.of(NOW, "www.s3.example.com").identity(), "www.s3.example.com");
        Loaded installed =
                Loaded.of(GivenCertificate.parse(CHAIN, SERVER.key(), NOW).identity(), null);
        Map<String, Loaded> others = Map.of(HostCertificate.INSTALLED + "s3", installed, "domain", ofDomain);
        CertificateSelector now = new CertificateSelector(own, others, NOW);
        CertificateSelector expired = new CertificateSelector(own, others, NOW.plus(TestIssuer.LIFE));

        assertThat(now.of("S3.example.com.", "")).isSameAs(installed);
        assertThat(now.of("photos.s3.example.com", "")).isSameAs(installed);
        assertThat(now.of(null, "192.0.2.1")).isSameAs(installed);
        assertThat(now.of(null, "192.0.2.2")).isSameAs(own);
        assertThat(now.of("other.test", "192.0.2.1")).isSameAs(own);
        assertThat(now.of("www.s3.example.com", "")).isSameAs(ofDomain);
        assertThat(now.withoutInstalled("s3.example.com", "")).isSameAs(own);
        assertThat(expired.of("s3.example.com", "")).isSameAs(own);
        assertThat(expired.of("photos.s3.example.com", "")).isSameAs(installed);
        now.contexts().forEach(ReferenceCountUtil::release);
    }
}
