package io.coffer.metaserver.consensus;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.metaserver.command.ChangesHash;
import io.coffer.metaserver.command.Failures;
import io.coffer.metaserver.command.Outcome;
import io.coffer.metaserver.command.Proposer;
import io.coffer.metaserver.consensus.ratis.LeadershipCheck;
import io.coffer.metaserver.consensus.ratis.LogLock;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import org.apache.ratis.client.impl.OrderedAsync;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftClientAsynchronousProtocol;
import org.apache.ratis.protocol.RaftClientReply;
import org.apache.ratis.protocol.RaftClientRequest;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.protocol.SetConfigurationRequest;
import org.apache.ratis.protocol.TransferLeadershipRequest;
import org.apache.ratis.protocol.exceptions.LeaderNotReadyException;
import org.apache.ratis.protocol.exceptions.NotLeaderException;
import org.apache.ratis.protocol.exceptions.ResourceUnavailableException;
import org.apache.ratis.rpc.CallId;
import org.apache.ratis.server.RaftConfiguration;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This server's member of one Raft group, which proposes batches and serves reads. Proposals go straight to Ratis' division, without
 * a client or a hand-off to a pool: the caller's thread puts them into the log's queue. Thread-safe.
 */
public final class ConsensusGroup implements Proposer {
    private static final Logger LOG = LoggerFactory.getLogger(ConsensusGroup.class);

    private final GroupId group;
    private final RaftGroupId raftGroup;
    private final ClientId client = ClientId.randomId();
    private final RaftPeerId self;
    private final RaftServer server;
    private final RaftServer.Division division;
    private final RaftClientAsynchronousProtocol requests;
    private final GroupStateMachine machine;
    private final boolean alone;
    private final GroupCopies copies;
    private final LogCompaction compaction;
    private final Followers followers;
    private final LogWatch logWatch;
    private final CommittedLog committed;
    private final LeadershipCheck leadership;
    private final LongAdder received = new LongAdder();
    private final ReadBarrier barrier = new ReadBarrier(this::checkLeadership);

    /** Counts the unfinished membership changes requested here. Ratis reports one only after the new members have caught up. */
    private final AtomicInteger changes = new AtomicInteger();

    /**
     * @param kept how many log entries are always kept before the newest checkpoint
     * @param copies the group's copies in other directories, which begin to follow its log
     */
    ConsensusGroup(
            GroupId group,
            RaftGroupId raftGroup,
            RaftServer server,
            GroupStateMachine machine,
            boolean alone,
            long kept,
            GroupCopies copies)
            throws IOException {
        this.group = group;
        this.raftGroup = raftGroup;
        this.self = server.getId();
        this.server = server;
        this.division = server.getDivision(raftGroup);
        // RaftServer.submitClientRequestAsync hands every request to another thread and waits for it.
        this.requests = (RaftClientAsynchronousProtocol) division;
        this.machine = machine;
        this.alone = alone;
        this.copies = copies;
        this.compaction = new LogCompaction(group, division, machine, copies, alone, kept);
        this.followers = new Followers(division);
        this.leadership =
                new LeadershipCheck(division, () -> request(OrderedAsync.DUMMY, RaftClientRequest.readRequestType()));
        RaftLog log = division.getRaftLog();
        this.logWatch = new LogWatch(LogLock.of(log), () -> lastEntry(log), log::getFlushIndex);
        this.committed = new CommittedLog(group, log, machine);
        copies.opened(division.getRaftLog(), machine.retention(), machine.integrity());
    }

    public GroupId id() {
        return group;
    }

    /** Whether this server leads the group and has applied everything that earlier leaders committed. */
    public boolean leads() {
        return division.getInfo().isLeaderReady();
    }

    /** Fails unless this server {@link #leads}, and names the probable leader. */
    public void requireLeadership() throws MetadataUnavailableException {
        if (!leads()) {
            throw alone || failure().isPresent() ? notReady() : notLeader(leader().orElse(null));
        }
    }

