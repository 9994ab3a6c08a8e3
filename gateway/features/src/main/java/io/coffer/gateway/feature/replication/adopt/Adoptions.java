package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.Subscription;
import io.coffer.common.metadata.replica.RemoteBucket;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.ReplicationDestination;
import io.coffer.common.metadata.replica.ReplicationRule;
import io.coffer.common.metadata.replica.TrialReport;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.replication.DestinationStatus;
import io.coffer.gateway.feature.replication.Replications;
import io.coffer.gateway.feature.replication.link.CofferLink;
import io.coffer.gateway.feature.replication.link.ForeignBucket;
import io.coffer.gateway.feature.replication.link.OwnSite;
import io.coffer.gateway.feature.replication.link.WriteTrial;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.change.ChangeDispatcher;
import io.coffer.gateway.store.change.ChangeLogs;
import io.coffer.gateway.store.change.Subscriptions;
import io.coffer.gateway.store.change.Turn;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Trial;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Starts, reports, runs and ends the adoptions of buckets. The caller has authorised the sender. Thread-safe; blocks. */
public final class Adoptions implements ChangeDispatcher.Consumers {
    private static final Logger LOG = LoggerFactory.getLogger(Adoptions.class);

    /** The other groups stay due, because each must forget its seen entries if the bucket is deleted. */
    private static final Duration BETWEEN_IDLE_TURNS = Duration.ofMinutes(5);

    private final OwnSite site;
    private final Replications replications;
    private final ChangeLogs logs;
    private final long startedNanos = System.nanoTime();

    /**
     * @param failure the reason why the passes make no progress; empty while they do
     * @param writeBack null if new writes do not go to the old store
     */
    public record Status(
            Adoption adoption,
            AdoptionProgress progress,
            String failure,
            @Nullable DestinationStatus writeBack) {
        /** The last pass if it has begun since the operator's last request for one; otherwise null. */
        public AdoptionProgress.@Nullable Pass answer() {
            AdoptionProgress.Pass last = progress.last();
            return last != null && last.askedMillis() == adoption.askedMillis() ? last : null;
        }
    }

    public Adoptions(Replications replications, ChangeLogs logs) {
        this.site = replications.site();
        this.replications = replications;
        this.logs = logs;
    }

    public Optional<Adoption> of(Bucket bucket) throws RequestException {
        return Adoption.in(site.subscriptions().of(bucket).all());
    }

    /** The group that runs the passes over the whole bucket. A cut leaves it the first partition, and a move takes its progress along. */
    private static GroupId leadingGroup(Bucket bucket) {
        return bucket.partitions().getFirst().group();
    }

    AdoptionProgress progress(Bucket bucket, Adoption adoption) throws RequestException {
        try {
            return AdoptionProgress.decode(logs.progress(
                    leadingGroup(bucket), bucket.id(), adoption.subscription().consumer()));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    public Optional<Status> status(Bucket bucket) throws RefusedException, RequestException {
        Adoption adoption = of(bucket).orElse(null);
        if (adoption == null) {
            return Optional.empty();
        }
        return Optional.of(new Status(
                adoption,
                progress(bucket, adoption),
                logs.consumers(leadingGroup(bucket), bucket.id()).stream()
                        .map(ChangeLogsReply.Consumer::cursor)
                        .filter(cursor -> includes(cursor.consumer()))
                        .map(ChangeCursor::failure)
                        .findFirst()
                        .orElse(""),
                replications.status(bucket).stream()
                        .filter(one -> one.destination().kind() == ReplicationDestination.Kind.WRITE_BACK)
                        .findFirst()
                        .orElse(null)));
    }

    /**
     * Begins to move a bucket of a remote into an empty bucket, which gets its versioning, its Object Lock and its default retention. The error is InvalidRequest with the cause.
     *
     * @param writeBack whether new writes also go to the old store
     */
    public void start(Bucket bucket, RemoteBucket source, boolean writeBack) throws IOException, RequestException {
        BucketService buckets = site.subscriptions().buckets();
        require(of(bucket).isEmpty(), "The bucket is already adopting a store.");
        require(
                site.objects().versions().list(bucket, "", "", 0, 1).isEmpty(),
                "The bucket must be empty, because its objects would hide those of the old store.");
        require(
                replications.of(bucket).destinations().stream()
                        .noneMatch(one -> one.bucket().equals(source)),
                "The bucket is replicated to " + source + ".");
        List<ReplicationRule> writtenBack = List.of(ReplicationRule.ofAll("write-back", ""));
        if (writeBack) {
            site.residency().require(site.metadata().again(bucket), source, writtenBack);
        }
        site.owners().prepare();
        try {
            site.owners().requireOpen(bucket.owner(), source);
        } catch (RemoteException e) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST, "The source " + source + " cannot be used: " + e.getMessage());
        }
        ForeignBucket old = new ForeignBucket(site.remotes().client(source.remote()), source.bucket());
        require(!site.identityOf(bucket).equals(CofferLink.identityOf(old)), "The old bucket is this bucket itself.");
        AdoptionTrial found = AdoptionTrial.run(old);
        ObjectLock lock = lockWith(bucket, found.lock());
        Versioning versioning = found.versioning();
        boolean versioned = versioning != Versioning.UNVERSIONED;
        long now = site.metadata().idClock().millis();
        require(
                !writeBack || versioning == Versioning.ENABLED || bucket.versioning() != Versioning.ENABLED,
                "The bucket has versioning and the old one has none, so a write to both would destroy versions that are not copied yet.");
        Trial trial = found.trial();
        boolean mayNotWrite = writeBack
                && new WriteTrial(trial)
                        .run(new WriteTrial.Needs(versioned, true, lock.enabled(), ""), Instant.ofEpochMilli(now));
        require(
                !mayNotWrite && !trial.isRefused(),
                (mayNotWrite
                                ? "The key of the remote may not write to " + source
                                        + ". Allow that, or give --one-way. "
                                : "The source " + source + " cannot be used. ")
                        + trial.inWords());
        trial.report().warnings().forEach(one -> LOG.warn("the old store {}: {}", source, one));
        TrialReport report = trial.report();
        Adoption adoption = new Adoption(
                source.remote(),
                source.bucket(),
                versioned,
                Adoption.Stage.ADOPTING,
                now,
                now,
                true,
                report.equals(TrialReport.NONE) ? null : report);
        site.owners().claim(bucket.owner(), source);
        if (versioned && bucket.versioning() != Versioning.ENABLED) {
            buckets.set(bucket, new BucketSetting.Versions(versioning));
        }
        setLock(bucket, lock);
        List<Subscription> added = new ArrayList<>(List.of(adoption.subscription()));
        if (writeBack) {
            added.add(new ReplicationDestination(
                            source,
                            ReplicationDestination.Kind.WRITE_BACK,
                            new ReplicationDestination.Generation(now, false),
                            "",
                            writtenBack)
                    .with(report)
                    .subscription(0));
        }
        site.subscriptions().change(bucket, before -> {
            require(Adoption.in(before).isEmpty(), "The bucket is already adopting a store.");
            return Subscriptions.replace(before, _ -> false, added);
        });
    }

