package io.coffer.gateway.access.federation;

import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Who may vouch for people. This is the section {@code federation} of the configuration, which docs/use/federation.md explains.
 *
 * @param accountProvidersCaFile the authorities of the providers that accounts create through IAM; empty for those of the Java runtime
 */
public record FederationSettings(
        DirectorySettings ldap,
        List<ProviderSettings> openid,
        Certificates certificates,
        String accountProvidersCaFile) {
    public FederationSettings() {
        this(new DirectorySettings(), List.of(), new Certificates(), "");
    }

    public FederationSettings {
        openid = List.copyOf(openid);
        Set<String> names = new HashSet<>();
        Set<List<String>> audiences = new HashSet<>();
        for (ProviderSettings provider : openid) {
            provider.check();
            if (!names.add(provider.name())) {
                throw new IllegalArgumentException("two providers are named " + provider.name());
            }
            for (String client : provider.clientIds()) {
                if (!audiences.add(List.of(IdTokens.issuer(provider.issuer()), client))) {
                    throw new IllegalArgumentException("the client id " + client + " is given twice for one issuer");
                }
            }
        }
    }

    /**
     * Logins with client certificates.
     *
     * @param caFile the authorities that issue them; empty if there are no such logins
     * @param account the name of the account whose users their holders become
     */
    public record Certificates(String caFile, String account) {
        public Certificates() {
            this("", "");
        }

        public Certificates {
            if (caFile.isEmpty() != account.isEmpty()) {
                throw new IllegalArgumentException("ca-file and account go together");
            }
        }
    }
}