    private MetadataUnavailableException notLeader(@Nullable NodeId leader) {
        return MetadataUnavailableException.notLeader("this server doesn't lead group " + group.value(), leader);
    }

    /** Completes when the group first has a leader that can answer; fails if the group stops on this server before. */
    public CompletableFuture<Void> ready() {
        return machine.ready();
    }

    /** The node that leads, as far as this server knows. */
    public Optional<NodeId> leader() {
        return Optional.ofNullable(division.getInfo().getLeaderId()).map(Peer::nodeOf);
    }

    /** Why the group can't go on on this server; empty while it can. */
    public Optional<Throwable> failure() {
        return machine.failure().or(this::closing);
    }

    boolean isClosedByRaft() {
        return machine.failure().isEmpty() && closing().isPresent();
    }

    /** Ratis silently closes a division if it cannot read its log or start a new log file. */
    private Optional<Throwable> closing() {
        LifeCycle.State state = division.getInfo().getLifeCycleState();
        return state.isClosingOrClosed() || state == LifeCycle.State.EXCEPTION
                ? Optional.of(new IOException("Raft has closed it: the log tells why"))
                : Optional.empty();
    }

    /** The damage that a read, a scrub or a copy has found in this member's files. The member goes on as far as it can. */
    public Optional<DamagedFileException> damage() {
        return machine.integrity().damage();
    }

    /** Verifies files of this member, or files that share their contents with them. Damage counts as the member's. */
    public StateCheck check() {
        return machine.integrity();
    }

    /**
     * Reads the state, the newest checkpoint and the log. {@link #damage} tells the result.
     *
     * <p>A pass has no result if the files are taken away meanwhile: those of a dropped member are deleted, and a received checkpoint
     * replaces the state, the checkpoints and the log.
     *
     * @return false if the pass should be repeated, because a received checkpoint has replaced the files
     */
    @CanIgnoreReturnValue
    public boolean scrub(ScrubPace pace) throws IOException {
        BooleanSupplier open = machine.state().staysOpen();
        BooleanSupplier counts = () -> open.getAsBoolean() && failure().isEmpty();
        if (!counts.getAsBoolean()) {
            return failure().isPresent();
        }
        GroupIntegrity integrity = machine.integrity();
        Optional<DamagedFileException> before = integrity.damage();
        AtomicBoolean complete = new AtomicBoolean(true);
        GroupScrub scrub = new GroupScrub(machine.directory(), integrity.check(), bytes -> {
            boolean admitted = pace.admits(bytes);
            complete.compareAndSet(true, admitted);
            return admitted;
        });
        RaftLog log = division.getRaftLog();
        try {
            scrub.verifyState(machine.state()::files);
            scrub.verifyCheckpoint();
            scrub.verifyLog(() -> Math.min(log.getFlushIndex(), log.getLastCommittedIndex()), alone ? self : null);
            if (complete.get() && counts.getAsBoolean()) {
                before.ifPresent(integrity::clear);
            }
        } catch (DamagedFileException e) {
            if (counts.getAsBoolean()) {
                integrity.report(e);
            }
        } catch (IOException e) {
            if (e instanceof InterruptedIOException || counts.getAsBoolean()) {
                throw e;
            }
        }
        return open.getAsBoolean() || failure().isPresent();
    }

    /** Reads the copies in other directories. A damaged one does not count as complete afterwards. Returns false if one hangs on reads. */
    public boolean scrubCopies(ScrubPace pace) throws InterruptedException {
        return copies.scrub(machine.integrity().check(), self, pace);
    }

    /** For how long the log's disk has not answered; 0 once the group has stopped. */
    int stalledSeconds() {
        return failure().isPresent() ? 0 : logWatch.stalledSeconds();
    }

    boolean copiesAnswer() {
        return copies.answer();
    }

    public CommittedLog log() {
        return committed;
    }

    /** The last entry applied here. */
    public long appliedIndex() {
        return machine.getLastAppliedTermIndex().getIndex();
    }