    /** The Object Lock with which a bucket retains new versions at least as the old one does. */
    private ObjectLock lockWith(Bucket bucket, ObjectLock old) throws RequestException {
        ObjectLock own = bucket.settings().partition().lock();
        if (own.enabled() && !own.isWeakerThan(old)) {
            return own;
        }
        require(
                !old.isWeakerThan(own),
                "The old bucket has another default retention. Give this bucket one that is as long and as strict.");
        site.objects().locks().require(bucket, old);
        return old;
    }

    private void setLock(Bucket bucket, ObjectLock lock) throws RequestException {
        if (!lock.equals(bucket.settings().partition().lock())) {
            site.subscriptions().buckets().set(bucket, new BucketSetting.Locks(lock), true);
        }
    }

    /**
     * Whether a new address of the remote leads to the store that a bucket adopts. At another one, the versions that are not copied yet would count as
     * deleted.
     */
    public boolean leadsToOldStore(Bucket bucket, Adoption adoption, RemoteClient client)
            throws IOException, RequestException {
        OldBucket there = new OldBucket(site, bucket, adoption, new ForeignBucket(client, adoption.bucket()));
        return !site.identityOf(bucket).equals(CofferLink.identityOf(there.foreign()))
                && (site.objects().versions().list(bucket, "", "", 0, 1).isEmpty()
                        || !there.seen(there.list("", "", "", Query.MAX_PAGE)
                                        .next()
                                        .keys())
                                .isEmpty());
    }

    /** Asks for a pass that begins after this call. */
    public void prove(Bucket bucket) throws RequestException {
        change(
                bucket,
                adoption -> adoption.with(
                        adoption.stage(), Math.max(site.metadata().idClock().millis(), adoption.askedMillis() + 1)));
    }

