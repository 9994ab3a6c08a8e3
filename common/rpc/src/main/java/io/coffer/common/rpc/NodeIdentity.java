package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.security.GeneralSecurityException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.bouncycastle.util.IPAddress;

/**
 * A node's key and certificate chain, and the authority by which it verifies other nodes. Kept in one file, so that key
 * and certificate always match: {@code docs/internals/formats/node-identity.md}.
 *
 * @param chain its certificate, then those between it and the authority (none so far)
 * @param authority the certificate that every node's chain must end in
 * @param alsoTrusted further authorities whose nodes it accepts, while a renewal replaces one by another
 */
public record NodeIdentity(
        ClusterId cluster,
        NodeId node,
        Node.Role role,
        PrivateKey key,
        List<X509Certificate> chain,
        X509Certificate authority,
        List<X509Certificate> alsoTrusted) {

    /** Where {@link #save} keeps it. */
    public static final String FILE = "node.pem";

    private static final String ALSO_TRUSTED_FILE = "also-trusted.pem";

    /** Kinds of a subject's alternative names, as the JDK numbers them. */
    private static final int DNS_NAME = 2;

    private static final int ADDRESS = 7;

    public NodeIdentity {
        chain = List.copyOf(chain);
        alsoTrusted = List.copyOf(alsoTrusted);
    }

    /**
     * Builds an identity from a key, its chain and the authority.
     *
     * @throws CertificateException unless the key matches the certificate, and the authority has issued the certificate
     *     to a node
     */
    public static NodeIdentity of(PrivateKey key, List<X509Certificate> chain, X509Certificate authority)
            throws CertificateException {
        if (chain.isEmpty()) {
            throw new CertificateException("no certificate");
        }
        X509Certificate own = chain.getFirst();
        try {
            chain.getLast().verify(authority.getPublicKey());
            byte[] probe = own.getEncoded();
            Signature signature = Signature.getInstance(CertificateAuthority.SIGNATURE);
            signature.initSign(key);
            signature.update(probe);
            byte[] signed = signature.sign();
            signature.initVerify(own);
            signature.update(probe);
            if (!signature.verify(signed)) {
                throw new CertificateException("the private key is not the certificate's");
            }
        } catch (CertificateException e) {
            throw e;
        } catch (GeneralSecurityException e) {
            throw new CertificateException("the certificate doesn't go with its key or its authority", e);
        }
        PeerIdentity self = PeerIdentity.of(own);
        return new NodeIdentity(self.cluster(), self.node(), self.role(), key, chain, authority, List.of());
    }

    /** The same identity, which accepts the nodes of its own authority and of these. */
    public NodeIdentity trusting(List<X509Certificate> authorities) {
        return new NodeIdentity(
                cluster,
                node,
                role,
                key,
                chain,
                authority,
                authorities.stream().distinct().toList());
    }

    /** All authorities whose nodes it accepts. */
    public List<X509Certificate> trusted() {
        return Stream.concat(Stream.of(authority), alsoTrusted.stream())
                .distinct()
                .toList();
    }

    /** Whether a certificate is that of a later authority of its cluster, which it does not trust. */
    public boolean isSupersededBy(X509Certificate other) {
        return other.getSubjectX500Principal().equals(authority.getSubjectX500Principal())
                && other.getNotAfter()
                        .toInstant()
                        .isAfter(authority.getNotAfter().toInstant())
                && !trusted().contains(other);
    }

    /** Loads the identity from a directory; empty if there is none. */
    public static Optional<NodeIdentity> load(FileSystem directory) throws IOException {
        if (!directory.exists(FILE)) {
            return Optional.empty();
        }
        Pem pem = Pem.decode(directory.readSecret(FILE, Pem.MAX_BYTES));
        if (pem.keys().size() != 1
                || !pem.requests().isEmpty()
                || pem.certificates().size() < 2) {
            throw new IOException(FILE + " is damaged: it must hold a key, its certificate, and the authority's");
        }
        List<X509Certificate> others = directory.exists(ALSO_TRUSTED_FILE)
                ? Pem.decode(directory.readSmall(ALSO_TRUSTED_FILE, Pem.MAX_BYTES))
                        .certificates()
                : List.of();
        try {
            return Optional.of(of(
                            pem.keys().getFirst(),
                            pem.certificates().subList(0, pem.certificates().size() - 1),
                            pem.certificates().getLast())
                    .trusting(others));
        } catch (CertificateException e) {
            throw new IOException(FILE + " is damaged: " + e.getMessage(), e);
        }
    }

    /** Replaces the saved identity with this identity. The change is durable when this returns. */
    public void save(FileSystem directory) throws IOException {
        List<X509Certificate> certificates = new ArrayList<>(chain);
        certificates.add(authority);
        // In this order, a crash between the two files leaves a node that trusts no less than before.
        if (!alsoTrusted.isEmpty()) {
            directory.replace(ALSO_TRUSTED_FILE, new Pem(List.of(), List.of(), trusted()).encode());
        }
        directory.replaceSecret(FILE, new Pem(key, certificates).encode());
        if (alsoTrusted.isEmpty() && directory.exists(ALSO_TRUSTED_FILE)) {
            directory.delete(ALSO_TRUSTED_FILE);
            directory.syncDirectory("");
        }
    }

    public PeerIdentity self() {
        return new PeerIdentity(cluster, role, node);
    }

    public X509Certificate certificate() {
        return chain.getFirst();
    }

    /** Returns the time at which the certificate expires. */
    public Instant expires() {
        return certificate().getNotAfter().toInstant();
    }

    /** Whether its certificate names all these hosts, so that callers who connect to any of them trust this node. */
    public boolean names(List<String> hosts) throws CertificateException {
        Collection<List<?>> names = certificate().getSubjectAlternativeNames();
        for (String host : hosts) {
            boolean named = false;
            for (List<?> name : names == null ? List.<List<?>>of() : names) {
                named |= isHost(name) && same(String.valueOf(name.get(1)), host);
            }
            if (!named) {
                return false;
            }
        }
        return true;
    }

    private static boolean isHost(List<?> name) {
        return name.get(0) instanceof Integer kind && (kind == DNS_NAME || kind == ADDRESS);
    }

    /** Compares two hosts. IP addresses are compared by value, because an address has several spellings. */
    private static boolean same(String one, String other) {
        try {
            return IPAddress.isValid(one) && IPAddress.isValid(other)
                    ? InetAddress.getByName(one).equals(InetAddress.getByName(other))
                    : one.equalsIgnoreCase(other);
        } catch (UnknownHostException e) {
            return false;
        }
    }

    /** Returns the lifetime for which the certificate was issued, without its backdating. */
    public Duration life() {
        Duration valid = Duration.between(certificate().getNotBefore().toInstant(), expires());
        if (valid.compareTo(CertificateAuthority.BACKDATED) <= 0) {
            return valid.minus(CertificateAuthority.ONCE_BACKDATED);
        }
        // A replacement for an expired certificate keeps the old start date, so the result is capped.
        Duration life = valid.minus(CertificateAuthority.BACKDATED);
        return life.compareTo(CertificateAuthority.NODE_LIFE) < 0 ? life : CertificateAuthority.NODE_LIFE;
    }

    @Override
    public String toString() {
        return self() + " until " + expires();
    }
}
