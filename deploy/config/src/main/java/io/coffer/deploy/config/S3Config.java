package io.coffer.deploy.config;

import io.coffer.common.config.HostPort;
import io.coffer.gateway.access.auth.AuthSettings;
import io.coffer.gateway.api.s3.S3Settings;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.Switches;
import java.util.List;

/**
 * The S3 endpoint.
 *
 * @param address the address of the S3 API. The option {@code --s3} of {@code coffer server} overrides it
 * @param domains base domains of virtual-hosted buckets: with {@code s3.example.org}, the host {@code photos.s3.example.org} is the bucket
 *     {@code photos}. They fill the templates of host names. See docs/deploy/hosts.md#host-names
 * @param maxConnections the limit of open connections. A further client replaces the connection that has been idle longest, and is refused if none is
 *     idle
 * @param maxRequests the limit of concurrent requests, beyond which further ones wait. Uploads that are still arriving have a separate
 *     limit of the same size, and downloads one of twice the size, beyond which they get SlowDown
 * @param proxies addresses and ranges, such as {@code 10.1.0.0/16}, of load balancers that use the PROXY protocol. See
 *     docs/deploy/configure.md#behind-a-load-balancer
 * @param corsOrigins origins that may use buckets without CORS rules, with any method and header. Each may contain one {@code *}. See
 *     docs/start/from-minio.md#browsers
 */
public record S3Config(
        HostPort address,
        List<String> domains,
        int maxConnections,
        int maxRequests,
        List<String> proxies,
        ForwardedConfig forwarded,
        ListenConfig listen,
        List<String> corsOrigins) {

    public S3Config() {
        this(
                new HostPort("127.0.0.1", 9000),
                List.of(),
                4096,
                1024,
                List.of(),
                new ForwardedConfig(),
                new ListenConfig(),
                List.of());
    }

    public S3Config {
        domains = List.copyOf(domains);

        proxies = List.copyOf(proxies);
        TrustedRanges.of("proxies", proxies);
        corsOrigins = List.copyOf(corsOrigins);
        for (String origin : corsOrigins) {
            if (!isOrigin(origin)) {
                throw new IllegalArgumentException("cors-origins: '" + origin
                        + "' is no origin such as https://app.example.com, with at most one * and without a path");
            }
        }
        if (maxConnections < 1 || maxRequests < 1) {
            throw new IllegalArgumentException("max-connections and max-requests must be positive");
        }
    }

    static boolean isOrigin(String origin) {
        return origin.matches("[^\\s*]*\\*[^\\s*/]*|[^\\s*/]+://[^\\s*/]+");
    }

    public S3Config withAddress(HostPort other) {
        return new S3Config(other, domains, maxConnections, maxRequests, proxies, forwarded, listen, corsOrigins);
    }

    /** The settings of the S3 service. */
    public S3Settings settings() {
        return S3Settings.DEFAULT
                .withBaseDomains(domains)
                .withMaxInFlight(maxRequests)
                .withMaxConnections(maxConnections)
                .withCorsOrigins(corsOrigins);
    }

    /** The settings that decide which signatures the endpoint accepts. */
    public AuthSettings signatures(Switches switches) {
        return AuthSettings.DEFAULT.withSigV2(switches.get(Switch.SIGV2));
    }
}