    /** Ends an adoption after a proof. The old store gets no more writes, and only the last pass still asks it. */
    public void finish(Bucket bucket, Status status) throws IOException, RequestException {
        AdoptionProgress.Pass answer = status.answer();
        require(status.adoption().stage() == Adoption.Stage.ADOPTING, "The adoption is ending already.");
        require(
                answer != null && answer.provesAll() && status.failure().isEmpty(),
                "The last pass has not proved every object yet.");
        if (mayHaveEarlierProof(status.adoption())) {
            prove(bucket);
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "The proof may be that of an earlier release, which could leave objects out. Try again after the pass that begins now.");
        }
        // The old bucket's default retention, and the permissions of the key, may have changed since the start.
        AdoptionTrial found =
                AdoptionTrial.run(OldBucket.of(site, bucket, status.adoption()).foreign());
        require(
                !found.trial().isRefused(),
                "The old bucket cannot be compared. " + found.trial().inWords());
        Bucket now = site.metadata().again(bucket);
        setLock(now, lockWith(now, found.lock()));
        change(bucket, adoption -> adoption.with(Adoption.Stage.FINISHING, adoption.askedMillis()));
    }

    /** A pass does not record its release, so an adoption from before cluster version 7 needs one that was asked for since this process started. */
    private boolean mayHaveEarlierProof(Adoption adoption) {
        long uptimeMillis = Duration.ofNanos(System.nanoTime() - startedNanos).toMillis();
        return !adoption.notesWrites() && site.metadata().idClock().millis() - adoption.askedMillis() > uptimeMillis;
    }

    /**
     * Gives an adoption up. The bucket keeps what was copied or written.
     *
     * @param force whether the old store may lack some writes
     */
    public void abort(Bucket bucket, Status status, boolean force) throws RequestException {
        requireAbortable(status, force);
        change(bucket, adoption -> adoption.with(Adoption.Stage.ABORTING, adoption.askedMillis()));
    }

    public static void requireAbortable(Status status, boolean force) throws RequestException {
        require(
                force || (status.writeBack() != null && status.writeBack().isCurrent()),
                "The old store may lack writes that clients have made here. Stop the clients and wait for the write-back, or force the abort (--force).");
    }

    private void change(Bucket bucket, UnaryOperator<Adoption> change) throws RequestException {
        site.subscriptions().change(bucket, before -> {
            Adoption next = change.apply(Adoption.in(before)
                    .orElseThrow(() -> new RequestException(RequestError.INVALID_REQUEST, "The adoption has ended.")));
            String writeBack = ReplicationDestination.CONSUMER_PREFIX + next.source();
            return Subscriptions.replace(
                    before,
                    one -> includes(one.consumer())
                            || (next.stage() != Adoption.Stage.ADOPTING
                                    && one.consumer().equals(writeBack)),
                    List.of(next.subscription()));
        });
    }

    private static void require(boolean holds, String otherwise) throws RequestException {
        if (!holds) {
            throw new RequestException(RequestError.INVALID_REQUEST, otherwise);
        }
    }

    public AutoCloseable start(Scheduler scheduler, NodeId self, WorkAssignment.Source share) {
        return logs.dispatcher().start(scheduler, JobKind.ADOPTION, this, share, self);
    }

    @Override
    public boolean includes(String consumer) {
        return Adoption.isConsumer(consumer);
    }

    @Override
    public void takeTurn(Turn turn) throws RefusedException, RequestException, InterruptedException {
        Bucket bucket = site.subscriptions().buckets().find(turn.bucket()).orElse(null);
        if (bucket == null && !logs.isErased(turn.bucket())) {
            turn.startOverAfter(BETWEEN_IDLE_TURNS.toMillis());
            return;
        }
        if (bucket == null) {
            forgetSeen(turn, turn.group());
            turn.giveUp();
            return;
        }
        // A pass proves nothing while a partition that lacks the new stage can still take versions behind it.
        site.subscriptions().buckets().settle(bucket);
        Adoption adoption = of(bucket).orElse(null);
        if (adoption == null || !adoption.subscription().consumer().equals(turn.consumer())) {
            return;
        }
        if (!turn.group().equals(leadingGroup(bucket))) {
            idle(turn, adoption);
        } else if (new AdoptionTurn(site, turn, bucket, adoption, replications.slots(adoption.remote())).run()) {
            logs.inEachPartition(bucket, partition -> {
                forgetSeen(turn, partition.group());
                return Reply.DONE;
            });
            site.subscriptions()
                    .change(
                            bucket,
                            before -> Subscriptions.replace(
                                    before, one -> one.consumer().equals(Adoption.ENDING_CONSUMER), List.of()));
        }
    }

    /** Lets the entries of a group's log go, and drops the progress and the failure that the group has inherited. */
    private void idle(Turn turn, Adoption adoption) throws RefusedException, RequestException {
        ChangeCursor cursor = turn.advance(Long.MAX_VALUE, "");
        if (cursor.wakeMillis() <= site.metadata().idClock().millis()
                || !cursor.failure().isEmpty()) {
            turn.note(ByteBuffer.allocate(0), adoption.subscription().definition(), BETWEEN_IDLE_TURNS.toMillis());
        }
    }

    private void forgetSeen(Turn turn, GroupId group) throws RefusedException, RequestException {
        while (site.metadata()
                        .submit(group, new ReplicaCommand.ForgetSeen(turn.bucket()))
                        .count()
                > 0) {
            turn.advance(Long.MAX_VALUE, "");
        }
    }

    /** A long adoption is not late, but one that a failure holds up is. */
    @Override
    public long oldestMillis(GroupId group, BucketId bucket, ChangeLogsReply.Consumer consumer, long nowMillis)
            throws RequestException {
        ChangeCursor cursor = consumer.cursor();
        if (cursor.failure().isEmpty()) {
            return Long.MAX_VALUE;
        }
        if (cursor.wakeMillis() > 1) {
            return cursor.wakeMillis();
        }
        // An operator's order wakes the cursor without a time, and it gets one only when the pass makes progress.
        Bucket adopting = logs.bucket(bucket).orElse(null);
        return adopting == null
                ? Long.MAX_VALUE
                : of(adopting)
                        .map(one -> Math.max(one.startedMillis(), one.askedMillis()))
                        .orElse(Long.MAX_VALUE);
    }
}
