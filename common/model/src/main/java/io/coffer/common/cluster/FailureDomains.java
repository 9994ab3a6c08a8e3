package io.coffer.common.cluster;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The nested failure domains of every disk, derived from the locations of the nodes. The narrowest is its drive, which it may share with other disks. Immutable. */
public final class FailureDomains {
    private static final int LEVELS = FailureDomain.values().length;

    /** For each disk, the numbers of its domains from the widest level to the narrowest. */
    private final Map<DiskId, int[]> domains = new HashMap<>();

    /**
     * The disks that placement waits for instead of crowding members together: all disks except those of lost nodes
     * that an operator drains.
     */
    private final List<DiskId> expected = new ArrayList<>();

    /** The disks that accept members now, or will when their node returns from a short absence. */
    private final List<Disk> serving = new ArrayList<>();

    private final Set<NodeId> withSharedDrives = new HashSet<>();

    private final ClusterMap map;

    /** Selects the disks that count; null if the disks of all classes and sites count. */
    private final @Nullable DiskFilter filter;

    public FailureDomains(ClusterMap map) {
        this(map, null);
    }

    private FailureDomains(ClusterMap map, @Nullable DiskFilter filter) {
        this.map = map;
        this.filter = filter;
        Map<String, Integer> numbers = new HashMap<>();
        Map<NodeId, int[]> ofNodes = new HashMap<>();
        Map<Map.Entry<NodeId, String>, Integer> drives = new HashMap<>();
        for (Disk disk : map.disks().values()) {
            Node node = map.nodes().get(disk.node());
            int[] path = ofNodes.computeIfAbsent(disk.node(), _ -> path(node, numbers))
                    .clone();
            Integer shared = disk.drive().isEmpty()
                    ? null
                    : drives.putIfAbsent(Map.entry(disk.node(), disk.drive()), domains.size());
            if (shared != null) {
                withSharedDrives.add(disk.node());
            }
            path[depth(FailureDomain.DISK)] = shared == null ? domains.size() : shared;
            domains.put(disk.id(), path);
            if (node == null || !includes(disk.id()) && !isLeavingClass(disk, node)) {
                continue;
            }
            boolean isLost = node.state() == Node.State.LOST;
            if (!(isLost && map.isDraining(disk.id()))) {
                expected.add(disk.id());
            }
            if (includes(disk.id()) && !isLost && !map.isDraining(disk.id()) && disk.state() != Disk.State.FAILED) {
                serving.add(disk);
            }
        }
    }

    /** A disk counts for its former class until it is empty, so that a change of class waits like a drain instead of crowding members. */
    private boolean isLeavingClass(Disk disk, Node node) {
        return filter != null && filter.sites().include(node) && map.holds(disk.id(), filter.diskClass());
    }

    private static int[] path(@Nullable Node node, Map<String, Integer> numbers) {
        int[] path = new int[LEVELS];
        for (FailureDomain level : FailureDomain.values()) {
            path[depth(level)] =
                    numbers.computeIfAbsent(level + ":" + (node == null ? "" : name(level, node)), _ -> numbers.size());
        }
        return path;
    }

    /** Returns the same domains, with only the disks that pass a filter counted as serving or expected. */
    public FailureDomains within(DiskFilter other) {
        return other.equals(filter) ? this : new FailureDomains(map, other);
    }

    boolean includes(DiskId id) {
        return filter == null || filter.admits(map, id);
    }

    /** Returns the name of a node's domain at a level, such as {@code site/rack}. At the disk level it is the node's own. */
    public static String name(FailureDomain level, Node node) {
        String[] parts = node.location().split("/", -1);
        return switch (level) {
            case SITE -> part(parts, 0);
            case RACK -> name(FailureDomain.SITE, node) + '/' + part(parts, 1);
            case HOST -> name(FailureDomain.RACK, node) + '/' + part(parts, 2);
            case NODE, DISK -> name(FailureDomain.HOST, node) + '/' + node.id();
        };
    }