    /** The version of the cluster that the group has reached, as of the last entry applied here; 0 while it isn't open. */
    public int version() {
        return machine.version();
    }

    /** The group's time as of the last entry applied here, milliseconds since 1970; it never goes back. */
    public long timeMillis() {
        return machine.timeMillis();
    }

    @Override
    public CompletableFuture<List<Outcome>> propose(ByteBuffer batch) {
        Proposal proposal = new Proposal(batch);
        try {
            requests.submitClientRequestAsync(request(proposal, RaftClientRequest.writeRequestType()))
                    .whenComplete((reply, failure) -> ended(proposal, reply, failure));
        } catch (IOException | RuntimeException e) {
            proposal.unavailable(unavailable("takes no proposals on this server", e));
        }
        return proposal.outcomes();
    }

    /** The only member of a group has no peer to compare with. */
    @Override
    public Failures failures() {
        return alone ? Failures.UNKNOWN : machine.failures();
    }

    @Override
    public ChangesHash changes() {
        return alone ? ChangesHash.NONE : machine.changes();
    }

    /** Either the proposal was applied and already has its outcomes, or its fate is unknown here. */
    private void ended(Proposal proposal, RaftClientReply reply, Throwable failure) {
        if (proposal.outcomes().isDone()) {
            return;
        }
        Throwable why = failure != null ? unwrap(failure) : reply.getException();
        proposal.unavailable(
                why != null
                        ? unavailable("did not take the proposal", why)
                        : machine.state().notOpen());
    }

    /**
     * The outcome stays unknown: a leader that steps down throws the same exception for proposals in flight as for
     * those that it never accepted.
     */
    private MetadataUnavailableException unavailable(String what, Throwable why) {
        return switch (why) {
            case NotLeaderException other ->
                notLeader(
                        other.getSuggestedLeader() == null
                                ? leader().orElse(null)
                                : Peer.nodeOf(other.getSuggestedLeader().getId()));
            case LeaderNotReadyException notReady ->
                MetadataUnavailableException.notLeader(
                        "group " + group.value() + " is being taken over by this server", Peer.nodeOf(self));
            case ResourceUnavailableException full ->
                MetadataUnavailableException.overloaded(
                        "group " + group.value() + " " + what + ": " + full.getMessage());
            default -> new MetadataUnavailableException("group " + group.value() + " " + what, why);
        };
    }

    private static Throwable unwrap(Throwable e) {
        return e instanceof CompletionException && e.getCause() != null ? e.getCause() : e;
    }

    /**
     * Completes when {@link #answer} will answer from a state that holds every command acknowledged before this call; fails with
     * {@link MetadataUnavailableException}. A group of one answers at once.
     */
    public CompletableFuture<Void> readable() {
        if (alone) {
            return leads() ? CompletableFuture.completedFuture(null) : CompletableFuture.failedFuture(notReady());
        }
        return barrier.pass();
    }

    private MetadataUnavailableException notReady() {
        return new MetadataUnavailableException(
                "group " + group.value() + " has no leader yet",
                machine.failure().orElse(null));
    }

    private CompletableFuture<Void> checkLeadership() {
        return leadership.begin().exceptionally(why -> {
            throw new CompletionException(unavailable("can't confirm its leader", unwrap(why)));
        });
    }

    /** Answers on the caller's thread from the locally applied state. Call it when {@link #readable} has completed. */
    public <R extends Reply> R answer(Query<R> query) throws RefusedException, MetadataUnavailableException {
        countRequest();
        return machine.state().answer(query);
    }

    /**
     * Answers without waiting for anything, from a state that holds every command acknowledged before this call; empty if it can't: it
     * doesn't lead, or would have to ask others or a disk.
     */
    public <R extends Reply> Optional<R> answerFromMemory(Query<R> query) throws RefusedException {
        if (!leads()) {
            return Optional.empty();
        }
        CompletableFuture<Void> readable = readable();
        return readable.isDone() && !readable.isCompletedExceptionally() ? fromMemory(query) : Optional.empty();
    }

