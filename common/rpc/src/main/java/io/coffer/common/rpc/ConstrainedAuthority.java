package io.coffer.common.rpc;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.asn1.ASN1OctetString;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PolicyConstraints;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;

/**
 * The certificates through which clients trust an authority only for the cluster's hosts. A root signs a guard, which signs an intermediate
 * certificate with name constraints for the authority's key. Only the authority's key is ever stored, so nobody can widen the constraints.
 * Java ignores the constraints of a root itself.
 *
 * <p>rustls refuses every constraint on subjects, and needs none, because it never reads a common name. So the root also signs a barrier, which signs a
 * bypass: a second intermediate that constrains only the hosts. The barrier is invalid for OpenSSL and Java, which would accept a wildcard in a common name.
 *
 * <p>Further hosts get another grant, whose root also signs the key of the previous root. So the newest root verifies everything, and an older one keeps
 * verifying the hosts of its time.
 *
 * @param certificate the authority's own
 * @param grants the oldest first
 */
public record ConstrainedAuthority(X509Certificate certificate, List<Grant> grants) {
    /**
     * The most roots in one line of successors; the next root begins another line. Java searches paths of at most five intermediates with distinct subjects,
     * and rustls of six in all.
     */
    static final int MAX_LINE = 5;

    /** From this number of grants on, the lines that no host uses are dropped. */
    static final int MANY_GRANTS = 30;

    /** The largest name constraints of a grant. A chain has them three times, and Java refuses a chain of more than 32 KiB. */
    private static final int MAX_CONSTRAINT_BYTES = 8 << 10;

    /** The mail address stops OpenSSL, because the root does not permit it. rustls does not look into subjects. */
    private static final X500Name BARRIER = new X500Name("CN=coffer barrier,E=nobody@barrier.example");

    private static final int SERIAL_BITS = 127;

    public ConstrainedAuthority {
        grants = List.copyOf(grants);
    }

    /**
     * @param guard the issuer of the intermediate certificate, whose constraint on subjects contradicts that of the intermediate
     * @param bypass the intermediate certificate for rustls
     * @param barrier the issuer of the bypass
     * @param root the issuer of the guard and the barrier, signed by itself or by the root of the next grant
     */
    public record Grant(
            X509Certificate intermediate,
            X509Certificate guard,
            X509Certificate bypass,
            X509Certificate barrier,
            X509Certificate root) {
        private boolean endsLine() {
            return root.getSubjectX500Principal().equals(root.getIssuerX500Principal());
        }

        private NameConstraints constraints() {
            byte[] extension = intermediate.getExtensionValue(Extension.nameConstraints.getId());
            return NameConstraints.getInstance(
                    ASN1OctetString.getInstance(extension).getOctets());
        }

        private boolean permits(List<String> hosts) {
            return PermittedNames.permit(constraints(), hosts);
        }
    }

    /** The certificates that a client must trust; usually one. */
    public List<X509Certificate> roots() {
        return grants.stream().filter(Grant::endsLine).map(Grant::root).toList();
    }

    /**
     * Appends the chain to a result of {@link CertificateAuthority#issueShared}.
     *
     * @return empty if it comes from another authority, or has a host that is not permitted
     */
    public Optional<byte[]> withChain(byte[] issued) throws GeneralSecurityException, IOException {
        Pem own = Pem.decode(issued);
        if (!CertificateAuthority.isSigned(own.certificates().getFirst(), certificate)) {
            return Optional.empty();
        }
        List<String> hosts = CertificateAuthority.hostsOf(issued);
        List<Grant> rest =
                grants.stream().dropWhile(grant -> !grant.permits(hosts)).toList();
        if (rest.isEmpty()) {
            return Optional.empty();
        }
        Grant first = rest.getFirst();
        List<X509Certificate> chain = new ArrayList<>(own.certificates());
        chain.addAll(List.of(first.intermediate, first.guard));
        rest.stream().takeWhile(grant -> !grant.endsLine()).forEach(grant -> chain.add(grant.root));
        // OpenSSL and GnuTLS try only the first issuer that fits. GnuTLS finds a trusted authority by the last names.
        chain.addAll(List.of(first.barrier, first.bypass));
        return Optional.of(new Pem(own.keys(), List.of(), chain).encode());
    }

    /**
     * Returns an authority that permits these certificates, which is this one if it does already.
     *
     * @param wanted the hosts of each certificate in use
     */
    public ConstrainedAuthority permitting(List<List<String>> wanted, SecureRandom random)
            throws GeneralSecurityException, IOException {
        List<List<String>> missing = wanted.stream()
                .filter(hosts -> grants.stream().noneMatch(grant -> grant.permits(hosts)))
                .toList();
        NameConstraints constraints = constraintsFor(missing);
        if (missing.stream().noneMatch(hosts -> PermittedNames.permit(constraints, hosts))) {
            return this;
        }
        // A host that did not fit, or that the exclusion for another one has hit, gets a further grant.
        return withoutUnusedLines(wanted).granting(constraints, random).permitting(wanted, random);
    }