    /** Orders nodes by the number of the others that share their host, then their rack, then their site, the fewest first. */
    public static Comparator<Node> farthestFrom(Collection<Node> others) {
        return Comparator.<Node>comparingLong(node -> sharing(FailureDomain.HOST, node, others))
                .thenComparingLong(node -> sharing(FailureDomain.RACK, node, others))
                .thenComparingLong(node -> sharing(FailureDomain.SITE, node, others));
    }

    private static long sharing(FailureDomain level, Node node, Collection<Node> others) {
        return others.stream()
                .filter(other -> name(level, other).equals(name(level, node)))
                .count();
    }

    private static String part(String[] parts, int index) {
        return index < parts.length ? parts[index] : "";
    }

    /** The disks that have not failed and are not being drained, on nodes that are not lost. */
    public List<Disk> serving() {
        return List.copyOf(serving);
    }

    /** A number that the disks of one domain share; negative for a disk that is not in the map. */
    public int domain(FailureDomain level, DiskId disk) {
        int[] path = domains.get(disk);
        return path == null ? -1 : path[depth(level)];
    }

    /** Whether some disks of a node are parts of one drive. */
    public boolean hasSharedDrive(NodeId node) {
        return withSharedDrives.contains(node);
    }

    /** How many of the other disks are in a disk's domain of a level. */
    public int neighbours(FailureDomain level, DiskId disk, Collection<DiskId> others) {
        return neighbours(disk, others)[depth(level)];
    }

    /** Counts the neighbours at every level, indexed by {@link #depth}. */
    int[] neighbours(DiskId disk, Collection<DiskId> others) {
        int[] counts = new int[LEVELS];
        int[] path = domains.get(disk);
        for (DiskId other : others) {
            int[] theirs = domains.get(other);
            for (int depth = 0;
                    path != null && theirs != null && depth < LEVELS && path[depth] == theirs[depth];
                    depth++) {
                counts[depth]++;
            }
        }
        return counts;
    }

    @SuppressWarnings("EnumOrdinal") // The levels are declared from the widest to the narrowest.
    static int depth(FailureDomain level) {
        return level.ordinal();
    }

    /** Returns the placement rule for a kind of volume in this cluster. */
    public Spread spread(VolumeKind kind) {
        return kind.scheme() instanceof PerSiteScheme
                ? new Spread(kind, kind.parts().stream().map(this::spread).toList())
                : within(kind.filter()).spreadHere(kind);
    }

    private Spread spreadHere(VolumeKind kind) {
        FailureDomain widest = FailureDomain.DISK;
        for (FailureDomain level : FailureDomain.values()) {
            if (room(level, maxPerDomain(kind, level), expected)
                    >= kind.scheme().width()) {
                widest = level;
                break;
            }
        }
        FailureDomain level = kind.across() == null ? widest : kind.across();
        boolean acrossDrives = level == FailureDomain.DISK;
        int width = kind.scheme().width();
        int perDomain = acrossDrives ? width : maxPerDomain(kind, level);
        int perDrive = maxPerDrive(level, perDomain, width);
        return new Spread(this, kind, level, acrossDrives ? perDrive : perDomain, perDrive, widest);
    }

    /**
     * A drive gets one member of a volume, or as few as possible if the volume would otherwise not fit. Disks that are drained or declared lost do
     * not count, because their successors must be able to take all their members.
     */
    private int maxPerDrive(FailureDomain level, int maxPerDomain, int width) {
        int most = 1;
        if (!withSharedDrives.isEmpty()) {
            List<DiskId> staying = expected.stream()
                    .flatMap(id -> Stream.ofNullable(map.disks().get(id)))
                    .filter(disk ->
                            disk.state() != Disk.State.FAILED || !disk.path().isEmpty())
                    .map(Disk::id)
                    .filter(id -> includes(id) && !map.isDraining(id))
                    .toList();
            int possible = Math.min(width, room(level, maxPerDomain, staying));
            while (room(level, maxPerDomain, most, staying) < possible) {
                most++;
            }
        }
        return most;
    }

