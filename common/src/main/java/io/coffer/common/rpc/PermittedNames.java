package io.coffer.common.rpc;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import org.bouncycastle.asn1.DEROctetString;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.util.IPAddress;

/**
 * Builds the name constraints (RFC 5280, 4.2.1.10) that permit given hosts and no others. A type of name without a constraint would be unrestricted, so
 * DNS names, IP addresses and mail addresses always have one. URIs have none, because clients cannot match the URI of a node, which has no host, against any.
 */
final class PermittedNames {
    /** A name that never exists (RFC 2606). */
    private static final String NOTHING = "invalid";

    private static final String WILDCARD = "*.";

    private PermittedNames() {}

    /** @param hosts names, wildcards and addresses, whose order and repetitions do not matter */
    static NameConstraints of(Collection<String> hosts) {
        List<String> all = hosts.stream()
                .map(host -> host.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
        List<GeneralSubtree> names = new ArrayList<>();
        List<GeneralSubtree> addresses = new ArrayList<>();
        List<GeneralSubtree> excluded = new ArrayList<>();
        for (String host : all) {
            if (IPAddress.isValid(host)) {
                addresses.add(subtree(GeneralName.iPAddress, host + (IPAddress.isValidIPv4(host) ? "/32" : "/128")));
            } else if (host.startsWith(WILDCARD)) {
                names.add(subtree(GeneralName.dNSName, host.substring(WILDCARD.length())));
            } else if (all.stream().noneMatch(other -> isInDomainOf(other, host))) {
                // A permitted name includes all names below it. They cannot be excluded if the cluster uses one,
                // and a single label, which may be a top-level domain, is then left out.
                boolean isParent = all.stream().anyMatch(other -> other.endsWith("." + host));
                if (!isParent) {
                    excluded.add(subtree(GeneralName.dNSName, "." + host));
                }
                if (!isParent || host.contains(".")) {
                    names.add(subtree(GeneralName.dNSName, host));
                }
            }
        }
        if (names.isEmpty()) {
            names.add(subtree(GeneralName.dNSName, NOTHING));
        }
        if (addresses.isEmpty()) {
            excluded.add(allAddresses(4));
            excluded.add(allAddresses(16));
        }
        List<GeneralSubtree> permitted = new ArrayList<>(names);
        permitted.addAll(addresses);
        permitted.add(subtree(GeneralName.rfc822Name, NOTHING));
        return new NameConstraints(
                permitted.toArray(GeneralSubtree[]::new),
                excluded.isEmpty() ? null : excluded.toArray(GeneralSubtree[]::new));
    }

    private static boolean isInDomainOf(String wildcard, String host) {
        return wildcard.startsWith(WILDCARD) && ("." + host).endsWith(wildcard.substring(1));
    }

    /** An address and a mask of zeros, each of this length. */
    private static GeneralSubtree allAddresses(int bytes) {
        return new GeneralSubtree(new GeneralName(GeneralName.iPAddress, new DEROctetString(new byte[2 * bytes])));
    }

    private static GeneralSubtree subtree(int type, String name) {
        return new GeneralSubtree(new GeneralName(type, name));
    }
}