    /** The same as {@link #answer}, without waiting for a disk; empty if that is not possible. */
    public <R extends Reply> Optional<R> fromMemory(Query<R> query) throws RefusedException {
        Optional<R> reply = machine.state().answerFromMemory(query);
        if (reply.isPresent()) {
            countRequest();
        }
        return reply;
    }

    private RaftClientRequest request(Message message, RaftClientRequest.Type type) {
        return RaftClientRequest.newBuilder()
                .setClientId(client)
                .setServerId(self)
                .setGroupId(raftGroup)
                .setCallId(CallId.getAndIncrement())
                .setMessage(message)
                .setType(type)
                .build();
    }

    /**
     * Rewrites the state's files without deleted content. A new member or copy begins with the newest checkpoint, and gets no entry before it.
     *
     * @return the purge, which is complete after a further entry and a checkpoint
     */
    public Purge purgeDeleted() throws IOException {
        BooleanSupplier open = machine.state().staysOpen();
        machine.state().useOrThrow(ReplicatedState::purgeDeleted);
        long index = machine.state().figure(state -> state.applied().index());
        return new Purge(open, () -> machine.checkpointer().newestIndex() > index && copies.haveCheckpointAfter(index));
    }

    /**
     * The result of {@link #purgeDeleted}.
     *
     * @param isValid holds until the state is closed, or replaced by a received checkpoint
     * @param isComplete holds once the newest checkpoint has only the new files, also in the copies that could take this directory's place
     */
    public record Purge(BooleanSupplier isValid, BooleanSupplier isComplete) {}

    /** See {@link LogCompaction#run}. */
    void checkpoint() throws IOException {
        compaction.run();
    }

    /**
     * Makes a copy of the state in a new directory, with at least the commands acknowledged before the call. The group
     * goes on meanwhile.
     */
    public void copyState(String newDirectory) throws IOException {
        machine.checkpointer().copyState(newDirectory);
    }

    /** The group's status as this member sees it. */
    public MemberStatus status() {
        RaftConfiguration configuration = division.getRaftConf();
        List<Peer> members =
                configuration.getCurrentPeers().stream().map(Peer::of).toList();
        return new MemberStatus(
                group,
                leads(),
                leader(),
                members,
                appliedIndex(),
                configuration.getPreviousPeers().isEmpty() && changes.get() == 0,
                followers.lagging(members, appliedIndex()),
                damage().isPresent(),
                machine.state().figure(ReplicatedState::bytes),
                received.sum());
    }

    /** Whether it is a forked group that has applied no command. */
    public boolean isUnusedFork() {
        return group.isForked()
                && machine.state().figure(state -> state.applied().index()) == ForkCopies.START.index();
    }

    /** Counts a command or a query towards the group's load. */
    public void countRequest() {
        received.increment();
    }

    /** Whether this server has not joined the group yet, or has left it. */
    public boolean isOutsider() {
        return division.getRaftConf().getCurrentPeers().isEmpty() ? failure().isEmpty() : !isListed();
    }

    /** Whether the newest configuration that this member has names it. */
    boolean isListed() {
        return division.getRaftConf().getCurrentPeers().stream()
                .anyMatch(peer -> peer.getId().equals(self));
    }

    /** This member's figures, for metrics. */
    public RaftFigures figures() {
        RaftLog log = division.getRaftLog();
        long last = logWatch.lastEntry();
        return new RaftFigures(
                division.getRaftConf().getCurrentPeers().size(),
                division.getInfo().getCurrentTerm(),
                last,
                log.getLastCommittedIndex(),
                followers.greatestLag(last),
                Math.max(0, last + 1 - Math.max(0, log.getStartIndex())),
                Math.max(0, appliedIndex() - machine.checkpointer().newestIndex()),
                machine.checkpointer().sinceNewest().toMillis() / 1000.0,
                logWatch.stalledSeconds(),
                machine.differs());
    }

