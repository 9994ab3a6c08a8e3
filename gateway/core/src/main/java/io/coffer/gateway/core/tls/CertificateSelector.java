package io.coffer.gateway.core.tls;

import io.coffer.common.rpc.CertificateAuthority;
import io.netty.handler.ssl.SslContext;
import java.io.IOException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Chooses a certificate for the host name that a client asks for. It prefers a valid certificate, then an exact name to a wildcard,
 * then the latest expiry. A self-signed default yields to a valid certificate that is meant for the name. The shared certificates serve only
 * where the operator has none. Immutable.
 */
final class CertificateSelector {
    private final Loaded first;
    private final Map<String, Loaded> others;
    private final Instant now;
    private final List<Loaded> shared;
    private final List<Loaded> installed;
    private final Map<String, Loaded> byName = new HashMap<>();

    /** The valid certificates that replace a self-signed default, which would win by its late expiry. */
    private final Map<String, Loaded> insteadOfFirst = new HashMap<>();

    /**
     * A certificate that is ready for connections.
     *
     * @param names for which it is shown, in lower case, wildcards too
     * @param dedicated whether it was given for one name alone
     * @param fromCluster whether the cluster's authority has issued it for clients, so that it yields to the operator's despite its late expiry
     */
    record Loaded(
            TlsIdentity identity,
            SslContext context,
            List<String> names,
            List<String> addresses,
            boolean dedicated,
            boolean selfSigned,
            boolean fromCluster,
            Instant begins,
            Instant expires) {
        /** @param onlyFor null for all names in the certificate */
        static Loaded of(TlsIdentity identity, @Nullable String onlyFor) throws IOException {
            SslContext context = identity.serverContext();
            X509Certificate certificate = identity.certificate();
            return new Loaded(
                    identity,
                    context,
                    onlyFor == null ? TlsIdentity.names(certificate) : List.of(onlyFor),
                    TlsIdentity.addresses(certificate),
                    onlyFor != null,
                    SelfSignedCertificate.isOne(certificate),
                    CertificateAuthority.isShared(certificate),
                    certificate.getNotBefore().toInstant(),
                    certificate.getNotAfter().toInstant());
        }
    }

    /**
     * @param first for clients that ask for no name, or for one that no certificate has
     * @param others by their labels
     */
    CertificateSelector(Loaded first, Map<String, Loaded> others, Instant now) {
        this.first = first;
        this.others = new TreeMap<>(others);
        this.now = now;
        this.shared = this.others.entrySet().stream()
                .filter(one -> HostCertificate.isShared(one.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        this.installed = this.others.entrySet().stream()
                .filter(one -> HostCertificate.isInstalled(one.getKey()))
                .map(Map.Entry::getValue)
                .toList();
        BinaryOperator<Loaded> better = BinaryOperator.maxBy(Comparator.comparing(this::isValid)
                .thenComparing(one -> !one.fromCluster())
                .thenComparing(Loaded::expires));
        first.names().forEach(name -> byName.put(name, first));
        for (Loaded other : this.others.values()) {
            if (shared.contains(other) || installed.contains(other)) {
                continue;
            }
            other.names().forEach(name -> byName.merge(name, other, better));
            if (first.selfSigned() && other.dedicated() && isValid(other)) {
                insteadOfFirst.merge(other.names().getFirst(), other, better);
            }
        }
    }

    private boolean isValid(Loaded certificate) {
        return !now.isBefore(certificate.begins()) && !now.isAfter(certificate.expires());
    }

    /**
     * An installed certificate comes before all others, except a valid one that was given for this name alone. Once it has expired, it yields to any valid one.
     *
     * @param address the local address of the connection, which decides if the client asks for no name
     */
    Loaded of(@Nullable String host, String address) {
        Loaded other = withoutInstalled(host, address);
        String name = host == null ? address : plain(host);
        Predicate<Loaded> fits = one -> has(one, name) || one.addresses().contains(name);
        return installed.stream()
                .filter(fits)
                .max(Comparator.comparing(this::isValid)
                        .thenComparing(one -> one.names().contains(name))
                        .thenComparing(Loaded::begins))
                .filter(best -> !(fits.test(other) && isValid(other) && (other.dedicated() || !isValid(best))))
                .orElse(other);
    }

    /** A host name as certificates have it. */
    static String plain(String host) {
        return host.substring(0, host.length() - (host.endsWith(".") ? 1 : 0)).toLowerCase(Locale.ROOT);
    }

    Loaded withoutInstalled(@Nullable String host, String address) {
        if (host == null || host.equals(address)) {
            return replacesShared(address)
                    ? first
                    : sharedOr(first, one -> one.addresses().contains(address));
        }
        String name = plain(host);
        Loaded own = ownFor(name);
        boolean operators = has(own, name) && !(own.equals(first) && first.selfSigned());
        return operators ? own : sharedOr(own, one -> has(one, name));
    }

    private Loaded sharedOr(Loaded otherwise, Predicate<Loaded> fits) {
        return shared.stream().filter(fits).findFirst().orElse(otherwise);
    }

    /** Whether the default certificate is the operator's, and is meant for the shared name or this address. */
    private boolean replacesShared(String address) {
        return !first.selfSigned()
                && (first.addresses().contains(address)
                        || shared.stream().flatMap(one -> one.names().stream()).anyMatch(name -> has(first, name)));
    }

    private static boolean has(Loaded certificate, String name) {
        return certificate.names().contains(name) || certificate.names().contains(TlsIdentity.wildcardFor(name));
    }

    private Loaded ownFor(String name) {
        Loaded best = bestFor(name);
        return best.equals(first)
                ? insteadOfFirst.getOrDefault(name, insteadOfFirst.getOrDefault(TlsIdentity.wildcardFor(name), first))
                : best;
    }

    private Loaded bestFor(String name) {
        Loaded exact = byName.get(name);
        Loaded wildcard = byName.get(TlsIdentity.wildcardFor(name));
        if (exact == null) {
            return wildcard == null ? first : wildcard;
        }
        return wildcard != null && !isValid(exact) && isValid(wildcard) ? wildcard : exact;
    }

    Loaded first() {
        return first;
    }

    Map<String, Loaded> others() {
        return others;
    }

    /** A new set of the contexts of all certificates. */
    Set<SslContext> contexts() {
        Set<SslContext> all = new HashSet<>(Set.of(first.context()));
        others.values().forEach(other -> all.add(other.context()));
        return all;
    }
}
