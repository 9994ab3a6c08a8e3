package io.coffer.gateway.access.federation;

import io.coffer.gateway.core.outbound.WebClient;
import java.net.URI;
import java.util.List;

/**
 * An OpenID provider whose people become users. The components are keys of the configuration, and docs/use/federation.md explains them.
 *
 * @param name becomes part of the origin of its users
 * @param clientIds the audiences that its tokens may have
 * @param account the name of the account whose users the people become
 * @param nameClaim holds the name that the user gets here
 * @param groupsClaim holds the names of groups; empty if no claim does
 * @param policyClaim holds the names of managed policies; empty if no claim does
 * @param policies the names of managed policies that all its people get
 */
public record ProviderSettings(
        String name,
        String issuer,
        List<String> clientIds,
        String caFile,
        String account,
        String nameClaim,
        String groupsClaim,
        String policyClaim,
        List<String> policies) {
    public ProviderSettings {
        clientIds = List.copyOf(clientIds);
        policies = List.copyOf(policies);
    }

    public ProviderSettings() {
        this("", "", List.of(), "", "", "sub", "groups", "", List.of());
    }

    /** Not part of the constructor, since the defaults alone are no provider. */
    void check() {
        if (!name.matches("[a-z0-9-]{1,32}")) {
            throw new IllegalArgumentException("each of openid needs a name of small letters, digits and hyphens");
        }
        if (!issuer.matches("https?://[^?# ]+")
                || issuer.contains("/.well-known/")
                || !WebClient.canAsk(URI.create(issuer))) {
            throw new IllegalArgumentException("the issuer of " + name
                    + " must be an address such as https://login.example.org/realms/staff, without /.well-known/");
        }
        if (clientIds.isEmpty() || account.isEmpty() || nameClaim.isEmpty()) {
            throw new IllegalArgumentException("the provider " + name + " needs client-ids, account and name-claim");
        }
    }
}
