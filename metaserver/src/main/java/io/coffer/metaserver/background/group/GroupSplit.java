package io.coffer.metaserver.background.group;

import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.split.Cut;
import io.coffer.common.metadata.split.Fork;
import io.coffer.common.metadata.split.ForkHistory;
import io.coffer.common.metadata.split.GetSplitStatus;
import io.coffer.common.metadata.split.LayoutCommand;
import io.coffer.common.metadata.split.OutgrownGroups;
import io.coffer.common.metadata.split.PartitionsPage;
import io.coffer.common.metadata.split.SplitCommand;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.split.SplitState;
import io.coffer.common.metadata.split.SplitStatus;
import io.coffer.common.time.Ticker;
import io.coffer.metaserver.background.reclaim.ReclaimLimits;
import io.coffer.metaserver.background.reclaim.SharedExtents;
import io.coffer.metaserver.background.step.Calls;
import io.coffer.metaserver.consensus.GroupSpec;
import io.coffer.metaserver.consensus.MemberStatus;
import io.coffer.metaserver.state.StateLimits;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Splits one bucket group on its leader: counts a cut, pauses the group, opens the child on its members, has the system group decide, and drops the
 * other side's keys. Every step follows from the group's rows, so the next leader continues or undoes it. Used by one thread.
 */
public final class GroupSplit {
    private static final Logger LOG = LoggerFactory.getLogger(GroupSplit.class);

    /** A split is undone if it is not finished after this time. */
    static final Duration PATIENCE = Duration.ofSeconds(5);

    /** The wait after a split that was undone or found nothing to divide. */
    static final Duration AFTER_FAILURE = Duration.ofSeconds(30);

    /** That wait doubles so many times while splits keep being undone, because each attempt pauses the group. */
    static final int MAX_DOUBLINGS = 4;

    /** A group without commands is looked at this rarely, in case that reads have made it busy. */
    private static final Duration REST = Duration.ofSeconds(30);

    private static final Duration BETWEEN_ATTEMPTS = Duration.ofMillis(50);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(2);
    private static final Duration LOOK_PAUSE_PER_PARTITION = Duration.ofMillis(3);
    private static final int COUNTED_PER_STEP = 1000;
    private static final int DROPPED_PER_STEP = 250;

    private final Dependencies dependencies;
    private final Calls calls;
    private final GroupId group;
    private long lookNanos;
    private long forkNanos;
    private int undoneInARow;

    /** The applied index at which the last look found nothing to do; negative for none. */
    private long restsAt = -1;

    private OptionalLong busySinceNanos = OptionalLong.empty();

    /** The group's entry among the {@link OutgrownGroups}, and whether the system group is known to have it. */
    private Optional<OutgrownGroups.Entry> noted = Optional.empty();

    private boolean isNoteStored;

    /** The child of the pause that this leader has seen last, and the time at which it first did. */
    private @Nullable GroupId pausedFor;

    private long pausedNanos;

    /**
     * @param here this server
     * @param threads open the members of a child side by side
     */
    public record Dependencies(
            Calls calls,
            GroupHost here,
            GroupHost.All hosts,
            Executor threads,
            Ticker ticker,
            SplitLimits limits,
            SplitCounts counts) {}

    GroupSplit(Dependencies dependencies, GroupId group) {
        this.dependencies = dependencies;
        this.calls = dependencies.calls();
        this.group = group;
        lookNanos = now();
        forkNanos = lookNanos;
    }

    /** Whether a step is needless, because the group has had no command since it was found in order. */
    boolean rests(long applied) {
        return restsAt >= 0 && applied == restsAt && now() - lookNanos < REST.toNanos();
    }

    /**
     * Returns whether more work follows at once.
     *
     * @param applied the group's applied index before the step
     */
    boolean step(long applied) throws MetadataUnavailableException, RefusedException, InterruptedException {
        restsAt = -1;
        SplitState state = calls.ask(group, new SplitQuery.GetSplitState());
        if (state.fork() != null) {
            settle(state.fork());
            return true;
        }
        Cut cut = state.cut();
        if (cut != null && !cut.isCounted()) {
            if (calls.submit(group, new SplitCommand.CountCut(COUNTED_PER_STEP)).cut() == null) {
                lookNanos = now() + AFTER_FAILURE.toNanos();
            }
            return true;
        }
        if (cut != null && now() - forkNanos >= 0) {
            forkAt(cut);
        }
        if (state.leftovers()) {
            drop();
            return true;
        }
        return cut == null && now() - lookNanos >= 0 && look(state.history(), applied);
    }

