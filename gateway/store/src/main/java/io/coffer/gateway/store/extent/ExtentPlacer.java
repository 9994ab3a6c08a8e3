package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.SiteOutage;
import io.coffer.common.cluster.Volume;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.cluster.MissedWrite;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.unit.MemoryBudget;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.placement.Overflow;
import io.coffer.gateway.store.placement.VolumePlacement;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Opens new extents in volumes that accept them, and records the members that missed a write. Thread-safe. */
public final class ExtentPlacer {
    /** How many volumes an extent tries before the client is told to come back. */
    static final int MAX_VOLUMES_TRIED = 4;

    /** The number of those volumes that are erasure-coded, where temporary replication is allowed as a fallback. */
    private static final int MAX_CODED_TRIED = 2;

    /** The free part that each disk of a temporarily replicated extent must have while another disk is full. */
    private static final double MIN_FREE_FOR_STAND_INS = 0.1;

    /** Encryption lengthens an extent by less than its length divided by this number. */
    private static final int SEALING_FRACTION = 64;

    private static final int PARITY_CELLS = (int) MemoryBudget.PROCESS.buffers(256);

    private static final Duration PARITY_PATIENCE = Duration.ofSeconds(3);

    private final ParityCells parityCells;
    private final ChunkPlaces places;
    private final DegradedWrites degraded;
    private final InstantSource clock;
    private final Crowding crowding;
    private final Map<String, Patience> patienceByKind = new ConcurrentHashMap<>();
    private final Supplier<RandomGenerator> random;
    private final RetryBudget kept = new RetryBudget();
    private final AtomicLong turns = new AtomicLong();
    private final AtomicLong firstTurns = new AtomicLong();
    private final LongAdder moves;
    private final LongAdder overflows;
    private volatile VolumePlacement placement = new VolumePlacement(ClusterMap.EMPTY);

    public ExtentPlacer(
            ChunkPlaces places, DegradedWrites degraded, InstantSource clock, Supplier<RandomGenerator> random) {
        this.places = places;
        this.parityCells =
                new ParityCells(PARITY_CELLS, PARITY_PATIENCE, places.health().ticker());
        this.crowding = new Crowding(clock);
        this.degraded = degraded;
        this.clock = clock;
        this.random = random;
        this.moves = places.metrics()
                .counter("coffer.writes.rerouted", "Extents written again to another volume because a member failed");
        this.overflows = places.metrics()
                .counter(
                        "coffer.writes.overflowed",
                        "Small extents written to the large class of their policy because the small class did not take them");
    }

    /** The policy of this name, which may be newer than the cluster map here. */
    public ProtectionPolicy policy(String name) throws ChunkException, RequestException {
        Optional<ProtectionPolicy> known = places.maps().get().policy(name);
        return (known.isPresent() ? known : places.maps().refresh().policy(name))
                .orElseThrow(() -> new ChunkException(ChunkError.UNAVAILABLE, "there is no policy " + name));
    }

    /** The class that lacks room when a policy refuses writes; empty if all disks are in one class. */
    public Optional<DiskClass> limitingClass(String policy) throws RequestException {
        ClusterMap map = places.maps().get();
        return map.policy(policy)
                .map(ProtectionPolicy::largeClass)
                .filter(_ -> map.diskClasses().size() > 1);
    }

    /** About how many bytes of all disks together an extent of this length takes under a policy. */
    public long bytesOnDisks(String policy, long length) throws ChunkException, RequestException {
        ProtectionScheme scheme = policy(policy).kindFor(length).scheme();
        return Math.ceilDiv(length, scheme.readQuorum()) * scheme.width();
    }

    MetricSet metrics() {
        return places.metrics();
    }

    /** An extent that began in one volume goes to another. */
    void moving() {
        moves.increment();
    }

    void overflowed() {
        overflows.increment();
    }

    RetryBudget kept() {
        return kept;
    }

