package io.coffer.gateway.feature.address;

import io.coffer.common.address.SharedAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The network of this host, as far as shared addresses depend on it. */
public interface LocalNetwork {
    LocalNetwork SYSTEM = new SystemNetwork();

    /** An IPv4 address of an interface. */
    record Link(String device, String address, int prefixLength) {
        /** Whether the address can be that of a host in this subnet. The first and the last one cannot. */
        boolean reaches(String other) {
            long hostBits = (1L << (Integer.SIZE - prefixLength)) - 1;
            long number = number(other);
            return (number & ~hostBits) == (number(address) & ~hostBits)
                    && (number & hostBits) != 0
                    && (number & hostBits) != hostBits;
        }

        private static long number(String text) {
            return Integer.toUnsignedLong(
                    ByteBuffer.wrap(SharedAddress.parse(text).getAddress()).getInt());
        }

        @Override
        public String toString() {
            return address + "/" + prefixLength;
        }
    }

    /** The addresses of all interfaces but the loopback. The primary address of a subnet comes first. */
    List<Link> links() throws IOException;

    /** Whether a machine answers at an address of a local subnet. It may take ten seconds. */
    boolean answers(String address) throws IOException;

    boolean hasKeepalived();

    /** The link on which this host can hold an address. */
    static Optional<Link> linkFor(String address, List<Link> links) {
        return links.stream()
                .filter(link -> !link.address().equals(address) && link.reaches(address))
                .findFirst();
    }

    /**
     * Checks that this host can hold an address.
     *
     * @param listen the address to which S3 is bound; empty if it is unknown
     * @return the obstacle with its remedy; empty if there is none
     */
    default Optional<String> obstacle(String address, Optional<InetAddress> listen) throws IOException {
        if (listen.isPresent() && !listen.get().isAnyLocalAddress()) {
            return Optional.of("S3 listens only at " + listen.get().getHostAddress()
                    + ", and would not answer at the shared address " + address + ": let it listen at 0.0.0.0");
        }
        if (!hasKeepalived()) {
            return Optional.of(
                    "the shared address " + address
                            + " needs keepalived on every host with a gateway: install it with 'apt install keepalived nftables' or 'dnf install keepalived nftables'");
        }
        List<Link> links = links();
        return linkFor(address, links).isPresent()
                ? Optional.empty()
                : Optional.of(
                        address + " is no host address in a subnet of this host ("
                                + links.stream().map(Link::toString).collect(Collectors.joining(", "))
                                + "). A shared address cannot leave its subnet, so routed networks and Kubernetes need a load balancer");
    }

    /** The same for an address that is not shared yet, which must also be unused. */
    default Optional<String> obstacleToNew(String address, Optional<InetAddress> listen) throws IOException {
        Optional<String> obstacle = obstacle(address, listen);
        return obstacle.isEmpty()
                        && (links().stream().anyMatch(link -> link.address().equals(address)) || answers(address))
                ? Optional.of(address + " is in use: a shared address must be a free address of the subnet")
                : obstacle;
    }
}
