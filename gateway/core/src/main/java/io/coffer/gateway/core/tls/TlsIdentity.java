package io.coffer.gateway.core.tls;

import io.coffer.common.io.GivenFile;
import io.coffer.common.io.SmallFiles;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.text.SavedText;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.util.ReferenceCountUtil;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A server's certificate chain and private key, in PEM. Immutable. */
public final class TlsIdentity implements TlsSource {
    private static final Logger LOG = LoggerFactory.getLogger(TlsIdentity.class);

    /** Where {@link #loadOrMake} keeps what it made. */
    public static final String CERTIFICATE_FILE = "certificate.pem";

    public static final String KEY_FILE = "key.pem";

    private static final int MAX_PEM_BYTES = 1 << 20;

    /** A type of key store that takes a cluster's chain, which has two paths. The default type refuses every gap in a chain. */
    private static final String ANY_CHAIN = "JKS";

    /** The kinds of alternative names in RFC 5280. */
    private static final int DNS_NAME = 2;

    private static final int IP_ADDRESS = 7;

    /** How a certificate begins in PEM. */
    private static final Pattern BEGINNING = Pattern.compile("-----BEGIN [A-Z0-9 ]*CERTIFICATE-----");

    /** How long before its expiry the server renews its own certificate. Clients that trust only this one need the new one. */
    private static final Duration RENEWED_BEFORE = Duration.ofDays(60);

    private final byte[] certificates;
    private final byte[] key;
    private final List<X509Certificate> clientAuthorities;

    /**
     * @param certificates the server's first
     * @param key PKCS#8, not encrypted
     */
    public TlsIdentity(byte[] certificates, byte[] key) {
        this(certificates, key, List.of());
    }

    private TlsIdentity(byte[] certificates, byte[] key, List<X509Certificate> clientAuthorities) {
        this.certificates = certificates.clone();
        this.key = key.clone();
        this.clientAuthorities = List.copyOf(clientAuthorities);
    }

    /** The same identity for a server that asks clients for a certificate of these authorities, without requiring one. With none, it does not ask. */
    public TlsIdentity askingFor(List<X509Certificate> authorities) {
        return new TlsIdentity(certificates, key, authorities);
    }

    /**
     * The identity in a directory, made and kept there when there is none, or when the one that was made ends soon.
     *
     * @param directory readable by the owner alone, as it holds the key
     * @param hosts names and addresses that a made certificate is for
     */
    public static synchronized TlsIdentity loadOrMake(SmallFiles directory, List<String> hosts, Instant now)
            throws IOException {
        if (directory.exists(CERTIFICATE_FILE) && directory.exists(KEY_FILE)) {
            TlsIdentity known = load(directory, CERTIFICATE_FILE, KEY_FILE);
            X509Certificate certificate = known.certificate();
            if (!SelfSignedCertificate.isOne(certificate)) {
                return known;
            }
            if (!KeyMatch.isKeyOf(certificate, known.key)) {
                // The server ended when it had replaced one of the two.
                LOG.warn("the self-signed certificate does not match its key: generating a new one");
            } else if (known.expires().isAfter(now.plus(RENEWED_BEFORE))) {
                return known;
            } else {
                LOG.warn(
                        "the self-signed certificate expires on {}: generating a new one, which clients that trust"
                                + " only the old one must be given",
                        known.expires());
            }
        }
        return make(directory, hosts, now);
    }

    /**
     * Replaces a result of {@link #loadOrMake} if it was made before a switch of the keys, because an intruder may have its key.
     *
     * @param switched the time of that switch, which may be ahead of this host's clock
     */
    public TlsIdentity madeSince(Instant switched, SmallFiles directory, List<String> hosts) throws IOException {
        synchronized (TlsIdentity.class) {
            // Certificates count whole seconds.
            Instant earliest = switched.truncatedTo(ChronoUnit.SECONDS).plusSeconds(1);
            if (!SelfSignedCertificate.wasMadeBefore(certificate(), earliest)) {
                return this;
            }
            TlsIdentity stored = load(directory, CERTIFICATE_FILE, KEY_FILE);
            if (!stored.equals(this)) {
                return stored;
            }
            LOG.info("generating a new self-signed certificate after the switch, which clients must then trust");
            return make(directory, hosts, earliest);
        }
    }

