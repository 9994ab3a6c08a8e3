package io.coffer.gateway.api.admin.hardware;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.gateway.access.auth.Authenticator;
import io.coffer.gateway.api.admin.metadata.GroupListing;
import io.coffer.gateway.api.admin.route.AdminDependencies;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.feature.health.ClusterHealth;
import io.coffer.gateway.feature.host.DiskClasses;
import io.coffer.gateway.feature.host.Drains;
import io.coffer.gateway.feature.host.HostChanges;
import io.coffer.gateway.feature.host.Maintenance;
import io.coffer.gateway.feature.host.Metaservers;
import io.coffer.gateway.store.metadata.MetadataService;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The routes for hosts, nodes and disks. Only FULL operators create join tokens, because a node that joins gets the cluster's keys. */
public final class HardwareRoutes {
    private HardwareRoutes() {}

    /** @param copied whether every directory of a single-node deployment has a copy of the metadata */
    public static List<Route> of(
            AdminDependencies dependencies,
            ClusterHealth health,
            BooleanSupplier copied,
            Authenticator authenticator,
            Supplier<Optional<X509Certificate>> authority) {
        MetadataService metadata = dependencies.metadata();
        Drains drains = new Drains(metadata, dependencies.disks(), copied);
        Maintenance maintenance = new Maintenance(metadata, dependencies.protections(), dependencies.clock());
        Metaservers metaservers = new Metaservers(metadata, dependencies.protections());
        HostChanges hosts = new HostChanges(metadata, drains, metaservers);
        DiskClasses classes = new DiskClasses(metadata, dependencies.protections(), drains);

        HardwareNames names = new HardwareNames(health.hardware());
        DiskOperations disks = new DiskOperations(metadata, dependencies.disks(), health.hardware());
        TokenOperations tokens = new TokenOperations(dependencies, authenticator, authority);
        return Stream.of(
                        new HostOperations(metadata, hosts, maintenance, disks, tokens).routes(),
                        nodes(metadata, new MetaserverOperations(metadata, metaservers)),
                        tokens(tokens),
                        disks(disks, new OrphanOperations(metadata, names)),
                        List.of(ReturnRoute.of(health.secrecy())),
                        DrainRoutes.of(
                                new DrainOperations(metadata, drains, names),
                                new MaintenanceOperations(metadata, maintenance)),
                        new DiskClassOperations(metadata, classes, names).routes(),
                        new HardwareOperations(dependencies, health).routes())
                .flatMap(List::stream)
                .toList();
    }

    private static List<Route> nodes(MetadataService metadata, MetaserverOperations metaservers) {
        NodeOperations nodes = new NodeOperations(metadata);
        return List.of(
                route("ListNodes", "GET nodes", READ_ONLY, "Lists the nodes.")
                        .lists(ListedNode.class, nodes::listNodes),
                route(
                                "ListRemovedNodes",
                                "GET removed-nodes",
                                READ_ONLY,
                                "Lists the removed nodes, and whether they have destroyed their keys.")
                        .lists(NodeOperations.ListedRemoval.class, nodes::listRemoved),
                route(
                                "GiveUpNode",
                                "POST nodes/{node}/lost",
                                OPERATIONS,
                                "Declares a dataserver that is down lost, until it responds again. 409 NodeIsUp while it is up.")
                        .does(nodes::giveUpNode),
                route(
                                "RemoveNode",
                                "DELETE nodes/{node}",
                                OPERATIONS,
                                "Removes a node permanently, and its process exits. 409 InUse while a volume or a metadata group has a member there.")
                        .does(nodes::removeNode),
                new GroupListing(metadata).route(),
                route(
                                "AddMetaserver",
                                "POST metaservers/{node}",
                                OPERATIONS,
                                "Puts a metaserver into use. Up to five metaservers then have every metadata group; more share the groups.")
                        .does(metaservers::add),
                route(
                                "RemoveMetaserver",
                                "DELETE metaservers/{node}",
                                OPERATIONS,
                                "Drains a metaserver and removes it from every metadata group. 409 InUse when a group cannot do without it.")
                        .does(metaservers::remove));
    }

    private static List<Route> tokens(TokenOperations tokens) {
        return List.of(
                route(
                                "ListJoinTokens",
                                "GET tokens",
                                READ_ONLY,
                                "Lists the join tokens without their secrets. Expired ones are removed when the next token is created.")
                        .lists(TokenOperations.ListedToken.class, tokens::list),
                route(
                                "CreateJoinToken",
                                "POST tokens",
                                FULL,
                                "Creates a join token for one node or for any number of hosts, and shows it once. 409 OneProcess in a single-node deployment.")
                        .body(
                                Field.name(
                                                "role",
                                                "gateway, metaserver or dataserver, or host for the line of coffer join.")
                                        .needed(),
                                TokenOperations.TTL,
                                Field.name(
                                        "sealFor",
                                        "The name of a pod of the Helm chart. The token is then sealed for it with the caller's secret key."))
                        .answers(TokenOperations.CreatedToken.class, tokens::create),
                route(
                                "DeleteJoinToken",
                                "DELETE tokens/{token}",
                                OPERATIONS,
                                "Withdraws a join token, which is named by its id.")
                        .does(tokens::delete));
    }

    private static List<Route> disks(DiskOperations disks, OrphanOperations orphans) {
        return List.of(
                route("ListDisks", "GET disks", READ_ONLY, "Lists the disks.")
                        .query(Field.flag("data", "Also asks the dataservers how much data each disk holds."))
                        .lists(DiskOperations.ListedDisk.class, disks::list),
                route(
                                "ReplaceDisk",
                                "POST disks/{disk}/replace",
                                OPERATIONS,
                                "Declares a disk permanently lost, so that a new disk can take its path. 409 DiskInUse unless it has failed or its node is down.")
                        .does(disks::replace),
                route(
                                "AdoptDisk",
                                "POST disks/{disk}/adopt",
                                OPERATIONS,
                                "Gives a disk, with its data, to the dataserver at which it is mounted now. 409 InUse while its former node is using it.")
                        .body(Field.name("node", "The name or id of that dataserver.")
                                .needed())
                        .does(disks::adopt),
                route(
                                "ListOrphans",
                                "GET orphans",
                                READ_ONLY,
                                "Lists the orphan chunks that await an operator's decision.")
                        .lists(OrphanOperations.ListedOrphans.class, orphans::list),
                route(
                                "DeleteOrphans",
                                "DELETE orphans/{disk}",
                                OPERATIONS,
                                "Deletes the orphans of a disk within seconds. 409 OlderThanMetadata if they are older than the metadata.")
                        .does(orphans::delete));
    }
}
