package io.coffer.common.rpc;

import com.google.common.net.InternetDomainName;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralSubtree;
import org.bouncycastle.asn1.x509.NameConstraintValidatorException;
import org.bouncycastle.asn1.x509.NameConstraints;
import org.bouncycastle.asn1.x509.PKIXNameConstraintValidator;
import org.bouncycastle.util.IPAddress;

/** Builds the name constraints (RFC 5280, 4.2.1.10) that permit given hosts and their likely neighbours, and nothing that belongs to others. */
final class PermittedNames {
    /** A type of name without a permitted value would be unrestricted. No server has these values. */
    private static final List<GeneralSubtree> NOBODY = List.of(
            subtree(GeneralName.dNSName, "invalid"),
            subtree(GeneralName.iPAddress, "255.255.255.255/32"),
            subtree(GeneralName.rfc822Name, "invalid"));

    /**
     * Together with an issuer that permits {@linkplain #withSubject only another subject}, this leaves only the empty one. OpenSSL and Java accept a wildcard in
     * a common name, and do not check it against the permitted DNS names. An excluded subject would make GnuTLS refuse every certificate.
     */
    private static final GeneralSubtree NO_SUBJECT = new GeneralSubtree(new GeneralName(new X500Name("CN=invalid")));

    private static final String WILDCARD = "*.";

    /** A name whose first label ends with a number, as no top-level domain does. */
    private static final Pattern NUMBERED = Pattern.compile("(?!xn--)([^.]*[^.0-9])([0-9]{1,6})(\\..+)?");

    private static final int NUMBERS = 100;

    private PermittedNames() {}

    /**
     * @param hosts names, wildcards and addresses, whose order and repetitions do not matter
     * @param withNumbers whether a numbered host also permits its name with other numbers, which takes a hundred entries
     */
    static NameConstraints of(Collection<String> hosts, boolean withNumbers) {
        List<String> all = hosts.stream()
                .map(host -> host.toLowerCase(Locale.ROOT))
                .distinct()
                .sorted()
                .toList();
        Set<GeneralSubtree> permitted = new LinkedHashSet<>();
        List<GeneralSubtree> excluded = new ArrayList<>();
        for (String host : all) {
            if (IPAddress.isValid(host)) {
                permitted.add(subtree(GeneralName.iPAddress, network(host)));
            } else if (host.startsWith(WILDCARD)) {
                permitted.add(subtree(GeneralName.dNSName, host.substring(WILDCARD.length())));
            } else if (!all.contains(WILDCARD + host)) {
                neighbourhood(host, withNumbers).forEach(name -> permitted.add(subtree(GeneralName.dNSName, name)));
                if (!host.contains(".")) {
                    // A permitted name includes all names below it, and this one may be a top-level domain.
                    excluded.add(subtree(GeneralName.dNSName, "." + host));
                }
            }
        }
        permitted.addAll(NOBODY);
        permitted.add(NO_SUBJECT);
        return new NameConstraints(
                permitted.toArray(GeneralSubtree[]::new),
                excluded.isEmpty() ? null : excluded.toArray(GeneralSubtree[]::new));
    }

    /** The same hosts with another subject. Without the hosts, the intersection would be empty, and Java would then drop all permitted names. */
    static NameConstraints withSubject(NameConstraints constraints, X500Name subject) {
        GeneralSubtree other = new GeneralSubtree(new GeneralName(subject));
        return new NameConstraints(
                Stream.of(constraints.getPermittedSubtrees())
                        .map(subtree -> subtree.equals(NO_SUBJECT) ? other : subtree)
                        .toArray(GeneralSubtree[]::new),
                constraints.getExcludedSubtrees());
    }

    /** The same hosts with any subject. */
    static NameConstraints withAnySubject(NameConstraints constraints) {
        return new NameConstraints(
                union(List.of(constraints)).getPermittedSubtrees(), constraints.getExcludedSubtrees());
    }

    /** Constraints for a root, which permit all hosts that one of these permits, and the subjects of the authorities below it. */
    static NameConstraints union(List<NameConstraints> all) {
        return new NameConstraints(
                all.stream()
                        .flatMap(one -> List.of(one.getPermittedSubtrees()).stream())
                        .filter(subtree -> !subtree.equals(NO_SUBJECT))
                        .distinct()
                        .toArray(GeneralSubtree[]::new),
                null);
    }

    static boolean permit(NameConstraints constraints, List<String> hosts) {
        PKIXNameConstraintValidator validator = new PKIXNameConstraintValidator();
        validator.intersectPermittedSubtree(constraints.getPermittedSubtrees());
        Stream.ofNullable(constraints.getExcludedSubtrees()).flatMap(Stream::of).forEach(validator::addExcludedSubtree);
        try {
            for (String host : hosts) {
                validator.checkPermitted(name(host));
                validator.checkExcluded(name(host));
            }
            return true;
        } catch (NameConstraintValidatorException e) {
            return false;
        }
    }

    static GeneralName name(String host) {
        return new GeneralName(IPAddress.isValid(host) ? GeneralName.iPAddress : GeneralName.dNSName, host);
    }

    /** The parent domain, unless others can register names in it. Otherwise the name itself, and a private one also with other numbers. */
    private static List<String> neighbourhood(String host, boolean withNumbers) {
        if (!InternetDomainName.isValid(host)) {
            return List.of(host);
        }
        InternetDomainName name = InternetDomainName.from(host);
        if (name.parts().size() > 2 && !name.parent().isPublicSuffix()) {
            return List.of(name.parent().toString());
        }
        Matcher numbered = NUMBERED.matcher(host);
        if (!withNumbers || name.hasPublicSuffix() || !numbered.matches()) {
            return List.of(host);
        }
        String digits = numbered.group(2);
        String format = digits.startsWith("0") ? "%s%0" + digits.length() + "d%s" : "%s%d%s";
        String domain = host.substring(numbered.end(2));
        int first = Integer.parseInt(digits) / NUMBERS * NUMBERS;
        return IntStream.range(first, first + NUMBERS)
                .mapToObj(number -> String.format(Locale.ROOT, format, numbered.group(1), number, domain))
                .toList();
    }

    /** The /24 or /64 of a private address, or a public address alone. */
    private static String network(String host) {
        InetAddress address = InetAddress.ofLiteral(host);
        byte[] bytes = address.getAddress();
        boolean isLocal = address.isSiteLocalAddress() || address.isLinkLocalAddress();
        if (address instanceof Inet4Address) {
            boolean isCarrierGrade = bytes[0] == 100 && (bytes[1] & 0xC0) == 0x40;
            return isLocal || isCarrierGrade || address.isLoopbackAddress()
                    ? address.getHostAddress().replaceFirst("[0-9]+$", "0/24")
                    : host + "/32";
        }
        boolean isUniqueLocal = (bytes[0] & 0xFE) == 0xFC;
        return isLocal || isUniqueLocal
                ? address.getHostAddress().replaceFirst("(:[0-9a-f]+){4}$", ":0:0:0:0/64")
                : host + "/128";
    }

    private static GeneralSubtree subtree(int type, String name) {
        return new GeneralSubtree(new GeneralName(type, name));
    }
}
