package io.coffer.metaserver.restore;

import static com.google.common.base.Preconditions.checkState;
import static com.google.common.base.Verify.verify;

import io.coffer.common.backup.DamagedException;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.VolumeKind;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupCommand;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.RaiseGroupVersion;
import io.coffer.common.metadata.object.ObjectCommand.PurgePartition;
import io.coffer.common.metadata.object.PurgedReply;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.common.metadata.value.SystemGroupCalls;
import io.coffer.common.seal.Sealer;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.SystemGroupQueries;
import io.coffer.metaserver.rules.BucketGroupRules;
import io.coffer.metaserver.rules.SystemGroupRules;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.StoredBucket;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.CommittedMap;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.Relatives;
import io.coffer.metaserver.state.content.RestoredCopies;
import io.coffer.metaserver.store.AppliedIndex;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.StoreException;
import io.coffer.metaserver.store.StoreResources;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * The states of all groups from a backup, opened so that they can be corrected before a server uses them. Used by one thread.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>The disks are surveyed first, the states are then renewed once, and only then are the losses counted. A disk that is surveyed too
 *       late would belong to no volume, and its objects would count as lost.
 *   <li>Every id, revision, epoch and log position continues far above any value that the store can have given out since the backup
 *       ({@link #after}). Clients and disks still know those values, and that includes disks that are absent now.
 *   <li>{@link #renew} returns the stored position of every group on the cluster map.
 * </ol>
 */
public final class RestoredMetadata implements AutoCloseable {
    /** More than any counter rises in the life of a store. */
    private static final long LEAP = 1L << 40;

    /** Twice the processors, because the threads also wait for the metadata disk. */
    public static final int THREADS = 2 * Runtime.getRuntime().availableProcessors();

    private static final long CACHE_BYTES =
            Math.max(64L << 20, Runtime.getRuntime().maxMemory() / 2);
    private static final long WRITE_BUFFER_BYTES = CACHE_BYTES / 2;
    private static final int DISKS_PER_STORE = 4;
    private static final int MAX_LISTING_STORES = 32;
    private static final int PURGED_AT_ONCE = 1000;

    private final StoreResources resources = new StoreResources(CACHE_BYTES, WRITE_BUFFER_BYTES);
    private final Map<GroupId, GroupStore> stores = new TreeMap<>();

    private final GroupStore scratch;
    private final DiskSurvey survey;

    private final DiskListings listings = new DiskListings();
    private final RestoreProgress progress;
    private volatile boolean renewalBegun;
    private boolean renewed;

    private RestoredMetadata(String scratchDirectory, RestoreProgress progress) {
        this.progress = progress;
        this.scratch = GroupStore.open(scratchDirectory, GroupKind.SYSTEM, resources);
        this.survey = new DiskSurvey(this, scratch, listings);
    }

    /**
     * Opens the states, and migrates those of an older release. They are copies, so the backup itself does not change.
     *
     * @param directories the directories of the groups, including the system group
     * @param scratch a new directory, which the caller deletes
     * @param listings the prefix of further directories, which an earlier attempt with the same backup may have left
     * @throws IOException if one is damaged or from a newer release; the message is for an operator
     */
    public static RestoredMetadata open(
            Map<GroupId, String> directories, String scratch, String listings, RestoreProgress progress)
            throws IOException {
        RestoredMetadata opened = new RestoredMetadata(scratch, progress);
        boolean complete = false;
        try {
            for (Map.Entry<GroupId, String> group : directories.entrySet()) {
                GroupKind kind = group.getKey().isSystem() ? GroupKind.SYSTEM : GroupKind.BUCKET;
                opened.stores.put(group.getKey(), GroupStore.open(group.getValue(), kind, opened.resources));
            }
            if (!opened.stores.containsKey(GroupId.SYSTEM)) {
                throw new DamagedException("the backup lacks the system group");
            }
            if (!opened.stores.keySet().containsAll(opened.map().groups().keySet())) {
                throw new DamagedException("the backup lacks a metadata group");
            }
            for (GroupId group : opened.bucketGroups()) {
                RestoredForks.settle(group, opened.store(group), opened.map());
            }
            opened.raiseTo(KnownVersions.SERVED);
            int count = Math.clamp(Math.ceilDiv(opened.map().disks().size(), DISKS_PER_STORE), 1, MAX_LISTING_STORES);
            StoreResources.requireBackgroundThreads(Math.min(count, THREADS));
            opened.listings.open(listings, count, opened.resources);
            complete = true;
            return opened;
        } catch (StoreException | RefusedException e) {
            throw new IOException(e.getMessage(), e);
        } finally {
            if (!complete) {
                opened.close();
            }
        }
    }

    private void raiseTo(int version) throws RefusedException {
        for (GroupId group : bucketGroups()) {
            if (store(group).version() < version) {
                var _ = apply(group, store(group), new RaiseGroupVersion(version));
            }
        }
        if (version() < version) {
            apply(new ClusterCommand.RaiseClusterVersion(version));
        }
    }

    /**
     * The value at which a counter continues: the present time in microseconds. No counter rises that fast, so this also exceeds the values
     * given out after an earlier restore of the same backup. If the clock was set back, the result is still far above the value in the
     * backup.
     */
    static long after(long given, long nowMillis) {
        long now = TimeUnit.MILLISECONDS.toMicros(nowMillis);
        return given < now ? now : given + LEAP;
    }

    /** Answers from the system group's rows. */
    @SuppressWarnings("unchecked") // a query's type parameter is the type of its reply
    public <R extends Reply> R ask(SystemGroupQuery<R> query) throws RefusedException {
        return (R) new SystemGroupQueries(MapListener.NONE).answer(system(), query);
    }

    /** The cluster version, which {@link #renew} may raise. */
    public int version() {
        return system().version();
    }

    public ClusterMap map() {
        try {
            return ask(new ClusterQuery.GetClusterMap()).map();
        } catch (RefusedException e) {
            throw new IllegalStateException("the map is never refused", e);
        }
    }

    /** The survey to which the surviving disks must be added before {@link #renew}. */
    public DiskSurvey survey() {
        return survey;
    }

    RestoreProgress progress() {
        return progress;
    }

    /** Divides chunks by whether a group counts their extents. The group of the last match is asked first. */
    void divide(List<ChunkDescriptor> chunks, List<ChunkDescriptor> named, List<ChunkDescriptor> unknown) {
        List<GroupStore> groups =
                new ArrayList<>(bucketGroups().stream().map(this::store).toList());
        for (ChunkDescriptor chunk : chunks) {
            byte[] row = ContentRows.extent(chunk.address().extent());
            int at = 0;
            while (at < groups.size() && groups.get(at).begin().get(ContentRows.EXTENTS, row) == null) {
                at++;
            }
            if (at == groups.size()) {
                unknown.add(chunk);
            } else {
                named.add(chunk);
                groups.addFirst(groups.remove(at));
            }
        }
    }

    /** Runs a stage that scans these tables, on the bucket groups side by side. */
    void eachGroup(RestoreProgress.Stage stage, List<Table<?>> tables, Consumer<GroupStore> scan) {
        Family[] families = tables.stream().map(Table::family).distinct().toArray(Family[]::new);
        bucketGroups().forEach(group -> progress.expect(stage, store(group).estimatedRows(families)));
        Parallel.forEach("restore", THREADS, bucketGroups(), group -> scan.accept(store(group)));
    }

    private GroupStore system() {
        return store(GroupId.SYSTEM);
    }

    GroupStore store(GroupId group) {
        GroupStore store = stores.get(group);
        if (store == null) {
            throw new IllegalArgumentException("there is no group " + group.value());
        }
        return store;
    }

    List<GroupId> bucketGroups() {
        return stores.keySet().stream().filter(group -> !group.isSystem()).toList();
    }

    /**
     * Adapts the states to the surveyed disks, raises all counters, and makes the result durable.
     *
     * @param notes the backup notes of the restored store, with a history of its own; the last backup is this one
     * @param sealer seals with the cluster's key
     * @param founder the only metaserver of a restored cluster; empty for a store of one process
     * @param nowMillis by this host's clock
     * @return how far each group is
     */
    public Map<GroupId, LogPosition> renew(
            ClusterId cluster, BackupNotes notes, Sealer sealer, Optional<Node> founder, long nowMillis)
            throws IOException {
        checkState(!renewalBegun, "restored metadata are renewed only once");
        renewalBegun = true;
        try {
            ClusterId found = system().begin().get(ClusterRows.CLUSTER_ID, ClusterRows.CLUSTER_ID_ROW);
            if (!cluster.equals(found)) {
                throw new DamagedException(
                        "the metadata in the backup are of cluster " + found + ", not of " + cluster);
            }
            Successors successors = survey.successors();
            MovedRuns moved = new MovedRuns(this);
            Map<VolumeId, VolumeKind> needed = moved.move();
            if (moved.hasEncrypted()) {
                // The copies prove that the upgrade was finished, and earlier releases cannot read their seals.
                raiseTo(KnownVersions.RELEASE_0_6);
            }
            Transaction system = system().begin();
            RenewedMap map = new RenewedMap(system, map(), nowMillis);
            founder.ifPresent(map::replaceMetaservers);
            needed.putAll(successors.choose());
            successors.replace(map.adopt(survey, needed), nowMillis);
            map.cancelDepartures();
            Map<GroupId, Map<Long, StoredPartition>> partitions =
                    new RenewedCluster(system, this::store, nowMillis).renew(notes, sealer, survey.unknown());
            long newestMillis = bucketGroups().stream()
                    .mapToLong(group -> Relatives.newestMillis(store(group).begin()))
                    .max()
                    .orElse(0);
            Map<GroupId, LogPosition> positions = new TreeMap<>();
            for (GroupId group : bucketGroups()) {
                GroupStore store = store(group);
                Map<Long, StoredPartition> expected = partitions.getOrDefault(group, Map.of());
                RestoredWindows.endUnknown(store, expected.keySet());
                for (StoredPartition left : unknown(store, expected)) {
                    purge(group, store, left);
                }
                Transaction tx = store.begin();
                RenewedCluster.renew(tx, expected);
                RestoredForks.shareAll(tx, newestMillis);
                RestoredCopies.dropAll(tx, clockMillis(tx));
                positions.put(group, commit(store, tx, notes.lastMillis(), nowMillis));
                finishDeletions(group, system, expected.values());
            }
            positions.put(GroupId.SYSTEM, commit(system(), system, notes.lastMillis(), nowMillis));
            verifyStored(positions);
            renewed = true;
            return positions;
        } catch (StoreException | RefusedException e) {
            throw new IOException(String.valueOf(e.getMessage()), e);
        }
    }

    /** The new Raft logs begin at these positions, so a state at another one would skip commands or refuse them. */
    private void verifyStored(Map<GroupId, LogPosition> positions) {
        verify(positions.keySet().containsAll(map().groups().keySet()), "a metadata group has not been renewed");
        positions.forEach((group, position) -> verify(
                store(group).applied().equals(new AppliedIndex(position.term(), position.index())),
                "metadata group %s is not stored at its renewed position",
                group.value()));
    }

    void checkSurveyIsOpen() {
        checkState(!renewalBegun, "the disks must be surveyed before the metadata are renewed");
    }

    void checkRenewed() {
        checkState(renewed, "the metadata have not been renewed");
    }

    /** Applies a command to the system group, durably. */
    public void apply(SystemGroupCommand<?> command) throws RefusedException {
        var _ = new Calls().submit(command);
    }

    /** Writes a named value, whatever it was before. */
    public void replace(String name, ByteBuffer value) throws RefusedException {
        var _ = NamedValue.ofBytes(new Calls(), name).rewrite(_ -> value);
    }

    /** A client that reaches only the system group. Several threads may use it while no other method runs. */
    public MetadataClient systemClient() {
        return new MetadataClient() {
            @Override
            public synchronized <R extends Reply> CompletableFuture<R> submit(
                    GroupId group, RequestId request, Command<R> command) {
                try {
                    return CompletableFuture.completedFuture(new Calls().submit((SystemGroupCommand<R>) command));
                } catch (RefusedException e) {
                    return CompletableFuture.failedFuture(e);
                }
            }

            @Override
            public synchronized <R extends Reply> CompletableFuture<R> query(GroupId group, Query<R> query) {
                try {
                    return CompletableFuture.completedFuture(ask((SystemGroupQuery<R>) query));
                } catch (RefusedException e) {
                    return CompletableFuture.failedFuture(e);
                }
            }
        };
    }

    /** Calls to the restored system group. */
    private final class Calls implements SystemGroupCalls<RefusedException> {
        @Override
        public <R extends Reply> R query(SystemGroupQuery<R> query) throws RefusedException {
            return ask(query);
        }

        @Override
        @SuppressWarnings("unchecked") // The rules answer each command with the reply of its type.
        public <R extends Reply> R submit(SystemGroupCommand<R> command) throws RefusedException {
            Transaction tx = system().begin();
            Stamp stamp = Stamp.after(tx);
            Reply reply = new SystemGroupRules(new CommittedMap()).apply(tx, stamp, new RequestId(0, 0), command);
            tx.put(Tables.NUMBERS, Tables.CLOCK, stamp.end());
            system().commit(tx, system().applied());
            system().flush();
            return (R) reply;
        }

        @Override
        public RefusedException failure(RefusedException refused) {
            return refused;
        }
    }

    /** Moves the live versions of deleted buckets into their history. The group's clock has been renewed, so every view still shows them. */
    private void finishDeletions(GroupId group, Transaction system, Collection<StoredPartition> partitions)
            throws RefusedException {
        for (StoredPartition partition : partitions) {
            if (partition.closed() && RestoredWindows.isDeleted(system, partition.bucket())) {
                purge(group, store(group), partition);
            }
        }
        store(group).flush();
    }

    /** Open partitions of buckets that were deleted after the group was copied, and before the system group was. */
    private static List<StoredPartition> unknown(GroupStore store, Map<Long, StoredPartition> expected) {
        List<StoredPartition> unknown = new ArrayList<>();
        try (Rows<StoredPartition> rows = store.begin().scan(BucketRows.PARTITIONS, new byte[0], null)) {
            for (; rows.valid(); rows.next()) {
                StoredPartition found = rows.value();
                if (!found.closed()
                        && !expected.containsKey(found.partition().id().value())) {
                    unknown.add(found);
                }
            }
        }
        return unknown;
    }

    private static void purge(GroupId group, GroupStore store, StoredPartition unknown) throws RefusedException {
        ByteBuffer after = ByteBuffer.allocate(0);
        do {
            after = ((PurgedReply) apply(
                            group,
                            store,
                            new PurgePartition(
                                    unknown.bucket(), unknown.partition().id(), after, PURGED_AT_ONCE, 0)))
                    .last();
        } while (after.hasRemaining());
    }

    /** Applies a command to a bucket group outside its log. */
    static Reply apply(GroupId group, GroupStore store, Command<?> command) throws RefusedException {
        Transaction tx = store.begin();
        Stamp stamp = Stamp.after(tx);
        Reply reply = new BucketGroupRules(group).apply(tx, stamp, new RequestId(0, 0), command);
        tx.put(Tables.NUMBERS, Tables.CLOCK, stamp.end());
        store.commit(tx, store.applied());
        return reply;
    }

    /** The time of a group's last command. */
    static long clockMillis(Transaction tx) {
        return TimeUnit.MICROSECONDS.toMillis(number(tx, Tables.CLOCK));
    }

    private static long number(Transaction tx, byte[] row) {
        Long number = tx.get(Tables.NUMBERS, row);
        return number == null ? 0 : number;
    }

    /**
     * Commits a group with its new clock and log position. The clock supplies the ids of versions, so it continues from now, with the lead
     * that it had over the host's clock. The log continues far beyond its last entry, so that no disk mistakes these metadata for an old
     * copy, and in a term with which no former member can compete.
     */
    private static LogPosition commit(GroupStore store, Transaction tx, long takenMillis, long nowMillis) {
        long clock = number(tx, Tables.CLOCK);
        long ahead = Math.max(0, clock - TimeUnit.MILLISECONDS.toMicros(takenMillis));
        tx.put(Tables.NUMBERS, Tables.CLOCK, Math.max(clock, TimeUnit.MILLISECONDS.toMicros(nowMillis) + ahead));
        AppliedIndex before = store.applied();
        AppliedIndex after = new AppliedIndex(after(before.term(), nowMillis), after(before.index(), nowMillis));
        store.commit(tx, after);
        store.flush();
        return new LogPosition(after.term(), after.index());
    }

    /** The bucket's name by its id, as its creator spelled it. */
    String nameOf(long bucket) {
        Transaction tx = system().begin();
        String folded = tx.get(BucketRows.BUCKET_INDEX, BucketRows.bucketById(new BucketId(bucket)));
        StoredBucket stored = folded == null ? null : tx.get(BucketRows.BUCKETS, BucketRows.bucketByName(folded));
        return stored == null ? "bucket " + bucket : stored.bucket().qualifiedName();
    }

    @Override
    public void close() {
        stores.values().forEach(GroupStore::close);
        stores.clear();
        scratch.close();
        listings.close();
        resources.close();
    }
}
