package io.coffer.it;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Divides the hosts of a {@link HostNetwork} into sites. Packets between two sites pass a router that delays or drops them, whereas the test
 * reaches every host directly. Needs {@code python3} and {@code /dev/net/tun}.
 */
public final class SiteLinks implements AutoCloseable {
    private static final int ROUTER = 253;
    private static final String DEVICE = "far";

    /** The delay costs CPU time for each packet, so packets are large. */
    private static final int MTU = 32_000;

    private final HostNetwork network;
    private final List<String> sites;
    private final Process delayLine;

    private SiteLinks(HostNetwork network, List<String> sites, Process delayLine) {
        this.network = network;
        this.sites = sites;
        this.delayLine = delayLine;
    }

    /** Skips the test where no such links can be made. */
    public static void assumePossible() throws IOException {
        HostNetwork.assumePossible();
        assumeTrue(Files.exists(Path.of("/dev/net/tun")), "there are no TUN devices here");
    }

    /** @param sites the site of each host, in the order of their numbers */
    public static SiteLinks make(HostNetwork network, List<String> sites, Duration roundTrip) throws IOException {
        List<String> command = new ArrayList<>(network.onSwitch());
        try (InputStream script = SiteLinks.class.getResourceAsStream("delay_line.py")) {
            command.addAll(List.of(
                    "python3",
                    "-c",
                    new String(script.readAllBytes(), StandardCharsets.UTF_8),
                    DEVICE,
                    Double.toString(roundTrip.toMillis() / 2000.0)));
        }
        Process delayLine =
                new ProcessBuilder(command).redirectErrorStream(true).start();
        SiteLinks links = new SiteLinks(network, List.copyOf(sites), delayLine);
        try {
            String said = delayLine.inputReader(StandardCharsets.UTF_8).readLine();
            if (!"ready".equals(said)) {
                throw new IOException("the delay line has not started: " + said);
            }
            links.route();
            return links;
        } catch (IOException e) {
            links.close();
            throw e;
        }
    }

    private void route() throws IOException {
        String router = network.address(ROUTER);
        run(network.onSwitch(), """
                ip address add %1$s/24 dev switch
                ip link set %2$s mtu %3$d txqueuelen 10000 up
                echo 1 > /proc/sys/net/ipv4/ip_forward
                for filter in /proc/sys/net/ipv4/conf/*/rp_filter; do echo 0 > $filter; done
                ip route add default dev %2$s table 1
                ip rule add iif switch table 1
                """.formatted(router, DEVICE, MTU));
        for (int host = 1; host <= sites.size(); host++) {
            network.setMtu(host, MTU);
            for (int other = 1; other <= sites.size(); other++) {
                if (!sites.get(host - 1).equals(sites.get(other - 1))) {
                    run(network.on(host), "ip route add %s via %s".formatted(network.address(other), router));
                }
            }
        }
        run(network.onSwitch(), "ip link set switch mtu " + MTU);
    }

    /** Drops all packets between a site and the others. Its hosts still reach one another. */
    public void cut(String site) throws IOException {
        for (int host = 1; host <= sites.size(); host++) {
            if (sites.get(host - 1).equals(site)) {
                run(network.onSwitch(), """
                        iptables -A FORWARD -o %1$s -s %2$s -j DROP
                        iptables -A FORWARD -o %1$s -d %2$s -j DROP
                        """.formatted(DEVICE, network.address(host)));
            }
        }
    }

    /** Connects all sites again. */
    public void heal() throws IOException {
        run(network.onSwitch(), "iptables -F FORWARD");
    }

    private static void run(List<String> where, String script) throws IOException {
        HostNetwork.run(HostNetwork.join(where, "sh", "-e", "-c", script));
    }

    @Override
    public void close() {
        delayLine.destroyForcibly().onExit().join();
    }
}