    private static TlsIdentity make(SmallFiles directory, List<String> hosts, Instant now) throws IOException {
        TlsIdentity made = SelfSignedCertificate.make(hosts, now);
        directory.createDirectories("");
        directory.replace(KEY_FILE, made.key);
        directory.replace(CERTIFICATE_FILE, made.certificates);
        return made;
    }

    /** The identity in the files that two settings name. */
    public static TlsIdentity ofFiles(String certificateFile, String keyFile) throws IOException {
        return new TlsIdentity(GivenFile.pem(certificateFile), GivenFile.pem(keyFile));
    }

    /** The identity in two files of a directory. */
    public static TlsIdentity load(SmallFiles directory, String certificateFile, String keyFile) throws IOException {
        return new TlsIdentity(
                SavedText.toUtf8(directory.readSmall(certificateFile, MAX_PEM_BYTES)),
                SavedText.toUtf8(directory.readSmall(keyFile, MAX_PEM_BYTES)));
    }

    /** Whether the contents of two files are a certificate and its key. A self-made certificate must also match its own signature. */
    public static boolean isIntact(byte[] certificateFile, byte[] keyFile) {
        try {
            TlsIdentity identity = new TlsIdentity(SavedText.toUtf8(certificateFile), SavedText.toUtf8(keyFile));
            identity.requireUsable();
            X509Certificate certificate = identity.certificate();
            if (SelfSignedCertificate.isOne(certificate) || SelfSignedCertificate.resemblesOne(certificate)) {
                certificate.verify(certificate.getPublicKey());
            }
            return true;
        } catch (IOException | GeneralSecurityException | RuntimeException e) {
            LOG.debug("a certificate or its key is damaged", e);
            return false;
        }
    }

    @Override
    public TlsIdentity identity() {
        return this;
    }

    /** Whether the certificate has this name, or a wildcard that stands for it. */
    public boolean isFor(String host) throws IOException {
        List<String> names = names(certificate());
        return names.contains(host) || names.contains(wildcardFor(host));
    }

    /** A wildcard stands for the first label alone. */
    static String wildcardFor(String host) {
        int dot = host.indexOf('.');
        return dot <= 0 ? host : "*" + host.substring(dot);
    }

    /** The host names in a certificate, in lower case. Its subject doesn't count, as it doesn't for browsers. */
    static List<String> names(X509Certificate certificate) {
        return alternativeNames(certificate, DNS_NAME);
    }

    static List<String> addresses(X509Certificate certificate) {
        return alternativeNames(certificate, IP_ADDRESS);
    }

    private static List<String> alternativeNames(X509Certificate certificate, int kind) {
        try {
            Collection<List<?>> all = certificate.getSubjectAlternativeNames();
            return all == null
                    ? List.of()
                    : all.stream()
                            .filter(name -> name.getFirst().equals(kind))
                            .map(name -> name.get(1).toString().toLowerCase(Locale.ROOT))
                            .toList();
        } catch (CertificateParsingException e) {
            return List.of();
        }
    }

    /** Refuses what a server could not show: no certificate, one that was cut off, or another one's key. */
    public void requireUsable() throws IOException {
        requireWhole();
        ReferenceCountUtil.release(serverContext());
    }

    /** TLS libraries take a chain that ends in the middle of a later certificate, which clients then miss. */
    void requireWhole() throws IOException {
        String text = new String(certificates, StandardCharsets.ISO_8859_1);
        if (text.lastIndexOf("-----BEGIN") > text.lastIndexOf("-----END")) {
            throw new IOException("no usable certificate and key: the chain is cut off");
        }
    }

    /** When the server's certificate ends. */
    public Instant expires() throws IOException {
        return certificate().getNotAfter().toInstant();
    }

