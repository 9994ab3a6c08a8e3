package io.coffer.gateway.store.tier;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.remote.RemoteException;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Defines and removes storage classes, and guards the ownership of their remote tiers. Thread-safe; blocks. */
public final class Tiers implements Measured {

    private static final Logger LOG = LoggerFactory.getLogger(Tiers.class);

    private static final int MAX_CLASSES = 32;

    /** A former owner stops changing a tier this long after another has taken it over. */
    private static final Duration CHECKED_FOR = Duration.ofSeconds(5);

    /** No more failures than one in this time are stored for a class. */
    private static final Duration BETWEEN_FAILED_MOVES = Duration.ofMinutes(1);

    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final Function<StorageClass.Tier, TierBucket> buckets;
    private final Supplier<RandomGenerator> random;
    private final Ticker ticker;
    private final ClassCatalog classes;
    private final TierCounts counts = new TierCounts();
    private final TierReads reads;
    private final NamedValue<Map<String, TierState>, RequestException> states;
    private final Map<VolumeId, Check> checks = new ConcurrentHashMap<>();

    /** @param problem empty if the cluster owns the tier */
    private record Check(String problem, long nanos) {}

    /** @param random a source for the calling thread */
    public Tiers(
            MetadataService metadata,
            ClusterMapCache maps,
            Function<StorageClass.Tier, TierBucket> buckets,
            Supplier<RandomGenerator> random,
            Ticker ticker) {
        this.metadata = metadata;
        this.maps = maps;
        this.buckets = buckets;
        this.random = random;
        this.ticker = ticker;
        this.classes = new ClassCatalog(metadata, maps, ticker);
        this.reads = new TierReads(classes, buckets, counts, this::noteArchived);
        this.states =
                new NamedValue<>(metadata, ValueNames.TIER_STATES, Map.of(), TierState::decode, TierState::encode);
    }

    public ClassCatalog classes() {
        return classes;
    }

    public RemoteExtents reads() {
        return reads;
    }

    public TierProbe probe() {
        return new TierProbe(classes, buckets, counts);
    }

    /**
     * Defines a class. A remote tier gets this cluster as its owner, whoever it had before.
     *
     * @param rescue whether the tier may hold the bytes of versions that restored metadata have lost
     */
    public StorageClass define(String name, String policy, StorageClass.@Nullable Tier tier, boolean rescue)
            throws RefusedException, RemoteException, RequestException {
        StorageClass asked = new StorageClass(
                VolumeId.ofTier(random.get().nextLong()), name, policy, tier, StorageClass.State.ACTIVE);
        requireRoom(classes.all(), asked);
        StorageClass added = tier == null ? asked : withFoundVersioning(asked, rescue);
        if (tier != null) {
            if (!rescue && !added.takesLocked() && buckets.apply(tier).mayHoldLocked()) {
                throw new RemoteException("the setting locks.tiers names the bucket, but it has no Object Lock");
            }
            if (!rescue && added.isRemoteArchive()) {
                archive(Objects.requireNonNull(added.tier())).test();
            }
            writeClaim(added, rescue);
        }
        classes.update(all -> {
            if (all.contains(added)) {
                return all;
            }
            requireRoom(all, added);
            return Stream.concat(all.stream(), Stream.of(added))
                    .sorted(Comparator.comparing(StorageClass::name))
                    .toList();
        });
        return added;
    }

    /**
     * A bucket that once had versioning may still have versions.
     *
     * @param isTakenOver whether the tier has objects already. A recovery needs them, so versions that cannot be used are then ignored
     */
    private StorageClass withFoundVersioning(StorageClass defined, boolean isTakenOver)
            throws RefusedException, RemoteException, RequestException {
        StorageClass.Tier tier = Objects.requireNonNull(defined.tier());
        if (tier.versioned()) {
            return asConfigured(defined, tier);
        }
        TierBucket.Versioning found = bucketOf(defined).testVersioning();
        if (found.expires() && !isTakenOver) {
            throw new RemoteException(TierBucket.EXPIRING);
        }
        String obstacle = found.obstacle();
        if (obstacle.isEmpty()) {
            return asConfigured(defined, tier.withVersioned(found.isEnabled()));
        }
        if (isTakenOver) {
            LOG.warn(
                    "deletions free no space in the tier {}, and it takes no locked versions: {}",
                    defined.name(),
                    obstacle);
            return defined;
        }
        throw new RemoteException(obstacle);
    }

    private StorageClass asConfigured(StorageClass defined, StorageClass.Tier tier) throws RequestException {
        return defined.with(tier, tier.versioned() && buckets.apply(tier).mayHoldLocked());
    }

