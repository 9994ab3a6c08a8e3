package io.coffer.gateway.api.admin.hardware;

import static io.coffer.gateway.api.admin.route.Access.FULL;
import static io.coffer.gateway.api.admin.route.Access.OPERATIONS;
import static io.coffer.gateway.api.admin.route.Access.READ_ONLY;
import static io.coffer.gateway.api.admin.route.Route.route;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Node.Departure;
import io.coffer.common.metadata.RefusedException;
import io.coffer.gateway.access.safeguard.Act;
import io.coffer.gateway.api.admin.hardware.HostJson.ListedHost;
import io.coffer.gateway.api.admin.route.AdminException;
import io.coffer.gateway.api.admin.route.AdminRequest;
import io.coffer.gateway.api.admin.route.Field;
import io.coffer.gateway.api.admin.route.Page;
import io.coffer.gateway.api.admin.route.Route;
import io.coffer.gateway.api.admin.route.Times;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.host.HostChanges;
import io.coffer.gateway.feature.host.HostSurvey;
import io.coffer.gateway.feature.host.Maintenance;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.List;

/** Hosts in the admin interface. Thread-safe. */
final class HostOperations {
    private final MetadataService metadata;
    private final HostChanges hosts;
    private final Maintenance maintenance;
    private final DiskOperations disks;
    private final TokenOperations tokens;

    HostOperations(
            MetadataService metadata,
            HostChanges hosts,
            Maintenance maintenance,
            DiskOperations disks,
            TokenOperations tokens) {
        this.metadata = metadata;
        this.hosts = hosts;
        this.maintenance = maintenance;
        this.disks = disks;
        this.tokens = tokens;
    }

    List<Route> routes() {
        Field force = Field.flag("force", "Proceeds even if protection falls or the drain cannot finish.");
        String refusals = " 409 DrainCannotFinish, HoldsLastCopies or InUse if the cluster needs it.";
        return List.of(
                route("ListHosts", "GET hosts", READ_ONLY, "Lists the hosts, with the progress of their tasks.")
                        .lists(ListedHost.class, _ -> list()),
                route("GetHost", "GET hosts/{host}", READ_ONLY, "Shows a host with its nodes and disks.")
                        .answers(HostJson.ShownHost.class, this::show),
                route(
                                "MaintainHost",
                                "POST hosts/{host}/maintain",
                                OPERATIONS,
                                "Lets a host be down for a time without a rebuild. 409 MaintenanceUnsafe if requests would fail without it.")
                        .body(MaintenanceOperations.FIELDS)
                        .answers(ListedHost.class, this::maintain),
                route("ResumeHost", "POST hosts/{host}/resume", OPERATIONS, "Ends the maintenance of a host.")
                        .answers(ListedHost.class, this::resume),
                route(
                                "DrainHost",
                                "POST hosts/{host}/drain",
                                OPERATIONS,
                                "Moves all data and metadata off a host." + refusals)
                        .query(force)
                        .answers(ListedHost.class, request -> empty(request, false)),
                route(
                                "UndrainHost",
                                "POST hosts/{host}/undrain",
                                OPERATIONS,
                                "Cancels the drain, replacement or removal of a host.")
                        .answers(ListedHost.class, this::undrain),
                route(
                                "ReplaceHost",
                                "POST hosts/{host}/replace",
                                FULL,
                                "Creates the join line for a successor. When that has joined, the host is emptied and removed. 409 HoldsLastCopies if data are unreadable without it.")
                        .body(
                                TokenOperations.TTL,
                                Field.flag("force", "Proceeds even if its disks may hold the last copies."))
                        .answers(HostJson.Replacement.class, this::replace),
                route(
                                "RemoveHost",
                                "POST hosts/{host}/remove",
                                OPERATIONS,
                                "Drains a host, which is then removed permanently." + refusals)
                        .query(force)
                        .answers(ListedHost.class, request -> empty(request, true)));
    }