    /** The key managers with which a client presents this certificate to a server. */
    public KeyManager[] keyManagers() throws IOException {
        return keyManagerFactory().getKeyManagers();
    }

    /** The key in PKCS#8 and PEM, for a library that reads no other form. */
    public String pkcs8() throws IOException {
        return new String(
                SelfSignedCertificate.pem("PRIVATE KEY", privateKey().getEncoded()), StandardCharsets.US_ASCII);
    }

    private PrivateKey privateKey() throws IOException {
        PrivateKey secret = KeyMatch.parse(key);
        if (secret == null || !KeyMatch.isKeyOf(certificate(), key)) {
            throw new IOException(
                    "no usable certificate and key: the key is missing, encrypted or another certificate's");
        }
        return secret;
    }

    /** The source of {@link #keyManagers}, for a library that makes its own context. */
    public KeyManagerFactory keyManagerFactory() throws IOException {
        requireWhole();
        PrivateKey secret = privateKey();
        List<X509Certificate> chain = new ArrayList<>();
        Matcher beginning = BEGINNING.matcher(new String(certificates, StandardCharsets.ISO_8859_1));
        while (beginning.find()) {
            chain.add(certificateAt(beginning.start()));
        }
        try {
            KeyStore store = KeyStore.getInstance(ANY_CHAIN);
            store.load(null, null);
            store.setKeyEntry("client", secret, new char[0], chain.toArray(X509Certificate[]::new));
            KeyManagerFactory factory = KeyManagerFactory.getInstance("SunX509");
            factory.init(store, new char[0]);
            return factory;
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            throw new IOException("no usable certificate and key: " + e.getMessage(), e);
        }
    }

    X509Certificate certificate() throws IOException {
        // The key may stand before it in the same file.
        Matcher beginning = BEGINNING.matcher(new String(certificates, StandardCharsets.ISO_8859_1));
        return certificateAt(beginning.find() ? beginning.start() : 0);
    }

    private X509Certificate certificateAt(int start) throws IOException {
        try {
            return (X509Certificate) CertificateFactory.getInstance("X.509")
                    .generateCertificate(new ByteArrayInputStream(certificates, start, certificates.length - start));
        } catch (CertificateException e) {
            throw new IOException("no usable certificate: " + e.getMessage(), e);
        }
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TlsIdentity that
                && Arrays.equals(certificates, that.certificates)
                && Arrays.equals(key, that.key)
                && clientAuthorities.equals(that.clientAuthorities);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(certificates);
    }

    /** TLS 1.2 and 1.3, by BoringSSL where its native library loads, else by the JDK at about three times the cost per byte. */
    SslContext serverContext() throws IOException {
        SslContext context;
        try {
            SslContextBuilder builder = SslContextBuilder.forServer(
                            new ByteArrayInputStream(certificates), new ByteArrayInputStream(key))
                    .keyStoreType(CertificateAuthority.isShared(certificate()) ? ANY_CHAIN : KeyStore.getDefaultType())
                    .sslProvider(OpenSsl.isAvailable() ? SslProvider.OPENSSL_REFCNT : SslProvider.JDK)
                    .protocols("TLSv1.3", "TLSv1.2");
            if (!clientAuthorities.isEmpty()) {
                builder.clientAuth(ClientAuth.OPTIONAL).trustManager(new AnyClientCertificate(clientAuthorities));
            }
            context = builder.build();
        } catch (IllegalArgumentException | IOException e) {
            String advice = KeyMatch.parse(key) == null
                    ? " The key must be in PEM and have no password: convert it with 'openssl pkey -in KEY -out plain.key'"
                    : "";
            throw new IOException("no usable certificate and key: " + e.getMessage() + advice, e);
        }
        try {
            KeyKinds.requireServable(certificate());
            if (!KeyMatch.isKeyOf(certificate(), key)) {
                throw new IOException("no usable certificate and key: the key is another certificate's");
            }
            return context;
        } catch (IOException e) {
            ReferenceCountUtil.release(context);
            throw e;
        }
    }
}
