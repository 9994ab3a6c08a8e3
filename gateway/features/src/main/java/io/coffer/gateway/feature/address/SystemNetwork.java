package io.coffer.gateway.feature.address;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.io.ArpTable;
import io.coffer.common.io.SharedThreads;
import java.io.File;
import java.io.IOException;
import java.net.Inet4Address;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.util.ArrayList;
import java.util.List;

/** The real network of this host. */
final class SystemNetwork implements LocalNetwork {
    private static final int PROBE_MILLIS = 1000;

    /** Linux drops the outdated entry of a neighbour eight seconds after the first packet to it. */
    private static final int MAX_PROBES = 10;

    @Override
    public List<Link> links() throws SocketException {
        List<Link> links = new ArrayList<>();
        for (NetworkInterface device : NetworkInterface.networkInterfaces().toList()) {
            // The JDK reverses the kernel's order, in which the primary address is the first.
            for (InterfaceAddress own : device.getInterfaceAddresses().reversed()) {
                if (own.getAddress() instanceof Inet4Address address && !address.isLoopbackAddress()) {
                    links.add(new Link(device.getName(), address.getHostAddress(), own.getNetworkPrefixLength()));
                }
            }
        }
        return links;
    }

    /** Without privileges, the probe is a connection to the echo port. Routers and firewalls drop that, but must answer ARP. */
    @Override
    public boolean answers(String address) throws IOException {
        for (int i = 0; i < MAX_PROBES && !SharedAddress.parse(address).isReachable(PROBE_MILLIS); i++) {
            if (!ArpTable.read().knows(address)) {
                return false;
            }
        }
        return true;
    }

    @Override
    public boolean hasKeepalived() {
        return SharedThreads.avoid(() -> new File("/usr/sbin/keepalived").isFile());
    }
}
