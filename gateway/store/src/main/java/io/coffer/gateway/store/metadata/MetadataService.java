package io.coffer.gateway.store.metadata;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.BucketGroupQuery;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.LockTime;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.clock.TrustedTime;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.recovery.WindowQuery;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * The gateway's calls to the metadata groups, which block the request's thread. {@link PartitionRouter} routes a key to its group and follows a
 * partition that has moved. {@link RetriedCalls} retries a call that found no leader, always under the same request id. Without a leader the call
 * fails with ServiceUnavailable at its deadline; under overload it fails early with SlowDown. Thread-safe.
 */
public final class MetadataService implements SystemGroupCalls<RequestException>, Measured {
    /** How often a caller with a loop of its own follows partitions that have changed. {@link #following} needs no such limit. */
    public static final int MAX_REROUTES = 4;

    private final MetadataClient client;
    private final InstantSource idClock;
    private final InstantSource dateClock;
    private final Supplier<RandomGenerator> random;
    private final RetriedCalls calls;
    private final PartitionRouter router;
    private final Allowances allowances;
    private final IdentityLog identityLog;

    private volatile @Nullable String clusterId;

    /** The last cluster version seen. It never decreases. */
    private volatile int version = KnownVersions.FIRST;

    /**
     * @param random a source for the calling thread
     * @param deadline how long one call may take altogether; see also {@link RequestDeadline}
     */
    public MetadataService(
            MetadataClient client, InstantSource clock, Supplier<RandomGenerator> random, Duration deadline) {
        this.client = client;
        this.idClock = () -> Instant.ofEpochMilli(client.birthMillis(clock.millis()));
        this.dateClock = () -> Instant.ofEpochMilli(TrustedTime.date(idClock.millis(), clock.millis()));
        this.random = random;
        this.calls = new RetriedCalls(client, deadline);
        this.router = new PartitionRouter(calls);
        this.allowances = new Allowances(this, clock);
        this.identityLog = new IdentityLog(this, clock);
    }

    public IdentityLog identityLog() {
        return identityLog;
    }

    public Allowances allowances() {
        return allowances;
    }

    /** From now on a call that finds no leader fails at once with ServiceUnavailable, because none will come. */
    public void stopWaiting() {
        calls.stopWaiting();
    }

    @Override
    public MetricSet metrics() {
        return calls.metrics();
    }

    /**
     * The bucket that has this {@link Bucket#qualifiedName}, in any spelling that it accepts. NoSuchBucket if there is
     * none, or it is still being created.
     */
    public Bucket bucket(String qualifiedName) throws RequestException {
        return bucket(qualifiedName, "");
    }

    /**
     * The bucket that a name means in a tenant: the cluster's or the tenant's, which never both exist. NoSuchBucket.
     *
     * @param name the bucket's name; a qualified one includes its tenant
     * @param tenant empty for none
     */
    public Bucket bucket(String name, String tenant) throws RequestException {
        return findBucket(name, tenant).orElseThrow(() -> noSuchBucket(name));
    }

    /** Like {@link #bucket(String, String)}, but empty if there is none. */
    public Optional<Bucket> findBucket(String name, String tenant) throws RequestException {
        Bucket found = findBucketOrView(name, tenant);
        if (found != null && found.isView()) {
            throw Refusals.readOnlyView();
        }
        return Optional.ofNullable(found);
    }

    /** Like {@link #bucket(String, String)}, for a caller that only reads objects. A view has the id of its bucket, so a change of its settings would change that bucket. */
    public Bucket bucketOrView(String name, String tenant) throws RequestException {
        Bucket found = findBucketOrView(name, tenant);
        if (found == null) {
            throw noSuchBucket(name);
        }
        return found;
    }

    private static RequestException noSuchBucket(String name) {
        return new RequestException(RequestError.NO_SUCH_BUCKET).with("BucketName", name);
    }

    /** Like {@link #bucketOrView}, but null if there is none. */
    public @Nullable Bucket findBucketOrView(String name, String tenant) throws RequestException {
        BucketName asked = BucketName.parse(name);
        Bucket found = find(asked);
        return found == null && asked.tenant().isEmpty() && !tenant.isEmpty()
                ? find(new BucketName(tenant, name))
                : found;
    }

