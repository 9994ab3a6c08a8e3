package io.coffer.deploy.role;

import io.coffer.common.config.HostPort;
import io.coffer.deploy.config.S3Config;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.core.switches.SwitchNotes;
import io.coffer.gateway.core.switches.Switches;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs at the start which requests the cluster's switches refuse, and which settings this process lacks for them. */
record StartNotes(Switches switches, S3Config s3, boolean tlsEnabled) {
    private static final Logger LOG = LoggerFactory.getLogger(StartNotes.class);
    private static final int HTTPS_PORT = 443;

    void log() {
        SwitchNotes.refusals(switches).forEach(note -> LOG.info("{}", note));
        hints().forEach(note -> LOG.info("{}", note));
        if (refusesAll()) {
            LOG.warn("Every S3 request will be refused, because S3 is not served by HTTPS here. Set tls.enabled"
                    + " (COFFER_TLS_ENABLED=true), s3.listen.https, or s3.forwarded.from for a proxy that ends TLS.");
        }
    }

    boolean refusesAll() {
        return switches.get(Switch.TRANSPORT) == Choices.Transport.HTTPS_ONLY
                && !tlsEnabled
                && s3.listen().https().isEmpty()
                && !hasProxy();
    }

    List<String> hints() {
        List<String> hints = new ArrayList<>();
        for (Switch<List<String>> hosts : List.of(Switch.DELIVERY_HOSTS, Switch.WEBSITE_HOSTS)) {
            if (lacksDomain(hosts)) {
                hints.add(switches.explain(hosts) + ", but these names are not served, because s3.domains is empty.");
            }
        }
        if (!switches.get(Switch.DELIVERY_HOSTS).isEmpty()
                && !lacksDomain(Switch.DELIVERY_HOSTS)
                && switches.get(Switch.DELIVERY_ADDRESS).isEmpty()
                && !hasProxy()
                && httpsAddresses().noneMatch(address -> address.port() == HTTPS_PORT)) {
            hints.add("Links to delivery hosts are built for HTTPS at port 443, where this process does not listen."
                    + " If visitors come another way, set delivery.address.");
        }
        return hints;
    }

    private boolean lacksDomain(Switch<List<String>> hosts) {
        return s3.domains().isEmpty() && switches.get(hosts).stream().anyMatch(host -> host.contains("{domain}"));
    }

    private boolean hasProxy() {
        return !s3.forwarded().from().isEmpty() || !s3.proxies().isEmpty();
    }

    private Stream<HostPort> httpsAddresses() {
        return Stream.concat(
                tlsEnabled ? Stream.of(s3.address()) : Stream.empty(),
                Stream.concat(s3.listen().https().stream(), s3.listen().sitesHttps().stream()));
    }
}