    /**
     * Looks once a second whether the log's disk hangs. A leader then hands the group over: it commits nothing that it has not synced itself,
     * while its heartbeats keep the others from electing another one.
     */
    void watchLog() {
        if (failure().isPresent() || !division.getInfo().getLifeCycleState().isRunning()) {
            return;
        }
        logWatch.tick();
        int stalled = logWatch.stalledSeconds();
        if (stalled == ConsensusLimits.HUNG_LOG_SECONDS) {
            LOG.error("group {}: the disk of its log has not answered for {} seconds", group.value(), stalled);
        }
        if (!alone && stalled >= ConsensusLimits.STALLED_LEADER_SECONDS && leads()) {
            handOver(LogWatch.TICK).exceptionally(why -> {
                LOG.debug("the leadership of group {} was not handed over", group.value(), why);
                return null;
            });
        }
    }

    /** For a group that has stopped, possibly just now, this is the last applied entry. */
    private long lastEntry(RaftLog log) {
        try {
            return log.getNextIndex() - 1;
        } catch (IllegalStateException closed) {
            return appliedIndex();
        }
    }

    /**
     * Gives the group other members; this server must lead it. Completes when the new ones have caught up and the change is
     * committed; a change that fails leaves the members as they were, or as they were to be.
     */
    public CompletableFuture<Void> setMembers(List<Peer> members) {
        List<RaftPeer> before = List.copyOf(division.getRaftConf().getCurrentPeers());
        SetConfigurationRequest.Arguments arguments = SetConfigurationRequest.Arguments.newBuilder()
                .setServersInNewConf(members.stream().map(Peer::toRaftPeer).toList())
                .setServersInCurrentConf(before)
                .setMode(SetConfigurationRequest.Mode.COMPARE_AND_SET)
                .build();
        changes.incrementAndGet();
        try {
            return settled(server.setConfigurationAsync(
                            new SetConfigurationRequest(client, self, raftGroup, CallId.getAndIncrement(), arguments)))
                    .whenComplete((done, failure) -> changes.decrementAndGet());
        } catch (IOException | RuntimeException e) {
            changes.decrementAndGet();
            return CompletableFuture.failedFuture(unavailable("can't change its members", e));
        }
    }

    /** Hands the leadership to another member; this server must lead. */
    public CompletableFuture<Void> transfer(NodeId to, Duration atMost) {
        try {
            return settled(server.transferLeadershipAsync(new TransferLeadershipRequest(
                    client, self, raftGroup, CallId.getAndIncrement(), Peer.idOf(to), atMost.toMillis())));
        } catch (IOException e) {
            return CompletableFuture.failedFuture(unavailable("can't change its leader", e));
        }
    }

    /** Hands the leadership to the member that is closest behind; completes at once if this server doesn't lead or is alone. */
    CompletableFuture<Void> handOver(Duration atMost) {
        return followers
                .closestBehind()
                .map(next -> transfer(next, atMost))
                .orElse(CompletableFuture.completedFuture(null));
    }

    private CompletableFuture<Void> settled(CompletableFuture<RaftClientReply> reply) {
        return reply.handle((answer, failure) -> {
            Throwable why = failure != null ? unwrap(failure) : answer.getException();
            if (why != null) {
                throw new CompletionException(unavailable("didn't change", why));
            }
            return null;
        });
    }

    /** Whether the group's state is in this machine: each opening makes another. */
    boolean isOf(GroupStateMachine other) {
        return machine == other;
    }

    /** Ends the group on this server, the others go on. */
    void stop() throws InterruptedException {
        long deadline = System.nanoTime() + ConsensusLimits.CLOSING_ITSELF.toNanos();
        while (machine.closesItself()
                && !division.getInfo().getLifeCycleState().isClosingOrClosed()
                && System.nanoTime() < deadline) {
            Thread.sleep(ConsensusLimits.CLOSING_CHECKS);
        }
        division.close();
        awaitVote();
    }

    /** Ratis closes a member without waiting for an election that is storing its vote, which it does under the member's monitor. */
    void awaitVote() {
        synchronized (division) {
            LOG.debug("group {} is closed", group.value());
        }
    }
}
