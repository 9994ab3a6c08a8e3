package io.coffer.gateway.core.tls;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.math.BigInteger;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.ECGenParameterSpec;
import java.time.Instant;
import java.util.Date;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class KeyKindsTest {
    private static KeyPair keys(String algorithm, String curve) throws Exception {
        if (curve.isEmpty()) {
            return KeyPairGenerator.getInstance(algorithm).generateKeyPair();
        }
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm, new BouncyCastleProvider());
        generator.initialize(new ECGenParameterSpec(curve));
        return generator.generateKeyPair();
    }

    private static TlsIdentity identity(String algorithm, String curve) throws Exception {
        KeyPair keys = keys(algorithm, curve);
        X500Name name = new X500Name("CN=s3.example.test");
        Date time = Date.from(Instant.EPOCH);
        byte[] certificate = new JcaX509v3CertificateBuilder(name, BigInteger.ONE, time, time, name, keys.getPublic())
                .build(new JcaContentSignerBuilder("SHA256withECDSA")
                        .build(keys("EC", "").getPrivate()))
                .getEncoded();
        return new TlsIdentity(
                SelfSignedCertificate.pem("CERTIFICATE", certificate),
                SelfSignedCertificate.pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
    }

    @ParameterizedTest
    @CsvSource({"RSA,''", "EC,P-256", "EC,P-384", "EC,P-521"})
    void theUsualKindsAreServed(String algorithm, String curve) throws Exception {
        assertThatCode(identity(algorithm, curve)::requireUsable).doesNotThrowAnyException();
    }

    @ParameterizedTest
    @CsvSource({
        "RSASSA-PSS,'',RSASSA-PSS",
        "EC,brainpoolP256r1,the curve brainpoolP256r1",
        "EC,secp256k1,the curve secp256k1"
    })
    void aKindWithWhichEveryHandshakeWouldFailIsNamed(String algorithm, String curve, String named) throws Exception {
        assertThatThrownBy(identity(algorithm, curve)::requireUsable)
                .hasMessageContaining("is for " + named + ", but clients need RSA");
    }
}
