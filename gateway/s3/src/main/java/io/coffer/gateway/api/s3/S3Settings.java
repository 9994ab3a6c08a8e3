package io.coffer.gateway.api.s3;

import io.coffer.gateway.core.http.server.HttpLimits;
import java.time.Duration;
import java.util.List;

/**
 * Configures the S3 endpoint.
 *
 * @param baseDomains the values of <code>{domain}</code> in host name templates
 * @param maxInFlight the most concurrent requests; further ones wait
 * @param maxConnections the listener's connection limit, which is divided among tenants
 * @param slowInterval how long a response may take before white space is sent to keep the client waiting, and the interval at which
 *     that repeats
 * @param corsOrigins the origins that may use buckets without CORS rules, each with at most one {@code *}
 */
public record S3Settings(
        List<String> baseDomains,
        int maxInFlight,
        int maxConnections,
        Duration slowInterval,
        List<String> corsOrigins) {
    /** Half the least time-out that stock clients have is 15 s; each request in flight holds at most one body buffer of 1 MiB. */
    public static final S3Settings DEFAULT =
            new S3Settings(List.of(), 2048, HttpLimits.DEFAULT.maxConnections(), Duration.ofSeconds(10), List.of());

    public S3Settings {
        baseDomains = List.copyOf(baseDomains);
        corsOrigins = List.copyOf(corsOrigins);
    }

    public S3Settings withBaseDomains(List<String> domains) {
        return new S3Settings(domains, maxInFlight, maxConnections, slowInterval, corsOrigins);
    }

    public S3Settings withMaxInFlight(int requests) {
        return new S3Settings(baseDomains, requests, maxConnections, slowInterval, corsOrigins);
    }

    public S3Settings withMaxConnections(int connections) {
        return new S3Settings(baseDomains, maxInFlight, connections, slowInterval, corsOrigins);
    }

    public S3Settings withCorsOrigins(List<String> origins) {
        return new S3Settings(baseDomains, maxInFlight, maxConnections, slowInterval, origins);
    }
}
