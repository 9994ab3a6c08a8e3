package io.coffer.metaserver.consensus;

import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.metaserver.command.ChangesHash;
import io.coffer.metaserver.command.Failures;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.consensus.ratis.LeaderMachine;
import io.coffer.metaserver.consensus.ratis.RatisFiles;
import io.coffer.metaserver.consensus.ratis.Retention;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.proto.RaftProtos.RoleInfoProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Ratis state machine of one group, with the state in {@code store} ({@link GuardedState}) and its checkpoints in {@code sm} ({@link Checkpointer}).
 *
 * <p>Ratis replays the log from the newest checkpoint, and entries that the state already has are skipped. Invariants: the state
 * never goes back; the log has every entry after the newest checkpoint; a failed apply stops the group on this server, so neither
 * that batch nor a later one is in the state, and no more queries are answered.
 *
 * <p>Ratis' apply thread closes its division on any exception. If another thread is already closing it, the apply thread spins and
 * the close never ends. So no exception is thrown to it, except as described at {@link #closesItself}.
 *
 * <p>One Ratis thread applies. Concurrently, any thread may query and one takes checkpoints. {@link #pause} waits for all of them.
 */
final class GroupStateMachine extends BaseStateMachine implements LeaderMachine, RatisFiles.Watcher {
    private static final Logger LOG = LoggerFactory.getLogger(GroupStateMachine.class);
    private static final CompletableFuture<Message> DONE = CompletableFuture.completedFuture(Message.EMPTY);

    private final GroupId group;
    private final FileSystem directory;
    private final StateDirectory stateDirectory;
    private final GroupIntegrity integrity;
    private final RaftSettings settings;
    private final GroupCopies copies;
    private final GroupListener listener;
    private final Retention retention;
    private final GuardedState state;
    private final Checkpointer checkpointer;

    private final ApplyTimes applyTimes = new ApplyTimes();
    private volatile LongSupplier currentTerm = () -> -1;
    private volatile long timeMillis;
    private volatile Failures failures = Failures.UNKNOWN;
    private volatile ChangesHash changes = ChangesHash.NONE;
    private final DifferenceAlarm differences;
    private volatile @Nullable Throwable failure;
    private volatile boolean closesItself;
    private final CompletableFuture<Void> ready = new CompletableFuture<>();

    GroupStateMachine(
            GroupId group,
            FileSystem directory,
            ReplicatedState.Opener opener,
            RaftSettings settings,
            GroupCopies copies,
            GroupListener listener) {
        this.group = group;
        this.directory = directory;
        this.stateDirectory = new StateDirectory(group, directory, opener);
        this.integrity = new GroupIntegrity(group, listener::damaged);
        this.settings = settings;
        this.copies = copies;
        this.listener = listener;
        this.retention = new Retention(settings.absence());
        this.state = new GuardedState(group, integrity, () -> failure);
        this.checkpointer = new Checkpointer(directory, state, retention, settings, listener::checkpointDue);
        this.differences = new DifferenceAlarm(group);
    }

    // Life

    @Override
    public void initialize(RaftServer server, RaftGroupId id, RaftStorage storage) throws IOException {
        RaftServer.Division division = server.getDivision(id);
        currentTerm = division.getInfo()::getCurrentTerm;
        listener.starting(division);
        super.initialize(server, id, storage);
        RatisFiles.watch(storage.getStorageDir().getCurrentDir(), this);
        getLifeCycle()
                .startAndTransition(
                        () -> {
                            // Deletes a checkpoint that was only partly received before the process ended.
                            directory.deleteRecursively(RaftStorageDirectory.TMP_DIR_NAME);
                            install();
                            LogTail.repair(
                                    logDirectory(), getLastAppliedTermIndex().getIndex());
                        },
                        IOException.class);
    }

    FileSystem directory() {
        return directory;
    }

    GroupIntegrity integrity() {
        return integrity;
    }

    GuardedState state() {
        return state;
    }

    Checkpointer checkpointer() {
        return checkpointer;
    }

    ApplyTimes applyTimes() {
        return applyTimes;
    }

    FileSystem logDirectory() {
        return directory.subdirectory(RaftStorageDirectory.CURRENT_DIR_NAME);
    }

    /** The state's time, as of the last entry applied. */
    long timeMillis() {
        return timeMillis;
    }

    /** Returns the commands on which the rules have failed, as of the last applied entry. */
    Failures failures() {
        return failures;
    }

    /** Returns the hash of the last entries' changes. */
    ChangesHash changes() {
        return changes;
    }

    /** Whether an entry was found, since the state was opened, that has changed something else here than on the leader. */
    boolean differs() {
        return differences.isRaised();
    }

    /** Opens the state, or a received checkpoint that replaces it. */
    private void install() throws IOException {
        state.open(stateDirectory, opened -> {
            integrity.opened(opened);
            timeMillis = opened.timeMillis();
            failures = opened.failures();
            changes = opened.changes();
            differences.clear();
            LogPosition checkpoint = checkpointer.announceNewest(opened);
            setLastAppliedTermIndex(
                    opened.applied().isNone()
                            ? TermIndex.INITIAL_VALUE
                            : opened.applied().toTermIndex());
            LOG.info("group {}: state at {}, checkpoint at {}", group.value(), opened.applied(), checkpoint);
        });
    }

    @Override
    public void pause() {
        getLifeCycle().transition(LifeCycle.State.PAUSING);
        checkpointer.exclusively(() -> {
            try {
                state.close();
                // Ratis is about to acknowledge the received files without syncing them.
                Checkpoints.syncRecursively(directory, RaftStorageDirectory.TMP_DIR_NAME);
            } catch (IOException e) {
                fail("could not make room for a received checkpoint", e);
            }
        });
        getLifeCycle().transition(LifeCycle.State.PAUSED);
    }

    @Override
    public void reinitialize() throws IOException {
        getLifeCycle().transition(LifeCycle.State.STARTING);
        try {
            directory.syncDirectory("");
            install();
        } catch (IOException | RuntimeException e) {
            closesItself = true;
            fail("could not open a received checkpoint", e);
            throw e;
        }
        checkpointer.received();
        getLifeCycle().transition(LifeCycle.State.RUNNING);
    }

    @Override
    public void close() throws IOException {
        RatisFiles.unwatch(this);
        checkpointer.exclusively(state::close);
    }

    // Apply

    @Override
    public TransactionContext startTransaction(RaftClientRequest request) {
        Proposal proposal = (Proposal) request.getMessage();
        return TransactionContext.newBuilder()
                .setStateMachine(this)
                .setClientRequest(request)
                .setLogData(proposal.getContent())
                .setStateMachineContext(proposal)
                .build();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        LogEntryProto entry = transaction.getLogEntry();
        LogPosition at = new LogPosition(entry.getTerm(), entry.getIndex());
        if (failure == null) {
            try {
                apply(at, entry, (Proposal) transaction.getStateMachineContext());
            } catch (Throwable e) {
                fail("could not apply entry " + new SkippedEntry(group, at), e);
            }
        }
        // Also after a failure, or Ratis would log every committed entry, and its shutdown would wait for that.
        return DONE;
    }

    /** Wakes the copies of the log, so that they store the new entries while the log syncs. */
    @Override
    public CompletableFuture<Void> flush(long index) {
        copies.wake();
        return super.flush(index);
    }

    private void apply(LogPosition at, LogEntryProto entry, @Nullable Proposal proposal) throws IOException {
        copies.awaitStored(at.index());
        applyTimes.note(at.term(), at.index());
        // Without a state, a checkpoint that holds this entry is about to be opened.
        Optional<List<Outcome>> outcomes = state.use(open -> applyIfNew(open, at, entry, proposal), Optional.empty());
        // Outside the guard, because the proposer may make its next proposal on this thread.
        if (proposal != null && outcomes.isPresent()) {
            proposal.applied(outcomes.get());
        }
        checkpointer.seen(
                at.index(),
                entry.getSerializedSize(),
                outcomes.isPresent() ? outcomes.get().size() : 0);
    }

    private Optional<List<Outcome>> applyIfNew(
            ReplicatedState open, LogPosition at, LogEntryProto entry, @Nullable Proposal proposal) throws IOException {
        if (open.applied().index() >= at.index()) {
            return Optional.empty();
        }
        ByteBuffer batch = entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer();
        List<Outcome> outcomes =
                proposal == null && isToBeSkipped(at) ? applyOrSkip(open, at, batch) : open.apply(at, batch);
        stateDirectory.applied(open);
        updateLastAppliedTermIndex(at.term(), at.index());
        timeMillis = open.timeMillis();
        failures = open.failures();
        changes = open.changes();
        differences.look(open.difference(), getServer().join(), getGroupId(), at.term());
        return Optional.of(outcomes);
    }

    boolean isToBeSkipped(LogPosition at) {
        return settings.skipped().contains(new SkippedEntry(group, at));
    }

    /** Skips a listed entry only if applying it fails. A disk error is never a reason to skip. */
    private List<Outcome> applyOrSkip(ReplicatedState open, LogPosition at, ByteBuffer batch) throws IOException {
        try {
            List<Outcome> outcomes = open.apply(at, batch);
            LOG.warn("group {}: entry {} is not skipped, because it can be applied", group.value(), at);
            return outcomes;
        } catch (RuntimeException e) {
            open.skip(at);
            LOG.warn("group {}: entry {} is skipped, as an operator has requested", group.value(), at, e);
            return List.of();
        }
    }

    /** Notes Ratis' own entries: a new leader's first one, and changes of the configuration. */
    @Override
    public void notifyTermIndexUpdated(long term, long index) {
        if (failure != null) {
            return;
        }
        if (index > getLastAppliedTermIndex().getIndex()) {
            updateLastAppliedTermIndex(term, index);
        }
        checkpointer.seen(index, 0, 0);
    }

    /** Ratis calls this before it declares a leader ready. */
    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
        applyTimes.note(term, index);
    }

    /** Ratis' own reads only ask whether a read is allowed; the answer is given by {@link GuardedState#answer}. */
    @Override
    public CompletableFuture<Message> query(Message request) {
        return DONE;
    }

    // Checkpoints

    /**
     * Announces a checkpoint that is already on disk. Called by the apply thread.
     *
     * @return no index, because Ratis would purge the log up to it even if a member still needs it
     */
    @Override
    public long takeSnapshot() throws IOException {
        checkpointer.announceTaken();
        return RaftLog.INVALID_LOG_INDEX;
    }

    @Override
    public StateMachineStorage getStateMachineStorage() {
        return checkpointer.storage();
    }

    // Called by the appenders of a leader

    @Override
    public Retention retention() {
        return retention;
    }

    /** The cluster version that the group has reached; 0 while it is not open. */
    int version() {
        return (int) state.figure(ReplicatedState::version);
    }

    @Override
    public void verifyCheckpoint(SnapshotInfo checkpoint) throws IOException {
        integrity.verifyStructure(
                new Checkpoints(directory), new LogPosition(checkpoint.getTerm(), checkpoint.getIndex()));
    }

    @Override
    public void verifyFile(String path) throws IOException {
        integrity.verifyFile(path);
    }

    @Override
    public void logUnreadable(IOException why) {
        integrity.report(why);
    }

    // Events

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        fail("the log can't be written; what was not acknowledged is in doubt", cause);
    }

    @Override
    public void notifyServerShutdown(RoleInfoProto role, boolean wholeServer) {
        if (!wholeServer) {
            listener.dismissed(this);
        }
    }

    @Override
    public void notReplaced(IOException why) {
        fail("its term, vote or members can't be stored", why);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, RaftPeerId leader) {
        LOG.info("group {}: the leader is {}", group.value(), leader);
        if (leader.equals(member.getPeerId())) {
            applyTimes.elected(currentTerm.getAsLong());
        } else {
            ready.complete(null);
        }
    }

    /** This server leads, and has applied everything that was committed before. */
    @Override
    public void notifyLeaderReady() {
        applyTimes.ready();
        ready.complete(null);
        state.leadershipGained();
    }

    /** Completes when the group first has a leader that can answer; fails if the group stops before. */
    CompletableFuture<Void> ready() {
        return ready;
    }

    private void fail(String what, Throwable why) {
        synchronized (this) {
            if (failure != null) {
                return;
            }
            failure = why;
        }
        // Damage is reported next, and needs no stack trace.
        Throwable trace = DamagedFileException.behind(why).isPresent() ? null : why;
        LOG.error("group {} stops on this server: {}", group.value(), what, trace);
        integrity.report(why);
        ready.completeExceptionally(why);
        listener.failed(this, why);
    }

    Optional<Throwable> failure() {
        return Optional.ofNullable(failure);
    }

    /**
     * Whether Ratis' apply thread was given the failure and closes the division, in which case no other thread may. Otherwise, after
     * receiving a checkpoint that cannot be opened, it would search forever for entries that its log no longer has.
     */
    boolean closesItself() {
        return closesItself;
    }

    @Override
    public String toString() {
        return "group " + group.value()
                + (getLastAppliedTermIndex().getIndex() == RaftLog.INVALID_LOG_INDEX
                        ? ", empty"
                        : ", applied " + getLastAppliedTermIndex());
    }
}
