package io.coffer.gateway.feature.health;

import static io.coffer.common.text.Plural.count;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.FailureDomains;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskId;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.JobStatus;
import io.coffer.common.repair.RepairOutlook;
import io.coffer.common.repair.StandInBacklog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.store.placement.Overflow;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives each alarm to the faults that explain it. An alarm that they do not explain completely becomes a fault itself, so every alarm is in at
 * least one, and a second fault is never hidden under the first.
 */
final class Folding {
    /** A rebuild needs no operator, unless it takes longer than this. */
    private static final Duration LONGEST_REBUILD = Duration.ofDays(1);

    /** The time for a new or restarted member of a metadata group to catch up. */
    private static final Duration LONGEST_CATCH_UP = Duration.ofMinutes(15);

    /** The drain of a replaced host begins with a node of its successor, whose disks follow within this time. */
    private static final Duration JOINING = Duration.ofMinutes(5);

    /** A job that has met an election of the metadata, as when hosts join or start, succeeds again within this time. */
    private static final Duration ELECTION = Duration.ofMinutes(2);

    /** A job may fail for this long before the failure of the hardware is noticed. */
    private static final Duration DETECTION = Duration.ofMinutes(1);

    /** The jobs that cannot finish while a disk with members is out of service. */
    private static final Set<JobKind> NEED_DISKS = EnumSet.of(
            JobKind.CONVERSION,
            JobKind.CROSS_CHECK,
            JobKind.DISK_REMOVAL,
            JobKind.ERASURE_CODING,
            JobKind.MEMBER_REPLACEMENT,
            JobKind.ORPHAN_DELETION,
            JobKind.ORPHAN_SCAN,
            JobKind.PACKING,
            JobKind.REBALANCE,
            JobKind.RECLAIM,
            JobKind.RETURNED_DISK_SCAN,
            JobKind.VERIFICATION,
            JobKind.VOLUME_CREATION,
            JobKind.VOLUME_DELETION);

    private static final Set<JobKind> NEED_METASERVERS =
            EnumSet.of(JobKind.GROUP_MEMBERSHIP, JobKind.GROUP_SPLITS, JobKind.GROUP_VERSIONS, JobKind.RELAY);

    private final Findings found;
    private final ClusterMap map;
    private final ToLongFunction<String> since;
    private final HardwareFaults hardware;
    private final Fault rebuilding = new Fault(AlarmKind.REBUILDING, "the store");

    /** The alarms that are faults themselves, by their ids. */
    private final Map<String, Fault> others = new LinkedHashMap<>();

    /** For each kind of alarm about volumes, the faults that affect such volumes, and whether they leave any unexplained. */
    private final Map<AlarmKind, Set<Fault>> ofVolumes = new EnumMap<>(AlarmKind.class);

    private final Set<AlarmKind> unexplained = EnumSet.noneOf(AlarmKind.class);

    /** The faults that keep members of volumes from answering or from being written. */
    private final Set<Fault> ofStorage = new LinkedHashSet<>();

    /** The map as it would be without the faults of the hardware. */
    private final ClusterMap healed;

    private Folding(Findings found, List<Alarm> alarms, ToLongFunction<String> since) {
        this.found = found;
        this.map = found.map();
        this.since = since;
        this.hardware = new HardwareFaults(found, alarms, since);
        explainVolumes();
        this.healed = heal();
    }

    /**
     * @param alarms the most urgent first
     * @param since the beginning of a cause, by its id
     */
    static List<Cause> of(Findings found, List<Alarm> alarms, ToLongFunction<String> since, String impact) {
        if (alarms.isEmpty()) {
            return List.of();
        }
        Folding folding = new Folding(found, alarms, since);
        folding.fold(alarms);
        List<Cause> causes = new ArrayList<>();
        for (Fault fault : folding.faults()) {
            boolean harms = !fault.nodes.isEmpty()
                    || !fault.disks.isEmpty()
                    || fault.alarms().stream().anyMatch(alarm -> alarm.kind().lowersRedundancy());
            causes.add(fault.toCause(harms ? impact : "", since.applyAsLong(fault.id), found.millis()));
        }
        return List.copyOf(causes);
    }

