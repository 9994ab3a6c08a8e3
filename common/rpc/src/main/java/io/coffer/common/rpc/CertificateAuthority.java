package io.coffer.common.rpc;

import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.bouncycastle.asn1.x500.RDN;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.util.IPAddress;

/**
 * The cluster's own certificate authority. Exactly the holders of its node certificates are nodes of the cluster. Its
 * key is the cluster's most sensitive secret, so the result of {@link #encode} must be sealed before it is stored.
 * Thread-safe.
 */
public final class CertificateAuthority {
    /** How long a node's certificate lasts. */
    public static final Duration NODE_LIFE = Duration.ofDays(365);

    /** How long the authority lasts. */
    public static final Duration AUTHORITY_LIFE = Duration.ofDays(3650);

    /**
     * How long before its issue a certificate becomes valid, and thus how far a node's clock may be behind. A later
     * start would add no security, because a certificate cannot be used before it exists. The value exceeds
     * {@link #NODE_LIFE}, so that {@link NodeIdentity#life} can distinguish it from {@link #ONCE_BACKDATED}.
     */
    static final Duration BACKDATED = Duration.ofDays(366);

    /** The backdating of the earliest certificates. */
    static final Duration ONCE_BACKDATED = Duration.ofDays(1);

    /** The most names and addresses in one certificate, which is far more than a node has. */
    public static final int MAX_HOSTS = 32;

    static final String SIGNATURE = "SHA256withECDSA";

    private static final String CURVE = "secp256r1";
    private static final int SERIAL_BITS = 127;
    private static final Pattern SUBJECT = Pattern.compile("CN=coffer authority ([0-9a-f-]{36})");

    /** A valid host name by RFC 1123, without a wildcard. */
    private static final Pattern HOST = Pattern.compile(
            "(?=.{1,253}$)[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?(\\.[A-Za-z0-9]([A-Za-z0-9-]{0,61}[A-Za-z0-9])?)*");

    private final ClusterId cluster;
    private final PrivateKey key;
    private final X509Certificate certificate;
    private final SecureRandom random;

    private CertificateAuthority(ClusterId cluster, PrivateKey key, X509Certificate certificate, SecureRandom random) {
        this.cluster = cluster;
        this.key = key;
        this.certificate = certificate;
        this.random = random;
    }

    /** Creates a new authority with a new key. */
    public static CertificateAuthority make(ClusterId cluster, Instant now, SecureRandom random) {
        try {
            KeyPair keys = newKeys(random);
            var builder = root(
                    new X500Name("CN=coffer authority " + cluster),
                    keys.getPublic(),
                    Date.from(now.minus(BACKDATED)),
                    Date.from(now.plus(AUTHORITY_LIFE)),
                    new BigInteger(SERIAL_BITS, random));
            X509Certificate made = sign(builder, keys.getPrivate());
            return new CertificateAuthority(cluster, keys.getPrivate(), made, random);
        } catch (GeneralSecurityException | IOException e) {
            throw new IllegalStateException("can't make a certificate authority", e);
        }
    }

