package io.coffer.gateway.feature.health;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomain;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.placement.DrainForecast;
import io.coffer.common.unit.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the sites, racks, hosts, nodes and disks that are out of service, and gives the advice that fits the remaining hardware. */
final class HardwareFaults {
    /** The metaservers notice a dead dataserver within this time, and then its host is the cause. */
    private static final Duration UNNOTICED = Duration.ofSeconds(30);

    private static final Set<AlarmKind> OF_NODES = Set.of(AlarmKind.NODE_DOWN, AlarmKind.NODE_IN_MAINTENANCE);
    private static final Set<AlarmKind> OF_DISKS =
            Set.of(AlarmKind.DISK_FAILED, AlarmKind.DISK_MISSING, AlarmKind.DISK_FULL, AlarmKind.DISK_READ_ONLY);

    final List<Fault> faults = new ArrayList<>();

    /** The dead nodes that an operator has given up, and whose work the others can take over. */
    final List<Node> replaced = new ArrayList<>();

    final List<Host> hosts;

    private final Findings found;
    private final ClusterMap map;
    private final ToLongFunction<String> since;
    private final Map<NodeId, Host> hostOf = new HashMap<>();
    private final Map<NodeId, Alarm> nodeAlarms = new HashMap<>();
    private @Nullable DrainForecast forecast;

    /** @param since the beginning of a cause, by its id */
    HardwareFaults(Findings found, List<Alarm> alarms, ToLongFunction<String> since) {
        this.found = found;
        this.map = found.map();
        this.since = since;
        this.hosts = Host.allOf(map);
        hosts.forEach(host -> host.nodes().forEach(node -> hostOf.put(node.id(), host)));
        alarms.stream()
                .filter(alarm -> OF_NODES.contains(alarm.kind()))
                .forEach(alarm -> nodeAlarms.put(Objects.requireNonNull(alarm.node()), alarm));
        Set<Host> left = new LinkedHashSet<>(hosts);
        domains(FailureDomain.SITE, AlarmKind.SITE_DOWN, left);
        domains(FailureDomain.RACK, AlarmKind.RACK_DOWN, left);
        left.forEach(this::host);
        found.dataservers().silent().forEach(this::silent);
        alarms.stream().filter(alarm -> alarm.kind() == AlarmKind.CLASS_FULL).forEach(this::fullClass);
        alarms.stream().filter(alarm -> OF_DISKS.contains(alarm.kind())).forEach(this::disk);
    }

    /** A site or rack counts if there are others, and if it has several hosts, all of which are down. */
    private void domains(FailureDomain level, AlarmKind kind, Set<Host> left) {
        Map<String, List<Host>> domains = hosts.stream()
                .collect(Collectors.groupingBy(
                        host -> FailureDomains.name(level, host.nodes().getFirst()),
                        TreeMap::new,
                        Collectors.toList()));
        domains.forEach((name, members) -> {
            List<Node> nodes =
                    members.stream().flatMap(host -> host.nodes().stream()).toList();
            if (domains.size() > 1
                    && members.size() > 1
                    && left.containsAll(members)
                    && nodes.stream().allMatch(node -> isDown(node) && !node.isInMaintenance() && !isGivenUp(node))) {
                members.forEach(left::remove);
                Fault fault = add(new Fault(kind, name), nodes);
                fault.problem = "The %s %s has been down since %s, with the hosts %s."
                        .formatted(
                                level,
                                name,
                                time(fault),
                                Wording.list(members.stream().map(Host::name)));
                fault.remedy = "Check its power and its network." + fateOfData(fault)
                        + " Run 'coffer admin host replace HOST' for each host that will not return.";
            }
        });
    }

    private void host(Host host) {
        List<Node> down = host.nodes().stream().filter(HardwareFaults::isDown).toList();
        List<Node> maintained =
                host.nodes().stream().filter(Node::isInMaintenance).toList();
        if (!maintained.isEmpty()) {
            // A host that is switched off for its maintenance takes all its nodes along.
            boolean off = down.size() == host.nodes().size();
            maintenance(host, off ? host.nodes() : maintained, maintained);
            down = down.stream().filter(node -> !off && !node.isInMaintenance()).toList();
        }
        if (down.isEmpty()) {
            return;
        }
        if (down.stream().anyMatch(this::isGivenUp)
                && down.stream().allMatch(node -> isGivenUp(node) || node.role() == Node.Role.GATEWAY)) {
            givenUp(host, down);
        } else if (down.size() == host.nodes().size()) {
            Fault fault = add(new Fault(AlarmKind.HOST_DOWN, host.name()), down);
            fault.problem = "The host %s has been down since %s.".formatted(host.name(), time(fault));
            fault.remedy = "Start it, or run 'coffer admin host replace %s' if it will not return.%s"
                    .formatted(host.name(), fateOfData(fault));
        } else {
            Fault fault = add(ofNodes(AlarmKind.NODE_DOWN, host, down), down);
            fault.problem = "%s %s been down since %s, while the rest of the host %s is up."
                    .formatted(names(down), down.size() == 1 ? "has" : "have", time(fault), host.name());
            fault.remedy = "Read the log on that host, and start %s again.%s"
                    .formatted(down.size() == 1 ? "the node" : "the nodes", fateOfData(fault));
        }
    }