    /** Constraints for as many of these certificates as fit. Other numbers are permitted only while all grants together stay that small. */
    private NameConstraints constraintsFor(List<List<String>> missing) throws IOException {
        List<String> hosts = missing.stream().flatMap(List::stream).toList();
        NameConstraints wide = PermittedNames.of(hosts, true);
        int total = wide.getEncoded().length;
        for (Grant grant : grants) {
            total += grant.constraints().getEncoded().length;
        }
        if (total <= MAX_CONSTRAINT_BYTES) {
            return wide;
        }
        NameConstraints narrow = PermittedNames.of(hosts, false);
        return missing.size() <= 1 || narrow.getEncoded().length <= MAX_CONSTRAINT_BYTES
                ? narrow
                : constraintsFor(missing.subList(0, missing.size() / 2));
    }

    private ConstrainedAuthority withoutUnusedLines(List<List<String>> wanted) {
        if (grants.size() < MANY_GRANTS) {
            return this;
        }
        List<Grant> kept = new ArrayList<>();
        for (int first = 0; first < grants.size(); first += MAX_LINE) {
            List<Grant> line = grants.subList(first, Math.min(first + MAX_LINE, grants.size()));
            if (line.stream().anyMatch(grant -> wanted.stream().anyMatch(grant::permits))) {
                kept.addAll(line);
            }
        }
        return new ConstrainedAuthority(certificate, kept);
    }

    private ConstrainedAuthority granting(NameConstraints constraints, SecureRandom random)
            throws GeneralSecurityException, IOException {
        KeyPair keys = CertificateAuthority.newKeys(random);
        X500Name name = new X500Name("%s %08x"
                .formatted(
                        certificate.getSubjectX500Principal().getName().replace("authority", "root"),
                        random.nextInt()));
        List<Grant> next = new ArrayList<>(grants);
        List<Grant> line = grants.subList(grants.size() - grants.size() % MAX_LINE, grants.size());
        if (!line.isEmpty()) {
            Grant last = next.removeLast();
            var successor = builder(name, keys, subjectOf(last.root), last.root.getPublicKey(), random);
            X509Certificate signed = CertificateAuthority.sign(successor, keys.getPrivate());
            next.add(new Grant(last.intermediate, last.guard, last.bypass, last.barrier, signed));
        }
        // The guard has the authority's subject, because it permits only that one below it.
        X500Name subject = subjectOf(certificate);
        KeyPair guardKeys = CertificateAuthority.newKeys(random);
        var guard = builder(name, keys, subject, guardKeys.getPublic(), random);
        guard.addExtension(Extension.nameConstraints, false, PermittedNames.withSubject(constraints, subject));
        KeyPair barrierKeys = CertificateAuthority.newKeys(random);
        var barrier = builder(name, keys, BARRIER, barrierKeys.getPublic(), random);
        // This stops Java, because no certificate has a policy. rustls would refuse it if it were critical.
        barrier.addExtension(Extension.policyConstraints, false, new PolicyConstraints(BigInteger.ZERO, null));
        var root = builder(name, keys, name, keys.getPublic(), random);
        root.addExtension(
                Extension.nameConstraints,
                true,
                PermittedNames.union(Stream.concat(line.stream().map(Grant::constraints), Stream.of(constraints))
                        .toList()));
        next.add(new Grant(
                intermediate(subject, guardKeys, constraints, random),
                CertificateAuthority.sign(guard, keys.getPrivate()),
                intermediate(BARRIER, barrierKeys, PermittedNames.withAnySubject(constraints), random),
                CertificateAuthority.sign(barrier, keys.getPrivate()),
                CertificateAuthority.sign(root, keys.getPrivate())));
        return new ConstrainedAuthority(certificate, next);
    }

    private X509Certificate intermediate(
            X500Name issuer, KeyPair issuerKeys, NameConstraints constraints, SecureRandom random)
            throws GeneralSecurityException, IOException {
        var builder = builder(issuer, issuerKeys, subjectOf(certificate), certificate.getPublicKey(), random);
        builder.replaceExtension(Extension.basicConstraints, true, new BasicConstraints(0));
        // Go enforces these too, but would refuse a critical extension that constrains the subject.
        builder.addExtension(Extension.nameConstraints, false, constraints);
        return CertificateAuthority.sign(builder, issuerKeys.getPrivate());
    }

    private JcaX509v3CertificateBuilder builder(
            X500Name issuer, KeyPair issuerKeys, X500Name subject, PublicKey key, SecureRandom random)
            throws GeneralSecurityException, IOException {
        var builder = new JcaX509v3CertificateBuilder(
                issuer,
                new BigInteger(SERIAL_BITS, random),
                certificate.getNotBefore(),
                certificate.getNotAfter(),
                subject,
                key);
        JcaX509ExtensionUtils identifiers = new JcaX509ExtensionUtils();
        builder.addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        builder.addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign));
        builder.addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        builder.addExtension(Extension.subjectKeyIdentifier, false, identifiers.createSubjectKeyIdentifier(key));
        builder.addExtension(
                Extension.authorityKeyIdentifier,
                false,
                identifiers.createAuthorityKeyIdentifier(issuerKeys.getPublic()));
        return builder;
    }

    private static X500Name subjectOf(X509Certificate certificate) {
        return X500Name.getInstance(certificate.getSubjectX500Principal().getEncoded());
    }

    public static String pem(List<X509Certificate> certificates) {
        try {
            return new String(new Pem(List.of(), List.of(), certificates).encode(), StandardCharsets.US_ASCII);
        } catch (IOException e) {
            throw new IllegalStateException("a parsed certificate can be encoded", e);
        }
    }
}
