package io.coffer.metaserver.consensus.ratis;

import java.io.IOException;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.grpc.server.GrpcLogAppender;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.InstallSnapshotRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.leader.FollowerInfo;
import org.apache.ratis.server.leader.LeaderState;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.util.LifeCycle;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A leader's side of one other member: sends it the log, and a checkpoint first where the log doesn't reach back far enough.
 *
 * <p>Beyond Ratis' behaviour, the checkpoint and the log after it are kept until the member has them ({@link
 * Retention}), and the member is sent only the files that it lacks ({@link CheckpointOffers}), so that an interrupted
 * transfer resumes. Meanwhile it gets heartbeats only. And a member that has lost entries which it had confirmed is
 * sent them again.
 *
 * <p>While the member accepts everything, {@link SteadyAppends} sends the log in Ratis' place.
 *
 * <p>Ratis has a thread for each appender, which asks here for the next checkpoint or request and for the time to wait. Any thread may call the rest.
 */
final class MemberAppender extends GrpcLogAppender implements Retention.Member {
    private static final Logger LOG = LoggerFactory.getLogger(MemberAppender.class);

    private final LeaderMachine machine;
    private final CheckpointOffers offers;
    private final RaftLinks links;
    private final LostEntries lost = new LostEntries();
    private final AtomicLong callIds = new AtomicLong();

    /** Set until the member has worked through its requests. Ratis sends no entries meanwhile. */
    private volatile @Nullable SteadyAppends steady;

    /** Only an answer after this time allows the steady path. */
    private volatile Timestamp unsteadyUntil = Timestamp.currentTime();

    /** The time since which the member has been sent the whole log, has not confirmed it, and owes no answer. Used by the appender's thread. */
    private @Nullable Timestamp unconfirmedSince;

    /** The checkpoint that the member is being sent. */
    private volatile @Nullable SnapshotInfo sent;

    private @Nullable CompletableFuture<CheckpointOffers.Accepted> offer;
    private String transfer = "";

    /** Whether the member can be sent nothing but heartbeats now. */
    private boolean waits;

    /** When the next checkpoint may be offered. */
    private long nextOfferNanos = System.nanoTime();

    MemberAppender(
            RaftServer.Division division,
            LeaderState leader,
            FollowerInfo member,
            CheckpointOffers offers,
            RaftLinks links) {
        super(division, leader, member);
        this.machine = (LeaderMachine) division.getStateMachine();
        this.offers = offers;
        this.links = links;
    }

    @Override
    public void start() {
        machine.retention().add(this);
        super.start();
    }

    @Override
    public CompletableFuture<LifeCycle.State> stopAsync() {
        machine.retention().remove(this);
        endSteady("the appender stops");
        return super.stopAsync();
    }

    /** Returns the steady path unless it has ended. */
    private @Nullable SteadyAppends active() {
        SteadyAppends current = steady;
        return current == null || current.hasEnded() ? null : current;
    }

    private boolean isSteady() {
        return active() != null;
    }

    private void endSteady(String why) {
        unsteadyUntil = Timestamp.currentTime().addTimeMs(RatisLimits.UNSTEADY.toMillis());
        SteadyAppends current = steady;
        if (current != null) {
            current.end(why);
        }
    }

    /** Ratis asks this first in each round of the appender's thread, so the path changes here. */
    @Override
    public boolean shouldSendAppendEntries() {
        SteadyAppends current = steady;
        if (current == null) {
            repeatUnconfirmed();
            beginSteady();
        } else {
            boolean drained = current.drain();
            current.send();
            if (drained) {
                endSteady("it is drained");
                steady = null;
                // Entries whose answers were lost are sent again, because a heartbeat confirms none.
                getFollower().computeNextIndex(next -> Math.min(next, has() + 1));
                triggerHeartbeat();
            }
        }
        return !isSteady() && super.shouldSendAppendEntries();
    }

    /**
     * Sends the last entry again if its answer was lost with a connection. Ratis would send only heartbeats until the next entry, and those confirm
     * nothing. The group may propose no further entry before this one is committed, and would then stall for ever.
     */
    private void repeatUnconfirmed() {
        FollowerInfo member = getFollower();
        long last = member.getNextIndex() - 1;
        Timestamp since = unconfirmedSince;
        if (sent != null
                || hasPendingDataRequests()
                || has() >= last
                || last != getRaftLog().getNextIndex() - 1) {
            unconfirmedSince = null;
        } else if (since == null) {
            unconfirmedSince = Timestamp.currentTime();
        } else if (member.getLastRpcResponseTime().compareTo(since) > 0
                && getRaftLog().getTermIndex(last) != null
                && (last == RaftLog.LEAST_VALID_LOG_INDEX || getPrevious(last) != null)) {
            unconfirmedSince = null;
            member.computeNextIndex(next -> has() >= last ? next : Math.min(next, last));
        }
    }

    /** Begins the steady path if the member has confirmed all that it was sent. */
    private void beginSteady() {
        FollowerInfo member = getFollower();
        long next = member.getNextIndex();
        if (sent != null
                || hasPendingDataRequests()
                || has() + 1 != next
                || member.getLastRpcResponseTime().compareTo(unsteadyUntil) <= 0
                || getLeaderState().isFollowerBootstrapping(member)) {
            return;
        }
        Optional<RaftLinks.Pair> open = links.to(member.getPeer().getAddress());
        TermIndex last = getPrevious(next);
        if (open.isPresent() && last != null) {
            SteadyAppends begun = new SteadyAppends(this, open.get(), last, callIds);
            steady = begun;
            resetHeartbeatTrigger();
            begun.start();
        }
    }