    private Fault ofNodes(AlarmKind kind, Host host, List<Node> nodes) {
        Alarm only = nodes.size() == 1 ? nodeAlarms.get(nodes.getFirst().id()) : null;
        return only == null ? new Fault(kind, host.name()) : new Fault(only);
    }

    private void maintenance(Host host, List<Node> nodes, List<Node> maintained) {
        boolean whole =
                host.nodes().stream().allMatch(node -> nodes.contains(node) || node.role() == Node.Role.GATEWAY);
        Fault fault = add(
                whole
                        ? new Fault(AlarmKind.HOST_IN_MAINTENANCE, host.name())
                        : ofNodes(AlarmKind.NODE_IN_MAINTENANCE, host, nodes),
                nodes);
        long until = maintained.stream()
                .mapToLong(Node::maintenanceUntilMillis)
                .min()
                .orElseThrow();
        fault.problem = "%s %s been in maintenance since %s, and may be down until %s."
                .formatted(
                        whole ? "The host " + host.name() : names(nodes),
                        whole || nodes.size() == 1 ? "has" : "have",
                        time(fault),
                        Wording.time(until));
        fault.remedy =
                "Have it running by then, or extend the time with 'coffer admin %1$s maintain %2$s'. When the work is done, run 'coffer admin %1$s resume %2$s'."
                        .formatted(whole ? "host" : "node", whole ? host.name() : "NODE");
    }

