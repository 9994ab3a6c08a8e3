package io.coffer.deploy.server;

import io.coffer.gateway.core.http.ExchangeHandler;
import io.coffer.gateway.core.http.ForwardedHeader;
import io.coffer.gateway.core.http.ForwardingProxies;
import java.util.List;

/**
 * The proxies that name their visitors in headers.
 *
 * @param from their addresses and ranges
 * @param header the one that they write
 */
public record ForwardedConfig(List<String> from, ForwardedHeader header) {
    public ForwardedConfig() {
        this(List.of(), ForwardedHeader.X_FORWARDED_FOR);
    }

    public ForwardedConfig {
        from = List.copyOf(from);
        ProxyRanges.of(from);
    }

    /** Has the handler see the visitors. */
    ExchangeHandler before(ExchangeHandler handler) {
        return from.isEmpty() ? handler : new ForwardingProxies(ProxyRanges.of(from), header).before(handler);
    }
}