    private void explainVolumes() {
        Map<DiskId, List<Fault>> byDisk = new HashMap<>();
        for (Fault fault : hardware.faults) {
            for (Disk disk : fault.disks) {
                byDisk.computeIfAbsent(disk.id(), _ -> new ArrayList<>()).add(fault);
                if (!map.volumesOn(disk.id()).isEmpty()
                        && (fault.nodes.isEmpty() || fault.nodes.stream().anyMatch(this::isAway))) {
                    ofStorage.add(fault);
                }
            }
        }
        // The map does not tell where a member was before its rebuild, so any disk that is gone may be the reason.
        List<Fault> withGoneDisks = hardware.faults.stream()
                .filter(fault ->
                        fault.disks.stream().anyMatch(disk -> map.isGone(new Member.Location(disk.node(), disk.id()))))
                .toList();
        for (Volume volume : map.unsettledVolumes()) {
            if (RepairStatus.isHealthy(map, volume)) {
                continue;
            }
            List<Fault> faults = volume.members().stream()
                    .flatMap(
                            member -> Stream.concat(Stream.of(member.location()), Stream.ofNullable(member.previous())))
                    .filter(location -> !map.answers(location) || map.isNearlyFull(location.disk()))
                    .flatMap(location -> byDisk.getOrDefault(location.disk(), List.of()).stream())
                    .toList();
            if (faults.isEmpty() && volume.members().stream().anyMatch(Member::isBehindFromTheStart)) {
                faults = withGoneDisks;
            }
            AlarmKind kind = stateOf(volume);
            ofVolumes.computeIfAbsent(kind, _ -> new LinkedHashSet<>()).addAll(faults);
            ofStorage.addAll(faults);
            if (faults.isEmpty()) {
                unexplained.add(kind);
            }
        }
    }

    private AlarmKind stateOf(Volume volume) {
        if (RepairStatus.hasQuorum(map, volume)) {
            return AlarmKind.VOLUMES_DEGRADED;
        }
        return RepairStatus.isReadable(map, volume) ? AlarmKind.VOLUMES_AT_RISK : AlarmKind.VOLUMES_UNAVAILABLE;
    }

    private boolean isAway(Node node) {
        return node.state() != Node.State.UP || found.dataservers().silent().contains(node);
    }

    private ClusterMap heal() {
        List<Node> nodes = new ArrayList<>(hardware.replaced);
        List<Disk> disks = new ArrayList<>(hardware.disksOf(hardware.replaced));
        for (Fault fault : hardware.faults) {
            nodes.addAll(fault.nodes);
            disks.addAll(fault.disks);
        }
        if (!unexplained.contains(AlarmKind.VOLUMES_UNAVAILABLE)) {
            // The members of a disk that was declared lost get their new place within seconds.
            map.disks().values().stream()
                    .filter(disk -> disk.path().isEmpty() && hardware.hasPlace(List.of(disk)))
                    .forEach(disks::add);
        }
        ClusterMap result = map;
        for (Node node : nodes) {
            result = result.with(node.withState(Node.State.UP).withDraining(false));
        }
        for (Disk disk : disks) {
            result = result.with(disk.withReport(Disk.State.HEALTHY, disk.totalBytes(), disk.totalBytes()));
        }
        return result;
    }

    private void fold(List<Alarm> alarms) {
        Set<Alarm> taken = new HashSet<>();
        hardware.faults.forEach(fault -> taken.addAll(fault.alarms()));
        List<Alarm> left =
                alarms.stream().filter(alarm -> !taken.contains(alarm)).toList();
        Set<String> lasting = lastingObstacles();
        // An obstacle that is a fault itself explains the missing copies, so it comes first.
        Map<Boolean, List<Alarm>> parts = left.stream()
                .collect(Collectors.partitioningBy(
                        alarm -> alarm.kind() == AlarmKind.REPAIR_BLOCKED && lasting.contains(alarm.remedy())));
        if (unexplained.contains(AlarmKind.VOLUMES_UNAVAILABLE)) {
            left.stream()
                    .filter(alarm -> alarm.kind() == AlarmKind.VOLUMES_UNAVAILABLE)
                    .forEach(this::own);
        }
        parts.getOrDefault(true, List.of())
                .forEach(alarm -> blocked().ifPresentOrElse(fault -> fault.consequences.add(alarm), () -> own(alarm)));
        for (Alarm alarm : parts.getOrDefault(false, List.of())) {
            List<Fault> faults = faultsOf(alarm);
            if (faults.isEmpty()) {
                own(alarm);
            }
            faults.forEach(fault -> fault.consequences.add(alarm));
        }
    }

