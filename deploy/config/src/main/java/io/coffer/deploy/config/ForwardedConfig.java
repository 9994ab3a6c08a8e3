package io.coffer.deploy.config;

import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.ForwardedHeader;
import io.coffer.gateway.core.http.ForwardingProxies;
import java.util.List;

/**
 * The proxies that report their clients in headers.
 *
 * @param from addresses and ranges of proxies that report their clients in headers. See docs/deploy/hosts.md#behind-a-proxy
 * @param header the header that those proxies write: {@code x-forwarded-for} (with {@code X-Forwarded-Proto}) or {@code forwarded}
 */
public record ForwardedConfig(List<String> from, ForwardedHeader header) {
    public ForwardedConfig() {
        this(List.of(), ForwardedHeader.X_FORWARDED_FOR);
    }

    public ForwardedConfig {
        from = List.copyOf(from);
        TrustedRanges.of("from", from);
    }

    /** Wraps the handler so that it sees the clients that the trusted proxies report, instead of the proxies. */
    public ExchangeHandler before(ExchangeHandler handler) {
        return from.isEmpty() ? handler : new ForwardingProxies(TrustedRanges.of("from", from), header).before(handler);
    }
}