    private static JcaX509v3CertificateBuilder root(
            X500Name subject, PublicKey key, Date from, Date until, BigInteger serial)
            throws GeneralSecurityException, IOException {
        var builder = new JcaX509v3CertificateBuilder(subject, serial, from, until, subject, key);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        builder.addExtension(
                Extension.subjectKeyIdentifier, false, new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key));
        return builder;
    }

    /** Decodes the output of {@link #encode}. */
    public static CertificateAuthority decode(byte[] pem, SecureRandom random) throws IOException {
        Pem parts = Pem.decode(pem);
        if (parts.keys().size() != 1
                || !parts.requests().isEmpty()
                || parts.certificates().size() != 1) {
            throw new IOException("an authority has one key and one certificate");
        }
        X509Certificate certificate = parts.certificates().getFirst();
        Matcher subject = SUBJECT.matcher(certificate.getSubjectX500Principal().getName());
        if (!subject.matches()) {
            throw new IOException("not an authority's certificate");
        }
        return new CertificateAuthority(
                ClusterId.parse(subject.group(1)), parts.keys().getFirst(), certificate, random);
    }

    /** Key and certificate as PEM: to be sealed before it is stored or sent anywhere. */
    public byte[] encode() {
        try {
            return new Pem(key, List.of(certificate)).encode();
        } catch (IOException e) {
            throw new IllegalStateException("what was decoded can be encoded", e);
        }
    }

    /** Loads the authority from a file; empty if the file is missing. */
    public static Optional<CertificateAuthority> load(FileSystem directory, String file, SecureRandom random)
            throws IOException {
        return directory.exists(file)
                ? Optional.of(decode(directory.readSmall(file, Pem.MAX_BYTES), random))
                : Optional.empty();
    }

    public ClusterId cluster() {
        return cluster;
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /** A new key pair of the kind that {@link #issue} takes. */
    public static KeyPair newKeys(SecureRandom random) {
        try {
            KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
            generator.initialize(new ECGenParameterSpec(CURVE), random);
            return generator.generateKeyPair();
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has P-256", e);
        }
    }

    /**
     * Issues a certificate for a node.
     *
     * @param owner a key that the node is known to have, such as that of its signed {@link CertificateRequest}
     * @param hosts names and addresses at which others reach the node
     * @throws CertificateException if a host is neither a name nor an address
     */
    public X509Certificate issue(PublicKey owner, PeerIdentity node, List<String> hosts, Instant now, Duration life)
            throws CertificateException {
        return sign(owner, node, hosts, now.minus(BACKDATED), now.plus(life));
    }

    /**
     * Issues a replacement for a node's certificate, whose validity begins no later than that of the old certificate. A
     * node that decides alone that its certificate has expired may have a clock that is years ahead, and the other
     * nodes must still trust it.
     */
    X509Certificate reissue(PublicKey owner, NodeIdentity old, List<String> hosts, Instant now, Duration life)
            throws CertificateException {
        Instant before = old.certificate().getNotBefore().toInstant();
        Instant usual = now.minus(BACKDATED);
        return sign(owner, old.self(), hosts, before.isBefore(usual) ? before : usual, now.plus(life));
    }

    private X509Certificate sign(PublicKey owner, PeerIdentity node, List<String> hosts, Instant from, Instant until)
            throws CertificateException {
        if (!node.cluster().equals(cluster)) {
            throw new CertificateException("a node of another cluster");
        }
        try {
            var builder = leaf(
                    owner, new X500Name("CN=" + node.roleName() + " " + node.node()), names(node, hosts), from, until);
            builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(new KeyPurposeId[] {
                KeyPurposeId.id_kp_serverAuth, KeyPurposeId.id_kp_clientAuth
            }));
            return sign(builder, key);
        } catch (GeneralSecurityException | IOException e) {
            throw e instanceof CertificateException known
                    ? known
                    : new CertificateException("can't issue a certificate", e);
        }
    }

    /**
     * Makes a key and a certificate for servers, which lasts as long as this authority. It names no node, so the cluster does not admit its holder. Its subject is
     * empty, as a {@link ConstrainedAuthority} requires.
     *
     * @param hosts valid names, wildcards and addresses
     * @return both in PEM, to be sealed before they are stored
     */
    public byte[] issueShared(List<String> hosts, Instant now) throws GeneralSecurityException, IOException {
        return issueShared(hosts, now, AUTHORITY_LIFE.multipliedBy(2));
    }

    /** Issues a shared certificate that expires after {@code life}, or with this authority if that is earlier. */
    public byte[] issueShared(List<String> hosts, Instant now, Duration life)
            throws GeneralSecurityException, IOException {
        Instant end = Collections.min(
                List.of(now.plus(life), certificate.getNotAfter().toInstant()));
        KeyPair keys = newKeys(random);
        GeneralNames names =
                new GeneralNames(hosts.stream().map(PermittedNames::name).toArray(GeneralName[]::new));
        var builder = leaf(keys.getPublic(), new X500Name(new RDN[0]), names, now.minus(BACKDATED), end);
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        return new Pem(keys.getPrivate(), List.of(sign(builder, key))).encode();
    }

    /** Whether a certificate comes from {@link #issueShared} of a cluster's authority. Release 0.5.0 gave those a subject. */
    public static boolean isShared(X509Certificate issued) {
        return List.of("", "CN=shared address")
                        .contains(issued.getSubjectX500Principal().getName())
                && SUBJECT.matcher(issued.getIssuerX500Principal().getName()).matches();
    }

    /** Whether clients may pin a certificate, because it is a shared one that is not renewed every year. */
    public static boolean isLasting(X509Certificate issued) {
        return isShared(issued)
                && Duration.between(
                                        issued.getNotBefore().toInstant(),
                                        issued.getNotAfter().toInstant())
                                .compareTo(BACKDATED.plus(NODE_LIFE))
                        > 0;
    }

    /** The certificate in a result of {@link #issueShared}. */
    public static X509Certificate certificateOf(byte[] shared) throws IOException {
        return Pem.decode(shared).certificates().getFirst();
    }

    /**
     * Whether an authority has signed a certificate. The issuer's name is not enough, because all authorities of a
     * cluster have the same name.
     */
    public static boolean isSigned(X509Certificate issued, X509Certificate authority) {
        try {
            issued.verify(authority.getPublicKey());
            return true;
        } catch (GeneralSecurityException e) {
            return false;
        }
    }

    /** The hosts in a result of {@link #issueShared}. */
    public static List<String> hostsOf(byte[] shared) throws CertificateException, IOException {
        return certificateOf(shared).getSubjectAlternativeNames().stream()
                .map(name -> String.valueOf(name.get(1)))
                .toList();
    }

    private JcaX509v3CertificateBuilder leaf(
            PublicKey owner, X500Name subject, GeneralNames names, Instant from, Instant until)
            throws GeneralSecurityException, IOException {
        var builder = new JcaX509v3CertificateBuilder(
                certificate, new BigInteger(SERIAL_BITS, random), Date.from(from), Date.from(until), subject, owner);
        builder.addExtension(Extension.subjectAlternativeName, subject.getRDNs().length == 0, names);
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(false));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.digitalSignature));
        // The extension names only the key, so that an intermediate certificate with that key can stand for the
        // authority.
        builder.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                new JcaX509ExtensionUtils().createAuthorityKeyIdentifier(certificate.getPublicKey()));
        return builder;
    }

    private static GeneralNames names(PeerIdentity node, List<String> hosts) throws CertificateException {
        if (hosts.size() > MAX_HOSTS) {
            throw new CertificateException("more than " + MAX_HOSTS + " hosts");
        }
        List<GeneralName> names = new ArrayList<>();
        names.add(new GeneralName(GeneralName.uniformResourceIdentifier, node.uri()));
        for (String host : hosts) {
            if (IPAddress.isValid(host)) {
                names.add(new GeneralName(GeneralName.iPAddress, host));
            } else if (HOST.matcher(host).matches()) {
                names.add(new GeneralName(GeneralName.dNSName, host));
            } else {
                throw new CertificateException("not a host: '" + host + "'");
            }
        }
        return new GeneralNames(names.toArray(GeneralName[]::new));
    }

    static X509Certificate sign(JcaX509v3CertificateBuilder builder, PrivateKey key)
            throws CertificateException, IOException {
        try {
            return Pem.certificate(builder.build(new JcaContentSignerBuilder(SIGNATURE).build(key))
                    .getEncoded());
        } catch (OperatorCreationException e) {
            throw new CertificateException("can't sign", e);
        }
    }
}
