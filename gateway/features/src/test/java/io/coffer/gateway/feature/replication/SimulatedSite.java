package io.coffer.gateway.feature.replication;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.seal.Sealer;
import io.coffer.common.time.ManualTime;
import io.coffer.gateway.access.encryption.CustomerKeyRule;
import io.coffer.gateway.access.encryption.ObjectEncryption;
import io.coffer.gateway.access.safeguard.S3Acts;
import io.coffer.gateway.access.safeguard.Safeguards;
import io.coffer.gateway.access.share.TestShares;
import io.coffer.gateway.core.audit.AuditLog;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.switches.Switches;
import io.coffer.gateway.core.switches.TestSwitches;
import io.coffer.gateway.feature.replication.adopt.Adoptions;
import io.coffer.gateway.feature.replication.link.CofferLink;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.link.Peer;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.kms.RootKeys;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.DegradedWrites;
import io.coffer.gateway.store.metadata.MemberHealth;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.RandomSplits;
import io.coffer.gateway.store.object.IncomingBody;
import io.coffer.gateway.store.object.NewObject;
import io.coffer.gateway.store.object.ObjectReader;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.ObjectWriter;
import io.coffer.gateway.store.object.VersionCheck;
import io.coffer.gateway.store.payload.ExpectedDigests;
import io.coffer.gateway.store.payload.StreamBody;
import io.coffer.gateway.store.remote.Remotes;
import io.coffer.gateway.store.residency.Residency;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.ClassCatalog;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.Tiers;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** One cluster of {@link ReplicationSim}, with its metadata in memory and one bucket, whose objects fit into their rows. */
final class SimulatedSite implements AutoCloseable {
    private static final AccountId OWNER = new AccountId("000000000001");
    private final String name;
    private final InstantSource clock;
    private final MemoryMetadata groups;
    private final MetadataService metadata;
    private final OwnSite site;
    private final ChangeLogs logs;
    private final Replications replications;
    private final Rewrites rewrites;

    /** The steps that the sender has left, two for each call to its metadata; negative while it does not die. */
    private final AtomicInteger life = new AtomicInteger(-1);

    private volatile Interceptor meanwhile = Interceptor.NONE;

    /** The end of a sender. */
    private static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    SimulatedSite(String name, ManualTime time, Duration clockError, long seed) throws RequestException {
        this(name, time, clockError, seed, RootKeys.NONE);
    }

    SimulatedSite(String name, ManualTime time, Duration clockError, long seed, RootKeys roots)
            throws RequestException {
        this(name, time, clockError, seed, roots, KnownVersions.OWN.newest());
    }

