package io.coffer.deploy.role;

import io.coffer.common.config.HostPort;
import io.coffer.deploy.config.StartException;
import io.coffer.gateway.core.http.server.ListeningPorts;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;

/** Checks the listening addresses of a process before it changes anything. */
public final class Ports {
    private Ports() {}

    /** An address, with the setting or option that names it. */
    public record Setting(String key, HostPort address) {}

    /** Fails unless all ports can be opened at the same time. */
    public static void requireFree(List<Setting> all) throws StartException {
        if (all.isEmpty()) {
            return;
        }
        Setting first = all.getFirst();
        try (ServerSocket socket = new ServerSocket()) {
            InetSocketAddress address = first.address.resolve();
            if (!ListeningPorts.CLIENTS.prepare(address)) {
                socket.bind(address);
            }
            requireFree(all.subList(1, all.size()));
        } catch (IOException e) {
            throw new StartException(
                    "can't listen on " + first.address + ": " + e.getMessage() + "; " + first.key
                            + " names another address",
                    e);
        }
    }
}
