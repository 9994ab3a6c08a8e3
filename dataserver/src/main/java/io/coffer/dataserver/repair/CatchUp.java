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
import java.time.Duration;
import java.util.Optional;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Brings members of this node that are behind up to what the others have, one after the other. Several of these work side by side. What one
 * can't finish now is tried again. Steps are for one thread; {@link #progress} for any.
 */
final class CatchUp implements RepairStep {
    private static final Logger LOG = LoggerFactory.getLogger(CatchUp.class);

    private static final Duration RETRY = Duration.ofSeconds(5);

    /** Between looks when nothing is behind, and until the map knows that a member has everything. */
    private static final Duration IDLE = Duration.ofSeconds(1);

    private final RepairParts parts;
    private final BehindMembers members;
    private final LossReports losses;
    private final RepairTally tally;

    private BehindMembers.@Nullable Slot slot;
    private @Nullable Comparison comparison;
    private long counted;
    private volatile @Nullable MemberProgress progress;

    CatchUp(RepairParts parts, BehindMembers members, LossReports losses, RepairTally tally) {
        this.parts = parts;
        this.members = members;
        this.losses = losses;
        this.tally = tally;
    }

    /** What is being brought up now, or null. */
    @Nullable
    MemberProgress progress() {
        return progress;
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
            // The volume has changed: what it is now decides what to do.
            boolean changed = e.refusal() == Refusal.STALE_EPOCH || e.refusal() == Refusal.NO_SUCH_VOLUME;
            if (!changed) {
                LOG.warn("catching up was refused: {}", e.getMessage());
            }
            end(changed ? Duration.ZERO : RETRY);
            return changed ? Duration.ZERO : IDLE;
        }
    }

    private @Nullable Comparison begin() throws MetadataUnavailableException, RefusedException, InterruptedException {
        losses.report();
        ClusterMap map = parts.maps().get();
        Optional<BehindMembers.Slot> next = members.take(map);
        if (next.isEmpty()) {
            return null;
        }
        BehindMembers.Slot taken = next.get();
        slot = taken;
        // The marks and the members at one moment: what is missed from here on refuses the end of this comparison.
        MarksReply start = parts.group().ask(new GetMemberMarks(taken.volume(), taken.index()));
        Member mine = start.volume().members().get(taken.index());
        if (mine.isCurrent() || !mine.node().equals(parts.node())) {
            postpone("the map isn't up to date");
            return null;
        }
        UnreadableExtents unreadable = members.unreadable(taken);
        unreadable.beginAttempt();
        Comparison begun = new Comparison(parts, map, start, taken.index(), unreadable);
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
        RepairBudget.Grant grant = parts.budget().grant(parts.maps().get(), current.volume());
        if (grant.bytes() <= 0) {
            return parts.budget().pause();
        }
        long begun = current.step(grant.bytes());
        MemberProgress now = current.progress();
        tally.copied(now.copiedBytes() - counted);
        counted = now.copiedBytes();
        if (begun >= 0) {
            parts.budget().use(grant, begun);
            progress = now;
            return Duration.ZERO;
        }
        if (current.isProven() != current.isKnown()) {
            tally.disagreed();
            LOG.error(
                    "whether member {} of volume {} has everything is judged in two ways: {} counts",
                    now.index(),
                    now.volume().value(),
                    current.isKnown());
        }
        if (!current.isKnown()) {
            postpone(current.shortage());
            return Duration.ZERO;
        }
        if (!current.knowsSetbacks() && hasLostASource(current.volume(), now.index())) {
            postpone("a member that counted as complete has lost chunks meanwhile");
            return Duration.ZERO;
        }
        tell(current, now);
        return Duration.ZERO;
    }

    /**
     * A member that was current when a comparison began may have come back as an old image of its disk before it was listed. Until the cluster's
     * version counts setbacks, this finds at least those that are still behind.
     */
    private boolean hasLostASource(Volume compared, int index)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        Volume now = parts.group().ask(new GetMemberMarks(compared.id(), index)).volume();
        return now.epoch() == compared.epoch()
                && IntStream.range(0, now.members().size())
                        .anyMatch(other -> compared.members().get(other).isCurrent()
                                && now.members().get(other).isBehindFromTheStart());
    }

    private void tell(Comparison done, MemberProgress now)
            throws ChunkException, MetadataUnavailableException, RefusedException, InterruptedException {
        Volume volume = done.volume();
        long sequence = done.sequence();
        losses.report(); // a loss during the comparison is a mark, which refuses the command
        parts.group()
                .tell(new MemberCaughtUp(
                        volume.id(), now.index(), volume.epoch(), done.marks(), sequence, done.sourceSetbacks()));
        // After each start all members are compared, and nearly all of them lack nothing.
        LOG.atLevel(now.copiedBytes() > 0 ? Level.INFO : Level.DEBUG)
                .log(
                        "member {} of volume {} has everything, {} bytes of it copied now",
                        now.index(),
                        volume.id().value(),
                        now.copiedBytes());
        members.forgetObstacle(new BehindMembers.Slot(volume.id(), now.index()));
        tally.finished();
        end(IDLE);
    }

    private void postpone(@Nullable String why) {
        BehindMembers.Slot failed = slot;
        if (failed != null) {
            tally.postponed();
            if (members.isNews(failed, String.valueOf(why))) {
                LOG.info(
                        "member {} of volume {} stays behind for now: {}",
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
            members.giveBack(slot, pause);
        }
        slot = null;
        comparison = null;
        progress = null;
    }
}
