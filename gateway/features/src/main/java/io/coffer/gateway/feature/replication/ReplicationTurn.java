package io.coffer.gateway.feature.replication;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangesPage;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.access.share.Turns;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.feature.replication.link.ForeignLink;
import io.coffer.gateway.feature.replication.link.Link;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.transfer.Attempts;
import io.coffer.gateway.feature.replication.transfer.Pace;
import io.coffer.gateway.feature.replication.transfer.SetAside;
import io.coffer.gateway.feature.replication.transfer.TransferSlots;
import io.coffer.gateway.feature.replication.transfer.Transfers;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.object.ObjectService;
import io.coffer.gateway.store.object.StoredVersions;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the outstanding versions of one partition to one destination, for as long as there are any and no other replication waits for a slot.
 * They come from the change log, from a scan, and from
 * the versions that were set aside. The cursor passes an entry only after its receipt or its failure is stored. Used once.
 */
final class ReplicationTurn {
    private static final Logger LOG = LoggerFactory.getLogger(ReplicationTurn.class);

    /** The entries of the log, and the versions of a scan, that are under way at a time. */
    private static final int WINDOW = 256;

    private static final Duration POLL = Duration.ofMillis(20);
    private static final Duration SAVE = Duration.ofMillis(200);

    /** How often a turn checks that it is still wanted. A forked group waits for several such periods. */
    static final Duration RENEW = Duration.ofSeconds(2);

    private final Dependencies dependencies;
    private final Turn turn;
    private final Bucket bucket;
    private final Partition partition;
    private final ReplicationDestination destination;
    private final ByteBuffer definition;

    /** The numbers of the entries that are under way. */
    private final TreeSet<Long> unsent = new TreeSet<>();

    private final List<ReplicaCommand.VersionReceipt> receipts = new ArrayList<>();
    private final Deque<ObjectChange> entries = new ArrayDeque<>();
    private ReplicationProgress progress;
    private ReplicationProgress stored;
    private ChangeCursor cursor;

    /** The number of the last entry whose transfer has started. */
    private long started;

    /** The memory for a whole {@link #WINDOW}, once the turn has needed and got it. */
    private @Nullable MemoryLease wide;

    private int scanning;
    private int retrying;

    /** It is set before the first transfer, and replaced with each renewal. */
    private volatile @Nullable ReplicationRights rights;

    /** The versions that transfers are sending, by their keys. */
    private final Map<String, ObjectVersion> sending = new ConcurrentHashMap<>();

    /** The position of the scan once its present page is done. */
    private Runnable endOfPage = () -> {};

    /** Opens the link to a destination. */
    @FunctionalInterface
    interface Links {
        Link to(Bucket bucket, ReplicationDestination destination) throws IOException, RequestException;
    }

    /** @param slots by the name of a remote */
    record Dependencies(OwnSite site, Links links, Function<String, TransferSlots> slots, ReplicationCounts counts) {}

    private ReplicationTurn(
            Dependencies dependencies, Turn turn, Bucket bucket, Partition partition, ByteBuffer definition)
            throws RefusedException, RequestException {
        this.dependencies = dependencies;
        this.turn = turn;
        this.bucket = bucket;
        this.partition = partition;
        this.definition = definition;
        destination = ReplicationDestination.decode(definition);
        cursor = turn.advance(0, "");
        started = cursor.position();
        stored = ReplicationProgress.decode(turn.progress());
        progress = stored.within(partition);
        if (stored.rules() != ReplicationDestination.hashOfRules(definition)) {
            beginScan(now());
        }
    }

    private void beginScan(long dueMillis) {
        progress = progress.scanning(ReplicationDestination.hashOfRules(definition), dueMillis)
                .within(partition);
    }

    static void take(Dependencies dependencies, Turn turn)
            throws RefusedException, RequestException, InterruptedException {
        Bucket bucket = dependencies
                .site()
                .subscriptions()
                .buckets()
                .find(turn.bucket())
                .orElse(null);
        try (Turns.Turn _ = bucket == null ? null : dependencies.site().awaitReplication(bucket)) {
            takeInSlot(dependencies, turn);
        }
    }

