package io.coffer.gateway.feature.health.secrecy;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.gateway.access.safeguard.JsonValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import tools.jackson.databind.json.JsonMapper;

/** Keeps a {@link DriveUse} for every disk and system disk, because a dead drive cannot be asked what it has held. Thread-safe. */
public final class DriveHistory {
    private final MetadataService metadata;
    private final Function<NodeId, Optional<DriveReport>> reports;

    /** The named value of one node. */
    record Stored(List<DriveUse> drives) {
        static final Stored NONE = new Stored(List.of());
    }

    /** Whether the named value of a node lists a disk, as a present or a former one. The empty text stands for no value. */
    public static boolean lists(String value, DiskId disk) {
        return !value.isEmpty()
                && JsonMapper.shared().readValue(value, Stored.class).drives().stream()
                        .anyMatch(use -> use.disk().equals(disk.toString()));
    }

    /** @param reports asks a node; empty if it does not answer */
    DriveHistory(MetadataService metadata, Function<NodeId, Optional<DriveReport>> reports) {
        this.metadata = metadata;
        this.reports = reports;
    }

    /** The disks and system disks of each node on the map, including the former ones and those that have no record yet. */
    Map<Node, List<DriveUse>> byNode(ClusterMap map) throws RequestException {
        Map<NodeId, List<Disk>> disks = disksByNode(map);
        Map<Node, List<DriveUse>> uses = new LinkedHashMap<>();
        for (Node node : map.nodes().values()) {
            List<DriveUse> stored = valueOf(node.id()).read().drives();
            uses.put(node, following(map, node, disks, stored));
        }
        return uses;
    }

    /** The same for all nodes that there have been. A disk that another node has adopted appears once for each. */
    List<DriveUse> all(ClusterMap map) throws RequestException {
        List<DriveUse> all = new ArrayList<>();
        for (NodeId removed : map.removed().keySet()) {
            all.addAll(valueOf(removed).read().drives());
        }
        byNode(map).values().forEach(all::addAll);
        return all;
    }

    private static Map<NodeId, List<Disk>> disksByNode(ClusterMap map) {
        return map.disks().values().stream().collect(Collectors.groupingBy(Disk::node));
    }

    private static List<DriveUse> following(
            ClusterMap map, Node node, Map<NodeId, List<Disk>> disks, List<DriveUse> stored) {
        Map<String, DriveUse> uses = new LinkedHashMap<>();
        stored.forEach(use -> uses.put(use.disk(), use));
        if (!node.name().isEmpty()) {
            uses.putIfAbsent("", DriveUse.unreported(node, "", ""));
        }
        disks.getOrDefault(node.id(), List.of()).stream()
                .filter(disk -> !disk.isPlaceholder())
                .sorted(Comparator.comparing(disk -> disk.id().value()))
                .forEach(disk -> {
                    String id = disk.id().toString();
                    boolean failed = map.isGone(new Member.Location(node.id(), disk.id()));
                    uses.put(
                            id,
                            uses.getOrDefault(id, DriveUse.unreported(node, id, disk.path()))
                                    .on(node, disk.path(), failed));
                });
        return List.copyOf(uses.values());
    }

    /**
     * Asks all nodes, and writes the records that have changed.
     *
     * @param known the serial numbers of disks that may not be reported any more
     * @return whether every node that is up has answered
     */
    boolean record(ClusterMap map, Plaintext plaintext, Map<DiskId, String> known, long nowMillis)
            throws RequestException {
        Map<Node, DriveReport> answers = ask(map);
        Map<NodeId, List<Disk>> disks = disksByNode(map);
        Function<Node, String> machine = node ->
                Optional.ofNullable(answers.get(node)).map(DriveReport::machine).orElse("");
        Map<String, List<Node>> located = map.nodes().values().stream().collect(Collectors.groupingBy(Node::location));
        Map<String, List<Node>> onMachine = answers.keySet().stream()
                .filter(node -> !machine.apply(node).isEmpty())
                .collect(Collectors.groupingBy(machine));
        for (Node node : map.nodes().values()) {
            Set<Node> near = new HashSet<>(located.getOrDefault(node.location(), List.of()));
            near.addAll(onMachine.getOrDefault(machine.apply(node), List.of()));
            valueOf(node.id())
                    .update(stored -> new Stored(following(map, node, disks, stored.drives()).stream()
                            .map(use -> !isPresent(map, node, use)
                                    ? use
                                    : updated(near, node, use, answers, known, nowMillis))
                            .map(use -> isPresent(map, node, use) && plaintext.spreads() ? use.withPlaintext() : use)
                            .toList()));
        }
        return map.nodes().values().stream()
                .allMatch(node -> node.state() != Node.State.UP || answers.containsKey(node));
    }

