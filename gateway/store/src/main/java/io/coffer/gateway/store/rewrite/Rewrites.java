package io.coffer.gateway.store.rewrite;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.ProtectionPolicy;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VersionId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.rewrite.EncryptionProgress;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.rewrite.PlaintextQuery;
import io.coffer.common.metadata.rewrite.Revisit;
import io.coffer.common.metadata.tier.ClassChange;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.extent.ExtentCopier;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.AllGroups;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.GroupRounds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.Tiers;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Holds what conversions, packing, the encryption of old objects and the jobs of storage classes share, and starts their jobs. Thread-safe. */
public final class Rewrites implements Measured {
    private static final Duration BETWEEN_CONVERSION_ROUNDS = Duration.ofSeconds(2);
    private static final Duration BETWEEN_ROUNDS_WITHOUT_CLASSES = Duration.ofSeconds(30);

    final MetadataService metadata;
    final BucketService buckets;
    final RunRewriter rewriter;
    final ExtentCopier copier;
    final Tiers tiers;
    final KeyStore keys;
    final InstantSource clock;

    private final MetricSet metrics = new MetricSet();
    final LongAdder convertedBytes = metrics.counter(
            "coffer.conversion.rewritten.bytes",
            "Bytes that conversions have written under the new policy of their bucket");
    final LongAdder packedBytes =
            metrics.counter("coffer.packing.rewritten.bytes", "Bytes of small objects that were packed or repacked");
    final LongAdder packingWalks =
            metrics.counter("coffer.packing.walks", "Walks of a bucket in search of small objects to pack");
    final LongAdder movedBytes =
            metrics.counter("coffer.tier.moved.bytes", "Bytes that were moved into or out of storage classes");
    final LongAdder restoredBytes = metrics.counter(
            "coffer.tier.restored.bytes", "Bytes that were fetched for the restores of archived objects");
    private final LongAdder keptBytes = metrics.counter(
            "coffer.locked.kept.bytes",
            "Bytes of locked versions that a conversion or a storage class has left in a safer place");
    final AtomicLong unfinished = new AtomicLong();

    /** The keys that a {@link ClassMover} is working on, without sequences, so that the other one does not fetch the same bytes. */
    final Set<Revisit> moving = ConcurrentHashMap.newKeySet();

    private final Reencryption reencryption;
    private final ClusterMapCache maps;
    private final ObjectWriter writer;
    private final LockSettings locks;

    /** By policy. A layout is valid for one revision of the cluster map. */
    private final Map<String, Known> layouts = new ConcurrentHashMap<>();

    private volatile boolean hasAlwaysEncrypted;

    private record Known(long revision, PolicyLayout layout, LockGuard guard) {}

    /** @param workers runs the copies of one step side by side */
    public Rewrites(
            MetadataService metadata,
            ClusterMapCache maps,
            BucketService buckets,
            ObjectWriter writer,
            Tiers tiers,
            KeyStore keys,
            LockSettings locks,
            Executor workers,
            InstantSource clock) {
        this.metadata = metadata;
        this.maps = maps;
        this.buckets = buckets;
        this.writer = writer;
        this.clock = clock;
        this.tiers = tiers;
        this.keys = keys;
        this.locks = locks;
        this.reencryption = new Reencryption(metadata, maps, keys);
        this.copier = writer.extentCopier();
        this.rewriter = new RunRewriter(metadata, copier, writer, keys, workers);
        metrics.gauge("coffer.conversion.buckets", "Buckets whose conversion is not finished", unfinished::get);
    }

    public List<Job> jobs(WorkAssignment.Source share, Duration packAfter) {
        Converter converter = conversion(share);
        Packer packer = packing(share, packAfter);
        TierUpkeep upkeep = upkeep(share);
        metrics.include(upkeep);
        return List.of(
                Job.of(JobKind.CONVERSION, converter, Duration.ZERO, BETWEEN_CONVERSION_ROUNDS)
                        .watching(Changes.Kind.DATA)
                        .failingWhile(converter::isWaitingForRoom)
                        .awakeWhile(() -> unfinished.get() > 0 || converter.mayHaveRevisits())
                        .resting(new Pace(metadata::routedCalls, Ticker.SYSTEM)::restFactor)
                        .firstAfter(BETWEEN_CONVERSION_ROUNDS),
                Job.of(JobKind.PACKING, packer, () -> Duration.ZERO, packer::betweenSweeps)
                        .resting(new Pace(metadata::routedCalls, Ticker.SYSTEM)::restFactor)
                        .firstAfter(packer.betweenSweeps()),
                encryption(share).job(),
                forClasses(moves(share).job()),
                forClasses(locks(share).job()),
                forClasses(lockSearch(share).job()),
                forClasses(restores(share).job()),
                forClasses(upkeep.job()));
    }