    /** The remedies of the obstacles that would remain without the faults of the hardware. Unlike the problems, they have no counts or names. */
    private Set<String> lastingObstacles() {
        if (found.repair().obstacles().isEmpty()) {
            return Set.of();
        }
        StandInBacklog standIns =
                found.silentGroups().isEmpty() ? found.repair().standIns() : StandInBacklog.NONE;
        return RepairOutlook.of(healed, found.dataservers().disks(), standIns).obstacles().stream()
                .map(obstacle -> RedundancyAlarms.blocked(obstacle).remedy())
                .collect(Collectors.toSet());
    }

    /** The fault, other than one of the hardware, that keeps repair from working. */
    private Optional<Fault> blocked() {
        return others.values().stream()
                .filter(fault -> fault.kind == AlarmKind.VOLUMES_UNAVAILABLE || fault.kind == AlarmKind.REPAIR_BLOCKED)
                .findFirst();
    }

    private List<Fault> faultsOf(Alarm alarm) {
        Optional<ClassUse> use = found.classOf(alarm);
        if (use.isPresent()) {
            return ofClass(alarm, use.get());
        }
        return switch (alarm.kind()) {
            case VOLUMES_UNAVAILABLE, VOLUMES_AT_RISK, VOLUMES_DEGRADED -> ofVolumes(alarm.kind());
            case REPAIR_BLOCKED -> ofObstacle(alarm);
            case CHUNKS_AWAIT_REPAIR -> ofChunks(alarm);
            case VOLUMES_CROWDED -> ofCrowding();
            case NO_OPEN_VOLUME ->
                lack(healed).isPresent() ? List.of() : which(fault -> !fault.disks.isEmpty() && harmsDisks(fault));
            case METADATA_DEGRADED -> ofMetadata(alarm);
            case METADATA_UNREACHABLE -> ofSilentGroups();
            case SITE_BEHIND, SITE_LEFT_OUT ->
                which(fault -> ofStorage.contains(fault)
                        && fault.disks.stream()
                                .anyMatch(disk -> alarm.subject().equals("site " + map.site(disk.node()))));
            case DRAIN_BLOCKED -> ofDrain(alarm);
            case JOB_FAILING, JOB_LATE -> ofJob(alarm);
            case REQUESTS_SLOW -> ofSlowDisk(alarm);
            case NODE_DOWN -> List.of(rebuilding);
            default -> List.of();
        };
    }

    private List<Fault> ofSlowDisk(Alarm alarm) {
        return Stream.concat(hardware.faults.stream(), others.values().stream())
                .filter(fault -> fault.disk != null && fault.disk.equals(alarm.disk()))
                .toList();
    }

    /** The alarms of a class share one cause, unless it lacks both disks and space. */
    private List<Fault> ofClass(Alarm alarm, ClassUse use) {
        boolean lacksDisks = ClassAlarms.lack(healed, use).isPresent();
        boolean ofSpace = switch (alarm.kind()) {
            case NO_OPEN_VOLUME, CLASS_LACKS_DISKS -> false;
            case CLASS_OVERFLOWS -> isOverfull(use);
            default -> true;
        };
        if (ofSpace) {
            return Stream.concat(hardware.faults.stream(), others.values().stream())
                    .filter(fault -> fault.subject.equals(use.subject())
                            && (fault.kind == AlarmKind.CLASS_FULL || fault.kind == AlarmKind.CLASS_OVERFLOWS))
                    .toList();
        }
        if (!lacksDisks) {
            List<Fault> faults =
                    which(fault -> harmsDisks(fault) && fault.disks.stream().anyMatch(use::has));
            return faults.isEmpty() && alarm.kind() == AlarmKind.CLASS_LACKS_DISKS ? List.of(rebuilding) : faults;
        }
        return others.values().stream()
                .filter(fault -> switch (fault.kind) {
                    case CLASS_LACKS_DISKS -> fault.subject.equals(use.subject());
                    case NO_OPEN_VOLUME -> fault.subject.equals(use.subject()) || !fault.hardware;
                    case REPAIR_BLOCKED ->
                        map.unsettledVolumes().stream()
                                .anyMatch(volume -> volume.diskClass().equals(use.diskClass())
                                        && !RepairStatus.isHealthy(map, volume));
                    case DRAIN_BLOCKED ->
                        fault.disk != null
                                && map.volumesOn(fault.disk).stream()
                                        .anyMatch(volume -> volume.diskClass().equals(use.diskClass()));
                    default -> false;
                })
                .toList();
    }

    private boolean isOverfull(ClassUse use) {
        return use.policies().stream()
                .anyMatch(policy -> !use.isEssentialFor(policy)
                        && Overflow.of(map, policy).filter(Overflow::isFull).isPresent());
    }

