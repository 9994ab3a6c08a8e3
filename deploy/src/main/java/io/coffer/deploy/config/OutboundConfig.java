package io.coffer.deploy.config;

import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IpRange;
import java.util.List;

/**
 * The networks that outbound connections may reach.
 *
 * @param forbidden addresses and ranges that are never contacted for identity providers, directories, alarms, events, ACME or the audit log. See
 *     docs/deploy/configure.md#forbidden-networks
 * @param allowedForTenants loopback and private addresses and ranges in which tenants may have their identity providers and webhooks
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