    SimulatedSite(String name, ManualTime time, Duration clockError, long seed, RootKeys roots, int version)
            throws RequestException {
        this.name = name;
        clock = () -> Instant.ofEpochMilli(time.millis()).plus(clockError);
        groups = new MemoryMetadata(clock::millis).upgradedTo(version);
        Random random = new Random(seed);
        metadata = new MetadataService(groups, clock, () -> random, Duration.ofSeconds(10));
        // Each site has other bucket ids, as the identities of real clusters differ.
        for (int i = name.charAt(name.length() - 1); i > '0'; i--) {
            groups.given().bucket("unused" + i, OWNER);
        }
        groups.given().bucket(name, OWNER);
        BucketCache cache = new BucketCache(metadata, clock);
        BucketService buckets = new BucketService(metadata, cache);
        buckets.set(bucket(), new BucketSetting.Versions(Versioning.ENABLED));
        buckets.set(bucket(), new BucketSetting.Locks(new ObjectLock(true, null)));
        ClusterMapCache maps = new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY);
        ChunkPlaces places = new ChunkPlaces(
                maps,
                _ -> Optional.empty(),
                new MemberHealth(time),
                (_, _, _) -> {},
                "",
                new MetricSet(),
                RemoteExtents.NONE);
        ObjectReader reader =
                new ObjectReader(metadata, places, BufferPool.tracing(BufferPool.DEFAULT_BUFFER_BYTES, 2));
        ObjectWriter writer = new ObjectWriter(
                places,
                reader,
                new DegradedWrites(metadata),
                clock,
                () -> random,
                new ObjectWriter.Settings(1000, 1 << 20, "replica-3"));
        Tiers tiers = new Tiers(metadata, maps, _ -> null, () -> random, time);
        ClassCatalog classes = tiers.classes();
        KeyStore keys = new KeyStore(metadata, roots, "us-east-1", clock, new SecureRandom());
        site = new OwnSite(
                metadata,
                new ObjectService(
                        metadata,
                        reader,
                        writer,
                        classes,
                        new ObjectService.Rules(new LockSettings(), null, keys),
                        () -> random),
                new Subscriptions(buckets, new BucketDocuments(metadata, cache)),
                new ObjectEncryption(keys, CustomerKeyRule.ALWAYS, new SecureRandom()),
                null,
                null,
                (_, _, _) -> {},
                TestSwitches.supplied(() -> Switches.DEFAULT),
                new Remotes(metadata, new Sealer(new byte[32], new SecureRandom()), Outbound.DEFAULT.tenants()),
                classes,
                new Residency(metadata, maps, new Subscriptions(buckets, new BucketDocuments(metadata, cache))),
                TestShares.standard(),
                new S3Acts(new Safeguards(new Safeguards.Dependencies(
                        metadata,
                        new Sealer(new byte[32], new SecureRandom()),
                        AuditLog.NONE,
                        "",
                        clock,
                        new SecureRandom()))));
        rewrites = new Rewrites(metadata, maps, buckets, writer, tiers, keys, new LockSettings(), Runnable::run, clock);
        logs = new ChangeLogs(metadata, maps, buckets);
        replications = new Replications(site, logs, (_, _) -> null, () -> random);
        groups.intercept((call, proceed) -> {
            live();
            CompletableFuture<Reply> reply = meanwhile.intercept(call, proceed);
            live();
            return reply;
        });
    }

    private void live() {
        if (life.getAndUpdate(left -> left > 0 ? left - 1 : left) == 0) {
            throw new Killed();
        }
    }

    OwnSite site() {
        return site;
    }

    MemoryMetadata groups() {
        return groups;
    }

    Rewrites rewrites() {
        return rewrites;
    }

    Adoptions adoptions() {
        return new Adoptions(replications, logs);
    }

    /** Lets something else happen between the calls to the metadata. */
    void intercept(Interceptor next) {
        meanwhile = next;
    }

    RandomSplits splits(List<String> keys, Random random) {
        return new RandomSplits(groups, name, keys, random);
    }

    Turn turn(GroupId group, String consumer) {
        return new Turn(metadata, group, bucket().id(), consumer, 1, () -> true);
    }

    Bucket bucket() {
        return groups.bucket(name);
    }

    private RemoteBucket address() {
        return new RemoteBucket(name, name);
    }

    void replicateTo(List<SimulatedSite> others, int idClass) throws RequestException {
        site.subscriptions()
                .change(
                        bucket(),
                        _ -> others.stream()
                                .map(other -> new ReplicationDestination(
                                                other.address(),
                                                ReplicationDestination.Kind.COFFER,
                                                new ReplicationDestination.Generation(clock.millis(), false),
                                                "",
                                                List.of(ReplicationRule.ofAll("all", "")))
                                        .subscription(idClass))
                                .toList());
    }

    void resync(SimulatedSite to) throws RequestException {
        replications.resync(bucket(), to.address());
    }

    /** A tight limit lets the change log drop entries that were not sent. */
    void limitLog(boolean tight) throws RefusedException, RequestException {
        logs.limit(tight ? 600 : 1 << 20);
    }

    /** Works for a destination in each group in which the dispatcher would. */
    void takeTurn(SimulatedSite to, Peer peer, int steps) throws Exception {
        for (Partition partition : bucket().partitions()) {
            takeTurn(partition.group(), to, peer, steps);
        }
    }

    void takeTurn(GroupId group, SimulatedSite to, Peer peer, int steps) throws Exception {
        String consumer = ReplicationDestination.CONSUMER_PREFIX + to.address();
        List<ChangeLogsReply.Consumer> due = new ArrayList<>();
        logs.visit(group, clock.millis(), log -> due.addAll(log.consumers()));
        if (due.stream()
                .noneMatch(one -> one.cursor().consumer().equals(consumer)
                        && one.cursor().dueMillis(one.isBehind()) <= clock.millis()
                        && (one.cursor().holder() == 1 || one.cursor().leaseMillis() <= clock.millis()))) {
            return;
        }
        life.set(steps);
        try {
            replications
                    .consumers((of, destination) -> new CofferLink(site, of, destination, peer))
                    .takeTurn(turn(group, consumer));
        } catch (RefusedException e) {
            if (bucket().partitionIn(group).isPresent()) {
                throw e;
            }
        } catch (RuntimeException e) {
            if (!(e instanceof Killed || e.getCause() instanceof Killed)) {
                throw e;
            }
        } finally {
            life.set(-1);
        }
    }

    List<DestinationStatus> statuses() throws RefusedException, RequestException {
        return replications.status(bucket());
    }

    /** The versions that this site would report as pending or failed for a destination, as {@link #versions} names them. */
    Set<String> outstanding(SimulatedSite to) throws RequestException {
        ReplicationDestination destination = replications.of(bucket()).destinations().stream()
                .filter(one -> one.bucket().equals(to.address()))
                .findFirst()
                .orElseThrow();
        Map<String, ObjectVersion> versions = versions();
        versions.values().removeIf(version -> !destination.isOutstanding(version, false));
        return versions.keySet();
    }

    /** Returns the sequence of the new version. */
    long put(String key, String content) throws IOException, RequestException {
        return put(key, content, ObjectAttributes.EMPTY);
    }

    long put(String key, String content, ObjectAttributes attributes) throws IOException, RequestException {
        byte[] bytes = content.getBytes(StandardCharsets.UTF_8);
        return site.objects()
                .put(
                        new NewObject(
                                bucket(),
                                key,
                                OWNER,
                                attributes,
                                site.encryption().ofOwnWrite(bucket()),
                                WriteCondition.NONE,
                                Switches.DEFAULT),
                        new IncomingBody(
                                new StreamBody(new ByteArrayInputStream(bytes), bytes.length, () -> {}),
                                ExpectedDigests.NONE))
                .reply()
                .version()
                .sequence();
    }

    void delete(String key, @Nullable VersionSelector version) throws RequestException {
        unlessLocked(() ->
                site.objects().delete(bucket(), new DeleteTarget(key, version, WriteCondition.NONE, -1, -1, true)));
    }

    void change(ObjectVersion version, VersionChange change) throws RequestException {
        VersionSelector exact = new VersionSelector.Exact(version.version());
        unlessLocked(
                () -> site.objects().changes().change(bucket(), version.key(), exact, exact, change, new AnyVersion()));
    }

    private record AnyVersion() implements VersionCheck {
        @Override
        public RequestException deleteMarker(ObjectVersion marker, VersionSelector asked) {
            return new RequestException(RequestError.METHOD_NOT_ALLOWED);
        }

        @Override
        public void require(ObjectVersion found) {}
    }

    @FunctionalInterface
    private interface Change {
        void run() throws RequestException;
    }

    private static void unlessLocked(Change change) throws RequestException {
        try {
            change.run();
        } catch (RequestException e) {
            if (e.error().status() != RequestError.ACCESS_DENIED.status()) {
                throw e;
            }
        }
    }

    /** All versions by key and sequence, in the order of a listing. */
    Map<String, ObjectVersion> versions() throws RequestException {
        Map<String, ObjectVersion> all = new LinkedHashMap<>();
        site.objects()
                .versions()
                .list(bucket(), "", "", 0, Query.MAX_PAGE)
                .forEach(one -> all.put(one.key() + " " + one.version().sequence(), one));
        return all;
    }

    String read(ObjectVersion version) throws IOException, RequestException {
        try (InputStream bytes = site.objects()
                .versions()
                .open(bucket(), version, 0, version.size(), site.encryption().ofOwnRead(bucket(), version))) {
            return new String(bytes.readAllBytes(), StandardCharsets.UTF_8);
        }
    }

    @Override
    public void close() {
        groups.close();
    }
}
