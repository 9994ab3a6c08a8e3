package io.coffer.gateway.access.federation;

import static com.google.common.base.Preconditions.checkArgument;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import io.coffer.gateway.core.outbound.Trust;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * The connection to an LDAP directory, and its searches. This is the section {@code federation.ldap} of the configuration.
 *
 * @param urls the servers of one LDAP directory, which are tried in order. See docs/use/federation.md#ldap-and-active-directory
 * @param plain whether {@code ldap://} is used without StartTLS, which exposes passwords
 * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
 * @param ca the trusted CAs as text in PEM, instead of {@code ca-file}
 * @param account the account in which the directory's people become users
 * @param bindDn the entry that performs searches; empty to search anonymously
 * @param bindPassword that entry's password. Keep it out of the configuration file
 * @param bindPasswordFile a file with the password, instead of {@code bind-password}. It is read on each use
 * @param userBase the search base for people
 * @param userFilter the filter that finds a person; {@code %s} is the escaped login name
 * @param nameAttribute the attribute with the user's name
 * @param groupBase the search base for groups; empty for no groups
 * @param groupFilter the filter that finds a person's groups; {@code %d} is the DN and {@code %s} the name. Empty reads {@code memberOf} instead
 * @param timeout the timeout for connecting, and for each response
 * @param look the poll interval for synchronizing users with the directory
 */
public record DirectorySettings(
        List<String> urls,
        boolean plain,
        String caFile,
        String ca,
        String account,
        String bindDn,
        String bindPassword,
        String bindPasswordFile,
        String userBase,
        String userFilter,
        String nameAttribute,
        String groupBase,
        String groupFilter,
        Duration timeout,
        Duration look) {
    public DirectorySettings() {
        this(
                List.of(),
                false,
                "",
                "",
                "",
                "",
                "",
                "",
                "",
                "(uid=%s)",
                "uid",
                "",
                "(|(member=%d)(uniqueMember=%d)(memberUid=%s))",
                Duration.ofSeconds(5),
                Duration.ofMinutes(5));
    }

    public DirectorySettings {
        Trust.checkSection(ca, caFile);
        urls = List.copyOf(urls);
        urls.forEach(DirectorySettings::address);
        if (!urls.isEmpty()) {
            checkArgument(!account.isEmpty(), "account must name the account that people become users of");
            checkArgument(!userBase.isEmpty(), "user-base must name the entry below which people are");
            checkArgument(
                    Stream.of(bindPassword, bindPasswordFile)
                                    .filter(given -> !given.isEmpty())
                                    .count()
                            == (bindDn.isEmpty() ? 0 : 1),
                    "bind-dn goes together with one of bind-password and bind-password-file");
        }
        checkArgument(DN.isValidDN(userBase), "user-base must be a DN such as ou=people,dc=example,dc=org");
        checkArgument(DN.isValidDN(groupBase), "group-base must be a DN such as ou=groups,dc=example,dc=org");
        checkArgument(
                userFilter.contains("%s") && !userFilter.contains("%d") && isFilter(userFilter),
                "user-filter must be a filter with %s",
                "%s, such as (uid=%s)");
        checkArgument(
                groupFilter.isEmpty()
                        || (groupFilter.contains("%s") || groupFilter.contains("%d")) && isFilter(groupFilter),
                "group-filter must be a filter with %s",
                "%d or %s, such as (member=%d)");
        checkArgument(!nameAttribute.isBlank(), "name-attribute must name an attribute, such as uid");
        checkArgument(timeout.toMillis() > 0 && look.toMillis() > 0, "timeout and look must be positive");
    }

    List<URI> addresses() {
        return urls.stream().map(DirectorySettings::address).toList();
    }

    private static URI address(String url) {
        String expected = "urls are addresses such as ldaps://directory.example.org, not " + url;
        checkArgument(url.matches("ldaps?://[^/?#@ ]+/?"), expected);
        URI address = URI.create(url);
        checkArgument(address.getHost() != null && address.getPort() != 0 && address.getPort() < 1 << 16, expected);
        return address;
    }

    private static boolean isFilter(String template) {
        try {
            Filters.of(template, "name", "cn=name");
            Filters.ofAnybody(template.replace("%d", "cn=name"));
            return true;
        } catch (LDAPException e) {
            return false;
        }
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "DirectorySettings" + urls;
    }
}
