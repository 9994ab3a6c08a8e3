package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.gateway.access.auth.Secret;
import io.coffer.gateway.core.outbound.Trust;
import java.net.URI;

/**
 * The bucket and prefix of a backup location, with the endpoint and the credentials that reach it.
 *
 * @param endpoint such as {@code https://s3.example.com}; the bucket follows in the path
 * @param sessionToken the token of temporary keys; empty for permanent ones
 * @param prefix the prefix of all keys, without a leading or trailing slash; may be empty
 * @param trust the certificate authorities for HTTPS
 */
public record S3Location(
        URI endpoint,
        String region,
        String accessKey,
        Secret secretKey,
        String sessionToken,
        String bucket,
        String prefix,
        Trust trust) {
    private static final String SCHEME = "s3://";

    /** @param place {@code s3://BUCKET} or {@code s3://BUCKET/PREFIX} */
    public static S3Location parse(
            String place, URI endpoint, String region, String accessKey, String secretKey, Trust trust)
            throws BackupException {
        String path = isS3(place) ? place.substring(SCHEME.length()) : "";
        int slash = path.indexOf('/');
        String bucket = slash < 0 ? path : path.substring(0, slash);
        String prefix = slash < 0 ? "" : path.substring(slash + 1).replaceAll("/+$", "");
        if (bucket.isEmpty() || prefix.startsWith("/")) {
            throw new BackupException("'" + place + "' is not a backup location such as s3://BUCKET/PREFIX");
        }
        if (!isEndpoint(endpoint)) {
            throw new BackupException("'" + endpoint + "' isn't an endpoint such as https://s3.example.com");
        }
        return new S3Location(endpoint, region, accessKey, Secret.of(secretKey), "", bucket, prefix, trust);
    }

    S3Location withSessionToken(String token) throws BackupException {
        // The token is checked here, because the HTTP client's error message would reveal it.
        if (!token.chars().allMatch(c -> c > ' ' && c < 0x7f)) {
            throw new BackupException("the session token has spaces or other characters that no token has");
        }
        return new S3Location(endpoint, region, accessKey, secretKey, token, bucket, prefix, trust);
    }

    private static boolean isEndpoint(URI uri) {
        String scheme = String.valueOf(uri.getScheme());
        String path = String.valueOf(uri.getPath());
        return (scheme.equals("http") || scheme.equals("https"))
                && uri.getHost() != null
                && uri.getUserInfo() == null
                && (path.isEmpty() || path.equals("/"));
    }

    /** Whether a location is one in a bucket, not a directory. */
    public static boolean isS3(String place) {
        return place.startsWith(SCHEME);
    }

    /** The location as messages show it, without credentials. */
    @Override
    public String toString() {
        return SCHEME + bucket + (prefix.isEmpty() ? "" : '/' + prefix) + " at " + endpoint;
    }
}