    /** The bucket may have changed during the wait. */
    private static void takeInSlot(Dependencies dependencies, Turn turn)
            throws RefusedException, RequestException, InterruptedException {
        Subscriptions subscriptions = dependencies.site().subscriptions();
        Bucket bucket = subscriptions.buckets().find(turn.bucket()).orElse(null);
        Subscription subscription = bucket == null
                ? null
                : subscriptions.of(bucket).find(turn.consumer()).orElse(null);
        if (bucket == null || subscription == null) {
            turn.giveUp();
            // The bucket may have been brought back meanwhile. A scan finds the versions whose entries were dropped.
            if (bucket == null && subscriptions.buckets().find(turn.bucket()).isPresent()) {
                turn.startOverAfter(0);
            }
            return;
        }
        // A partition that has just moved has taken its cursor along.
        Partition partition = bucket.partitionIn(turn.group()).orElse(null);
        if (partition != null) {
            new ReplicationTurn(dependencies, turn, bucket, partition, subscription.definition()).run();
        }
    }

    private void run() throws RefusedException, RequestException, InterruptedException {
        String failure = "";
        try (Transfers transfers =
                new Transfers(dependencies.slots().apply(destination.bucket().remote()))) {
            requireRights(bucket);
            Link link = dependencies.links().to(bucket, destination);
            if (cursor.failures() > 0) {
                link.check();
            }
            work(link, transfers);
        } catch (IOException | RequestException e) {
            failure = Attempts.describe(e);
            dependencies.counts().linkFailures.increment();
            if (cursor.failures() == 0) {
                LOG.warn(
                        "the replication of bucket {} to {} waits: {}",
                        bucket.qualifiedName(),
                        destination.bucket(),
                        failure);
            }
        } finally {
            if (wide != null) {
                wide.close();
            }
        }
        save(failure);
    }

    /** Returns the window, which is wide if there is memory for that. */
    private int widen() throws RequestException {
        if (wide == null) {
            wide = dependencies.site().tryWindow(bucket, WINDOW);
        }
        return window();
    }

    private int window() {
        return wide == null ? OwnSite.NARROW_WINDOW : WINDOW;
    }

    private void work(Link link, Transfers transfers)
            throws IOException, RefusedException, RequestException, InterruptedException {
        long saved = System.nanoTime();
        long renewed = saved;
        long polled = saved - POLL.toNanos();
        boolean givesWay = false;
        while (true) {
            if (!givesWay) {
                if (entries.isEmpty() && (transfers.isEmpty() || System.nanoTime() - polled >= POLL.toNanos())) {
                    polled = System.nanoTime();
                    read();
                }
                startEntries(link, transfers);
                startRetries(link, transfers);
                startScan(link, transfers);
            }
            if (transfers.isEmpty() && (givesWay || (entries.isEmpty() && progress.scan() == null))) {
                return;
            }
            transfers.await(transfers.isEmpty() ? Duration.ZERO : POLL);
            boolean renews = System.nanoTime() - renewed > RENEW.toNanos();
            if (renews || (System.nanoTime() - saved > SAVE.toNanos() && !receipts.isEmpty())) {
                save("");
                saved = System.nanoTime();
            }
            if (renews) {
                renewed = saved;
                if (!isStillWanted()) {
                    return;
                }
                givesWay = dependencies.site().shares().replications().waiting() > 0;
            }
        }
    }

    /** The partition may have been split, the rules may have changed, and the bucket's account may have lost the use of the destination. */
    private boolean isStillWanted() throws IOException, RequestException {
        Subscriptions subscriptions = dependencies.site().subscriptions();
        Bucket now = subscriptions.buckets().find(bucket.id()).orElse(null);
        if (now == null
                || !turn.wanted().getAsBoolean()
                || !now.partitions().contains(partition)
                || !now.settings()
                        .equals(bucket.settings().withApplied(now.settings().applied()))) {
            return false;
        }
        ReplicationRights present = requireRights(now);
        for (ObjectVersion version : sending.values()) {
            // The end of the turn interrupts the transfer, and the next turn sets the version aside.
            if (!present.allows(version)) {
                return false;
            }
        }
        dependencies.links().to(now, destination);
        return true;
    }

