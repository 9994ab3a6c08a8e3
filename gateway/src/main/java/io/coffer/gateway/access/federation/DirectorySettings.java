package io.coffer.gateway.access.federation;

import com.unboundid.ldap.sdk.DN;
import com.unboundid.ldap.sdk.LDAPException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/**
 * How an LDAP directory is reached and searched. The components are keys of the configuration, and docs/use/federation.md explains them.
 *
 * @param urls of servers that hold the same directory, which are tried in order; none if there is no directory
 * @param plain whether {@code ldap://} is used without StartTLS
 * @param caFile the authorities of the servers' certificates; empty for those of the Java runtime
 * @param account the name of the account whose users the people become
 * @param bindDn the entry that searches; empty to search anonymously
 * @param userBase the entry below which people are searched
 * @param userFilter finds a person; {@code %s} stands for the name that was typed
 * @param nameAttribute holds the name that the user gets here
 * @param groupBase the entry below which groups count; empty if no groups do
 * @param groupFilter finds a person's groups, with {@code %d} for the person's DN and {@code %s} for the name; empty to read {@code memberOf} instead
 * @param look the time between two comparisons of the users with the directory
 */
public record DirectorySettings(
        List<String> urls,
        boolean plain,
        String caFile,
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
                "(uid=%s)",
                "uid",
                "",
                "(|(member=%d)(uniqueMember=%d)(memberUid=%s))",
                Duration.ofSeconds(5),
                Duration.ofMinutes(5));
    }

    public DirectorySettings {
        urls = List.copyOf(urls);
        urls.forEach(DirectorySettings::address);
        if (!urls.isEmpty()) {
            require(!account.isEmpty(), "account must name the account that people become users of");
            require(!userBase.isEmpty(), "user-base must name the entry below which people are");
            require(
                    Stream.of(bindPassword, bindPasswordFile)
                                    .filter(given -> !given.isEmpty())
                                    .count()
                            == (bindDn.isEmpty() ? 0 : 1),
                    "bind-dn goes together with one of bind-password and bind-password-file");
        }
        require(DN.isValidDN(userBase), "user-base must be a DN such as ou=people,dc=example,dc=org");
        require(DN.isValidDN(groupBase), "group-base must be a DN such as ou=groups,dc=example,dc=org");
        require(
                userFilter.contains("%s") && !userFilter.contains("%d") && isFilter(userFilter),
                "user-filter must be a filter with %s, such as (uid=%s)");
        require(
                groupFilter.isEmpty()
                        || (groupFilter.contains("%s") || groupFilter.contains("%d")) && isFilter(groupFilter),
                "group-filter must be a filter with %d or %s, such as (member=%d)");
        require(!nameAttribute.isBlank(), "name-attribute must name an attribute, such as uid");
        require(timeout.toMillis() > 0 && look.toMillis() > 0, "timeout and look must be positive");
    }

    List<URI> addresses() {
        return urls.stream().map(DirectorySettings::address).toList();
    }

    private static URI address(String url) {
        String expected = "urls are addresses such as ldaps://directory.example.org, not " + url;
        require(url.matches("ldaps?://[^/?#@ ]+/?"), expected);
        URI address = URI.create(url);
        require(address.getHost() != null && address.getPort() != 0 && address.getPort() < 1 << 16, expected);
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

    private static void require(boolean condition, String otherwise) {
        if (!condition) {
            throw new IllegalArgumentException(otherwise);
        }
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return "DirectorySettings" + urls;
    }
}
