package io.coffer.it.identity;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.Date;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.jspecify.annotations.Nullable;

/** A certificate authority for one test. All of them have the same name, so that clients offer the certificates of one to servers that ask for another. */
public final class TestAuthority {
    private static final X500Name NAME = new X500Name("CN=Test authority");

    private final KeyPair keys = newKeys("EC", 256);
    private final X509Certificate certificate = sign(begin(NAME, keys, Duration.ofDays(1))
            .addExtension(Extension.basicConstraints, true, new BasicConstraints(true)));

    /** A certificate with its key. */
    public record Issued(X509Certificate certificate, KeyPair keys) {
        /** Writes both into one PEM file. */
        public Path write(Path file) throws IOException, GeneralSecurityException {
            return Files.writeString(
                    file,
                    pem("CERTIFICATE", certificate.getEncoded())
                            + pem("PRIVATE KEY", keys.getPrivate().getEncoded()));
        }
    }

    public TestAuthority() throws Exception {}

    Path write(Path file) throws IOException, GeneralSecurityException {
        return Files.writeString(file, pem("CERTIFICATE", certificate.getEncoded()));
    }

    /** Its key is one of RSA, because GnuTLS cannot read elliptic keys as the JDK writes them. */
    public Issued server(String address) throws Exception {
        KeyPair own = newKeys("RSA", 2048);
        GeneralNames names = new GeneralNames(new GeneralName(GeneralName.iPAddress, address));
        return new Issued(
                sign(begin(new X500Name("CN=server"), own, Duration.ofDays(1))
                        .addExtension(Extension.subjectAlternativeName, false, names)),
                own);
    }

    /** @param left the remaining lifetime; negative for an expired certificate */
    Issued client(String subject, KeyPurposeId purpose, Duration left) throws Exception {
        KeyPair own = newKeys("EC", 256);
        return new Issued(
                sign(begin(new X500Name(subject), own, left)
                        .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(purpose))),
                own);
    }

    /** TLS for a client that trusts this authority, and shows a certificate if it is given one. */
    public SSLContext context(@Nullable Issued shown) throws Exception {
        KeyManager[] own = null;
        if (shown != null) {
            KeyStore store = emptyStore();
            store.setKeyEntry(
                    "own", shown.keys().getPrivate(), new char[0], new X509Certificate[] {shown.certificate()});
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, new char[0]);
            own = factory.getKeyManagers();
        }
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(own, trust(), null);
        return context;
    }

    TrustManager[] trust() throws Exception {
        KeyStore store = emptyStore();
        store.setCertificateEntry("authority", certificate);
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }

    private static KeyStore emptyStore() throws Exception {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        return store;
    }

    private static X509v3CertificateBuilder begin(X500Name subject, KeyPair own, Duration left) {
        Instant now = Instant.now();
        return new JcaX509v3CertificateBuilder(
                NAME,
                new BigInteger(64, new SecureRandom()),
                Date.from(now.minus(Duration.ofDays(1))),
                Date.from(now.plus(left)),
                subject,
                own.getPublic());
    }

    private X509Certificate sign(X509v3CertificateBuilder builder) throws Exception {
        return new JcaX509CertificateConverter()
                .getCertificate(builder.build(new JcaContentSignerBuilder("SHA256withECDSA").build(keys.getPrivate())));
    }

    private static KeyPair newKeys(String algorithm, int bits) throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        generator.initialize(bits);
        return generator.generateKeyPair();
    }

    static String pem(String label, byte[] bytes) {
        return "-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes) + "\n-----END " + label
                + "-----\n";
    }
}