    @CanIgnoreReturnValue
    private ReplicationRights requireRights(Bucket source) throws IOException, RequestException {
        ReplicationRights present = ReplicationRights.of(dependencies.site(), source, destination);
        present.requireAny();
        rights = present;
        return present;
    }

    private void read() throws RefusedException, RequestException {
        ChangesPage page = turn.read(started);
        if (page.first() - 1 > started) {
            // The log has dropped entries, but their versions still lack receipts.
            beginScan(
                    page.changes().isEmpty() ? now() : page.changes().getFirst().millis());
            endOfPage = () -> {};
            started = page.first() - 1;
        }
        List<ObjectChange> changes = page.changes();
        boolean isCut = unsent.size() + changes.size() > OwnSite.NARROW_WINDOW && widen() < WINDOW;
        changes.stream().limit(isCut ? OwnSite.NARROW_WINDOW : changes.size()).forEach(entries::add);
    }

    private void startEntries(Link link, Transfers transfers) {
        while (!entries.isEmpty() && unsent.size() < window()) {
            ObjectChange change = entries.remove();
            long number = ++started;
            if (change.kind() == ObjectChange.Kind.IN_OTHER_GROUP) {
                continue;
            }
            Transfers.Work work;
            if (change.kind() != ObjectChange.Kind.VERSION_DELETED) {
                boolean isNew = change.kind() == ObjectChange.Kind.OBJECT_PUT
                        || change.kind() == ObjectChange.Kind.UPLOAD_COMPLETED
                        || change.kind() == ObjectChange.Kind.OBJECT_COPIED
                        || change.kind() == ObjectChange.Kind.MARKER_ADDED;
                work = pace -> send(link, change.key(), change.version(), isNew, change.millis(), pace);
            } else if (link instanceof ForeignLink old
                    && destination.kind() == ReplicationDestination.Kind.WRITE_BACK
                    && bucket.versioning() == Versioning.UNVERSIONED
                    && change.cause() == ObjectChange.Cause.BY_CLIENT) {
                work = _ -> deleteAt(old, change.key());
            } else {
                continue;
            }
            unsent.add(number);
            start(transfers, change.key(), change.size(), work, () -> unsent.remove(number));
        }
    }

    private static void start(Transfers transfers, String key, long size, Transfers.Work work, Runnable done) {
        transfers.start(key, size, pace -> {
            Runnable result = work.run(pace);
            return () -> {
                result.run();
                done.run();
            };
        });
    }

    private void startRetries(Link link, Transfers transfers) {
        SetAside setAside = progress.setAside();
        if (progress.scan() == null && scanning == 0 && setAside.needsScan(now())) {
            beginScan(now());
        }
        if (retrying == 0 && !setAside.named().isEmpty() && setAside.retryMillis() <= now()) {
            progress = progress.with(progress.setAside().retried(now()));
            for (SetAside.Failure one : setAside.named()) {
                retrying++;
                start(
                        transfers,
                        one.key(),
                        one.size(),
                        pace -> send(link, one.key(), new VersionId(one.version()), true, one.sinceMillis(), pace),
                        () -> retrying--);
            }
        }
    }

    private void startScan(Link link, Transfers transfers) throws RequestException {
        if (scanning > 0) {
            return;
        }
        endOfPage.run();
        endOfPage = () -> {};
        ReplicationProgress.Scan scan = progress.scan();
        if (scan == null) {
            return;
        }
        int size = widen();
        List<ObjectVersion> page =
                dependencies.site().objects().versions().list(bucket, "", scan.key(), scan.version(), size).stream()
                        .filter(version -> partition.contains(version.key()))
                        .toList();
        for (ObjectVersion version : page) {
            if (destination.isOutstanding(version, false)) {
                scanning++;
                start(
                        transfers,
                        version.key(),
                        version.size(),
                        pace -> send(link, version.key(), version.version(), false, scan.sinceMillis(), pace),
                        () -> scanning--);
            }
        }
        ReplicationProgress.Scan next = page.size() < size
                ? null
                : new ReplicationProgress.Scan(
                        page.getLast().key(),
                        page.getLast().version().sequence(),
                        scan.versions() + page.size(),
                        scan.sinceMillis());
        endOfPage = () -> progress = progress.with(next);
    }