    /** Lets a job sleep while the cluster has no storage classes. */
    private Job forClasses(Job job) {
        return job.watching(Changes.Kind.SETTINGS).awakeWhile(this::mayHaveClasses);
    }

    private boolean mayHaveClasses() {
        try {
            return !tiers.classes().all().isEmpty();
        } catch (RequestException e) {
            return true;
        }
    }

    public ClassMover moves(WorkAssignment.Source share) {
        return new ClassMover(this, share, false);
    }

    public ClassMover locks(WorkAssignment.Source share) {
        return new ClassMover(this, share, true);
    }

    public LockSearch lockSearch(WorkAssignment.Source share) {
        return new LockSearch(this, share);
    }

    public Restorer restores(WorkAssignment.Source share) {
        return new Restorer(this, share);
    }

    public TierUpkeep upkeep(WorkAssignment.Source share) {
        return new TierUpkeep(this, share);
    }

    public Converter conversion(WorkAssignment.Source share) {
        return new Converter(this, share);
    }

    public Reencryption reencryption() {
        return reencryption;
    }

    public Encryptor encryption(WorkAssignment.Source share) {
        return new Encryptor(this, share);
    }

    /**
     * Asks all bucket groups how far the objects of earlier releases are encrypted. A store that has always encrypted is asked only once.
     *
     * @throws RequestException ServiceUnavailable if a group does not answer
     */
    public EncryptionProgress encryptionProgress() throws RequestException {
        if (hasAlwaysEncrypted) {
            return EncryptionProgress.NOT_NEEDED;
        }
        if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
            return EncryptionProgress.of(EncryptionProgress.State.WAITING_FOR_UPGRADE);
        }
        List<GroupId> groups = maps.refresh().bucketGroups();
        Map<GroupId, EncryptionProgress> answers =
                metadata.survey().ask(groups, _ -> new PlaintextQuery.GetEncryptionProgress());
        if (answers.size() < groups.size()) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE).because("a bucket group does not answer");
        }
        EncryptionProgress all =
                groups.stream().map(answers::get).reduce(EncryptionProgress.NOT_NEEDED, EncryptionProgress::plus);
        hasAlwaysEncrypted = all.state() == EncryptionProgress.State.NOT_NEEDED;
        return all;
    }

    /** @param packAfter the age from which objects are packed */
    public Packer packing(WorkAssignment.Source share, Duration packAfter) {
        return new Packer(this, share, packAfter);
    }

    /** For decisions by which a group that was left out would lose its data. */
    AllGroups allGroups() throws RequestException {
        return new AllGroups(metadata, maps.get());
    }

    /** The groups for the rounds of one job that works for storage classes. Without a class, only the remains of a removed one can be queued. */
    GroupRounds.Groups groupsForClasses() {
        return new GroupRounds.Groups() {
            private boolean hasClasses = true;
            private long lastRoundMillis;

            @Override
            public List<GroupId> get() throws RequestException {
                long now = clock.millis();
                boolean hadClasses = hasClasses;
                hasClasses = !tiers.classes().all().isEmpty();
                if (!hadClasses
                        && !hasClasses
                        && Math.abs(now - lastRoundMillis) < BETWEEN_ROUNDS_WITHOUT_CLASSES.toMillis()) {
                    return List.of();
                }
                lastRoundMillis = now;
                return bucketGroups();
            }
        };
    }

    List<GroupId> bucketGroups() throws RequestException {
        return maps.get().bucketGroups();
    }

    /** A partition with the layout of its bucket's policy, by a cluster map that knows the volumes of these runs. */
    RunRewriter.Target target(Bucket bucket, Partition partition, List<FoundRun> runs)
            throws JobException, RequestException {
        return target(bucket, partition, writer.policyOf(bucket), runs);
    }

    /** The same with the layout of another policy. */
    RunRewriter.Target target(Bucket bucket, Partition partition, String name, List<FoundRun> runs)
            throws JobException, RequestException {
        ClusterMap cached = maps.get();
        boolean isCurrent = cached.policy(name).isPresent()
                && runs.stream()
                        .allMatch(run -> !(run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice))
                                || slice.volume().isTier()
                                || cached.volumes().containsKey(slice.volume()));
        ClusterMap map = isCurrent ? cached : maps.refresh();
        Known known = layouts.get(name);
        if (known == null || known.revision() != map.revision()) {
            known = new Known(
                    map.revision(),
                    new PolicyLayout(policy(map, name), map),
                    new LockGuard(map, policy(map, writer.configuredPolicy()), locks.allowWeakerProtection()));
            layouts.values().removeIf(other -> other.revision() != map.revision());
            layouts.put(name, known);
        }
        return new RunRewriter.Target(bucket, partition, known.layout(), known.guard());
    }

    private static ProtectionPolicy policy(ClusterMap map, String name) throws JobException {
        return map.policy(name).orElseThrow(() -> new JobException("there is no protection policy " + name));
    }

    /** The policy of a class in this cluster, or else that of the bucket. */
    String policyOf(Bucket bucket, Optional<StorageClass> place) {
        return place.map(StorageClass::policy).orElse(writer.policyOf(bucket));
    }

    /** Divides runs by the class that their bytes belong in. Those of the bucket's own policy have none. */
    Map<Optional<StorageClass>, List<FoundRun>> byClass(Bucket bucket, List<FoundRun> runs) throws RequestException {
        // The definitions are read after the runs, so that none of their classes is too new to be known.
        List<StorageClass> classes = runs.stream().anyMatch(run -> run.storageClass() != 0)
                ? tiers.classes().all()
                : List.of();
        Map<Optional<StorageClass>, List<FoundRun>> divided = new LinkedHashMap<>();
        for (FoundRun run : runs) {
            divided.computeIfAbsent(
                            tiers.classes().placeOf(bucket, classes, run.storageClass()), _ -> new ArrayList<>())
                    .add(run);
        }
        return divided;
    }

    /** Moves those of the runs that are not in the place of a class. Jobs call it through {@link ArchiveMoves}. */
    RunRewriter.Result place(Bucket bucket, Partition partition, Optional<StorageClass> wanted, List<FoundRun> runs)
            throws JobException, RefusedException, RequestException {
        if (wanted.map(StorageClass::tier).isEmpty()) {
            RunRewriter.Target target = target(bucket, partition, policyOf(bucket, wanted), runs);
            RunRewriter.Result result = rewriter.rewrite(
                    target,
                    runs.stream()
                            .filter(run -> !target.layout().fits(run.stored()))
                            .toList());
            keptBytes.add(result.keptBytes());
            // Locked bytes must leave a tier even if the policy is too weak for them, so they get the store's own.
            // That may be outside the sites of the policy, but so is the tier.
            List<FoundRun> stranded =
                    result.kept().stream().filter(FoundRun::isInTier).toList();
            if (stranded.isEmpty()) {
                return result;
            }
            return result.and(
                    rewriter.rewrite(target(bucket, partition, writer.configuredPolicy(), stranded), stranded));
        }
        StorageClass tier = wanted.orElseThrow();
        List<FoundRun> refused =
                runs.stream().filter(run -> isRefused(run, tier)).toList();
        dropClass(bucket, partition, refused);
        refused.forEach(run -> keptBytes.add(run.stored().length()));
        List<FoundRun> due = runs.stream()
                .filter(run -> run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                        && (run.isLocked()
                                ? !isRefused(run, tier)
                                : !slice.volume().equals(tier.id())))
                .toList();
        try {
            return due.isEmpty()
                    ? RunRewriter.Result.NOTHING
                    : rewriter.upload(target(bucket, partition, List.of()), tiers.own(tier), due);
        } catch (RemoteException e) {
            throw new JobException(String.valueOf(e.getMessage()));
        }
    }

    static boolean isRefused(FoundRun run, StorageClass tier) {
        VersionLock lock = run.lock();
        return lock != null && (tier.refusesLocked() || lock.isUnderComplianceHold());
    }

    /** Gives versions the class STANDARD in place of a tier that may not hold them. That queues their keys, so their bytes stay or come back. */
    void dropClass(Bucket bucket, Partition partition, List<FoundRun> runs) throws RefusedException, RequestException {
        // An upload is queued again when it is complete.
        List<ClassChange> changes = runs.stream()
                .filter(run -> run.version() != 0)
                .map(run -> new ClassChange(
                        run.key(), new VersionId(run.version()), run.storageClass(), ClassMark.NONE, ""))
                .distinct()
                .toList();
        for (List<ClassChange> some : Recall.batches(changes)) {
            metadata.submit(
                    partition.group(), new TierCommand.SetClasses(MetadataService.ref(bucket, partition), some));
        }
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
