package io.coffer.gateway.store.remote;

import static com.google.common.base.Preconditions.checkArgument;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import io.coffer.common.id.AccountId;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import java.net.URI;
import java.net.URISyntaxException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Another S3 store, as it is stored. See {@code docs/internals/formats/remotes.md}.
 *
 * @param endpoint the scheme, the host and the port
 * @param virtualHosts whether buckets are named in the host name, and not in the path
 * @param ca the certificates to trust, in PEM; empty for those of the Java runtime
 * @param accounts the ids of the accounts that may replicate their buckets to it, or {@link #EVERYONE}
 * @param bytesPerSecond the limit of all replication to it and of all adoptions from it; 0 for none
 * @param sealed the secret key, sealed with the cluster key, in Base64
 * @param allowUnencrypted whether it gets the replicas of encrypted objects although it does not encrypt them
 */
public record Remote(
        String name,
        String endpoint,
        String region,
        boolean virtualHosts,
        String ca,
        List<String> accounts,
        long bytesPerSecond,
        String accessKey,
        String sealed,

        @JsonInclude(JsonInclude.Include.NON_DEFAULT) @JsonSetter(nulls = Nulls.AS_EMPTY)
        boolean allowUnencrypted) {
    public static final String EVERYONE = "*";
    public static final Pattern NAME = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._-]{0,62}");

    public Remote {
        accounts = List.copyOf(accounts);
    }

    /** A remote that must encrypt its replicas. */
    public Remote(
            String name,
            String endpoint,
            String region,
            boolean virtualHosts,
            String ca,
            List<String> accounts,
            long bytesPerSecond,
            String accessKey,
            String sealed) {
        this(name, endpoint, region, virtualHosts, ca, accounts, bytesPerSecond, accessKey, sealed, false);
    }

    public boolean isOpenTo(AccountId account) {
        return accounts.contains(account.value()) || accounts.contains(EVERYONE);
    }

    /** Whether an endpoint has the same host and port. The usual ports of HTTP and HTTPS count as one. */
    public boolean isAt(String other) {
        return server(endpoint).equals(server(other));
    }

    private static String server(String endpoint) {
        return endpoint.toLowerCase(Locale.ROOT).replaceAll("^https?://|\\.?(:80|:443)?$|\\.(?=:)", "");
    }

    /** Whether the two differ at most in their accounts, their bandwidth and the need for encryption. */
    public boolean connectsLike(Remote other) {
        return equals(new Remote(
                name,
                other.endpoint,
                other.region,
                other.virtualHosts,
                other.ca,
                accounts,
                bytesPerSecond,
                other.accessKey,
                other.sealed,
                allowUnencrypted));
    }

    Remote withSealed(String secret) {
        return new Remote(
                name,
                endpoint,
                region,
                virtualHosts,
                ca,
                accounts,
                bytesPerSecond,
                accessKey,
                secret,
                allowUnencrypted);
    }

    /** @throws IllegalArgumentException with the cause */
    public void check() {
        checkArgument(
                NAME.matcher(name).matches(),
                "the name must have 1 to 63 letters, digits and _.-, and begin with a letter or digit");
        checkArgument(
                region.matches("[A-Za-z0-9_-]{1,64}"),
                "the region must have 1 to 64 letters, digits, hyphens and underscores");
        checkArgument(
                accessKey.matches("[!-~&&[^/,]]{1,128}"),
                "the access key must have 1 to 128 visible ASCII characters, without / and ,");
        URI uri = uri();
        checkArgument(
                uri.getRawPath().isEmpty() && uri.getRawQuery() == null && uri.getRawFragment() == null,
                "the endpoint must not have a path; the bucket is named where the remote is used");
        checkArgument(
                ca.isEmpty() || uri.getScheme().equals("https"),
                "certificates are given, but the endpoint does not begin with https://");
        trust();
    }

    URI uri() {
        String form = "the endpoint must be http://HOST[:PORT] or https://HOST[:PORT], without keys";
        try {
            URI uri = new URI(endpoint);
            checkArgument(WebClient.canAsk(uri) && endpoint.startsWith("http"), form);
            return uri;
        } catch (URISyntaxException e) {
            throw new IllegalArgumentException(form);
        }
    }

    Trust trust() {
        return Trust.ofGiven(ca);
    }
}