    private @Nullable Bucket find(BucketName name) throws RequestException {
        return readIfPresent(new BucketQuery.GetBucket(name.folded()), Refusal.NO_SUCH_BUCKET)
                .map(found -> found.bucket())
                .filter(bucket -> bucket.state() != Bucket.State.CREATING
                        && bucket.state() != Bucket.State.DELETED
                        && bucket.isNamed(name))
                .orElse(null);
    }

    @Override
    public <R extends Reply> R query(SystemGroupQuery<R> query) throws RefusedException, RequestException {
        return query(GroupId.SYSTEM, query);
    }

    @Override
    public <R extends Reply> R submit(SystemGroupCommand<R> command) throws RefusedException, RequestException {
        return submit(GroupId.SYSTEM, command);
    }

    @Override
    public RequestException failure(RefusedException refused) {
        return Refusals.toS3(refused);
    }

    /** Asks the system group. A refusal becomes its S3 error. */
    public <R extends Reply> R read(SystemGroupQuery<R> query) throws RequestException {
        try {
            return query(query);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Commits a command in the system group. A refusal becomes its S3 error. */
    public <R extends Reply> R write(SystemGroupCommand<R> command) throws RequestException {
        try {
            return submit(command);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Asks the system group for something that may not exist. Empty if the query is refused with {@code missing}. */
    public <R extends Reply> Optional<R> queryIfPresent(SystemGroupQuery<R> query, Refusal missing)
            throws RefusedException, RequestException {
        try {
            return Optional.of(query(query));
        } catch (RefusedException e) {
            if (e.refusal() != missing) {
                throw e;
            }
            return Optional.empty();
        }
    }

    /** Like {@link #queryIfPresent}, but any other refusal becomes its S3 error. */
    public <R extends Reply> Optional<R> readIfPresent(SystemGroupQuery<R> query, Refusal missing)
            throws RequestException {
        try {
            return queryIfPresent(query, missing);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Reads the current cluster map from the system group, unlike {@link ClusterMapCache}. */
    public ClusterMap clusterMap() throws RefusedException, RequestException {
        return query(new ClusterQuery.GetClusterMap()).map();
    }

    /** Reads the system group's lock clock, which stands at the time of its last command. It writes nothing. */
    public LockTime lastLockTime() throws RequestException {
        return read(WindowQuery.ListWindows.CLOCKS).time();
    }

    /** Advances the system group's lock clock to the present, and reads it. That costs a command, which changes nothing else. */
    public LockTime advanceLockClock() throws RequestException {
        try {
            TrustedTime.advanceLockClock(this);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
        return lastLockTime();
    }

    /** Asks the group that holds the key. */
    public <R extends Reply> R query(
            Bucket bucket, String key, Function<PartitionRef, ? extends BucketGroupQuery<R>> query)
            throws RefusedException, RequestException {
        return router.routed(bucket, key, partition -> query(partition.group(), query.apply(ref(bucket, partition))));
    }

    /** Commits a command in the group that holds the key, within the quotas of the bucket. */
    public <R extends Reply> R submit(
            Bucket bucket, String key, Function<PartitionRef, ? extends BucketGroupCommand<R>> command)
            throws RefusedException, RequestException {
        return router.routed(bucket, key, partition -> submitIn(bucket, partition, command));
    }

    /** Commits a command in one partition, within the quotas of the bucket, and without following a split. */
    public <R extends Reply> R submitIn(
            Bucket bucket, Partition partition, Function<PartitionRef, ? extends BucketGroupCommand<R>> command)
            throws RefusedException, RequestException {
        return allowances.submit(
                bucket.id(), partition.group(), command.apply(RequestOrigin.addTo(bucket, ref(bucket, partition))));
    }

    /** Asks one group, without routing. */
    public <R extends Reply> R query(GroupId group, Query<R> query) throws RefusedException, RequestException {
        return calls.query(group, query);
    }

    /** The clock for the creation time in new ids: see {@link MetadataClient#birthMillis}. */
    public InstantSource idClock() {
        return idClock;
    }

    /** The clock for dates and locks. It is the {@link #idClock}, unless that stands still after a clock that was ahead has been corrected. */
    public InstantSource dateClock() {
        return dateClock;
    }

    /** Commits a command in one group, without routing. */
    public <R extends Reply> R submit(GroupId group, Command<R> command) throws RefusedException, RequestException {
        return calls.submit(group, RequestId.create(idClock.millis(), random.get()), command);
    }

    /**
     * Whether the cluster has reached a version, after which all of its present and future processes know that version.
     */
    public boolean hasReached(int wanted) throws RequestException {
        if (version < wanted) {
            version = read(new ClusterQuery.GetClusterId()).version();
        }
        return version >= wanted;
    }

    /** Like {@link #hasReached}, but by the last answer, for a caller that must not wait. */
    public boolean isKnownToHaveReached(int wanted) {
        return version >= wanted;
    }

    /** Whether the system group has announced no change for at least so long. False while its announcements may be missed. */
    public boolean isCalmFor(long millis) {
        return millis >= 0 && client.changes().calm(Changes.Kind.SETTINGS).toMillis() > millis;
    }

    /** The id of the cluster as text. */
    public String clusterId() throws RequestException {
        String known = clusterId;
        if (known == null) {
            known = String.valueOf(read(new ClusterQuery.GetClusterId()).cluster());
            clusterId = known;
        }
        return known;
    }

    /** Returns the groups that do not answer a read within a short time. */
    public Set<GroupId> silent(Collection<GroupId> groups) throws RequestException {
        return survey().silent(groups);
    }

    /** See {@link MetadataClient#silentMetaservers}. */
    public List<Node> silentMetaservers() {
        return client.silentMetaservers();
    }

    /** Begins a survey of many groups, whose deadline runs from now. */
    public GroupSurvey survey() {
        return new GroupSurvey(client);
    }

    /** The number of calls about single keys so far. It rises while this gateway serves clients. */
    public long routedCalls() {
        return router.routedCalls();
    }

    public static PartitionRef ref(Bucket bucket, Partition partition) {
        return new PartitionRef(
                bucket.id(),
                partition.id(),
                partition.epoch(),
                bucket.policyChange().millis(),
                null,
                bucket.momentMicros(),
                "");
    }

    /** The partition that holds a key. */
    public static Partition partitionOf(Bucket bucket, String key) {
        return PartitionRouter.partitionOf(bucket, key);
    }

    /** The place of that partition among those of the bucket. */
    public static int indexOf(Bucket bucket, String key) {
        return PartitionRouter.indexOf(bucket, key);
    }

    /** The bucket with the newest partitions that this gateway knows. It makes no call. */
    public Bucket newest(Bucket bucket) {
        return router.newest(bucket);
    }

    /** Work that depends on the partitions of a bucket. */
    @FunctionalInterface
    public interface LayoutCall<R> {
        R on(Bucket now) throws RefusedException, RequestException;
    }

    /**
     * Runs work with the partitions of a bucket, and runs it again each time that a split makes it fail with WRONG_PARTITION. That refusal is passed
     * on only if the partitions have not changed. NoSuchBucket if the bucket is gone.
     */
    public <R> R following(Bucket bucket, LayoutCall<R> call) throws RefusedException, RequestException {
        return router.following(bucket, call);
    }

    /** Work with some items whose keys are all in one partition. */
    @FunctionalInterface
    public interface Batch<T> {
        void run(Partition partition, List<T> items) throws RefusedException, RequestException;
    }

    /** Passes each item to one successful batch, and those of one key in their order. A split regroups the items that are left. */
    public <T> void inBatches(Bucket bucket, List<T> items, Function<T, String> key, int size, Batch<T> batch)
            throws RefusedException, RequestException {
        router.inBatches(bucket, items, key, size, batch);
    }

    /** The same bucket with its partitions as they are now. NoSuchBucket, also if another one has its name. */
    public Bucket again(Bucket bucket) throws RequestException {
        if (bucket.isView()) {
            return newest(bucket);
        }
        Bucket found = bucket(bucket.qualifiedName());
        if (!found.id().equals(bucket.id())) {
            throw new RequestException(RequestError.NO_SUCH_BUCKET).with("BucketName", bucket.name());
        }
        return found;
    }
}
