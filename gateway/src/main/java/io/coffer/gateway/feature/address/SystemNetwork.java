package io.coffer.gateway.feature.address;

import io.coffer.common.address.SharedAddress;
import io.coffer.gateway.feature.replication.link.Link;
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

    @Override
    public boolean answers(String address) throws IOException {
        return SharedAddress.parse(address).isReachable(PROBE_MILLIS);
    }

    @Override
    public boolean hasKeepalived() {
        return new File("/usr/sbin/keepalived").isFile();
    }
}