    /** The alarm of a dead host lasts until the cluster has the hardware to do without it, and no volume is at risk any more. */
    private void givenUp(Host host, List<Node> down) {
        long metaservers = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && !isDown(node) && !node.draining())
                .count();
        boolean lacksMetaserver = map.groups().values().stream()
                .anyMatch(group -> group.members().size() > metaservers
                        && down.stream().anyMatch(node -> group.members().contains(node.id())));
        boolean awaited = down.stream().anyMatch(node -> node.departure() == Node.Departure.AWAITING_SUCCESSOR);
        boolean hasSuccessor = !awaited && !lacksMetaserver && hasPlace(disksOf(down));
        RepairStatus volumes = RepairStatus.of(map);
        if (hasSuccessor && volumes.atRisk() + volumes.unavailable() == 0) {
            replaced.addAll(down);
            return;
        }
        Fault fault = add(new Fault(AlarmKind.HOST_DOWN, formerName(host)), down);
        if (hasSuccessor || down.stream().anyMatch(Node::isSuperseded)) {
            fault.problem = "The host %s was lost at %s, and is being replaced.".formatted(fault.subject, time(fault));
            fault.remedy = "Stop no host until its data are rebuilt. 'coffer admin repair status' shows the progress.";
        } else {
            fault.problem = "The host %s has been down since %s, and %s."
                    .formatted(
                            fault.subject,
                            time(fault),
                            awaited ? "waits for its successor" : "the other hosts cannot take its place");
            fault.remedy =
                    "Join its successor with 'coffer join'. 'coffer admin token create --role host --bare' prints the line.";
        }
    }

    /** A host keeps its alarm when a successor takes its name, unless the successor needs that name for its own. */
    private String formerName(Host host) {
        String name = host.name().split(Node.SUPERSEDED, -1)[0];
        boolean needed = hosts.stream()
                .anyMatch(other ->
                        other.name().equals(name) && other.nodes().stream().allMatch(HardwareFaults::isDown));
        return needed ? host.name() : name;
    }

    /** The metaserver of its process may still carry its heartbeats, or only the way from this gateway is cut. */
    private void silent(Node node) {
        if (faults.stream().noneMatch(fault -> fault.nodes.contains(node))) {
            Fault fault = add(new Fault(AlarmKind.NODE_DOWN, Wording.of(node)), List.of(node));
            fault.patience = UNNOTICED;
            fault.problem = "The dataserver %s has not answered a gateway since %s, although it still counts as up."
                    .formatted(Wording.of(node), time(fault));
            fault.remedy = "Check its log, its disks, and the network between it and the gateways.";
        }
    }

    private void fullClass(Alarm alarm) {
        Fault fault = new Fault(alarm);
        fault.hardware = true;
        found.disks().stream()
                .filter(found.classOf(alarm).orElseThrow()::has)
                .filter(Disk::isNearlyFull)
                .forEach(fault.disks::add);
        faults.add(fault);
    }

    private void disk(Alarm alarm) {
        Disk disk = Objects.requireNonNull(map.disks().get(alarm.disk()));
        for (Fault full : faults) {
            if (alarm.kind() == AlarmKind.DISK_FULL
                    && full.id.equals(Alarm.id(AlarmKind.CLASS_FULL, ClassUse.SUBJECT + disk.diskClass()))) {
                full.consequences.add(alarm);
                return;
            }
        }
        Fault fault = new Fault(alarm);
        fault.subject = name(disk);
        fault.hardware = true;
        fault.disks.add(disk);
        faults.add(fault);
        String named = "The disk " + fault.subject;
        fault.problem = alarm.problem()
                .replace("The disk has failed", named + " failed at " + time(fault))
                .replace("The disk is missing", named + " has been missing since " + time(fault));
        if (alarm.kind() == AlarmKind.DISK_FAILED || alarm.kind() == AlarmKind.DISK_MISSING) {
            String replaced = isSingleNode() ? disk.path().replaceFirst("/disk$", "") : fault.subject;
            fault.remedy =
                    "%s If it is broken, put in a new drive, and run 'coffer disk add --format SERIAL --replace %s' on its host."
                            .formatted(
                                    alarm.kind() == AlarmKind.DISK_MISSING
                                            ? "Mount it again."
                                            : "Check the drive and its connection.",
                                    replaced);
            if (isSingleNode()) {
                fault.remedy +=
                        " Without the package's service, mount the new disk at the same path, and run 'coffer admin disk lost DISK'.";
            }
            fault.remedy += fateOfData(fault);
        }
    }

    private Fault add(Fault fault, List<Node> nodes) {
        fault.hardware = true;
        fault.nodes.addAll(nodes);
        fault.disks.addAll(disksOf(nodes));
        nodes.stream()
                .map(node -> nodeAlarms.get(node.id()))
                .filter(Objects::nonNull)
                .forEach(fault.consequences::add);
        if (fault.kind != AlarmKind.SITE_DOWN && fault.kind != AlarmKind.RACK_DOWN) {
            fault.node = nodes.getFirst().id();
        }
        faults.add(fault);
        return fault;
    }

    /** A sentence with a leading space on the rebuild of the fault's disks; empty if it has none. */
    private String fateOfData(Fault fault) {
        if (fault.disks.stream().allMatch(disk -> map.volumesOn(disk.id()).isEmpty())) {
            return fault.disks.isEmpty() ? "" : " It holds no data that the cluster still needs.";
        }
        if (fault.disks.stream()
                .flatMap(disk -> map.volumesOn(disk.id()).stream())
                .anyMatch(volume -> !RepairStatus.isReadable(map, volume))) {
            return " Some of its data cannot be rebuilt from the other disks: 'coffer admin verify' lists the objects.";
        }
        if (!hasPlace(fault.disks)) {
            return " Its data cannot be rebuilt until then, because the other disks have no place for them.";
        }
        if (fault.nodes.stream().noneMatch(node -> node.state() == Node.State.DOWN)) {
            return " The other disks have a place for its data, and 'coffer admin repair status' shows the rebuild.";
        }
        Duration wait = found.lostAfter();
        return " Its data are rebuilt on the other disks %s."
                .formatted(wait.isZero() ? "if it stays down" : "once it has been down for " + Durations.print(wait));
    }

    /** Whether the members on these disks fit elsewhere, if no node that is down returns. */
    boolean hasPlace(Collection<Disk> disks) {
        if (forecast == null) {
            ClusterMap without = map;
            for (Node node : map.nodes().values()) {
                without = node.state() == Node.State.DOWN && !node.isInMaintenance()
                        ? without.with(node.withState(Node.State.LOST))
                        : without;
            }
            forecast = found.dataservers().drains(without);
        }
        Set<DiskId> ids = disks.stream().map(Disk::id).collect(Collectors.toSet());
        return forecast.obstacle(disk -> ids.contains(disk.id())).isEmpty();
    }

    private static boolean isDown(Node node) {
        return node.state() != Node.State.UP;
    }

    private boolean isGivenUp(Node node) {
        if (node.isDeparting()) {
            return isDown(node);
        }
        if (node.role() != Node.Role.DATASERVER) {
            return isDown(node) && node.draining();
        }
        List<Disk> disks = disksOf(List.of(node));
        return (node.state() == Node.State.LOST && node.draining())
                || (isDown(node)
                        && !disks.isEmpty()
                        && disks.stream().allMatch(disk -> disk.path().isEmpty()));
    }

    List<Disk> disksOf(List<Node> nodes) {
        return nodes.stream()
                .flatMap(node -> Objects.requireNonNull(hostOf.get(node.id())).disks().stream()
                        .filter(disk -> disk.node().equals(node.id())))
                .toList();
    }

    boolean isSingleNode() {
        return map.nodes().size() == 1
                && hosts.getFirst().nodes().getFirst().name().isEmpty();
    }

    /** A disk as {@code HOST:PATH}. */
    String name(Disk disk) {
        Host host = hostOf.get(disk.node());
        Node node = map.nodes().get(disk.node());
        return host == null || node == null || node.name().isEmpty()
                ? Wording.of(map, disk)
                : host.name() + ":" + disk.path();
    }

    private static String names(List<Node> nodes) {
        return (nodes.size() == 1 ? "The node " : "The nodes ")
                + Wording.list(nodes.stream().map(Node::label));
    }

    private String time(Fault fault) {
        return Wording.time(since.applyAsLong(fault.id));
    }
}
