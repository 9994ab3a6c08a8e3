package io.coffer.gateway.feature.acme;

import static com.google.common.base.Preconditions.checkArgument;

import io.coffer.common.text.SecretText;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.gateway.feature.domain.DomainException;
import io.coffer.gateway.feature.domain.DomainName;
import java.net.URI;
import java.net.URISyntaxException;
import java.time.Duration;
import java.util.Base64;
import java.util.List;

/**
 * The section {@code tls.acme} of the configuration.
 *
 * @param directory the URL of an ACME directory; empty to order no certificates. See docs/deploy/acme.md
 * @param caFile a PEM file of trusted CAs for the connection to that directory; empty for those of the Java runtime
 * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
 * @param email the contact address of the ACME account
 * @param agreeToTerms whether you agree to the authority's terms of service, which is required
 * @param eabKeyId the key id for external account binding, if the authority requires it
 * @param eabSecret the HMAC key for external account binding, in base64url. Keep it out of the configuration file
 * @param names host names and wildcards, each of which gets a certificate
 * @param customDomains whether every custom domain without an uploaded certificate gets one too
 * @param challenge the challenge for {@code names}: {@code http} or {@code dns}. Wildcards always use DNS
 * @param dnsHook the absolute path of a program that creates and deletes the records of DNS challenges. See docs/deploy/acme.md#the-dns-hook
 * @param dnsHookTimeout the time limit of one run of that program
 */
public record AcmeSettings(
        String directory,
        String caFile,
        String ca,
        String email,
        boolean agreeToTerms,
        String eabKeyId,
        String eabSecret,
        List<String> names,
        boolean customDomains,
        Challenge challenge,
        String dnsHook,
        Duration dnsHookTimeout) {
    private static final String WILDCARD = "*.";

    /** The shortest key that HS256 allows. */
    private static final int MIN_SECRET_BYTES = 32;

    /** The proof of control over a name. */
    public enum Challenge {
        HTTP,
        DNS
    }

    public AcmeSettings() {
        this("", "", "", "", false, "", "", List.of(), false, Challenge.HTTP, "", Duration.ofMinutes(5));
    }

    public AcmeSettings {
        eabSecret = SecretText.strip(eabSecret);
        Trust.checkSection(ca, caFile);
        directory = directory.strip();
        email = email.strip();
        eabKeyId = eabKeyId.strip();
        eabSecret = eabSecret.strip().replace('+', '-').replace('/', '_');
        names = names.stream().map(AcmeSettings::name).distinct().toList();
        boolean hasNames = !names.isEmpty() || customDomains;
        if (directory.isEmpty()) {
            checkArgument(!hasNames, "names and custom-domains need a directory");
        } else {
            checkArgument(isHttps(directory), "directory must be a URL such as https://ca.example.org/acme/directory");
            checkArgument(agreeToTerms, "read the authority's terms of service, and then set agree-to-terms to true");
            checkArgument(hasNames, "give names, or set custom-domains to true");
        }
        checkArgument(names.size() <= AcmeState.MAX_CERTIFICATES, "give at most %s names", AcmeState.MAX_CERTIFICATES);
        checkArgument(
                email.isEmpty() || email.matches("[\\w.+'=-]+@[A-Za-z0-9.-]+"),
                "email must be one address, such as admin@example.org");
        checkArgument(eabKeyId.isEmpty() == eabSecret.isEmpty(), "eab-key-id and eab-secret go together");
        checkArgument(
                eabSecret.isEmpty() || isKey(eabSecret),
                "eab-secret must be at least %s bytes in base64url",
                MIN_SECRET_BYTES);
        checkArgument(
                !dnsHook.isEmpty()
                        || (challenge == Challenge.HTTP && names.stream().noneMatch(name -> name.startsWith(WILDCARD))),
                "wildcards and the DNS challenge need a dns-hook");
        checkArgument(dnsHook.isEmpty() || dnsHook.startsWith("/"), "dns-hook must be the absolute path of a program");
        checkArgument(dnsHookTimeout.isPositive(), "dns-hook-timeout must be positive");
    }

    /** A typed host name or wildcard as certificates have it: in lower case and in ASCII. */
    public static String name(String typed) {
        String text = typed.strip();
        String prefix = text.startsWith(WILDCARD) ? WILDCARD : "";
        try {
            return prefix + DomainName.of(text.substring(prefix.length()));
        } catch (DomainException e) {
            throw new IllegalArgumentException(
                    "'" + typed
                            + "' is neither a host name such as s3.example.org nor a wildcard such as *.s3.example.org",
                    e);
        }
    }

    private static boolean isHttps(String address) {
        try {
            URI uri = new URI(address);
            return "https".equals(uri.getScheme()) && WebClient.canAsk(uri);
        } catch (URISyntaxException e) {
            return false;
        }
    }

    private static boolean isKey(String text) {
        try {
            return Base64.getUrlDecoder().decode(text).length >= MIN_SECRET_BYTES;
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    public boolean enabled() {
        return !directory.isEmpty();
    }

    /** Custom domains use HTTP, because their zones may belong to others. */
    boolean usesDns(String name) {
        return name.startsWith(WILDCARD) || (challenge == Challenge.DNS && names.contains(name));
    }

    /** The key of the external account binding is a secret. */
    @Override
    public String toString() {
        return "AcmeSettings[" + directory + "]";
    }
}