    /** Whether the drive of one of a node's records still belongs to that node. */
    static boolean isPresent(ClusterMap map, Node node, DriveUse use) {
        if (use.disk().isEmpty()) {
            return true;
        }
        Disk disk = map.disks().get(DiskId.parse(use.disk()));
        return disk != null && disk.node().equals(node.id());
    }

    private Map<Node, DriveReport> ask(ClusterMap map) {
        Map<Node, CompletableFuture<Optional<DriveReport>>> asked = new HashMap<>();
        for (Node node : map.nodes().values()) {
            if (node.state() == Node.State.UP) {
                asked.put(
                        node,
                        CompletableFuture.supplyAsync(() -> reports.apply(node.id()), Thread::startVirtualThread));
            }
        }
        Map<Node, DriveReport> answers = new HashMap<>();
        asked.forEach((node, answer) -> answer.join().ifPresent(report -> answers.put(node, report)));
        return answers;
    }

    private static DriveUse updated(
            Set<Node> near,
            Node node,
            DriveUse use,
            Map<Node, DriveReport> answers,
            Map<DiskId, String> known,
            long nowMillis) {
        DriveReport report = answers.get(node);
        for (DriveReport.Directory directory :
                report == null ? List.<DriveReport.Directory>of() : report.directories()) {
            if (directory.disk().equals(use.disk())) {
                return use.disk().isEmpty()
                        ? use.on(node, directory.path(), false).reported(directory.serials(), nowMillis, keysOf(node))
                        : use.reported(
                                directory.serials(),
                                directory.createdMillis(),
                                keysBeside(near, node, directory, answers));
            }
        }
        return withSerial(use, known);
    }

    /** Adds the serial number from an older record to a disk that has not reported one. */
    static DriveUse withSerial(DriveUse use, Map<DiskId, String> known) {
        String serial = use.disk().isEmpty() ? "" : known.getOrDefault(DiskId.parse(use.disk()), "");
        return serial.isEmpty() || !use.serials().isEmpty()
                ? use
                : use.reported(List.of(serial), 0, DriveUse.HeldKeys.UNKNOWN);
    }

    private static DriveUse.HeldKeys keysOf(Node node) {
        return node.role() == Node.Role.DATASERVER ? DriveUse.HeldKeys.NODE : DriveUse.HeldKeys.CLUSTER;
    }

    /**
     * A disk has no keys only if its drives are known, and so are those of every node that may run beside it.
     *
     * @param near the nodes with the owner's location or machine
     */
    private static DriveUse.HeldKeys keysBeside(
            Set<Node> near, Node owner, DriveReport.Directory disk, Map<Node, DriveReport> answers) {
        String machine = Objects.requireNonNull(answers.get(owner)).machine();
        DriveUse.HeldKeys found = DriveUse.HeldKeys.UNKNOWN;
        boolean isComplete = !disk.drives().isEmpty();
        for (Node node : near) {
            DriveReport report = answers.get(node);
            boolean onSameHost = node.location().equals(owner.location());
            if (report == null) {
                isComplete &= !onSameHost;
            } else if (machine.isEmpty() ? onSameHost : machine.equals(report.machine())) {
                for (DriveReport.Directory own : report.directories()) {
                    if (own.disk().isEmpty()) {
                        isComplete &= !own.drives().isEmpty();
                        found = own.sharesDriveWith(disk) ? found.and(keysOf(node)) : found;
                    }
                }
            }
        }
        return isComplete ? found.and(DriveUse.HeldKeys.NONE) : found;
    }

    private JsonValue<Stored> valueOf(NodeId node) {
        return new JsonValue<>(metadata, ValueNames.DRIVE_HISTORY + node, Stored.class, Stored.NONE);
    }
}
