package io.coffer.gateway.feature.inspect.load;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.common.trace.Timing.Phase;
import io.coffer.gateway.feature.inspect.ProcessView.ProcessorUse;
import io.coffer.gateway.feature.inspect.load.Bottleneck.Kind;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Finds the cause of a minute of slow requests at one gateway. A store whose parts are all busy has no such cause, so a part is blamed only if it
 * stands out from its peers, or if the store is slow although it has little to do.
 *
 * @param calls this gateway's view of the disks
 * @param accessMicros each disk's time for one access, as its own node measures it
 * @param self the node of this gateway
 * @param client the address for which slow requests have waited longest
 * @param limited the account whose slow requests a rate limit has delayed longest
 */
record Diagnosis(
        SlowRequests.Minute minute,
        ClusterMap map,
        Map<DiskId, LoadRow> calls,
        Map<DiskId, Long> accessMicros,
        Map<NodeId, ProcessorUse> processors,
        NodeId self,
        String client,
        String limited) {
    /** A disk stands out if it takes this many times as long as the median of its peers. */
    private static final int OUTLIER_FACTOR = 4;

    /** Several times as long as a hard disk needs for an access. */
    private static final long SLOW_ACCESS_MICROS = 50_000;

    private static final double SATURATED = 0.9;

    /** Saturated processors starve Coffer if it gets less than this share of them. */
    private static final double STARVED = 0.25;

    /** Requests that wait for their client for this share of their time would be slow with idle processors too. */
    private static final double ONLY_CLIENT = 0.9;

    /** From either figure in a minute on, a gateway has enough load to be slow without a fault. */
    private static final long BUSY_BYTES = 60 * 20_000_000L;

    private static final long BUSY_REQUESTS = 60 * 200;

    Optional<Bottleneck> bottleneck() {
        Phase main = mainPhase();
        if (main == Phase.LIMIT) {
            return Bottleneck.of(Kind.LIMIT, limited);
        }
        if (shareOf(Phase.CLIENT) > ONLY_CLIENT && !isBusy()) {
            return Bottleneck.of(Kind.CLIENT, client);
        }
        if (isStarved(self)) {
            return Bottleneck.of(Kind.PROCESSORS, hostOf(self));
        }
        return switch (main) {
            case TIER -> Bottleneck.of(Kind.TIER, "");
            case CLIENT -> isBusy() || isSaturated(self) ? Optional.empty() : Bottleneck.of(Kind.CLIENT, client);
            default -> slowestDisk().flatMap(this::ofOutlier).or(() -> ofWholeStore(main));
        };
    }

    /** Requests queue for admission whenever something else is slow, so that phase names no cause. */
    private Phase mainPhase() {
        return minute.slowNanos().entrySet().stream()
                .filter(phase -> phase.getKey() != Phase.ADMISSION)
                .max(Map.Entry.comparingByValue())
                .orElseThrow()
                .getKey();
    }

    private double shareOf(Phase phase) {
        return (double) minute.slowNanos().getOrDefault(phase, 0L) / waitedNanos();
    }

    private long waitedNanos() {
        return minute.allSlowNanos() - minute.slowNanos().getOrDefault(Phase.ADMISSION, 0L);
    }

    /** The disk that stands out most, if its node's calls explain a good part of the waiting. */
    private Optional<Disk> slowestDisk() {
        double waitedMillis = waitedNanos() / 1e6;
        return measured()
                .max(Comparator.comparingDouble(this::meanMillis))
                .filter(disk -> meanMillis(disk) > OUTLIER_FACTOR * medianOfPeers(disk, this::meanMillis))
                .filter(disk -> onNodeOf(disk).mapToDouble(this::allMillis).sum() > waitedMillis / 4);
    }

    private Optional<Bottleneck> ofOutlier(Disk disk) {
        if (isStarved(disk.node())) {
            return Bottleneck.of(Kind.PROCESSORS, hostOf(disk.node()));
        }
        if (map.isSlow(disk.id()) || accessOf(disk) >= SLOW_ACCESS_MICROS && standsOutAtItsNode(disk)) {
            return Bottleneck.of(Kind.DISK, disk.id().toString());
        }
        if (beingFilled().anyMatch(member -> member.node().equals(disk.node()))) {
            return Bottleneck.of(Kind.REBUILD, "");
        }
        if (isSaturated(disk.node()) || isSaturated(self)) {
            return Optional.empty();
        }
        boolean isWholeNodeSlow =
                onNodeOf(disk).allMatch(other -> meanMillis(other) * OUTLIER_FACTOR > meanMillis(disk));
        return isWholeNodeSlow && isRemote(disk)
                ? Bottleneck.of(Kind.LINK, hostOf(disk.node()))
                : Bottleneck.of(Kind.DISK, disk.id().toString());
    }

    private boolean standsOutAtItsNode(Disk disk) {
        return accessOf(disk) > OUTLIER_FACTOR * medianOfPeers(disk, this::accessOf);
    }

    private Optional<Bottleneck> ofWholeStore(Phase main) {
        Optional<String> starved = processors.keySet().stream()
                .filter(node -> main != Phase.GATEWAY && isStarved(node))
                .map(this::hostOf)
                .min(Comparator.naturalOrder());
        if (starved.isPresent()) {
            return Bottleneck.of(Kind.PROCESSORS, starved.get());
        }
        if (beingFilled().findAny().isPresent()) {
            return Bottleneck.of(Kind.REBUILD, "");
        }
        if (main == Phase.GATEWAY || isBusy() || processors.keySet().stream().anyMatch(this::isSaturated)) {
            return Optional.empty();
        }
        if (main == Phase.METADATA) {
            return Bottleneck.of(Kind.METADATA, "");
        }
        if (median(measured(), this::accessOf) >= SLOW_ACCESS_MICROS) {
            return Bottleneck.of(Kind.ALL_DISKS, "");
        }
        // All other hosts are slow as seen from here, although their disks are fast.
        return measured().anyMatch(this::isRemote) ? Bottleneck.of(Kind.LINK, hostOf(self)) : Optional.empty();
    }

    private Stream<Disk> measured() {
        return calls.keySet().stream()
                .flatMap(id -> Stream.ofNullable(map.disks().get(id)));
    }

    private Stream<Disk> onNodeOf(Disk disk) {
        return measured().filter(other -> other.node().equals(disk.node()));
    }

    private double meanMillis(Disk disk) {
        return Objects.requireNonNull(calls.get(disk.id())).meanMillis();
    }

    private double allMillis(Disk disk) {
        return meanMillis(disk) * Objects.requireNonNull(calls.get(disk.id())).requests();
    }

    private double accessOf(Disk disk) {
        return (double) accessMicros.getOrDefault(disk.id(), 0L);
    }

    /** The peers are the disks of its class on other nodes, or else on its own. Without peers, the result is not a number and fails every comparison. */
    private double medianOfPeers(Disk disk, ToDoubleFunction<Disk> figure) {
        List<Disk> ofClass = measured()
                .filter(other -> other.diskClass().equals(disk.diskClass()) && !other.equals(disk))
                .toList();
        List<Disk> elsewhere = ofClass.stream()
                .filter(other -> !other.node().equals(disk.node()))
                .toList();
        return median((elsewhere.isEmpty() ? ofClass : elsewhere).stream(), figure);
    }

    private static double median(Stream<Disk> disks, ToDoubleFunction<Disk> figure) {
        double[] sorted = disks.mapToDouble(figure).sorted().toArray();
        return sorted.length == 0 ? Double.NaN : sorted[sorted.length / 2];
    }

    /** Rebalancing gives way to clients, so it does not explain why a busy store is slow. */
    private Stream<Member> beingFilled() {
        boolean isLoaded = isBusy() || isSaturated(self);
        return map.volumesBehind().stream()
                .flatMap(volume -> volume.members().stream())
                .filter(member -> !(isLoaded && member.rebalancing()))
                .filter(member -> member.isBehindFromTheStart() && map.answers(member.location()));
    }

    private boolean isBusy() {
        return minute.bytes() >= BUSY_BYTES || minute.requests() >= BUSY_REQUESTS;
    }

    private boolean isSaturated(NodeId node) {
        return useAt(node).busy() >= SATURATED;
    }

    /** All of Coffer's processes on a machine count together, because those that keep one another busy are under full load. */
    private boolean isStarved(NodeId node) {
        Map<String, Double> ofProcesses = new HashMap<>();
        processors.values().stream()
                .filter(use -> use.machine().equals(useAt(node).machine()))
                .forEach(use -> ofProcesses.put(use.process(), use.own()));
        return isSaturated(node)
                && ofProcesses.values().stream()
                                .mapToDouble(Double::doubleValue)
                                .sum()
                        < STARVED;
    }

    private ProcessorUse useAt(NodeId node) {
        return processors.getOrDefault(isSingleNode() ? self : node, ProcessorUse.UNKNOWN);
    }

    private boolean isRemote(Disk disk) {
        return !hostOf(disk.node()).equals(hostOf(self));
    }

    /** Empty in a single node. */
    private String hostOf(NodeId node) {
        return isSingleNode() ? "" : map.hostName(node);
    }

    private boolean isSingleNode() {
        return map.groups().isEmpty();
    }
}
