package io.coffer.deploy.cli.admin.config;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.admin.client.AdminFailure;
import io.coffer.deploy.cli.admin.shared.Columns;
import io.coffer.deploy.cli.admin.shared.Confirmation;
import io.coffer.deploy.cli.admin.shared.Noun;
import io.coffer.deploy.client.Answers;
import io.coffer.gateway.api.admin.domain.SharedAddressRoutes.ListedAddress;
import io.coffer.gateway.api.admin.domain.SharedAddressRoutes.SharedEndpoint;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import tools.jackson.databind.JsonNode;

/** {@code coffer admin address}. */
@Command(
        name = "address",
        description = "The shared addresses and name, which survive the loss of a host.",
        synopsisSubcommandLabel = "COMMAND")
public final class AddressCommand extends Noun {
    private static final String PATH = "shared-addresses";

    private static final Columns<ListedAddress> COLUMNS = Columns.of(ListedAddress.class)
            .add("address", ListedAddress::address)
            .add("holders", ListedAddress::holders)
            .add("candidates", ListedAddress::candidates)
            .add("router id", ListedAddress::routerId);

    @Command(name = "list", description = "List the shared addresses, their holders, and the hosts that can hold them.")
    int list() throws AdminFailure {
        try (AdminClient client = admin.client()) {
            return show(client.get(PATH));
        }
    }

    @Command(
            name = "add",
            description = "Add a shared address, or change its router id. Each gateway's host needs keepalived.")
    int add(
            @Parameters(paramLabel = "ADDRESS", description = "A free IPv4 address in the subnet of the hosts.")
                    String address,
            @Option(
                            names = "--router-id",
                            paramLabel = "N",
                            description = "The id in VRRP, from 1 to 255. Default: the last byte of the address")
                    @Nullable
                    Integer routerId)
            throws AdminFailure {
        return change("PUT", routerId == null ? Map.of() : Map.of("routerId", routerId), PATH, address);
    }

    @Command(
            name = "remove",
            aliases = "delete",
            description = "Remove a shared address. Clients that use it lose the store.")
    int remove(@Parameters(paramLabel = "ADDRESS") String address, @Mixin Confirmation confirmation)
            throws AdminFailure {
        confirmation.ask(admin, "Remove the shared address " + address + "? Its clients will lose the store.");
        return change("DELETE", Map.of(), PATH, address);
    }

    @Command(name = "set-name", description = "Set the shared name. An empty one removes it.")
    int setName(
            @Parameters(paramLabel = "NAME", description = "The name that DNS resolves to the shared addresses.")
                    String name)
            throws AdminFailure {
        return change("PUT", Map.of("name", name), "shared-name");
    }

    private int change(String method, Map<String, ?> document, String... path) throws AdminFailure {
        try (AdminClient client = admin.client()) {
            JsonNode changed = Objects.requireNonNull(client.send(method, document, path));
            if (admin.printsJson()) {
                admin.print(changed);
            } else {
                admin.print("The hosts follow within seconds. 'coffer admin address list' shows the result.");
            }
            if (method.equals("PUT")) {
                admin.warn(
                        "for a name or address outside the cluster's domains and subnets, clients need the new output of 'coffer admin certificate authority'");
            }
        }
        return 0;
    }

    private int show(JsonNode answer) {
        if (admin.printsJson()) {
            admin.print(answer);
            return 0;
        }
        SharedEndpoint shared = Answers.read(SharedEndpoint.class, answer);
        String name = shared.name();
        admin.print(name.isEmpty() ? "There is no shared name.\n" : "The shared name is " + name + ".\n");
        if (shared.addresses().isEmpty()) {
            admin.print("There are no shared addresses.");
        } else {
            admin.write(COLUMNS.format(shared.addresses()));
        }
        return 0;
    }
}