    /** Copies this host's setting for locked versions into the definition of a remote tier. Returns whether that has changed. */
    public boolean followSettings(StorageClass defined) throws RefusedException, RequestException {
        return redefine(defined, asConfigured(defined, Objects.requireNonNull(defined.tier())));
    }

    private boolean redefine(StorageClass before, StorageClass after) throws RefusedException, RequestException {
        if (after.equals(before)) {
            return false;
        }
        classes.update(all -> all.stream()
                .map(one -> one.id().equals(after.id()) ? after.with(one.state()) : one)
                .toList());
        return true;
    }

    /** Whether the remote of a tier may get another endpoint. A store there could answer a recall with other bytes for a locked version. */
    public boolean mayMove(StorageClass defined, String endpoint, String accessKey)
            throws RefusedException, RequestException {
        TierLocks found = TierLocks.stored(metadata).read().value().get(idOf(defined));
        boolean mayHaveLocked = defined.takesLocked()
                || (found != null && found.versions() > 0)
                || (hasNewLocks() && !isEmpty(defined));
        return !mayHaveLocked || bucketOf(defined).mayHoldLockedAt(endpoint, accessKey);
    }

    private boolean hasNewLocks() throws RefusedException, RequestException {
        for (GroupId group : maps.get().bucketGroups()) {
            if (!metadata.query(group, WaitingLock.OLDEST).revisits().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Whether no group uses an object in a remote tier. */
    public boolean isEmpty(StorageClass defined) throws RefusedException, RequestException {
        return usage(defined.id().value()).extents() == 0;
    }

    private static void requireRoom(List<StorageClass> all, StorageClass added) throws RefusedException {
        if (all.size() >= MAX_CLASSES || all.stream().anyMatch(one -> one.name().equals(added.name()))) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    all.size() >= MAX_CLASSES
                            ? "there are already " + MAX_CLASSES + " storage classes"
                            : "the name " + added.name() + " is taken");
        }
    }

    /** Makes this cluster the owner of a tier. The objects that are already there and that the metadata do not name are held. */
    public void claim(StorageClass defined, boolean rescue) throws RefusedException, RemoteException, RequestException {
        redefine(defined, withFoundVersioning(defined, true));
        writeClaim(defined, rescue);
    }

    private void writeClaim(StorageClass defined, boolean rescue)
            throws RefusedException, RemoteException, RequestException {
        String token = new UUID(random.get().nextLong(), random.get().nextLong()).toString();
        String cluster =
                String.valueOf(metadata.query(new ClusterQuery.GetClusterId()).cluster());
        TierBucket bucket = bucketOf(defined);
        bucket.list("");
        TierOwner owner = new TierOwner(cluster, defined.name(), idOf(defined), token);
        String remoteClass = Objects.requireNonNull(defined.tier()).remoteClass();
        // An interruption must not leave the record where it cannot be read.
        if (!remoteClass.isEmpty() && !defined.isRemoteArchive()) {
            // This tests that the remote has the class. The record is read often, so it does not stay there.
            owner.write(bucket, remoteClass);
        }
        owner.write(bucket);
        TierState.Claim claim = new TierState.Claim(token, metadata.idClock().millis(), rescue);
        change(defined, state -> state.with(claim).withSweepDue().withProblem(""));
        checks.remove(defined.id());
    }

    /** Whether the hosts' configuration allows locked versions in a place. */
    public boolean mayHoldLocked(StorageClass.Tier place) throws RequestException {
        return buckets.apply(place).mayHoldLocked();
    }

    /** The owner that a place at a remote records; empty if it has none. */
    public Optional<TierOwner> ownerOf(StorageClass.Tier place) throws RemoteException, RequestException {
        return TierOwner.read(buckets.apply(place));
    }

    /** Returns a class's remote tier for a short piece of work, or fails with the reason why it may not be changed. */
    public OwnedTier own(StorageClass defined) throws RemoteException, RequestException {
        Check check = checks.get(defined.id());
        if (check == null || ticker.nanos() - check.nanos() > CHECKED_FOR.toNanos()) {
            check = new Check(problemOf(defined), ticker.nanos());
            checks.put(defined.id(), check);
        }
        if (!check.problem().isEmpty()) {
            throw new RemoteException(check.problem());
        }
        return new OwnedTier(
                defined.id(), Objects.requireNonNull(defined.tier()).remoteClass(), bucketOf(defined), counts);
    }

    /** Empty unless the class with this id is a remote archive. */
    public Optional<RemoteArchive> archive(VolumeId id) throws RequestException {
        return classes.withId(id)
                .filter(StorageClass::isRemoteArchive)
                .map(StorageClass::tier)
                .map(this::archive);
    }

    private RemoteArchive archive(StorageClass.Tier tier) {
        return new RemoteArchive(tier, buckets.apply(tier), counts);
    }

    /** Lists a remote tier, whoever owns it. */
    public OwnedTier.Page list(StorageClass defined, String after) throws RemoteException, RequestException {
        return OwnedTier.list(bucketOf(defined), after);
    }

    private String problemOf(StorageClass defined) throws RequestException {
        String remedy = "; see 'coffer admin tier take-over'";
        String token = stateOf(defined).claim().token();
        if (token.isEmpty()) {
            return "the tier is only read since the metadata were restored" + remedy;
        }
        try {
            Optional<TierOwner> owner = TierOwner.read(bucketOf(defined));
            if (owner.isEmpty()) {
                return "the tier lacks its object " + TierOwner.NAME + remedy;
            }
            return owner.get().claim().equals(token)
                    ? ""
                    : "the tier was taken over by " + owner.get().inWords() + remedy;
        } catch (RemoteException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private TierBucket bucketOf(StorageClass defined) {
        return buckets.apply(Objects.requireNonNull(defined.tier()));
    }

    /** Changes the state of a class. One that is being removed stays so, but may be abandoned. */
    public void setState(StorageClass defined, StorageClass.State state) throws RefusedException, RequestException {
        if (defined.isActive()) {
            change(defined, known -> known.recalledAt(0));
        }
        classes.update(all -> all.stream()
                .map(one ->
                        one.id().equals(defined.id()) && (!one.isLeaving() || state == StorageClass.State.ABANDONING)
                                ? one.with(state)
                                : one)
                .toList());
    }

    /** Deletes the definition of a class that holds nothing and can get nothing. */
    public void forget(StorageClass defined) throws RefusedException, RequestException {
        classes.update(all ->
                all.stream().filter(one -> !one.id().equals(defined.id())).toList());
        states.update(all -> {
            Map<String, TierState> left = new HashMap<>(all);
            left.remove(idOf(defined));
            return left;
        });
        checks.remove(defined.id());
    }

    public TierState stateOf(StorageClass defined) throws RequestException {
        return states.read().value().getOrDefault(idOf(defined), TierState.NONE);
    }

    /** The losses of the tiers that have any, by the names of their classes. */
    public Map<String, TierState.Losses> losses() throws RequestException {
        Map<String, TierState> known = states.read().value();
        Map<String, TierState.Losses> found = new HashMap<>();
        for (StorageClass defined : known.isEmpty() ? List.<StorageClass>of() : classes.all()) {
            TierState.Losses losses =
                    known.getOrDefault(idOf(defined), TierState.NONE).losses();
            if (losses != null) {
                found.put(defined.name(), losses);
            }
        }
        return found;
    }

    /** Raises the alarm for a read that has met an archived object in an ordinary tier. The next sweep counts them all. */
    private void noteArchived(StorageClass defined) {
        try {
            change(defined, state -> state.losses() == null ? state.withLosses(new TierState.Losses(0, 1)) : state);
        } catch (RefusedException | RequestException e) {
            LOG.debug("an archived object of the tier {} is left to the sweep: {}", defined.name(), e.getMessage());
        }
    }

    /** Lets operators see that moves into or out of some classes fail. The upkeep of each class ends that. */
    public void noteFailedMove(Set<VolumeId> ids, String problem) throws RefusedException, RequestException {
        if (ids.isEmpty()) {
            return;
        }
        TierState.FailedMove now = new TierState.FailedMove(metadata.idClock().millis(), problem);
        for (StorageClass defined : classes.all()) {
            if (ids.contains(defined.id())) {
                change(
                        defined,
                        state -> state.failedMove() != null
                                        && Math.abs(now.millis()
                                                        - state.failedMove().millis())
                                                < BETWEEN_FAILED_MOVES.toMillis()
                                ? state
                                : state.withFailedMove(now));
            }
        }
    }

    public void change(StorageClass defined, UnaryOperator<TierState> change)
            throws RefusedException, RequestException {
        states.update(all -> {
            Map<String, TierState> next = new HashMap<>(all);
            next.put(idOf(defined), change.apply(all.getOrDefault(idOf(defined), TierState.NONE)));
            return next;
        });
    }

    /**
     * The sum of all groups. It proves nothing, because it may lack a group that has just forked, or count the extents that two groups share twice.
     *
     * @param id the id of a storage class; 0 asks only for the waiting work
     */
    public TierUsage usage(long id) throws RefusedException, RequestException {
        TierUsage sum = TierUsage.NONE;
        for (GroupId group : maps.get().bucketGroups()) {
            sum = sum.plus(metadata.query(group, new TierQuery.GetTierUsage(id)));
        }
        return sum;
    }

    /** The id of a class, as it is stored in texts. */
    public static String idOf(StorageClass defined) {
        return HexFormat.of().toHexDigits(defined.id().value());
    }

    @Override
    public MetricSet metrics() {
        return counts.metrics();
    }
}