    @Override
    public void notifyLogAppender() {
        SteadyAppends active = active();
        if (active == null) {
            super.notifyLogAppender();
        } else {
            active.trySend();
        }
    }

    @Override
    public void triggerHeartbeat() {
        SteadyAppends active = active();
        if (active == null) {
            super.triggerHeartbeat();
        } else {
            active.requestHeartbeat();
        }
    }

    @Override
    public long getCallId() {
        return callIds.get();
    }

    @Override
    public boolean onFollowerTerm(long term) {
        endSteady("the member follows another leader");
        return super.onFollowerTerm(term);
    }

    /** The files to send now; null for none. */
    @Override
    public @Nullable SnapshotInfo shouldInstallSnapshot() {
        waits = steady != null;
        if (waits) {
            return null;
        }
        if (super.shouldInstallSnapshot() == null) {
            sent = null;
            offer = null;
            return null;
        }
        CompletableFuture<CheckpointOffers.Accepted> asked = offer;
        if (asked == null && System.nanoTime() - nextOfferNanos >= 0) {
            offer = ask(keepNewest());
        }
        if (asked == null || !asked.isDone()) {
            waits = true;
            return null;
        }
        offer = null;
        nextOfferNanos = System.nanoTime() + RatisLimits.OFFER_PAUSE.toNanos();
        try {
            CheckpointOffers.Accepted accepted = asked.join();
            transfer = accepted.transfer();
            return accepted.missing();
        } catch (CompletionException e) {
            LOG.warn("{} can't get a checkpoint now: {}", this, String.valueOf(e.getCause()));
            waits = true;
            return null;
        }
    }

    /** A newer checkpoint may be announced at any moment, and older ones deleted: what is the newest after it was noted here is kept. */
    private SnapshotInfo keepNewest() {
        SnapshotInfo newest;
        do {
            newest = machine.getLatestSnapshot();
            sent = newest;
        } while (!Objects.equals(newest, machine.getLatestSnapshot()));
        return newest;
    }

    private CompletableFuture<CheckpointOffers.Accepted> ask(SnapshotInfo checkpoint) {
        CompletableFuture<CheckpointOffers.Accepted> answer = new CompletableFuture<>();
        Thread.ofPlatform().daemon().name("offer-checkpoint").start(() -> {
            try {
                machine.verifyCheckpoint(checkpoint);
                answer.complete(offers.offer(
                        getServer().getMemberId().getGroupId(),
                        getFollower().getPeer(),
                        checkpoint,
                        machine::verifyFile,
                        this::isRunning));
            } catch (IOException | RuntimeException e) {
                answer.completeExceptionally(e);
            }
            notifyLogAppender();
        });
        return answer;
    }

    @Override
    public Iterable<InstallSnapshotRequestProto> newInstallSnapshotRequests(String requestId, SnapshotInfo files) {
        return super.newInstallSnapshotRequests(transfer, files);
    }

    @Override
    public @Nullable AppendEntriesRequestProto newAppendEntriesRequest(long callId, boolean heartbeat)
            throws RaftLogIOException {
        if (isSteady() || waits && getHeartbeatWaitTimeMs() > 0) {
            return null;
        }
        try {
            return super.newAppendEntriesRequest(callIds.getAndIncrement(), heartbeat || waits);
        } catch (RaftLogIOException e) {
            machine.logUnreadable(e);
            throw e;
        }
    }

    /**
     * Ratis goes back behind what a member has confirmed only when it has new entries to send. In a group that nobody writes to, a member that came
     * back with an old log would stay behind for ever, and count as complete. Called by the threads that receive answers.
     */
    @Override
    protected long getNextIndexForInconsistency(long requestFirstIndex, long replyNextIndex) {
        endSteady("the member has refused a request");
        if (requestFirstIndex != RaftLog.INVALID_LOG_INDEX && replyNextIndex > requestFirstIndex) {
            confirmCommitted(replyNextIndex - 1);
        }
        long confirmed = getFollower().getMatchIndex();
        if (!lost.areShownBy(confirmed, replyNextIndex, System.nanoTime())) {
            return super.getNextIndexForInconsistency(requestFirstIndex, replyNextIndex);
        }
        LOG.warn(
                "{}: the member lacks entries {} to {}, which it had confirmed: its directory may be an old"
                        + " copy. Sending them again",
                this,
                replyNextIndex,
                confirmed);
        // This is Ratis' only way to lower what a member is known to have.
        getFollower().setSnapshotIndex(0);
        return replyNextIndex;
    }

    /** A member refuses repeated entries that it has committed meanwhile. That must count as a confirmation, or they would be repeated for ever. */
    private void confirmCommitted(long index) {
        if (getFollower().updateMatchIndex(Math.min(index, getRaftLog().getLastCommittedIndex()))) {
            getLeaderState().onFollowerSuccessAppendEntries(getFollower());
        }
    }

    @Override
    public long getWaitTimeMs() {
        if (isSteady()) {
            return Long.MAX_VALUE;
        }
        return waits || steady != null ? Math.max(1, getHeartbeatWaitTimeMs()) : super.getWaitTimeMs();
    }

    @Override
    public long receives() {
        SnapshotInfo sending = sent;
        return sending == null ? RaftLog.INVALID_LOG_INDEX : sending.getIndex();
    }

    @Override
    public long has() {
        return getFollower().getMatchIndex();
    }

    @Override
    public Duration silence() {
        return Duration.ofNanos(
                getFollower().getLastRpcResponseTime().elapsedTime().toLong(TimeUnit.NANOSECONDS));
    }
}