    /**
     * Opens an extent in the large class. While nodes that should take it can't be asked it waits a little.
     *
     * @param refused gets the volumes that didn't take it
     * @throws ChunkException if no volume does
     */
    ExtentWriter open(Destination destination, long length, Set<VolumeId> refused)
            throws ChunkException, RequestException {

        RetryDeadline patience = new RetryDeadline();
        while (true) {
            Set<VolumeId> tried = new HashSet<>(refused);
            try {
                ExtentWriter opened = openAny(destination, length, tried);
                refused.addAll(tried);
                return opened;
            } catch (ChunkException e) {
                // The volumes that bridge the absence of a site are made only when it has begun.
                boolean hopeless =
                        chooseAny(destination, kinds(destination), refused).isEmpty()
                                && outage(destination).isEmpty();
                if (e.error() != ChunkError.UNAVAILABLE
                        || hopeless
                        || refused.size() >= MAX_VOLUMES_TRIED
                        || patience.isOver()) {
                    throw e;
                }
                patience.pause(e);
            }
        }
    }

    /** The small class gets one attempt and no wait, because the large class can take the extent. */
    Optional<ExtentWriter> openFirst(Destination destination, long length, Set<VolumeId> refused)
            throws RequestException {
        Optional<Volume> volume = chooseFirst(destination);
        if (volume.isEmpty()) {
            return Optional.empty();
        }
        try {
            return open(volume.get(), newId(), length, true);
        } catch (ChunkException e) {
            refused.add(volume.get().id());
            if (e.error() == ChunkError.STALE_EPOCH) {
                refreshMap();
            }
            return Optional.empty();
        }
    }

    private Optional<Volume> chooseFirst(Destination destination) throws RequestException {
        VolumeKind first = destination.first();
        if (first == null || placement().overflows(destination.policy())) {
            return Optional.empty();
        }
        ClusterMap map = places.maps().get();
        return choose(
                first.toString(),
                volume -> hasFullMember(volume) || Overflow.passesOver(map, volume),
                places.health()::avoidWrites,
                false,
                firstTurns.getAndIncrement());
    }

    private ExtentWriter openAny(Destination destination, long length, Set<VolumeId> refused)
            throws ChunkException, RequestException {
        ChunkException last = null;
        List<VolumeKind> kinds = kinds(destination);
        while (refused.size() < MAX_VOLUMES_TRIED) {
            Optional<Volume> volume =
                    chooseAny(destination, refused.size() < MAX_CODED_TRIED ? kinds : kinds.reversed(), refused);
            if (volume.isEmpty()
                    || lowersProtection(destination, volume.get())
                            && isFullEverywhere(places.maps().get(), destination.kind())) {
                break;
            }
            Optional<ExtentWriter> opened;
            try {
                opened = open(volume.get(), ExtentId.create(clock.millis(), random.get()), length, true);
            } catch (ChunkException e) {
                last = e;
                refused.add(volume.get().id());
                places.maps().refresh();
                continue;
            }
            if (opened.isPresent()) {
                return opened.get();
            }
            last = new ChunkException(ChunkError.OVERLOADED, "too many extents are being coded");
            kinds = kinds.subList(1, kinds.size());
        }
        if (last != null) {
            throw last;
        }
        throw noVolume(destination, kinds, refused);
    }

    /**
     * Throws the failure that a new extent would get now for lack of a volume with room. Otherwise returns a length up to which longer extents find one
     * too, although they may need another kind of volume.
     */
    public long requireVolume(String name, long length) throws ChunkException, RequestException {
        ProtectionPolicy policy = policy(name);
        DiskRoom room = new DiskRoom(places, places.maps().get());
        long surelySmall = policy.smallBelow() - policy.smallBelow() / SEALING_FRACTION;
        if (length >= surelySmall) {
            return requireRoom(policy, Math.max(length, policy.smallBelow()), room);
        }
        long ofSmall = requireRoom(policy, length, room);
        try {
            return ofSmall < surelySmall ? ofSmall : requireRoom(policy, policy.smallBelow(), room);
        } catch (ChunkException _) {
            return surelySmall - 1;
        }
    }

    private long requireRoom(ProtectionPolicy policy, long length, DiskRoom room)
            throws ChunkException, RequestException {
        Destination destination = Destination.of(policy, length);
        if (destination.first() != null && !placement().overflows(policy)) {
            return Long.MAX_VALUE;
        }
        ClusterMap map = places.maps().get();
        Predicate<Volume> lacksRoom = volume -> room.of(volume) < length;
        List<Volume> own = map.openVolumes(destination.kind().toString());
        // The write would find these disks full, and then be denied the temporary replicas that it may take until then.
        boolean isFull = !own.isEmpty() && own.stream().allMatch(lacksRoom);
        Predicate<Volume> isDenied =
                volume -> isFull && (takesLastRoom(map, destination, volume) || lowersProtection(destination, volume));
        // Taking a turn would make the writes that follow their checks skip every second volume.
        Optional<Volume> volume = chooseAny(destination, kinds(destination), isDenied.or(lacksRoom), turns.get());
        if (volume.isEmpty()) {
            throw noVolume(destination, kinds(destination), Set.of());
        }
        return room.of(volume.get());
    }

