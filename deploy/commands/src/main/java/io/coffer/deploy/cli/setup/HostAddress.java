package io.coffer.deploy.cli.setup;

import java.io.IOException;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;

/** Chooses the name or address by which other hosts reach this one. Between several addresses it never guesses. */
final class HostAddress {
    private static final Pattern FORM = Pattern.compile("[A-Za-z0-9.:-]{1,253}");

    private HostAddress() {}

    static String choose(Machine machine, String given, Dialogue dialogue) throws SetupException, IOException {
        List<InetAddress> own = machine.addresses().list();
        List<InetAddress> version4 =
                own.stream().filter(Inet4Address.class::isInstance).toList();
        List<String> candidates = (version4.isEmpty() ? own : version4)
                .stream().map(HostAddress::text).distinct().toList();
        String all = String.join(", ", candidates);
        if (candidates.isEmpty()) {
            throw new SetupException("this host has no network address");
        }
        String name = machine.hostName();
        String fallback = given.isEmpty() ? resolvingName(name, own, dialogue) : given;
        if (fallback.isEmpty() && candidates.size() == 1) {
            fallback = candidates.getFirst();
        }
        return dialogue.ask(
                given,
                "Name or address at which the other hosts reach this one (it has " + all + ")",
                fallback,
                address -> {
                    if (address.isEmpty()) {
                        throw new SetupException(
                                "this host has several addresses (%s), and its name %s resolves to none of them: choose one with --address"
                                        .formatted(all, name));
                    }
                    return checked(address, own, all, dialogue);
                });
    }

    private static String checked(String address, List<InetAddress> own, String all, Dialogue dialogue)
            throws SetupException {
        if (!FORM.matcher(address).matches()) {
            throw new SetupException("'" + address + "' is neither a host name nor an IP address");
        }
        InetAddress resolved;
        try {
            resolved = InetAddress.getByName(address);
        } catch (UnknownHostException e) {
            throw new SetupException("the name '" + address
                    + "' does not resolve: enter it in DNS or /etc/hosts, or give an IP address without a port");
        }
        if (!own.contains(resolved)) {
            throw new SetupException(
                    "%s is not a network address of this host, which has %s: correct --address, DNS or /etc/hosts"
                            .formatted(
                                    address.equals(text(resolved)) ? address : address + " (" + text(resolved) + ")",
                                    all));
        }
        dialogue.passed(
                "name",
                address.equals(text(resolved))
                        ? address + " is an address of this host"
                        : address + " resolves to " + text(resolved));
        return address;
    }

    /** The host's name if it leads to the host, and otherwise empty after a warning. Debian maps it to a loopback address. */
    private static String resolvingName(String name, List<InetAddress> own, Dialogue dialogue) {
        if (name.isEmpty()) {
            return "";
        }
        String cause;
        try {
            InetAddress resolved = InetAddress.getByName(name);
            if (own.contains(resolved)) {
                return name;
            }
            cause = " resolves to " + text(resolved) + ", where other hosts do not reach this one";
        } catch (UnknownHostException e) {
            cause = " does not resolve";
        }
        dialogue.warn(
                "name",
                name + cause + ", so the name is not used. The certificate will have only the chosen address,"
                        + " and a metaserver's address cannot change later. To use the name, correct /etc/hosts or DNS first");
        return "";
    }

    private static String text(InetAddress address) {
        return address.getHostAddress().replaceFirst("%.*", "");
    }
}