    /**
     * Returns the maximum number of a volume's members in one domain. An erasure code must stay readable when the domain is lost. Replicas
     * with an explicit level must keep their write quorum, if the scheme can keep it after any failure; other replicas each get their own
     * domain.
     */
    private static int maxPerDomain(VolumeKind kind, FailureDomain level) {
        if (level == FailureDomain.DISK) {
            return 1;
        }
        ProtectionScheme scheme = kind.scheme();
        if (scheme instanceof ProtectionScheme.ErasureCoded coded) {
            return coded.parity();
        }
        return kind.across() == null ? 1 : Math.max(1, scheme.width() - scheme.writeQuorum());
    }

    /** Counts the members of one volume that fit on some disks, given a maximum for each domain of the level. */
    public int room(FailureDomain level, int maxPerDomain, Collection<DiskId> disks) {
        return sizes(level, disks).stream()
                .mapToInt(size -> Math.min(maxPerDomain, size))
                .sum();
    }

    /**
     * Counts the members of one volume that fit on some disks, given a maximum for each domain of the level and for
     * each drive.
     */
    int room(FailureDomain level, int maxPerDomain, int maxPerDrive, Collection<DiskId> disks) {
        if (withSharedDrives.isEmpty()) {
            return room(level, maxPerDomain, disks);
        }
        Map<Integer, Integer> onDrive = new HashMap<>();
        List<DiskId> counted = new ArrayList<>();
        for (DiskId disk : disks) {
            if (onDrive.merge(domain(FailureDomain.DISK, disk), 1, Integer::sum) <= maxPerDrive) {
                counted.add(disk);
            }
        }
        return room(level, maxPerDomain, counted);
    }

    private Collection<Integer> sizes(FailureDomain level, Collection<DiskId> disks) {
        Map<Integer, Integer> sizes = new HashMap<>();
        disks.forEach(disk -> sizes.merge(domain(level, disk), 1, Integer::sum));
        return sizes.values();
    }

    /** Describes what the cluster lacks for volumes of a kind; empty if it lacks nothing. Only {@link #serving} disks count. */
    public Optional<String> lacks(VolumeKind kind) {
        return kind.parts().stream()
                .flatMap(part ->
                        within(part.filter())
                                .lacksHere(part)
                                .map(lack -> part.filter().preface(map) + lack)
                                .stream())
                .findFirst();
    }

    private Optional<String> lacksHere(VolumeKind kind) {
        List<DiskId> disks = serving.stream().map(Disk::id).toList();
        Spread spread = spread(kind);
        FailureDomain level = spread.level();
        int width = kind.scheme().width();
        int room = spread.room(disks);
        if (room >= width) {
            return Optional.empty();
        }
        if (level == FailureDomain.DISK && room < disks.size()) {
            return Optional.of("%s needs %s, counting at most %d on each drive; %s"
                    .formatted(kind.scheme(), count(width, level), spread.maxPerDrive(), are(room)));
        }
        if (level == FailureDomain.DISK || kind.across() == null && disks.size() < width) {
            return Optional.of(
                    "%s needs %s; %s".formatted(kind.scheme(), count(width, FailureDomain.DISK), are(disks.size())));
        }
        int needed = Math.ceilDiv(width, spread.maxPerDomain());
        int present = sizes(level, disks).size();
        String needs = "%s across %ss needs %s".formatted(kind.scheme(), level, count(needed, level));
        if (spread.maxPerDomain() > 1) {
            needs += " with %d disks in all, counting at most %d in each".formatted(width, spread.maxPerDomain());
        }
        return Optional.of(needs + "; " + are(present) + (present < needed ? "" : ", with " + room + " such disks"));
    }

    private static String are(int count) {
        return count == 1 ? "there is 1" : "there are " + count;
    }
}
