package io.coffer.gateway.core.host;

import io.coffer.gateway.core.http.Exchange;
import io.coffer.gateway.core.http.ExchangeHandler;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends a request to S3, to the delivery host or to the website, by its host name alone. It stands in front of everything else, so that no
 * path, method or signature leads from a delivery or website host to another protocol. Thread-safe.
 */
public final class HostRouter implements ExchangeHandler {
    private final Hosts hosts;
    private final Supplier<Map<String, HostMatch>> domains;
    private final ExchangeHandler s3;
    private final BucketHost delivery;
    private final BucketHost website;

    /**
     * @param domains the own domains of sites, by their names in lower case; a name that the configuration describes is never one
     * @param s3 what answers at the S3 hosts, and at every host that is unknown
     */
    public HostRouter(
            Hosts hosts,
            Supplier<Map<String, HostMatch>> domains,
            ExchangeHandler s3,
            BucketHost delivery,
            BucketHost website) {
        this.hosts = hosts;
        this.domains = domains;
        this.s3 = s3;
        this.delivery = delivery;
        this.website = website;
    }

    /** The same for a listener that serves delivery and website hosts, and nothing else. */
    public HostRouter withoutS3() {
        return new HostRouter(hosts, domains, NoSuchHost::answer, delivery, website);
    }

    @Override
    public void handle(Exchange exchange) {
        HostMatch host = match(exchange.head().headers().first("host"));
        switch (host.kind()) {
            case S3 -> s3.handle(exchange);
            case DELIVERY -> delivery.handle(exchange, host);
            case WEBSITE -> website.handle(exchange, host);
        }
    }

    private HostMatch match(@Nullable String host) {
        if (host == null) {
            return HostMatch.PATH_STYLE;
        }
        HostMatch configured = hosts.names().find(host);
        if (configured != null) {
            return configured;
        }
        Map<String, HostMatch> own = domains.get();
        return own.isEmpty()
                ? HostMatch.PATH_STYLE
                : own.getOrDefault(
                        host.substring(0, HostNames.nameEnd(host)).toLowerCase(Locale.ROOT), HostMatch.PATH_STYLE);
    }
}