    /** The kinds that may take an extent now, the better one first. */
    private List<VolumeKind> kinds(Destination destination) throws RequestException {
        Optional<SiteOutage> outage = outage(destination);
        return outage.isPresent() ? outage.get().kinds() : destination.kinds();
    }

    private Optional<SiteOutage> outage(Destination destination) throws RequestException {
        return destination.policy().continuesOnSiteLoss()
                ? placement().outage(destination.policy(), destination.kind())
                : Optional.empty();
    }

    private ChunkException noVolume(Destination destination, List<VolumeKind> kinds, Set<VolumeId> refused)
            throws RequestException {
        ClusterMap map = places.maps().get();
        boolean isFull = kinds.stream()
                .anyMatch(kind -> refused.isEmpty() && VolumePlacement.isFull(map, kind.toString())
                        || isFullEverywhere(map, kind));
        return new ChunkException(
                isFull ? ChunkError.DISK_FULL : ChunkError.UNAVAILABLE,
                "no volume of policy " + destination.kind() + " takes writes"
                        + (isFull ? ": disks are full or read-only" : ""));
    }

    /** Whether a volume would replicate the extent with weaker protection. If its own kind is full, that would last until space is freed. */
    private static boolean lowersProtection(Destination destination, Volume volume) {
        return volume.scheme().layout() instanceof ProtectionScheme.Replicated && destination.hasWeakerStandIn();
    }

    private boolean isFullEverywhere(ClusterMap map, VolumeKind kind) {
        return VolumePlacement.isFullEverywhere(map, kind.toString(), places.health()::isFull);
    }

    /** Opens an extent on all members of one volume, also in asynchronous sites; empty if there is no memory for its parity now. */
    Optional<ExtentWriter> open(Volume volume, ExtentId extent, long length) throws ChunkException, RequestException {
        return open(volume, extent, length, false);
    }

    /** @param isUpload whether it leaves out asynchronous sites, and waits for the memory for its parity */
    private Optional<ExtentWriter> open(Volume volume, ExtentId extent, long length, boolean isUpload)
            throws ChunkException, RequestException {
        ClusterMap map = places.maps().get();
        StripeEncoder encoder = null;
        if (volume.scheme().layout() instanceof ProtectionScheme.ErasureCoded coded) {
            encoder = (isUpload ? parityCells.take(coded.parity()) : parityCells.tryTake(coded.parity()))
                    .map(cells -> new StripeEncoder(coded, length, parityCells, cells))
                    .orElse(null);
            if (encoder == null) {
                return Optional.empty();
            }
        }
        Patience patience = patienceByKind.computeIfAbsent(
                volume.policy(), _ -> new Patience(places.health().ticker()));
        return Optional.of(ExtentWriter.open(volume, extent, length, places, encoder, map, patience, isUpload));
    }

    /**
     * Prefers temporary replicas that tolerate as many failures to a code with a chunk that repair has no disk for. Avoids members
     * that this gateway has seen fail. If that leaves no volume, the gateway itself was probably cut off.
     */
    private Optional<Volume> chooseAny(Destination destination, List<VolumeKind> kinds, Set<VolumeId> refused)
            throws RequestException {
        return chooseAny(destination, kinds, among(refused), turns.getAndIncrement());
    }

    private Optional<Volume> chooseAny(
            Destination destination, List<VolumeKind> kinds, Predicate<Volume> refused, long turn)
            throws RequestException {
        ClusterMap map = places.maps().get();
        Predicate<Volume> excluded =
                refused.or(candidate -> takesLastRoom(map, destination, candidate) && hasFullDisk(map));
        Predicate<Volume> unfit = excluded.or(this::hasFullMember);
        Optional<Volume> volume = Optional.empty();
        if (destination.standIn() != null && !destination.hasWeakerStandIn()) {
            Predicate<Volume> staysDegraded = candidate -> VolumePlacement.hasLastingAbsence(map, candidate);
            volume = chooseAny(kinds, unfit.or(staysDegraded), places.health()::avoidWrites, turn);
        }
        if (volume.isEmpty()) {
            volume = chooseAny(kinds, unfit, places.health()::avoidWrites, turn);
        }
        return volume.isPresent() ? volume : chooseAny(kinds, excluded, place -> false, turn);
    }

