package io.coffer.gateway.api.admin.domain;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.config.HostPort;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.address.AddressWatch;
import io.coffer.gateway.feature.domain.Domains;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/** The routes for the shared addresses and their name. Each answers with the whole state. */
public final class SharedAddressRoutes {
    private final AdminDependencies dependencies;
    private final AddressWatch watch;
    private final Domains domains;
    private final BooleanSupplier inCluster;
    private final NamedValue<SharedAddresses, RequestException> stored;

    /** @param name empty if there is none */
    public record SharedEndpoint(String name, List<ListedAddress> addresses) {}

    /**
     * A shared address.
     *
     * @param holders the hosts that hold the address; one, except during a move or a fault
     * @param candidates the hosts that can hold it, the preferred one first
     */
    public record ListedAddress(String address, int routerId, List<String> holders, List<String> candidates) {
        public static List<ListedAddress> allOf(SharedAddresses shared, ClusterMap map) {
            return shared.addresses().stream()
                    .map(one -> new ListedAddress(
                            one.address(),
                            one.routerId(),
                            SharedAddress.hostsOf(one.holders(map), map),
                            SharedAddress.hostsOf(shared.preference(one), map)))
                    .toList();
        }
    }

    private SharedAddressRoutes(
            AdminDependencies dependencies, AddressWatch watch, Domains domains, BooleanSupplier inCluster) {
        this.dependencies = dependencies;
        this.watch = watch;
        this.domains = domains;
        this.inCluster = inCluster;
        this.stored = SharedAddresses.stored(dependencies.metadata());
    }

    public static List<Route> of(
            AdminDependencies dependencies, AddressWatch watch, Domains domains, BooleanSupplier inCluster) {
        SharedAddressRoutes routes = new SharedAddressRoutes(dependencies, watch, domains, inCluster);
        return List.of(
                route(
                                "GetSharedAddresses",
                                "GET shared-addresses",
                                READ_ONLY,
                                "Shows the shared name, and the shared addresses with their holders.")
                        .answers(
                                SharedEndpoint.class,
                                _ -> routes.describe(routes.stored.read().value())),
                route(
                                "PutSharedAddress",
                                "PUT shared-addresses/{address}",
                                FULL,
                                "Adds an IPv4 address that moves among the gateways, or changes its router id.")
                        .body(Field.count(
                                "routerId", "The id in VRRP, from 1 to 255. Default: the last byte of the address."))
                        .answers(SharedEndpoint.class, routes::put),
                route(
                                "DeleteSharedAddress",
                                "DELETE shared-addresses/{address}",
                                FULL,
                                "Removes a shared address from all hosts.")
                        .answers(SharedEndpoint.class, routes::delete),
                route(
                                "PutSharedName",
                                "PUT shared-name",
                                FULL,
                                "Sets the host name that all gateways accept, and have one certificate for.")
                        .body(Field.name("name", "Empty for no name."))
                        .answers(SharedEndpoint.class, routes::name));
    }

    private SharedEndpoint put(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String address = request.path("address");
        Optional<Integer> routerId =
                request.has("routerId") ? Optional.of(request.count("routerId")) : Optional.empty();
        return change(current -> {
            SharedAddresses next =
                    current.with(address, routerId, dependencies.clock().millis());
            if (current.find(address).isEmpty()) {
                requireUsable(address);
            } else if (!next.equals(current)) {
                request.protect(Act.CHANGE_ENDPOINT, "shared address " + address);
            }
            return next;
        });
    }

    private void requireUsable(String address) throws AdminException, RequestException {
        try {
            Optional<String> obstacle = nodeHosts().contains(address)
                    ? Optional.of(address
                            + " is the address of a node: a shared address must be a free address of the subnet")
                    : watch.obstacleToNew(address);
            if (obstacle.isPresent()) {
                throw AdminException.invalid(obstacle.get());
            }
        } catch (IOException e) {
            throw new AdminException(503, "ServiceUnavailable", "can't inspect this host's network: " + e.getMessage());
        }
    }

    private SharedEndpoint delete(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String address = request.path("address");
        if (stored.read().value().find(address).isEmpty()) {
            throw new AdminException(404, "NoSuchSharedAddress", address + " is not a shared address");
        }
        request.protect(Act.CHANGE_ENDPOINT, "shared address " + address);
        return change(current -> current.without(address));
    }

    private SharedEndpoint name(AdminRequest request) throws AdminException, RefusedException, RequestException {
        String name = request.optional("name");
        return change(current -> {
            SharedAddresses next = current.named(name);
            nodeHosts().forEach(next::requireOutsideName);
            domains.all().keySet().forEach(next::requireOutsideName);
            if (!current.name().isEmpty() && !next.name().equals(current.name())) {
                request.protect(Act.CHANGE_ENDPOINT, "shared name " + current.name());
            }
            return next;
        });
    }

    private List<String> nodeHosts() throws RequestException {
        return dependencies.protections().currentMap().nodes().values().stream()
                .filter(node -> !node.address().isEmpty())
                .map(node -> HostPort.parse(node.address()).host())
                .toList();
    }

    private SharedEndpoint change(NamedValue.Change<SharedAddresses, AdminException, RequestException> change)
            throws AdminException, RefusedException, RequestException {
        if (!inCluster.getAsBoolean()) {
            throw AdminException.invalid("a shared address or name needs a cluster, and this is a single node");
        }
        try {
            return describe(stored.update(change).value());
        } catch (IllegalArgumentException e) {
            throw AdminException.invalid(String.valueOf(e.getMessage()));
        }
    }

    private SharedEndpoint describe(SharedAddresses shared) throws RequestException {
        return new SharedEndpoint(
                shared.name(),
                ListedAddress.allOf(shared, dependencies.protections().currentMap()));
    }
}