    private List<Fault> which(Predicate<Fault> condition) {
        return hardware.faults.stream().filter(condition).toList();
    }

    private boolean harmsDisks(Fault fault) {
        return fault.nodes.isEmpty() || fault.nodes.stream().anyMatch(this::isAway);
    }

    private List<Fault> ofVolumes(AlarmKind kind) {
        List<Fault> faults = new ArrayList<>(ofVolumes.getOrDefault(kind, Set.of()));
        if (unexplained.contains(kind)) {
            faults.add(blocked().orElse(rebuilding));
        }
        return faults;
    }

    private List<Fault> ofObstacle(Alarm alarm) {
        List<Fault> named = which(fault -> fault.nodes.stream()
                .anyMatch(node -> isAway(node)
                        && List.of(alarm.problem().split("[ ,]|\\.$", -1)).stream()
                                .anyMatch(node.label()::equalsIgnoreCase)));
        if (!named.isEmpty()) {
            return named;
        }
        if (!ofStorage.isEmpty()) {
            return List.copyOf(ofStorage);
        }
        return List.of(others.getOrDefault(AlarmKind.METADATA_UNREACHABLE.name(), rebuilding));
    }

    /** Readers report the chunks that a member lacks while it is filled. Damage at any other time is a fault of its own. */
    private List<Fault> ofChunks(Alarm alarm) {
        if (alarm.subject().contains("extent")) {
            return ofStorage.isEmpty() ? List.of(blocked().orElse(rebuilding)) : List.copyOf(ofStorage);
        }
        boolean filling = map.volumesBehind().stream()
                .flatMap(volume -> volume.members().stream())
                .anyMatch(member ->
                        member.isBehindFromTheStart() && !member.rebalancing() && map.answers(member.location()));
        return filling ? List.of(rebuilding) : List.of();
    }

    /** Crowded members move by themselves if the hardware has a place for them, unless an operator has paused that. */
    private List<Fault> ofCrowding() {
        if (fitsAllVolumes(map)) {
            boolean paused = found.jobs().values().stream()
                    .flatMap(report -> report.jobs().stream())
                    .anyMatch(job -> job.kind() == JobKind.REBALANCE && job.state() == JobStatus.State.PAUSED);
            return paused ? List.of() : List.of(rebuilding);
        }
        return fitsAllVolumes(healed) ? which(fault -> !fault.disks.isEmpty() && harmsDisks(fault)) : List.of();
    }

    private boolean fitsAllVolumes(ClusterMap hardwareMap) {
        FailureDomains domains = new FailureDomains(hardwareMap);
        return map.volumes().values().stream()
                .map(VolumeKind::of)
                .distinct()
                .allMatch(kind -> domains.lacks(kind).isEmpty());
    }

    private Optional<String> lack(ClusterMap hardwareMap) {
        return map.policy(found.policy())
                .flatMap(policy -> new FailureDomains(hardwareMap).lacks(policy.kindFor(Long.MAX_VALUE)));
    }

    private List<Fault> ofMetadata(Alarm alarm) {
        if (map.groups().isEmpty()) {
            return which(fault -> fault.nodes.isEmpty());
        }
        List<Fault> faults = new ArrayList<>(which(this::stopsMetaserver));
        if (hardware.replaced.stream().anyMatch(node -> node.role() == Node.Role.METASERVER)) {
            faults.add(rebuilding);
        } else if (faults.isEmpty() && isShortByDrain()) {
            Fault drained = own(alarm);
            drained.problem = "A drained metaserver has no successor.";
            drained.remedy = "Add a host, or end the drain.";
            faults.add(drained);
        } else if (faults.isEmpty()
                || map.groups().values().stream()
                        .flatMap(group -> group.behind().stream())
                        .map(map.nodes()::get)
                        .anyMatch(node -> node != null && node.state() == Node.State.UP)) {
            Fault catchUp = own(alarm);
            catchUp.patience = LONGEST_CATCH_UP;
            catchUp.problem = "A metaserver is still getting its copy of the metadata.";
            catchUp.remedy =
                    "Stop no host until it has caught up. If this lasts, see 'coffer admin metaserver list' and the metaservers' logs.";
            return faults.isEmpty() ? List.of(catchUp) : faults;
        }
        return faults;
    }

