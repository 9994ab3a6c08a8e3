package io.coffer.gateway.access.federation;

import io.coffer.gateway.core.outbound.WebClient;
import java.net.URI;
import java.util.List;

/**
 * An OpenID provider whose people become users. This is an item of {@code federation.openid} in the configuration.
 *
 * @param name the name of an OpenID provider, to which its users are bound: lowercase letters, digits and hyphens. See
 *     docs/use/federation.md#a-provider-in-the-configuration
 * @param issuer the {@code iss} of its tokens, and the base URL of its discovery document
 * @param clientIds the accepted audiences
 * @param caFile a PEM file of trusted CAs; empty for those of the Java runtime
 * @param account the account in which the provider's people become users
 * @param nameClaim the claim with the user's name
 * @param groupsClaim the claim with group names; empty for none
 * @param policyClaim the claim with names of managed policies; empty for none
 * @param policies managed policies for all its users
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
