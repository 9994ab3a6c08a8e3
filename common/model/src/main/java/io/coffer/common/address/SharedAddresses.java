package io.coffer.common.address;

import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The DNS name and the floating addresses that keep the cluster's endpoint reachable when a host fails. Layout:
 * {@code docs/internals/formats/shared-addresses.md}. The methods that change it refuse bad input with an
 * {@link IllegalArgumentException}.
 *
 * @param name in lower case; empty if there is none
 */
public record SharedAddresses(String name, List<SharedAddress> addresses) {
    public static final SharedAddresses NONE = new SharedAddresses("", List.of());
    public static final int MAX_ADDRESSES = 16;

    /**
     * A valid shared name. Its length leaves room for a wildcard prefix, and its last label begins with a letter, so
     * that the name cannot be mistaken for an IP address.
     */
    private static final Pattern NAME =
            Pattern.compile("(?=.{1,251}$)([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.)+[a-z]([a-z0-9-]{0,61}[a-z0-9])?");

    public SharedAddresses {
        addresses = List.copyOf(addresses);
    }

    public static <X extends Exception> NamedValue<SharedAddresses, X> stored(SystemGroupCalls<X> group) {
        return new NamedValue<>(
                group, ValueNames.SHARED_ADDRESSES, NONE, SharedAddresses::decode, SharedAddresses::encode);
    }

    public Optional<SharedAddress> find(String address) {
        return addresses.stream().filter(one -> one.address().equals(address)).findFirst();
    }

    /** @param typed empty for no name */
    public SharedAddresses named(String typed) {
        String lower = typed.toLowerCase(Locale.ROOT).replaceFirst("(?<=.)\\.$", "");
        if (!lower.isEmpty() && !NAME.matcher(lower).matches()) {
            throw new IllegalArgumentException(
                    "the shared name must be a host name with a domain, such as s3.example.com, not '" + typed + "'");
        }
        return new SharedAddresses(lower, addresses);
    }

    /**
     * Refuses a host name for another purpose if it is the shared name or lies below it, because S3 would take it for
     * its endpoint or for a bucket.
     */
    public void requireOutsideName(String host) {
        if (!name.isEmpty() && ("." + host.toLowerCase(Locale.ROOT)).endsWith("." + name)) {
            throw new IllegalArgumentException(
                    "the shared name " + name + " and all names below it are for S3 and its buckets, but " + host
                            + " has another use: choose a name such as s3." + name);
        }
    }

    /**
     * Adds an address, or changes its router id.
     *
     * @param routerId empty to keep the id, or to derive it from the last byte, in which the clusters of a subnet differ
     */
    public SharedAddresses with(String address, Optional<Integer> routerId, long nowMillis) {
        int last = Byte.toUnsignedInt(SharedAddress.parse(address).getAddress()[3]);
        Optional<SharedAddress> known = find(address);
        Set<Integer> taken =
                without(address).addresses.stream().map(SharedAddress::routerId).collect(Collectors.toSet());
        if (taken.size() >= MAX_ADDRESSES) {
            throw new IllegalArgumentException("a cluster has at most " + MAX_ADDRESSES + " shared addresses");
        }
        int id = routerId.or(() -> known.map(SharedAddress::routerId))
                .orElseGet(() -> IntStream.iterate(Math.max(1, last), tried -> tried % SharedAddress.MAX_ROUTER_ID + 1)
                        .filter(tried -> !taken.contains(tried))
                        .findFirst()
                        .orElseThrow());
        if (taken.contains(id)) {
            throw new IllegalArgumentException("another shared address has the router id " + id);
        }
        if (known.isPresent()) {
            return map(one -> one.address().equals(address) && one.routerId() != id
                    ? new SharedAddress(address, id, nowMillis, one.candidates())
                    : one);
        }
        SharedAddress added = new SharedAddress(address, id, nowMillis, List.of());
        return new SharedAddresses(
                name, Stream.concat(addresses.stream(), Stream.of(added)).toList());
    }

    public SharedAddresses without(String address) {
        return new SharedAddresses(
                name,
                addresses.stream().filter(one -> !one.address().equals(address)).toList());
    }

    public SharedAddresses map(UnaryOperator<SharedAddress> change) {
        return new SharedAddresses(name, addresses.stream().map(change).toList());
    }

    /**
     * The candidates of an address, the preferred one first. All addresses rotate one common order of the gateways,
     * each by a different amount. Their own lists would not do, because the gateways arrive at each address in a
     * different order.
     */
    public List<SharedAddress.Candidate> preference(SharedAddress address) {
        List<NodeId> common = addresses.stream()
                .flatMap(one -> one.candidates().stream())
                .map(SharedAddress.Candidate::node)
                .distinct()
                .toList();
        List<SharedAddress.Candidate> order = new ArrayList<>(address.candidates());
        order.sort(Comparator.comparingInt(candidate -> common.indexOf(candidate.node())));
        Collections.rotate(order, -addresses.indexOf(address));
        return order;
    }

    /** The name, if there is one, and the addresses. */
    public List<String> hosts() {
        return Stream.concat(
                        name.isEmpty() ? Stream.empty() : Stream.of(name),
                        addresses.stream().map(SharedAddress::address))
                .toList();
    }

    /** The subjects of the certificate for one of the {@link #hosts}. The name comes with its wildcard. */
    public List<String> subjectsOf(String host) {
        return host.equals(name) ? List.of(name, "*." + name) : List.of(host);
    }

    public ByteBuffer encode() {
        StringBuilder text = new StringBuilder(name).append('\n');
        for (SharedAddress one : addresses) {
            text.append(one.address() + "\t" + one.routerId() + "\t" + one.changedMillis());
            one.candidates()
                    .forEach(candidate ->
                            text.append("\t" + candidate.node() + " " + candidate.source() + " " + candidate.holds()));
            text.append('\n');
        }
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    /** @throws IllegalArgumentException if the bytes are damaged */
    public static SharedAddresses decode(ByteBuffer bytes) {
        List<String> lines =
                StandardCharsets.UTF_8.decode(bytes).toString().lines().toList();
        try {
            return new SharedAddresses(
                    lines.get(0),
                    lines.stream().skip(1).map(SharedAddresses::decodeAddress).toList());
        } catch (IndexOutOfBoundsException e) {
            throw new IllegalArgumentException("the shared addresses are cut off", e);
        }
    }

    private static SharedAddress decodeAddress(String line) {
        String[] fields = line.split("\t", -1);
        return new SharedAddress(
                SharedAddress.parse(fields[0]).getHostAddress(),
                Integer.parseInt(fields[1]),
                Long.parseLong(fields[2]),
                Stream.of(fields)
                        .skip(3)
                        .map(field -> field.split(" ", -1))
                        .map(words -> new SharedAddress.Candidate(
                                NodeId.parse(words[0]), words[1], Boolean.parseBoolean(words[2])))
                        .toList());
    }
}
