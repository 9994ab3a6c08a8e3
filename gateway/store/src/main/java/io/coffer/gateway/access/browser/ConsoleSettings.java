package io.coffer.gateway.access.browser;

import io.coffer.gateway.core.policy.IpRange;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;

/**
 * The web console of a gateway.
 *
 * @param s3Url the URL that the console gives to S3 clients. If it is empty, the first of {@code s3.domains} or else the console's own host is used, with
 *     the S3 port. See docs/console/README.md#behind-a-proxy
 * @param sessionLife how long a session of the console lasts unless an open page renews it
 * @param sessionLimit the time after a sign-in at which its session can no longer be renewed
 * @param metricsFrom the addresses and ranges that may read {@code /metrics}; empty allows all, but withholds the series that name customers. See
 *     docs/reference/metrics.md
 */
public record ConsoleSettings(String s3Url, Duration sessionLife, Duration sessionLimit, List<String> metricsFrom) {
    /** These publish the metrics on purpose. Any other range of such a width is a mistake. */
    public static final List<String> EVERYBODY = List.of("0.0.0.0/0", "::/0");

    public ConsoleSettings() {
        this("", Duration.ofMinutes(30), Duration.ofHours(12), List.of());
    }

    public ConsoleSettings {
        if (!s3Url.isEmpty() && !s3Url.matches("https?://[^/?#@\\s]+/?")) {
            throw new IllegalArgumentException("s3-url must be an address such as https://s3.example.com");
        }
        if (sessionLife.toSeconds() < 1 || sessionLife.toHours() >= 24 || sessionLimit.compareTo(sessionLife) < 0) {
            throw new IllegalArgumentException(
                    "session-life must be at least a second, under a day, and no longer than session-limit");
        }
        metricsFrom = List.copyOf(metricsFrom);
        for (String range : metricsFrom) {
            if (!EVERYBODY.contains(range)) {
                IpRange.trusted("metrics-from", range);
            }
        }
    }

    public boolean showsMetricsTo(InetAddress client) {
        return metricsFrom.isEmpty()
                || metricsFrom.stream()
                        .flatMap(range -> IpRange.parse(range.strip()).stream())
                        .anyMatch(range -> range.contains(client));
    }
}