    /** Whether a drain leaves fewer metaservers than a group should have. */
    private boolean isShortByDrain() {
        List<Node> metaservers = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .toList();
        return metaservers.stream().filter(node -> !node.draining()).count()
                < Math.min(found.groupSize(), metaservers.size());
    }

    private boolean stopsMetaserver(Fault fault) {
        return fault.nodes.stream().anyMatch(node -> node.role() == Node.Role.METASERVER && isAway(node));
    }

    /** A group that is silent although it has a majority has a fault of its own. */
    private List<Fault> ofSilentGroups() {
        boolean explained = found.silentGroups().stream()
                .map(map.groups()::get)
                .allMatch(group -> group != null
                        && 2
                                        * group.members().stream()
                                                .map(map.nodes()::get)
                                                .filter(node -> node != null && !isAway(node))
                                                .count()
                                <= group.members().size());
        return explained ? which(this::stopsMetaserver) : List.of();
    }

    /** The disks of a host are drained together, and blocked for the same reason. */
    private List<Fault> ofDrain(Alarm alarm) {
        return others.values().stream()
                .filter(fault ->
                        fault.kind == AlarmKind.DRAIN_BLOCKED && fault.node != null && fault.node.equals(alarm.node()))
                .toList();
    }

    /** A job that had its alarm before the fault has another reason. */
    private List<Fault> ofJob(Alarm alarm) {
        JobKind job = JobKind.named(alarm.subject().split(" ", 2)[0]).orElse(null);
        long began = since.applyAsLong(alarm.id());
        return which(fault -> began >= since.applyAsLong(fault.id) - DETECTION.toMillis()
                && ((NEED_DISKS.contains(job) && ofStorage.contains(fault))
                        || (NEED_METASERVERS.contains(job) && stopsMetaserver(fault))));
    }

    /** Alarms with the same id are one fault. */
    private Fault own(Alarm alarm) {
        Fault fault = others.computeIfAbsent(alarm.id(), _ -> describe(new Fault(alarm)));
        fault.consequences.add(alarm);
        return fault;
    }

    private Fault describe(Fault fault) {
        Disk disk = fault.disk == null ? null : map.disks().get(fault.disk);
        if (disk != null) {
            fault.subject = hardware.name(disk);
            fault.hardware = true;
        }
        Node node = fault.node == null ? null : map.nodes().get(fault.node);
        if (fault.kind == AlarmKind.DRAIN_BLOCKED && node != null && node.isDeparting()) {
            fault.patience = JOINING;
        }
        if (fault.kind == AlarmKind.JOB_FAILING && fault.problem.contains(RequestError.SERVICE_UNAVAILABLE.message())) {
            fault.patience = ELECTION;
        }
        if (fault.subject.startsWith(ClassUse.SUBJECT)) {
            fault.hardware = true;
        } else if (fault.kind == AlarmKind.NO_OPEN_VOLUME && !hardware.isSingleNode()) {
            lack(healed).ifPresent(lack -> {
                fault.problem = "The cluster has too little hardware to store data, with %s so far: %s."
                        .formatted(count(hardware.hosts.size(), "host"), lack);
                fault.remedy =
                        "Join another host with the line that 'coffer admin token create --role host --bare' prints,"
                                + " or add a disk with 'coffer disk add --format SERIAL'.";
            });
        }
        return fault;
    }

    private List<Fault> faults() {
        List<Fault> all = new ArrayList<>(hardware.faults);
        all.addAll(others.values());
        if (!rebuilding.consequences.isEmpty()) {
            all.add(describeRebuild());
        }
        return all;
    }

    private Fault describeRebuild() {
        rebuilding.patience = LONGEST_REBUILD;
        if (rebuilding.consequences.stream().allMatch(alarm -> alarm.kind() == AlarmKind.NODE_DOWN)) {
            rebuilding.problem = "The cluster no longer needs these nodes, which were given up: %s."
                    .formatted(Wording.list(hardware.replaced.stream().map(Node::label)));
            rebuilding.remedy = "If they stay listed, remove each with 'coffer admin node remove NODE'.";
            return rebuilding;
        }
        long seconds = found.repair().secondsLeft().orElse(0);
        rebuilding.problem = "The store has been rebuilding or moving data since %s%s."
                .formatted(
                        Wording.time(since.applyAsLong(rebuilding.id)),
                        seconds > 0 ? ", and needs about " + count(Math.ceilDiv(seconds, 60), "more minute") : "");
        rebuilding.remedy = "Stop no host until it ends. 'coffer admin repair status' shows the progress.";
        return rebuilding;
    }
}