    /** Runs on the transfer's thread. */
    private Runnable send(Link link, String key, VersionId id, boolean isNew, long sinceMillis, Pace pace)
            throws IOException, RequestException {
        StoredVersions versions = dependencies.site().objects().versions();
        ObjectVersion version = versions.find(bucket, key, new VersionSelector.Exact(id));
        List<ReplicaCommand.VersionReceipt> made = new ArrayList<>();
        String cause = "";
        if (version != null && destination.isOutstanding(version, isNew)) {
            ReplicationRights present = Objects.requireNonNull(rights);
            cause = Attempts.causeOfFailure(
                    () -> {
                        present.require(version);
                        sending.put(key, version);
                        try {
                            return made.addAll(link.send(withBytes(version), pace));
                        } finally {
                            sending.remove(key);
                        }
                    },
                    () -> {
                        present.requireAny();
                        return link.check();
                    });
            (cause.isEmpty() ? dependencies.counts().sent : dependencies.counts().failed).increment();
        }
        ObjectVersion failed = cause.isEmpty() ? null : versions.find(bucket, key, new VersionSelector.Exact(id));
        if (failed == null) {
            return () -> {
                receipts.addAll(made);
                progress = progress.with(progress.setAside().minus(key, id.sequence()));
            };
        }
        dependencies.site().objects().replicas().note(bucket, List.of(destination.failureOf(failed)), List.of());
        SetAside.Failure failure = new SetAside.Failure(
                key,
                id.sequence(),
                VersionIds.text(failed.version(), failed.nullVersion()),
                failed.size(),
                sinceMillis,
                cause);
        return () -> progress = progress.with(progress.setAside().plus(failure, now()));
    }

    /**
     * The old store of an adoption has the bytes that are absent here, and every other destination needs them. A write to the old store may replace its null
     * version, so that one is copied first if this bucket keeps it.
     */
    private ObjectVersion withBytes(ObjectVersion version) throws RequestException {
        ObjectService objects = dependencies.site().objects();
        if (destination.kind() != ReplicationDestination.Kind.WRITE_BACK) {
            if (!version.provenance().absent()) {
                return version;
            }
            try (var _ = objects.claimRoom(bucket, version.size())) {
                return objects.lookup().withBytes(bucket, version);
            }
        }
        ObjectVersion older = version.nullVersion() || version.provenance().source() == Provenance.Source.ADOPTION
                ? null
                : objects.versions().find(bucket, version.key(), VersionSelector.NULL);
        if (older != null) {
            objects.lookup().withBytes(bucket, older);
        }
        return version;
    }

    /** The old store of an unversioned bucket must not keep an object that clients have deleted here. */
    private Runnable deleteAt(ForeignLink old, String key) throws IOException, RequestException {
        if (dependencies.site().objects().versions().find(bucket, key, VersionSelector.LATEST) == null) {
            old.delete(key);
        }
        return () -> {};
    }

    private void save(String failure) throws RefusedException, RequestException {
        dependencies.site().objects().replicas().note(bucket, receipts, List.of());
        receipts.clear();
        boolean recovered = failure.isEmpty() && cursor.failures() > 0;
        long wake = progress.wakeAfterMillis(now());
        if (!progress.equals(stored)
                || recovered
                || (cursor.wakeMillis() != 0 && cursor.wakeMillis() <= now() && wake != 0)) {
            turn.note(progress.encode(), definition, wake);
            stored = progress;
        }
        cursor = turn.advance(unsent.isEmpty() ? started : unsent.first() - 1, failure);
    }

    private long now() {
        return turn.metadata().idClock().millis();
    }
}
