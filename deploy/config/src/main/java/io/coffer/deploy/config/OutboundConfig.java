package io.coffer.deploy.config;

import io.coffer.common.text.SecretText;
import io.coffer.gateway.core.outbound.HttpProxy;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.policy.IpRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The networks that outbound connections may reach, and their proxy.
 *
 * @param forbidden addresses and ranges that are never contacted for identity providers, directories, alarms, events, ACME or the audit log. See
 *     docs/deploy/configure.md#forbidden-networks
 * @param allowedForTenants loopback and private addresses and ranges in which tenants may have their identity providers and webhooks
 */
public record OutboundConfig(List<String> forbidden, List<String> allowedForTenants, Proxy proxy) {
    public OutboundConfig() {
        this(List.of(), List.of(), new Proxy());
    }

    public OutboundConfig {
        forbidden = List.copyOf(forbidden);
        allowedForTenants = List.copyOf(allowedForTenants);
        forbiddenRanges(forbidden);
        TrustedRanges.of("allowed-for-tenants", allowedForTenants);
    }

    public Outbound guards() {
        return Outbound.of(
                forbiddenRanges(forbidden),
                TrustedRanges.of("allowed-for-tenants", allowedForTenants).ranges(),
                proxy.open());
    }

    private static List<IpRange> forbiddenRanges(List<String> texts) {
        return texts.stream().map(text -> IpRange.ofSetting("forbidden", text)).toList();
    }

    /**
     * The HTTP proxy for remotes, webhooks, identity providers and ACME.
     *
     * @param url its address, such as {@code http://proxy.example.com:3128}. Empty means none. See docs/deploy/configure.md#an-http-proxy
     * @param user the user for basic authentication
     * @param password that user's password. Set it through the variable
     * @param except the domains, addresses and ranges that are reached directly
     */
    public record Proxy(String url, String user, String password, List<String> except) {
        public Proxy() {
            this("", "", "", List.of());
        }

        public Proxy {
            password = SecretText.strip(password);
            except = List.copyOf(except);
            if (!url.isEmpty()) {
                var _ = new HttpProxy(url, user, password, except);
            }
        }

        @Nullable
        HttpProxy open() {
            return url.isEmpty() ? null : new HttpProxy(url, user, password, except);
        }

        @Override
        public String toString() {
            return "Proxy[hidden]";
        }
    }
}