    private boolean look(ForkHistory history, long applied)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        List<PartitionsPage.Load> partitions = new ArrayList<>();
        long start = 0;
        do {
            PartitionsPage page = calls.ask(group, new SplitQuery.ListPartitions(start));
            partitions.addAll(page.partitions());
            start = page.next();
        } while (start != 0);
        lookNanos = now()
                + BETWEEN_LOOKS
                        .plus(LOOK_PAUSE_PER_PARTITION.multipliedBy(partitions.size()))
                        .toNanos();
        SplitPlan plan = new SplitPlan(dependencies.limits(), partitions);
        busySinceNanos = plan.isBusy() ? OptionalLong.of(busySinceNanos.orElse(now())) : OptionalLong.empty();
        Optional<SplitPlan.Choice> choice = plan.isLarge(status().bytes(), history) ? plan.bySize() : Optional.empty();
        OutgrownGroups.Limit limit = choice.isPresent() ? OutgrownGroups.Limit.SIZE : OutgrownGroups.Limit.LOAD;
        boolean newlyBusy = busySinceNanos.isPresent()
                && now() - busySinceNanos.getAsLong()
                        < dependencies.limits().busyFor().toNanos();
        if (choice.isEmpty() && plan.isBusy() && !newlyBusy && plan.hasRoomForLoad(calls.map())) {
            choice = plan.byLoad();
        }
        Optional<OutgrownGroups.Entry> outgrown = Optional.empty();
        boolean inOrder = choice.isEmpty();
        if (choice.orElse(null) instanceof SplitPlan.Halve(PartitionsPage.Load load)
                && !mayCut(load.bucket(), load.needsConsent())) {
            choice = plan.apart(load.bucket());
            if (choice.isEmpty()) {
                outgrown = Optional.of(new OutgrownGroups.Entry(group, load.bucket(), limit));
            }
        }
        // A new leader measures the load from the start, and leaves the entry of its predecessor until then.
        if (!(inOrder && newlyBusy)) {
            note(outgrown);
        }
        restsAt = inOrder && !plan.isBusy() ? applied : -1;
        if (choice.orElse(null) instanceof SplitPlan.Halve(PartitionsPage.Load load)) {
            calls.submit(
                    group,
                    new SplitCommand.BeginCut(
                            new PartitionRef(
                                    load.bucket(),
                                    load.partition().id(),
                                    load.partition().epoch()),
                            ""));
            return true;
        }
        return choice.orElse(null) instanceof SplitPlan.Move(List<BucketId> buckets)
                && now() - forkNanos >= 0
                && fork(ids -> ids.moving(buckets));
    }

    /** Tells the gateways, which raise the alarm. */
    private void note(Optional<OutgrownGroups.Entry> outgrown)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!outgrown.equals(noted)) {
            noted = outgrown;
            isNoteStored = false;
            outgrown.ifPresent(entry -> LOG.warn(
                    "metadata group {} is above its limit, but the bucket with the id {} is kept whole or may rely on renames; see docs/operate/splits.md",
                    group.value(),
                    entry.bucket().value()));
        }
        if (!isNoteStored) {
            OutgrownGroups.in(calls.systemGroup()).update(all -> all.with(group, outgrown));
            isNoteStored = true;
        }
    }

    /** The rules decide this again when the split finishes. Asking first spares the group a pause. */
    private boolean mayCut(BucketId bucket, boolean needsConsent)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        return calls.ask(GroupId.SYSTEM, new BucketQuery.GetBucketById(bucket))
                .bucket()
                .mayBeCut(needsConsent);
    }

    private void forkAt(Cut cut) throws MetadataUnavailableException, RefusedException, InterruptedException {
        boolean needsConsent = cut.automatic()
                && calls
                        .ask(
                                group,
                                new SplitQuery.ListPartitions(cut.partition().value()))
                        .partitions()
                        .stream()
                        .anyMatch(load -> load.partition().id().equals(cut.partition()) && load.needsConsent());
        if (mayCut(cut.bucket(), needsConsent)) {
            fork(ids -> ids.cutting(cut.bucket(), cut.key()));
        } else {
            calls.submit(group, new SplitCommand.CancelCut());
        }
    }

    /** A member that is away would need a whole copy of the child later, but the group must not outgrow its disks meanwhile. */
    private boolean fork(UnaryOperator<Fork> division)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        MetadataGroup planned = calls.map().groups().get(group);
        MemberStatus status = status();
        if (planned == null
                || planned.move() != null
                || !status.stable()
                || !Set.copyOf(status.nodes()).equals(Set.copyOf(planned.members()))) {
            return false;
        }
        forkNanos = now() + AFTER_FAILURE.toNanos();
        Fork fork = division.apply(calls.submit(GroupId.SYSTEM, new LayoutCommand.BeginSplit(group)));
        long began = now();
        Fork pending = calls.submit(group, new SplitCommand.ForkGroup(fork)).fork();
        if (pending != null) {
            pausedFor = pending.child();
            pausedNanos = began;
            settle(pending);
        }
        return true;
    }

    private void settle(Fork fork) throws MetadataUnavailableException, RefusedException, InterruptedException {
        if (!fork.child().equals(pausedFor)) {
            pausedFor = fork.child();
            pausedNanos = now();
        }
        SplitStatus outcome = calls.ask(GroupId.SYSTEM, new GetSplitStatus(fork.child()));
        while (outcome == SplitStatus.OPEN) {
            outcome = decide(fork);
        }
        calls.submit(group, new SplitCommand.EndFork(fork.child(), outcome == SplitStatus.FINISHED));
        busySinceNanos = OptionalLong.empty();
        if (outcome == SplitStatus.FINISHED) {
            undoneInARow = 0;
            forkNanos = now();
            lookNanos = now();
            dependencies.counts().finished(Duration.ofNanos(now() - pausedNanos));
            LOG.info(
                    "metadata group {} has forked group {} in {} ms",
                    group.value(),
                    fork.child().value(),
                    TimeUnit.NANOSECONDS.toMillis(now() - pausedNanos));
        } else {
            forkNanos = now() + (AFTER_FAILURE.toNanos() << Math.min(undoneInARow++, MAX_DOUBLINGS));
            dependencies.counts().undone();
        }
    }

    private SplitStatus decide(Fork fork) throws MetadataUnavailableException, RefusedException, InterruptedException {
        MemberStatus status = status();
        try {
            new ChildOpening(dependencies, new GroupSpec(fork.child(), status.members())).run(status);
            List<NodeId> leaderFirst = status.nodes().stream()
                    .sorted(Comparator.comparing(node -> !status.leader().equals(Optional.of(node))))
                    .toList();
            return calls.submit(GroupId.SYSTEM, new LayoutCommand.FinishSplit(fork, leaderFirst));
        } catch (MetadataUnavailableException | RefusedException e) {
            if (now() - pausedNanos < PATIENCE.toNanos()) {
                Thread.sleep(BETWEEN_ATTEMPTS);
                return SplitStatus.OPEN;
            }
            // Another leader may have finished it meanwhile.
            SplitStatus outcome = calls.submit(GroupId.SYSTEM, new LayoutCommand.CancelSplit(fork.child()));
            if (outcome == SplitStatus.CANCELLED) {
                LOG.warn("the split of metadata group {} is rolled back: {}", group.value(), e.getMessage());
            }
            return outcome;
        }
    }

    /** Forgets the extents that the other side references at once, because a backup would keep them in the queue for days. */
    private void drop() throws MetadataUnavailableException, RefusedException, InterruptedException {
        long from = calls.ask(group, ReclaimQuery.MeasureQueue.CLOCK).nowMillis();
        calls.submit(group, new SplitCommand.DropLeftovers(DROPPED_PER_STEP));
        calls.submit(group, new ReclaimCommand.ReleaseParts(ReclaimLimits.RELEASED_PER_STEP));
        List<ExtentId> queued = calls
                .ask(group, new ReclaimQuery.DueExtents(from, Long.MAX_VALUE, StateLimits.MAX_EXTENTS))
                .extents()
                .stream()
                .map(ExtentSlice::extent)
                .toList();
        Set<ExtentId> shared = SharedExtents.neededElsewhere(calls, group, queued, SharedExtents.NOTHING_KEPT);
        if (!shared.isEmpty()) {
            calls.submit(group, new ReclaimCommand.ForgetExtents(List.copyOf(shared)));
        }
    }

    private MemberStatus status() throws MetadataUnavailableException, InterruptedException {
        return dependencies
                .here()
                .status(group)
                .filter(MemberStatus::leads)
                .orElseThrow(() ->
                        new MetadataUnavailableException("this server no longer leads group " + group.value(), null));
    }

    private long now() {
        return dependencies.ticker().nanos();
    }
}
