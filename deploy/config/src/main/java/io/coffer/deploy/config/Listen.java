package io.coffer.deploy.config;

import io.coffer.common.config.HostPort;
import java.net.InetAddress;
import java.net.UnknownHostException;

/**
 * A listener for the other nodes.
 *
 * @param address the address to bind; the host {@code 0.0.0.0} means all interfaces
 * @param advertise the host by which other nodes reach it, without a port. Empty means the bound host, or the machine's name if all interfaces are bound
 */
public record Listen(HostPort address, String advertise) {
    public Listen {
        // A single colon introduces a port, whereas an IPv6 address has several.
        if (advertise.indexOf(':') >= 0 && advertise.indexOf(':') == advertise.lastIndexOf(':')) {
            throw new IllegalArgumentException("advertise names a host, without a port: '" + advertise + "'");
        }
    }

    /** The address to which other nodes connect. */
    public HostPort reachedAt() throws UnknownHostException {
        if (!advertise.isEmpty()) {
            return new HostPort(advertise, address.port());
        }
        return isWildcard() ? new HostPort(InetAddress.getLocalHost().getHostName(), address.port()) : address;
    }

    private boolean isWildcard() {
        return address.host().equals("0.0.0.0") || address.host().equals("::");
    }
}
