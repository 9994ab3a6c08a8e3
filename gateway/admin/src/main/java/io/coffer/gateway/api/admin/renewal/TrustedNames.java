package io.coffer.gateway.api.admin.renewal;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Host;
import io.coffer.gateway.api.admin.hardware.HardwareNames;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.feature.host.TrustedHosts;
import io.coffer.gateway.feature.renewal.RenewalProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the hosts that an operator trusts, each as {@code NAME} or {@code NAME=ADDRESS}. */
final class TrustedNames {
    /** A name or an IPv4 address, or else an IPv6 address. */
    private static final Pattern ADDRESS =
            Pattern.compile("\\w[\\w.-]{0,252}|\\p{XDigit}*:\\p{XDigit}*:[\\p{XDigit}:.]{1,40}");

    private TrustedNames() {}

    static TrustedHosts read(ClusterMap map, List<String> names) throws AdminException {
        if (names.isEmpty()) {
            throw new AdminException(400, "NoTrustedHosts", invitation(map));
        }
        List<TrustedHosts.Named> hosts = new ArrayList<>();
        for (String name : names) {
            String[] parts = name.split("=", 2);
            Host host = HardwareNames.host(map, parts[0].strip());
            if (hosts.stream().anyMatch(earlier -> earlier.host().equals(host))) {
                throw AdminException.invalid("the host " + host.name() + " is named twice");
            }
            hosts.add(new TrustedHosts.Named(host, parts.length == 1 ? onMap(host) : given(parts[1])));
        }
        return new TrustedHosts(map, hosts);
    }

    private static String invitation(ClusterMap map) {
        List<Host> all = Host.allOf(map);
        return "name the hosts that you still trust, because their certificates prove nothing after a break-in. The cluster has "
                + all.stream()
                        .map(host -> "%s (%s%s)"
                                .formatted(
                                        host.name(),
                                        String.join(", ", TrustedHosts.addressesOf(host)),
                                        RenewalProgress.isUp(host) ? "" : ", down"))
                        .collect(Collectors.joining(", "))
                + ". If all that are up are yours and clean, run 'coffer admin secrets renew --trust "
                + all.stream().filter(RenewalProgress::isUp).map(Host::name).collect(Collectors.joining(","))
                + "'";
    }

    private static String onMap(Host host) throws AdminException {
        List<String> addresses = TrustedHosts.addressesOf(host);
        if (addresses.size() != 1) {
            throw AdminException.invalid(
                    "the nodes of %s have %s: name the one from which it calls the metaservers, as %1$s=ADDRESS"
                            .formatted(
                                    host.name(),
                                    addresses.isEmpty()
                                            ? "no address"
                                            : "the addresses " + String.join(", ", addresses)));
        }
        return addresses.getFirst();
    }

    private static String given(String typed) throws AdminException {
        String address = typed.strip().replaceFirst("^\\[(.*)]$", "$1");
        if (!ADDRESS.matcher(address).matches()) {
            throw AdminException.invalid("'" + typed + "' is not a host name or an IP address without a port");
        }
        return address;
    }
}
