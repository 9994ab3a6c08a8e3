package io.coffer.gateway.core.tls;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x509.KeyPurposeId;

/** A server's certificate as an operator gives it, checked and in one form of PEM. Immutable. */
public final class GivenCertificate {
    private static final String BEGIN = "-----BEGIN ";
    private static final Pattern BLOCK =
            Pattern.compile(BEGIN + "([A-Z0-9 ]+)-----((?:(?!-----).)*+)-----END \\1-----", Pattern.DOTALL);
    private static final Set<String> CHAIN_LABELS =
            Set.of("CERTIFICATE", "X509 CERTIFICATE", "TRUSTED CERTIFICATE", "PKCS7");
    private static final Set<String> SERVER_PURPOSES =
            Set.of(KeyPurposeId.id_kp_serverAuth.getId(), KeyPurposeId.anyExtendedKeyUsage.getId());

    private final String pem;
    private final X509Certificate certificate;

    private record Block(String label, String body) {
        byte[] der() throws IOException {
            try {
                return Base64.getDecoder().decode(body.replaceAll("\\\\[nr]|[\\s\\h]", ""));
            } catch (IllegalArgumentException e) {
                throw new IOException("the text after 'BEGIN " + label + "' is damaged: it is not Base64", e);
            }
        }
    }

    private GivenCertificate(String pem, X509Certificate certificate) {
        this.pem = pem;
        this.certificate = certificate;
    }

    /**
     * Reads PEM with any line ends and indentation, and with any text between its blocks.
     *
     * @param key empty if the text of the chain has it
     * @throws IOException with the cause, if clients would refuse it at this time
     */
    public static GivenCertificate parse(String chain, String key, Instant now) throws IOException {
        List<X509Certificate> certificates = certificates(blocks(chain));
        byte[] secret = key(blocks(key.isBlank() ? chain : key));
        X509Certificate first = certificates.getFirst();
        KeyKinds.requireServable(first);
        requireKeyOfFirst(certificates, secret);
        requireOrder(certificates);
        for (X509Certificate one : certificates) {
            requireValid(one, one.equals(first) ? "the certificate" : "the chain's certificate " + subject(one), now);
        }
        requireServer(first);
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        try {
            for (X509Certificate one : certificates) {
                all.writeBytes(SelfSignedCertificate.pem("CERTIFICATE", one.getEncoded()));
            }
        } catch (CertificateException e) {
            throw new IOException("the certificate is damaged: " + e.getMessage(), e);
        }
        all.writeBytes(secret);
        GivenCertificate given = new GivenCertificate(all.toString(StandardCharsets.US_ASCII), first);
        given.identity().requireUsable();
        return given;
    }

    /** Reads the result of {@link #pem} without checking it again. */
    public static GivenCertificate ofStored(String pem) throws IOException {
        return new GivenCertificate(pem, certificates(blocks(pem)).getFirst());
    }

    private static List<Block> blocks(String text) throws IOException {
        List<Block> blocks = BLOCK.matcher(text)
                .results()
                .map(found -> new Block(found.group(1), found.group(2)))
                .toList();
        if (blocks.size() != text.split(BEGIN, -1).length - 1
                || blocks.size() != text.split("-----END ", -1).length - 1) {
            throw new IOException(
                    "the text is cut off: each BEGIN line needs its END line, with five hyphens on both sides");
        }
        return blocks;
    }

    /** A certificate counts once, because people join cert.pem and fullchain.pem. */
    private static List<X509Certificate> certificates(List<Block> blocks) throws IOException {
        Set<X509Certificate> found = new LinkedHashSet<>();
        for (Block block : blocks) {
            try {
                if (CHAIN_LABELS.contains(block.label)) {
                    CertificateFactory factory = CertificateFactory.getInstance("X.509");
                    InputStream der = new ByteArrayInputStream(block.der());
                    // OpenSSL appends its own data to a trusted certificate.
                    (block.label.startsWith("TRUSTED")
                                    ? List.of(factory.generateCertificate(der))
                                    : factory.generateCertificates(der))
                            .forEach(one -> found.add((X509Certificate) one));
                }
            } catch (CertificateException e) {
                throw new IOException(
                        "certificate " + (found.size() + 1) + " of the chain is damaged: " + e.getMessage(), e);
            }
        }
        if (found.isEmpty()) {
            throw new IOException("there is no certificate, " + instead(blocks));
        }
        return List.copyOf(found);
    }

    private static String instead(List<Block> blocks) {
        return blocks.isEmpty()
                ? "and no line that begins with " + BEGIN.strip()
                : "only a block 'BEGIN " + blocks.getFirst().label + "'";
    }

