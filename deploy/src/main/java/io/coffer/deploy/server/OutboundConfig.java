package io.coffer.deploy.server;

import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IpRange;
import java.util.List;

/**
 * The networks that connections to identity providers, directories and webhooks may go to.
 *
 * @param forbidden addresses and ranges that no such connection goes to
 * @param allowedForTenants loopback and private addresses and ranges that tenants may name
 */
public record OutboundConfig(List<String> forbidden, List<String> allowedForTenants) {
    public OutboundConfig() {
        this(List.of(), List.of());
    }

    public OutboundConfig {
        forbidden = List.copyOf(forbidden);
        allowedForTenants = List.copyOf(allowedForTenants);
        ranges("forbidden", forbidden);
        ranges("allowed-for-tenants", allowedForTenants);
    }

    public Outbound guards() {
        return Outbound.of(ranges("forbidden", forbidden), ranges("allowed-for-tenants", allowedForTenants));
    }

    private static List<IpRange> ranges(String key, List<String> texts) {
        return texts.stream()
                .map(text -> IpRange.parse(text.strip())
                        .orElseThrow(() -> new IllegalArgumentException(
                                key + " takes addresses such as 10.0.0.5 and ranges such as 10.1.0.0/16, not " + text)))
                .toList();
    }
}
