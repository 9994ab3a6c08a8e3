package io.coffer.dataserver.repair;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.MemberProgress;
import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterQuery.GetMemberMarks;
import io.coffer.common.metadata.cluster.MarksReply;
import io.coffer.common.metadata.cluster.VolumeCommand.MemberCaughtUp;
import io.coffer.common.repair.Completeness;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * A worker that catches up this node's members that are behind, one at a time. It runs a {@link Comparison}, lets {@link Completeness} judge
 * the findings, and submits {@link MemberCaughtUp}. An attempt that fails is retried later.
 *
 * <p>Several workers run in parallel. One thread calls {@link #step}; any thread may call {@link #progress}.
 */
final class CatchUp implements RepairStep {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

    private static final Duration RETRY = Duration.ofSeconds(5);

    /** The poll interval while no member can be taken, and the time allowed for the map to show that a member has caught up. */
    private static final Duration IDLE = Duration.ofSeconds(1);

    private final RepairContext context;
    private final BehindMembers members;
    private final LossReports losses;
    private final RepairTally tally;

    private BehindMembers.@Nullable Slot slot;
    private @Nullable Comparison comparison;
    private long counted;
    private volatile @Nullable MemberProgress progress;

    CatchUp(RepairContext context, BehindMembers members, LossReports losses, RepairTally tally) {
        this.context = context;
        this.members = members;
        this.losses = losses;
        this.tally = tally;
    }

    /** Returns the progress of the running comparison, or null if there is none. */
    @Nullable
    MemberProgress progress() {
        return progress;
    }

    @Override
    public boolean hasWork() {
        return comparison != null
                || !context.maps().get().volumesBehindOn(context.node()).isEmpty();
    }

    @Override
    public Duration step() throws InterruptedException {
        try {
            Comparison current = comparison == null ? begin() : comparison;
            return current == null ? IDLE : advance(current);
        } catch (ChunkException | MetadataUnavailableException e) {
            boolean hasBegun = slot != null;
            postpone(e.getMessage());
            return hasBegun ? Duration.ZERO : RETRY;
        } catch (RefusedException e) {
            // If the volume has changed, the next attempt starts from its new state.
            boolean changed = e.refusal() == Refusal.STALE_EPOCH || e.refusal() == Refusal.NO_SUCH_VOLUME;
            if (!changed) {
                LOG.warn("a catch-up was refused: {}", e.getMessage());
            }
            // Every write refuses the result of an asynchronous member, which would then be compared without a pause.
            end(!changed ? RETRY : isAsync() ? IDLE : Duration.ZERO);
            return changed ? Duration.ZERO : IDLE;
        }
    }

    private boolean isAsync() {
        return comparison != null
                && slot != null
                && comparison.volume().scheme().isAsync(slot.index());
    }

    private @Nullable Comparison begin() throws MetadataUnavailableException, RefusedException, InterruptedException {
        losses.report();
        ClusterMap map = context.maps().get();
        Optional<BehindMembers.Slot> next = members.take(map);
        if (next.isEmpty()) {
            return null;
        }
        BehindMembers.Slot taken = next.get();
        slot = taken;
        // One query reads the marks and the members. A write that is missed later adds a mark, which refuses the
        // result.
        MarksReply start = context.group().ask(new GetMemberMarks(taken.volume(), taken.index()));
        Member mine = start.volume().members().get(taken.index());
        if (mine.isCurrent() || !mine.node().equals(context.node())) {
            postpone("the map isn't up to date");
            return null;
        }
        UnreadableExtents unreadable = members.unreadable(taken);
        unreadable.beginAttempt();
        Comparison begun = new Comparison(context, map, start, taken.index(), unreadable);
        comparison = begun;
        counted = 0;
        return begun;
    }

    private Duration advance(Comparison current)
            throws ChunkException, MetadataUnavailableException, RefusedException, InterruptedException {
        Duration early = losses.untilCommitsExpire();
        if (early.isPositive()) {
            return early;
        }
        ClusterMap map = context.maps().get();
        boolean move = RepairBudget.onlyMoves(map, current.volume());
        if (move && members.isWorkerWanted(map)) {
            end(IDLE);
            return Duration.ZERO;
        }
        RepairBudget budget = context.budget();
        RepairBudget.Grant grant = move ? budget.grantMove(map, current.volume()) : budget.grant(map, current.volume());
        if (grant.bytes() <= 0) {
            return budget.pause(grant);
        }
        long begun = step(current, grant);
        MemberProgress now = current.progress();
        tally.copiedBytes.add(now.copiedBytes() - counted);
        counted = now.copiedBytes();
        if (begun >= 0) {
            budget.use(grant, begun);
            progress = now;
            return Duration.ZERO;
        }
        Completeness.Findings findings = current.findings();
        if (!Completeness.isProven(current.volume(), now.index(), findings)) {
            postpone(current.obstacle());
            return Duration.ZERO;
        }
        if (Completeness.reliesOnAbandonedDisks(current.volume(), now.index(), findings)) {
            LOG.warn(
                    "member {} of volume {} has caught up with the remaining disks. Objects that were only on"
                            + " disks declared lost are gone: run 'coffer admin verify' to list them",
                    now.index(),
                    now.volume().value());
        }
        submitCaughtUp(current, now);
        return Duration.ZERO;
    }

    private long step(Comparison current, RepairBudget.Grant grant) throws ChunkException {
        long start = context.ticker().nanos();
        long begun = current.step(grant.bytes());
        if (grant.isTimed() && (begun > 0 || current.hasLongListing())) {
            current.awaitCopies();
            context.budget().useTime(context.ticker().nanos() - start);
        }
        return begun;
    }

    private void submitCaughtUp(Comparison done, MemberProgress now)
            throws ChunkException, MetadataUnavailableException, RefusedException, InterruptedException {
        Volume volume = done.volume();
        long sequence = done.sequence();
        losses.report(); // a loss during the comparison is a mark, which refuses the command
        context.group()
                .submit(new MemberCaughtUp(
                        volume.id(), now.index(), volume.epoch(), done.marks(), sequence, done.sourceSetbacks()));
        // After a restart every member is compared, and nearly all of them lack nothing.
        LOG.atLevel(now.copiedBytes() > 0 && !volume.isOnTrack(now.index()) ? Level.INFO : Level.DEBUG)
                .log(
                        "member {} of volume {} is up to date; {} bytes were copied",
                        now.index(),
                        volume.id().value(),
                        now.copiedBytes());
        members.forget(new BehindMembers.Slot(volume.id(), now.index()));
        tally.finished.increment();
        end(IDLE);
    }

    private void postpone(@Nullable String why) {
        BehindMembers.Slot failed = slot;
        if (failed != null) {
            tally.postponed.increment();
            if (members.isNewObstacle(failed, String.valueOf(why))) {
                LOG.info(
                        "member {} of volume {} cannot catch up yet: {}",
                        failed.index(),
                        failed.volume().value(),
                        why);
            }
        }
        end(RETRY);
    }

    private void end(Duration pause) {
        if (comparison != null) {
            comparison.abandon();
        }
        if (slot != null) {
            members.release(slot, pause);
        }
        slot = null;
        comparison = null;
        progress = null;
    }
}
