package io.coffer.deploy.config;

import io.coffer.common.config.HostPort;
import io.coffer.gateway.access.browser.ConsoleSettings;

/**
 * The admin endpoint.
 *
 * @param address the address of metrics, health checks and, except on dataservers, the admin API. The option {@code --admin} of {@code coffer server}
 *     overrides it
 * @param console the web console, which gateways and {@code coffer server} serve at this address
 */
public record AdminConfig(HostPort address, ConsoleSettings console) {
    public AdminConfig(HostPort address) {
        this(address, new ConsoleSettings());
    }

    public AdminConfig() {
        this(new HostPort("127.0.0.1", 9001));
    }
}