    private Page<ListedHost> list() throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        HostSurvey survey = hosts.survey(map);
        return Page.all(
                Host.allOf(map).stream().map(host -> listed(survey, host)).toList());
    }

    private HostJson.ShownHost show(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Host host = HardwareNames.host(map, request.path("host"));
        return new HostJson.ShownHost(
                listed(hosts.survey(map), host),
                host.nodes().stream().map(ListedNode::of).toList(),
                disks.of(map, host),
                Maintenance.volumesAtRisk(map, host));
    }

    private ListedHost maintain(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Host host = HardwareNames.host(map, request.path("host"));
        Duration duration = MaintenanceOperations.duration(request);
        boolean force = request.flag("force");
        HostErrors.translated(() -> maintenance.begin(map, host, duration, force));
        return afterChange(map, host);
    }

    private ListedHost resume(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Host host = HardwareNames.host(map, request.path("host"));
        maintenance.end(map, host.nodes());
        return afterChange(map, host);
    }

    /** Drains a host. With {@code leaves}, the cluster removes it afterwards. */
    private ListedHost empty(AdminRequest request, boolean leaves)
            throws AdminException, RefusedException, RequestException {
        boolean force = request.switchedOn("force");
        ClusterMap map = metadata.clusterMap();
        Host host = HardwareNames.host(map, request.path("host"));
        HostErrors.translated(() -> hosts.checkDrain(map, host, leaves, force));
        if (leaves
                && host.nodes().stream()
                        .anyMatch(node -> NodeOperations.isEndpoint(node) && node.departure() != Departure.LEAVING)) {
            request.protect(Act.CHANGE_ENDPOINT, "host " + host.name());
        }
        hosts.drain(host, leaves);
        return afterChange(map, host);
    }

    private ListedHost undrain(AdminRequest request) throws AdminException, RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        Host host = HardwareNames.host(map, request.path("host"));
        hosts.undrain(host);
        return afterChange(map, host);
    }

    private HostJson.Replacement replace(AdminRequest request)
            throws AdminException, RefusedException, RequestException {
        boolean force = request.flag("force");
        Duration ttl = TokenOperations.ttl(request.optional("ttl"));
        ClusterMap map = metadata.clusterMap();
        Host host = HardwareNames.host(map, request.path("host"));
        HostErrors.translated(() -> hosts.checkReplacement(map, host, force));
        TokenOperations.CreatedToken token = tokens.createForHosts(request, ttl, host.nodes());
        hosts.awaitSuccessor(host);
        return new HostJson.Replacement(afterChange(map, host), token.joinLine(), token.expires());
    }

    /** An empty host may be gone already, and is then described as it was about to leave. */
    private ListedHost afterChange(ClusterMap before, Host host) throws RefusedException, RequestException {
        ClusterMap map = metadata.clusterMap();
        for (Host now : Host.allOf(map)) {
            if (now.location().equals(host.location())) {
                return listed(hosts.survey(map), now);
            }
        }
        List<Node> left = host.nodes().stream()
                .map(node -> node.withDeparture(Departure.LEAVING))
                .toList();
        return listed(hosts.survey(before), new Host(host.name(), host.location(), left, host.disks()));
    }

    private static ListedHost listed(HostSurvey survey, Host host) {
        HostSurvey.Status status = survey.status(host);
        List<Disk> working = host.disks().stream()
                .filter(disk -> disk.state() != Disk.State.FAILED)
                .toList();
        long up = host.nodes().stream()
                .filter(node -> node.state() == Node.State.UP)
                .count();
        return new ListedHost(
                host.name(),
                host.location(),
                up == 0 ? "DOWN" : up < host.nodes().size() ? "PARTLY_DOWN" : "UP",
                host.nodes().stream()
                        .map(node -> ListedNode.of(node).role())
                        .distinct()
                        .sorted()
                        .toList(),
                host.nodes().stream().map(node -> node.id().toString()).toList(),
                host.disks().size(),
                host.disks().size() - working.size(),
                host.disks().stream()
                        .map(disk -> disk.diskClass().name())
                        .distinct()
                        .sorted()
                        .toList(),
                working.stream().mapToLong(Disk::totalBytes).sum(),
                working.stream().mapToLong(Disk::freeBytes).sum(),
                status.task(),
                Times.textOrNever(status.maintenanceUntilMillis()),
                status.volumes(),
                status.groups(),
                status.leftBytes(),
                status.obstacle());
    }
}