    /** Returns the key in PKCS #8 and PEM. No message has a part of it. */
    private static byte[] key(List<Block> blocks) throws IOException {
        List<Block> keys = blocks.stream()
                .filter(block -> block.label.endsWith("PRIVATE KEY"))
                .toList();
        if (keys.size() != 1) {
            throw new IOException(
                    keys.isEmpty()
                            ? "there is no private key, " + instead(blocks)
                            : "there are " + keys.size() + " private keys: give only that of the certificate");
        }
        Block key = keys.getFirst();
        if (key.label.startsWith("ENCRYPTED") || key.body.contains("ENCRYPTED")) {
            throw new IOException(
                    "the private key is encrypted: remove its password with 'openssl pkey -in KEY -out plain.key'");
        }
        PrivateKey parsed = KeyMatch.parse(SelfSignedCertificate.pem(key.label, key.der()));
        if (parsed == null) {
            throw new IOException(
                    "the private key is damaged, or is in none of the formats PKCS #8, PKCS #1 and SEC 1");
        }
        if (!parsed.getAlgorithm().matches("RSA|EC|ECDSA")) {
            throw new IOException(
                    "the private key is for " + parsed.getAlgorithm() + ", but clients need RSA or ECDSA");
        }
        return SelfSignedCertificate.pem("PRIVATE KEY", parsed.getEncoded());
    }

    private static void requireKeyOfFirst(List<X509Certificate> chain, byte[] key) throws IOException {
        X509Certificate owner = chain.stream()
                .filter(one -> one.getPublicKey().getAlgorithm().matches("RSA|EC") && KeyMatch.isKeyOf(one, key))
                .findFirst()
                .orElseThrow(() -> new IOException(
                        "the private key does not belong to the certificate " + subject(chain.getFirst())));
        if (!owner.equals(chain.getFirst())) {
            throw new IOException("the chain is in the wrong order: " + subject(owner)
                    + " must come first, and each certificate before its issuer");
        }
    }

    private static void requireOrder(List<X509Certificate> chain) throws IOException {
        for (int at = 1; at < chain.size(); at++) {
            X509Certificate issued = chain.get(at - 1);
            if (!hasSigned(chain.get(at), issued)) {
                String issuer = "'" + issued.getIssuerX500Principal() + "'";
                throw new IOException(
                        chain.stream().skip(at).anyMatch(one -> hasSigned(one, issued))
                                ? "the chain is in the wrong order: " + subject(issued)
                                        + " must be followed by its issuer " + issuer
                                : "the chain is broken: " + subject(chain.get(at)) + " has not signed "
                                        + subject(issued) + ", whose issuer is " + issuer);
            }
        }
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate issued) {
        try {
            issued.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private static void requireValid(X509Certificate one, String name, Instant now) throws IOException {
        if (now.isAfter(one.getNotAfter().toInstant())) {
            throw new IOException(name + " expired on " + one.getNotAfter().toInstant());
        }
        if (now.isBefore(one.getNotBefore().toInstant())) {
            throw new IOException(
                    name + " is not valid before " + one.getNotBefore().toInstant() + ", and the store's time is "
                            + now.truncatedTo(ChronoUnit.SECONDS));
        }
    }

    private static void requireServer(X509Certificate first) throws IOException {
        if (namesOf(first).isEmpty()) {
            throw new IOException("the certificate " + subject(first)
                    + " has no subject alternative name, and clients ignore its common name");
        }
        try {
            List<String> purposes = first.getExtendedKeyUsage();
            if (purposes != null && Collections.disjoint(purposes, SERVER_PURPOSES)) {
                throw new IOException("the certificate is not for servers: its extended key usage lacks serverAuth");
            }
        } catch (CertificateException e) {
            throw new IOException("the certificate is damaged: " + e.getMessage(), e);
        }
    }

    private static String subject(X509Certificate one) {
        String subject = one.getSubjectX500Principal().toString();
        return "'" + (subject.isEmpty() ? String.join(", ", namesOf(one)) : subject) + "'";
    }

    private static List<String> namesOf(X509Certificate one) {
        return Stream.concat(TlsIdentity.names(one).stream(), TlsIdentity.addresses(one).stream())
                .distinct()
                .toList();
    }

    /** Its host names and wildcards in lower case, and then its addresses. */
    public List<String> names() {
        return namesOf(certificate);
    }

    /** Whether it serves all names and addresses of another certificate. */
    public boolean covers(GivenCertificate other) {
        List<String> own = names();
        return other.names().stream()
                .allMatch(name -> own.contains(name) || own.contains(TlsIdentity.wildcardFor(name)));
    }

    public Instant expires() {
        return certificate.getNotAfter().toInstant();
    }

    public String issuer() {
        return certificate.getIssuerX500Principal().toString();
    }

    /** The SHA-256 of the certificate, as OpenSSL and browsers show it. */
    public String fingerprint() {
        try {
            return HexFormat.ofDelimiter(":")
                    .withUpperCase()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(certificate.getEncoded()));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("a certificate that was read can be written", e);
        }
    }

    /** The chain, followed by the private key. */
    public String pem() {
        return pem;
    }

    public TlsIdentity identity() {
        byte[] both = pem.getBytes(StandardCharsets.US_ASCII);
        return new TlsIdentity(both, both);
    }
}