    private Optional<Volume> chooseAny(
            List<VolumeKind> kinds, Predicate<Volume> refused, Predicate<Member.Location> avoided, long turn)
            throws RequestException {
        for (VolumeKind kind : kinds) {
            Optional<Volume> volume = choose(kind.toString(), refused, avoided, false, turn);
            if (volume.isPresent()) {
                return volume;
            }
        }
        return Optional.empty();
    }

    /** Once disks are full, temporary replicas on the almost full rest would use up the room that their successors need. */
    private static boolean takesLastRoom(ClusterMap map, Destination destination, Volume volume) {
        return destination.isStandIn(volume) && map.leastFreeFraction(volume) < MIN_FREE_FOR_STAND_INS;
    }

    private boolean hasFullDisk(ClusterMap map) {
        return map.disks().values().stream()
                .anyMatch(disk -> disk.isFull() || places.health().isFull(new Member.Location(disk.node(), disk.id())));
    }

    private boolean hasFullMember(Volume volume) {
        for (Member member : volume.members()) {
            if (places.health().isFull(member.location())) {
                return true;
            }
        }
        return false;
    }

    /** The next volume of a kind that needs no repair, and all of whose members take writes. */
    Optional<Volume> chooseHealthy(VolumeKind kind, Predicate<Volume> isSuitable) throws RequestException {
        ClusterMap map = places.maps().get();
        Predicate<Member> isAbsent = member -> !VolumePlacement.takesWrites(map, member.location())
                || places.health().avoidWrites(member.location());
        Predicate<Volume> inRepair =
                volume -> !volume.isOnTrack() || volume.members().stream().anyMatch(isAbsent);
        return choose(
                kind.toString(),
                inRepair.or(isSuitable.negate()),
                places.health()::avoidWrites,
                true,
                turns.getAndIncrement());
    }

    /** Whether there is a volume all of whose members take writes. */
    boolean isWholeLeft(String policy, Set<VolumeId> refused) throws RequestException {
        return refused.size() < MAX_VOLUMES_TRIED
                && choose(policy, among(refused), places.health()::avoidWrites, true, 0)
                        .isPresent();
    }

    private static Predicate<Volume> among(Set<VolumeId> volumes) {
        return volume -> volumes.contains(volume.id());
    }

    private Optional<Volume> choose(
            String policy, Predicate<Volume> refused, Predicate<Member.Location> avoided, boolean wholeOnly, long turn)
            throws RequestException {
        return placement()
                .choose(
                        new VolumePlacement.Request(policy, refused, avoided, wholeOnly, crowding.isCrowded()),
                        turn,
                        clock.millis());
    }

    private VolumePlacement placement() throws RequestException {
        VolumePlacement current = placement.following(places.maps().get());
        placement = current;
        return current;
    }

    Crowding crowding() {
        return crowding;
    }

    ExtentId newId() {
        return ExtentId.create(clock.millis(), random.get());
    }

    /** Returns a new id for a copy that replaces an extent. */
    ExtentId successor(ExtentId standIn) {
        return standIn.successor(clock.millis(), random.get());
    }

    void refreshMap() throws RequestException {
        places.maps().refresh();
    }

    /** The last step before an extent counts; see {@link LateCommits}. */
    void confirm(ExtentWriter written) throws RequestException, ChunkException {
        try {
            if (written.isLate()) {
                new LateCommits(places, degraded).confirm(written);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }

    /** Notes which members missed an extent that is durable on the others; false if the volume has changed, so that it doesn't count. */
    boolean settle(ExtentWriter written) throws RequestException, ChunkException {
        List<MissedWrite> missed = written.missed().stream()
                .map(index -> new MissedWrite(
                        written.volume().id(),
                        written.volume().epoch(),
                        index,
                        written.extent().birthMillis()))
                .toList();
        try {
            return written.isDegraded() ? degraded.mark(missed) : degraded.markDeferred(missed);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ChunkException(ChunkError.UNAVAILABLE, "interrupted", e);
        }
    }
}
