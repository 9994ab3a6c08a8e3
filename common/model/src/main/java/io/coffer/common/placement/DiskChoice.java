package io.coffer.common.placement;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Spread;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses disks for volume members. Among the allowed disks that are not overloaded, it prefers the one farthest from the other members, then
 * one that is not slow, then the least used for its size, then the one that shares the fewest volumes with them. The last criterion spreads the repair of a lost disk
 * over more disks. Usage consists of the memberships passed to {@link #count}.
 */
public final class DiskChoice {
    /** Sizes are rounded to this many steps of the largest disk, so that disks of nearly the same size have equal weight. */
    private static final int SIZE_STEPS = 16;

    /** A disk is overloaded with this many times its share of the members, and {@link #OVERLOAD_SLACK} more. */
    private static final double OVERLOAD = 1.25;

    private static final int OVERLOAD_SLACK = 2;

    /** The bounds of the factor by which free space changes a disk's share of new data, so that one new disk does not limit all writes. */
    private static final double MIN_PREFERENCE = 0.25;

    private static final double MAX_PREFERENCE = 2;

    /**
     * The highest penalty for sharing volumes with the chosen disks, in members. It limits how far scattering may
     * outweigh an even load.
     */
    private static final double MAX_FAMILIARITY = 6;

    /**
     * The exponent that makes one frequent partner weigh more than several occasional ones, because the busiest source
     * decides the time of a rebuild.
     */
    private static final int FAMILIARITY_POWER = 6;

    private final FailureDomains domains;
    private final Map<VolumeKind, Spread> spreads = new HashMap<>();
    private final List<Disk> usable;
    private final Map<NodeId, List<Disk>> usableByNode;
    private final List<List<Option>> optionsByNode;
    private final ClusterMap map;
    private final Map<DiskId, Integer> weights = new HashMap<>();
    private final long allWeights;
    private final Map<DiskId, List<List<Member>>> memberships = new HashMap<>();
    private final Map<DiskId, Map<DiskId, Integer>> companions = new HashMap<>();
    private final Map<DiskId, Map<DiskId, Double>> partners = new HashMap<>();
    private long usableMemberships;

    /** A disk with its entries in the maps, so that a search among thousands needs no lookups. */
    private record Option(Disk disk, int weight, List<List<Member>> volumes) {}

    private record Candidate(
            Disk disk, boolean overloaded, long crowding, double delay, double load, int sharedVolumes) {
        boolean beats(@Nullable Candidate other) {
            if (other == null) {
                return true;
            }
            int order = Boolean.compare(overloaded, other.overloaded);
            order = order != 0 ? order : Long.compare(crowding, other.crowding);
            order = order != 0 ? order : Boolean.compare(disk.slow(), other.disk.slow());
            order = order != 0 ? order : Double.compare(delay, other.delay);
            order = order != 0 ? order : Double.compare(load, other.load);
            order = order != 0 ? order : Integer.compare(sharedVolumes, other.sharedVolumes);
            return (order != 0
                            ? order
                            : disk.id().value().compareTo(other.disk.id().value()))
                    < 0;
        }
    }

    /** Considers the disks of one class. */
    public DiskChoice(ClusterMap map, DiskClass diskClass) {
        this(map, disk -> !map.hasOtherClass(disk, diskClass), false);
    }

    public DiskChoice(ClusterMap map) {
        this(map, _ -> true, false);
    }

    /**
     * Considers only some disks, so that shares are computed among these.
     *
     * @param forNewData whether emptier disks get a larger share than their size alone would give them
     */
    DiskChoice(ClusterMap map, Predicate<DiskId> considered, boolean forNewData) {
        this.domains = new FailureDomains(map);
        this.usable = map.disks().values().stream()
                .filter(disk -> isUsable(map, disk) && considered.test(disk.id()))
                .sorted(Comparator.comparing(disk -> disk.id().value()))
                .toList();
        this.usableByNode = usable.stream().collect(Collectors.groupingBy(Disk::node));
        this.map = map;
        double meanFree =
                usable.stream().mapToDouble(Disk::freeFraction).average().orElse(0);
        ToDoubleFunction<Disk> size = disk -> forNewData && meanFree > 0
                ? disk.totalBytes() * Math.clamp(disk.freeFraction() / meanFree, MIN_PREFERENCE, MAX_PREFERENCE)
                : disk.totalBytes();
        double largest = usable.stream().mapToDouble(size).reduce(1, Math::max);
        for (Disk disk : usable) {
            weights.put(
                    disk.id(),
                    Math.clamp(Math.round(SIZE_STEPS * (size.applyAsDouble(disk) / largest)), 1, SIZE_STEPS));
        }
        this.allWeights =
                weights.values().stream().mapToLong(Integer::longValue).sum();
        this.optionsByNode = usableByNode.values().stream()
                .map(disks -> disks.stream().map(this::option).toList())
                .toList();
    }

    private Option option(Disk disk) {
        return new Option(
                disk,
                weights.getOrDefault(disk.id(), 0),
                memberships.computeIfAbsent(disk.id(), _ -> new ArrayList<>()));
    }

    private static boolean isUsable(ClusterMap map, Disk disk) {
        Node node = map.nodes().get(disk.node());
        return disk.state() != Disk.State.FAILED
                && node != null
                && node.state() == Node.State.UP
                && !map.isDraining(disk.id());
    }

    /** The disks that may receive new members. */
    public List<Disk> usable() {
        return usable;
    }

    /** The usable disks of each node that has some. */
    Map<NodeId, List<Disk>> usableByNode() {
        return usableByNode;
    }

    /**
     * Whether a node has a usable disk that is not among the members and is far enough from them. Unless its disks
     * share a drive, all are equally far, so only the first is tested.
     */
    boolean hasFree(NodeId node, List<DiskId> members, Predicate<DiskId> isFarEnough) {
        for (Disk disk : usableByNode.getOrDefault(node, List.of())) {
            if (!members.contains(disk.id())) {
                boolean suits = isFarEnough.test(disk.id());
                if (suits || !domains.hasSharedDrive(node)) {
                    return suits;
                }
            }
        }
        return false;
    }

    /** Whether a disk may get members whose moves can wait. Those to a slow disk, or to a node that is about to be stopped, would hold up their volumes. */
    boolean takesOptionalMoves(Disk disk) {
        return disk.hasRoom()
                && !disk.slow()
                && !Objects.requireNonNull(map.nodes().get(disk.node())).isInMaintenance();
    }

    public Spread spread(VolumeKind kind) {
        return spreads.computeIfAbsent(kind, domains::spread);
    }

    /** Returns the number of counted members on a disk. */
    public int memberships(DiskId disk) {
        return memberships.getOrDefault(disk, List.of()).size();
    }

    /** Returns a usable disk's share of a number of members, in proportion to its size. */
    double share(DiskId disk, long members) {
        return share(weights.getOrDefault(disk, 0), members);
    }

    private double share(int weight, long members) {
        return (double) (members * weight) / allWeights;
    }

    /** Whether a disk has far more than its share. Such a disk is chosen last; otherwise a small domain would be in every volume and limit them all. */
    public boolean isOverloaded(DiskId disk) {
        return isOverloaded(memberships(disk), weights.getOrDefault(disk, 0));
    }

    private boolean isOverloaded(int members, int weight) {
        return members >= OVERLOAD * share(weight, usableMemberships) + OVERLOAD_SLACK;
    }

    public void count(List<Member> members) {
        for (Member member : members) {
            count(member.disk(), members);
        }
    }

    /** Counts a disk as a further member of a volume with these members. */
    public void count(DiskId disk, List<Member> members) {
        memberships.computeIfAbsent(disk, _ -> new ArrayList<>()).add(List.copyOf(members));
        usableMemberships += weights.containsKey(disk) ? 1 : 0;
        Map<DiskId, Integer> shared = companions.get(disk);
        if (shared != null) {
            addCompanions(shared, disk, members);
        }
    }

    private static void addCompanions(Map<DiskId, Integer> shared, DiskId disk, List<Member> members) {
        for (Member other : members) {
            if (!other.disk().equals(disk)) {
                shared.merge(other.disk(), 1, Integer::sum);
            }
        }
    }

    /**
     * Counts the volumes that a disk shares with each other disk. The counts only break ties, so they are computed on
     * demand, and never for a plan without work.
     */
    private Map<DiskId, Integer> countCompanions(DiskId disk) {
        Map<DiskId, Integer> shared = new HashMap<>();
        memberships.getOrDefault(disk, List.of()).forEach(members -> addCompanions(shared, disk, members));
        return shared;
    }

    /**
     * Returns the best disk for a further member of a volume that satisfies the rule of its kind.
     *
     * @param chosen the disks of the other members
     * @param allowed false for disks that must not be chosen
     * @return empty if no disk is far enough from the others
     */
    public Optional<Disk> next(VolumeKind kind, Collection<DiskId> chosen, Predicate<Disk> allowed) {
        Spread spread = spread(kind);
        // Among fewer disks, every rebuild reads from most of them anyway.
        boolean scatters = usable.size() > 2 * kind.scheme().width();
        return best(
                spread,
                chosen,
                optionsByNode,
                disk -> allowed.test(disk) && spread.admits(disk.id(), chosen),
                _ -> 0,
                scatters ? familiarity(chosen) : Map.of());
    }

    /**
     * Rates disks by the volumes that they share with chosen ones that have closed volumes, as a number of members to add to their load. The disks of a volume that
     * has just closed are the least used. Without this they would form its successor too, and a rebuild would read from the same few disks.
     */
    private Map<DiskId, Double> familiarity(Collection<DiskId> chosen) {
        Map<DiskId, Double> shared = new HashMap<>();
        for (DiskId disk : chosen) {
            partners.computeIfAbsent(disk, this::ratePartners)
                    .forEach((partner, score) -> shared.merge(partner, score, Double::sum));
        }
        chosen.forEach(shared::remove);
        double most = shared.values().stream().reduce(1.0, Math::max);
        shared.replaceAll((_, score) -> MAX_FAMILIARITY * score / most);
        return shared;
    }

    /** A larger disk is in more volumes, which must not count against it. */
    private Map<DiskId, Double> ratePartners(DiskId disk) {
        Map<DiskId, Double> scores = new HashMap<>();
        List<Volume> volumes = map.volumesOn(disk);
        if (volumes.stream().anyMatch(volume -> volume.state() == Volume.State.CLOSED)) {
            volumes.forEach(
                    volume -> volume.members().forEach(member -> scores.merge(member.disk(), 1.0, Double::sum)));
            scores.keySet().retainAll(weights.keySet());
            scores.replaceAll((partner, count) -> Math.pow(count * size(disk) / size(partner), FAMILIARITY_POWER));
        }
        return scores;
    }

    private long size(DiskId disk) {
        return Math.max(1, Objects.requireNonNull(map.disks().get(disk)).totalBytes());
    }

    /**
     * Returns the best allowed disk to join the chosen ones. It is always in the kind's class and sites; the caller must enforce the rest of the rule.
     *
     * @param delay rates the time until a member on a disk would be filled, which matters more than the disk's usage; never negative
     */
    public Optional<Disk> best(
            Spread spread, Collection<DiskId> chosen, Predicate<Disk> allowed, ToDoubleFunction<Disk> delay) {
        return best(
                spread,
                chosen,
                optionsByNode,
                disk -> spread.isInside(disk.id()) && allowed.test(disk),
                delay,
                Map.of());
    }

    Optional<Disk> best(Spread spread, Collection<DiskId> chosen, Stream<Disk> among) {
        return best(spread, chosen, among.map(disk -> List.of(option(disk))).toList(), _ -> true, _ -> 0, Map.of());
    }

    /** @param among groups of disks, each on one node */
    private Optional<Disk> best(
            Spread spread,
            Collection<DiskId> chosen,
            Collection<List<Option>> among,
            Predicate<Disk> allowed,
            ToDoubleFunction<Disk> delay,
            Map<DiskId, Double> familiarity) {
        Set<NodeId> occupied = chosen.stream()
                .map(map.disks()::get)
                .filter(Objects::nonNull)
                .map(Disk::node)
                .collect(Collectors.toSet());
        Candidate best = null;
        for (List<Option> ofNode : among) {
            Disk first = ofNode.getFirst().disk();
            boolean equallyFar = !occupied.contains(first.node());
            long nodeCrowding = spread.crowding(first.id(), chosen);
            for (Option option : ofNode) {
                Disk disk = option.disk();
                long crowding = equallyFar ? nodeCrowding : spread.crowding(disk.id(), chosen);
                boolean overloaded = isOverloaded(option.volumes().size(), option.weight());
                double load = load(option.volumes().size(), option.weight());
                // The costly criteria can only make a disk worse, and most disks lose without them.
                if (new Candidate(disk, overloaded, crowding, 0, load, 0).beats(best) && allowed.test(disk)) {
                    Candidate rated = new Candidate(
                            disk,
                            overloaded,
                            crowding,
                            delay.applyAsDouble(disk),
                            load + familiarity.getOrDefault(disk.id(), 0.0) / Math.max(1, option.weight()),
                            sharedVolumes(disk, chosen));
                    best = rated.beats(best) ? rated : best;
                }
            }
        }
        return Optional.ofNullable(best).map(Candidate::disk);
    }

    /** The counted members of a disk in relation to its weight. */
    double load(DiskId disk) {
        return load(memberships(disk), weights.getOrDefault(disk, 0));
    }

    private static double load(int members, int weight) {
        return (members + 0.5) / Math.max(1, weight);
    }

    private int sharedVolumes(Disk disk, Collection<DiskId> chosen) {
        return chosen.stream()
                .mapToInt(other -> joined(disk.id(), other) + joined(other, disk.id()))
                .sum();
    }

    private int joined(DiskId disk, DiskId other) {
        return companions.computeIfAbsent(disk, this::countCompanions).getOrDefault(other, 0);
    }
}
