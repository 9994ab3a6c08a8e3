package io.coffer.metaserver.machine;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.split.Fork;
import io.coffer.metaserver.command.ChangesHash;
import io.coffer.metaserver.command.CommandBatch;
import io.coffer.metaserver.command.Difference;
import io.coffer.metaserver.command.Failures;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.query.BucketGroupQueries;
import io.coffer.metaserver.query.GroupQueries;
import io.coffer.metaserver.query.MapListener;
import io.coffer.metaserver.query.NodeVersions;
import io.coffer.metaserver.query.SystemGroupQueries;
import io.coffer.metaserver.rules.BucketGroupRules;
import io.coffer.metaserver.rules.GroupRules;
import io.coffer.metaserver.rules.LockClock;
import io.coffer.metaserver.rules.RecentReplies;
import io.coffer.metaserver.rules.SystemGroupRules;
import io.coffer.metaserver.state.InvariantViolation;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.UnwatchedTime;
import io.coffer.metaserver.state.bucket.PartitionRules;
import io.coffer.metaserver.state.content.QueueClock;
import io.coffer.metaserver.state.split.SplitRules;
import io.coffer.metaserver.store.AppliedIndex;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.StoreException;
import io.coffer.metaserver.store.StoreResources;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Applies a group's log to its replicated state. Equal logs produce equal states, regardless of restarts. One thread applies, while
 * any number query, flush and take checkpoints. It must not be used after {@link #close}.
 */
public final class GroupMachine implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(GroupMachine.class);

    /** The same on every member, whatever the failure: it is remembered with the request. */
    private static final String RULES_FAILED = "the rules of the metadata failed on this command";

    /** The position at which the log of a forked group begins. */
    public static final AppliedIndex FORKED = new AppliedIndex(1, 1);

    private final GroupStore store;
    private final GroupRules rules;
    private final GroupQueries queries;

    /** The last tick of the group's clock. Used by the apply thread. */
    private long clock;

    /** The time of the {@link LockClock}; negative before the first entry. Used by the apply thread. */
    private long lockClock;

    /** Used by the apply thread. */
    private UnwatchedTime unwatched;

    /**
     * The mark of the commands that the rules have failed on, and the index of the last entry with one. Used by the
     * apply thread.
     */
    private long failureMark;

    private long failedAt;

    /** The failures, published for other threads. */
    private volatile Failures failures;

    /** The hashes of the last entries' changes. Used by the apply thread. */
    private final RunningHash hash;

    private volatile ChangesHash changes = ChangesHash.NONE;
    private volatile Optional<Difference> difference = Optional.empty();

    /** The child for which the group is paused. Used by the applier. */
    private Optional<GroupId> forking;

    /** The machine of the system group. */
    public GroupMachine(GroupStore store, SystemGroupQueries queries) {
        this(store, new SystemGroupRules(queries.map()), queries);
    }

    public GroupMachine(GroupStore store, GroupRules rules, GroupQueries queries) {
        this.store = store;
        this.rules = rules;
        this.queries = queries;
        Long row = store.begin().get(Tables.NUMBERS, Tables.CLOCK);
        clock = row == null ? 0 : row;
        Long lockRow = store.begin().get(Tables.NUMBERS, Tables.LOCK_CLOCK);
        lockClock = lockRow == null ? -1 : lockRow;
        unwatched = UnwatchedTime.read(store.begin());
        Long markRow = store.begin().get(Tables.NUMBERS, Tables.FAILURES);
        failureMark = markRow == null ? 0 : markRow;
        Long failedRow = store.begin().get(Tables.NUMBERS, Tables.FAILED_AT);
        failedAt = failedRow == null ? -1 : failedRow;
        failures = new Failures(failureMark, store.applied().index());
        hash = new RunningHash(store.applied().index());
        forking = forking(store.begin());
        queries.opened(store);
    }

    /**
     * Opens a group's state in a directory whose parent exists, or creates it.
     *
     * @param map is notified of the cluster map, if this is the system group
     * @param nodes which versions the nodes know, for answers of the system group
     * @throws io.coffer.metaserver.store.StoreException if it can't be read or isn't such a group's
     */
    public static GroupMachine open(
            GroupId group, String directory, StoreResources resources, MapListener map, NodeVersions nodes) {
        GroupStore store =
                GroupStore.open(directory, group.isSystem() ? GroupKind.SYSTEM : GroupKind.BUCKET, resources);
        try {
            return group.isSystem()
                    ? new GroupMachine(store, new SystemGroupQueries(map, nodes))
                    : ofBuckets(group, store, new BucketGroupQueries());
        } catch (RuntimeException e) {
            store.abandon();
            throw e;
        }
    }

    /** The machine of a bucket group. A store that is the copy of a group at its fork becomes the child first, in the same way on every member. */
    public static GroupMachine ofBuckets(GroupId group, GroupStore store, GroupQueries queries) {
        Transaction tx = store.begin();
        Fork fork = SplitRules.pending(tx);
        if (fork != null && fork.child().equals(group)) {
            Stamp stamp = Stamp.after(tx);
            SplitRules.becomeChild(tx, stamp, fork);
            tx.put(Tables.NUMBERS, Tables.CLOCK, stamp.end());
            tx.delete(Tables.NUMBERS, Tables.FAILURES);
            tx.delete(Tables.NUMBERS, Tables.FAILED_AT);
            store.commit(tx, FORKED);
        }
        return new GroupMachine(store, new BucketGroupRules(group), queries);
    }

    /** The last entry that was applied. */
    public AppliedIndex applied() {
        return store.applied();
    }

    /**
     * Applies a log entry: all its commands that aren't refused, and its index, or nothing. A command that the rules fail on is refused, as every
     * member fails on it alike.
     *
     * <p>An exception means a failed disk, a damaged state, or a state that differs from the leader's. The state is
     * then unchanged, and the group must stop here.
     *
     * @return an outcome per command, in their order
     */
    public List<Outcome> applyBatch(long term, long index, CommandBatch batch) {
        requireSameFailures(batch.failures());
        Difference found = hash.compare(term, batch.changes());
        if (found != null) {
            difference = Optional.of(found);
        }
        Transaction tx = store.begin();
        List<Integer> failed = new ArrayList<>();
        List<Outcome> outcomes = new ArrayList<>(batch.envelopes().size());
        long time = clock;
        OptionalLong watched = watched(term, batch);
        if (store.kind() == GroupKind.BUCKET) {
            QueueClock.advance(tx, clock, batch.stampMicros(), watched);
        }
        boolean doubtsClock = store.version() >= KnownVersions.RELEASE_0_6;
        UnwatchedTime.Clocks clocks = advanceClocks(tx, batch, watched.orElse(0), doubtsClock);
        long lockTime = clocks.lockClock();
        UnwatchedTime lead = clocks.unwatched();
        for (CommandBatch.Envelope envelope : batch.envelopes()) {
            long micros = Math.max(time + 1, batch.stampMicros());
            Stamp stamp =
                    doubtsClock ? Stamp.of(micros, lockTime, batch.stampMicros(), lead) : new Stamp(micros, lockTime);
            outcomes.add(apply(tx, stamp, envelope, () -> failed.add(outcomes.size() + 1)));
            time = stamp.end();
        }
        tx.put(Tables.NUMBERS, Tables.CLOCK, time);
        tx.put(Tables.NUMBERS, Tables.LOCK_CLOCK, lockTime);
        hash.add(index, commit(tx, new AppliedIndex(term, index), failed));
        changes = hash.latest();
        clock = time;
        lockClock = lockTime;
        unwatched = lead;
        return outcomes;
    }

    private UnwatchedTime.Clocks advanceClocks(Transaction tx, CommandBatch batch, long watched, boolean doubtsClock) {
        long timeOfDay = batch.stampMicros();
        long lockTime = LockClock.after(lockClock, timeOfDay, watched);
        if (!doubtsClock) {
            return new UnwatchedTime.Clocks(lockTime, unwatched);
        }
        return getsFirstPartition(tx, batch)
                ? unwatched.reset(tx, timeOfDay)
                : unwatched.advance(tx, timeOfDay, lockTime, lockTime - lockClock, Math.max(0, watched));
    }

    /** The clocks of a bucket group begin with its first bucket, because no client has confirmed the time of the group's founding. */
    private static boolean getsFirstPartition(Transaction tx, CommandBatch batch) {
        for (CommandBatch.Envelope envelope : batch.envelopes()) {
            if (envelope.command() instanceof PartitionCommand.OpenPartition) {
                return !PartitionRules.hasAny(tx);
            }
        }
        return false;
    }

    /** Skips an entry that cannot be applied, at an operator's request: it counts as applied, and changes nothing. */
    public void skip(long term, long index) {
        commit(store.begin(), new AppliedIndex(term, index), List.of(Failures.WHOLE_ENTRY));
        hash.beginBehind(index);
        changes = ChangesHash.NONE;
    }

    /**
     * @param failed the places of the entry's commands that the rules failed on
     * @return a hash of the changes
     */
    private long commit(Transaction tx, AppliedIndex at, List<Integer> failed) {
        long mark = failureMark;
        for (int place : failed) {
            mark = Failures.after(mark, at.index(), place);
        }
        if (!failed.isEmpty()) {
            tx.put(Tables.NUMBERS, Tables.FAILURES, mark);
            tx.put(Tables.NUMBERS, Tables.FAILED_AT, at.index());
        }
        Optional<GroupId> child = forking(tx);
        queries.changing(tx);
        long changed;
        try {
            changed = store.commit(tx, at);
        } finally {
            queries.changed();
        }
        queries.committed();
        forking = child;
        failureMark = mark;
        failedAt = failed.isEmpty() ? failedAt : at.index();
        failures = new Failures(mark, at.index());
        return changed;
    }

    /**
     * Stops a member whose rules failed on different commands than the leader's, as those of another release may. The leader's
     * record is compared once it covers the last failure here.
     */
    private void requireSameFailures(Failures leader) {
        if (leader.asOf() >= failedAt && leader.mark() != failureMark) {
            throw new InvariantViolation(
                    "the rules failed on other commands here than on the leader: the states differ");
        }
    }

    private Optional<GroupId> forking(Transaction tx) {
        return store.kind() == GroupKind.BUCKET
                ? Optional.ofNullable(SplitRules.pending(tx)).map(Fork::child)
                : Optional.empty();
    }

    /** The child for which the group is paused. Only the apply thread may call it. */
    public Optional<GroupId> forking() {
        return forking;
    }

    /** The version of the cluster that the group has reached. Any thread may call it. */
    public int version() {
        return store.version();
    }

    /** Returns the commands on which the rules have failed, which a leader sends to its followers. Any thread may call it. */
    public Failures failures() {
        return failures;
    }

    /** Returns the hash of the last entries' changes, which a leader sends to its followers. Any thread may call it. */
    public ChangesHash changes() {
        return changes;
    }

    /**
     * The last entries found that changed something else here than on the leader; empty if there are none since this
     * was opened. Any thread may call it.
     */
    public Optional<Difference> difference() {
        return difference;
    }

    /**
     * The elapsed time that the leader has measured. It counts only within a term, because the measurements of two
     * leaders could overlap.
     */
    private OptionalLong watched(long term, CommandBatch batch) {
        return store.applied().term() == term ? OptionalLong.of(batch.elapsedMicros()) : OptionalLong.empty();
    }

    /** @param failed called if the rules fail on it */
    private Outcome apply(Transaction tx, Stamp stamp, CommandBatch.Envelope envelope, Runnable failed) {
        RecentReplies.expire(tx, stamp);
        Outcome settled = RecentReplies.settled(tx, stamp, envelope.request());
        if (settled != null) {
            return settled;
        }
        int before = tx.mark();
        Outcome outcome;
        try {
            outcome = new Outcome.Applied(rules.apply(tx, stamp, envelope.request(), envelope.command()));
        } catch (RefusedException e) {
            tx.rollback(before);
            outcome = new Outcome.Refused(e);
            if (e.refusal() == Refusal.SPLITTING) {
                return outcome;
            }
        } catch (StoreException | InvariantViolation e) {
            // The fault may be local, so a refusal could differ from the other members' outcome.
            throw e;
        } catch (RuntimeException e) {
            tx.rollback(before);
            LOG.error(
                    "the rules failed on a {}, which is refused",
                    envelope.command().getClass().getSimpleName(),
                    e);
            outcome = new Outcome.Refused(new RefusedException(Refusal.INVALID_ARGUMENT, RULES_FAILED));
            failed.run();
        }
        RecentReplies.remember(tx, envelope.request(), outcome);
        return outcome;
    }

    /** The last tick of the group's clock, milliseconds since 1970. Only the apply thread may call it. */
    public long timeMillis() {
        return TimeUnit.MICROSECONDS.toMillis(clock);
    }

    /** Answers from everything applied before the call. */
    @SuppressWarnings("unchecked") // a query's type parameter is the type of its reply
    public <R extends Reply> R answer(Query<R> query) throws RefusedException {
        return (R) queries.answer(store, query);
    }

    /** Answers without waiting for a disk; empty if that is not possible. */
    @SuppressWarnings("unchecked") // as above
    public <R extends Reply> Optional<R> answerFromMemory(Query<R> query) throws RefusedException {
        return (Optional<R>) queries.answerFromMemory(store, query);
    }

    /** About how many bytes {@link #flush} or {@link #checkpoint} would write. */
    public long unflushedBytes() {
        return store.unflushedBytes();
    }

    /** See {@link GroupStore#bytes}. */
    public long bytes() {
        return store.bytes();
    }

    /** Makes everything applied before the call durable. */
    public void flush() {
        store.flush();
    }

    /** Makes a durable copy of at least everything applied before the call in a new directory, to be opened like this one. */
    public void checkpoint(String newDirectory) {
        store.checkpoint(newDirectory);
    }

    /** See {@link GroupStore#purgeDeleted}. */
    public void purgeDeleted() {
        store.purgeDeleted();
    }

    /** See {@link GroupStore#cancelPurge}. */
    public void cancelPurge() {
        store.cancelPurge();
    }

    /** See {@link GroupStore#verifyManifest}. */
    public void verifyManifest() throws IOException {
        store.verifyManifest();
    }

    /** The paths of the files that hold rows now. */
    public List<String> files() {
        return store.files();
    }

    /** Makes everything applied durable, and ends. */
    @Override
    public void close() {
        queries.closing();
        store.close();
    }
}
