package io.coffer.gateway.store.rewrite;

import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.TierUsage;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.tier.TierObject;
import io.coffer.gateway.store.tier.TierState;
import io.coffer.gateway.store.tier.Tiers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after this gateway's share of the storage classes: it deletes the remote objects that are no longer used, searches for orphans and losses, and
 * carries out recalls and removals. A pass that is interrupted begins again. Used by one thread, except for its metrics.
 */
public final class TierUpkeep implements Step, Measured {

    private static final Logger LOG = LoggerFactory.getLogger(TierUpkeep.class);

    private static final Duration BETWEEN_PASSES = Duration.ofSeconds(2);
    private static final Duration BETWEEN_SWEEPS = Duration.ofDays(1);

    /** A recall looks again after this time if the tier still has bytes and no key is queued. It is longer than the grace of replaced bytes. */
    private static final Duration BETWEEN_RECALLS = Duration.ofHours(1);

    /** An idle tier that works is asked this often, because requests may cost money. */
    private static final Duration BETWEEN_CHECKS = Duration.ofMinutes(1);

    /** A move that keeps failing is noted again well within this time. */
    private static final Duration FAILED_MOVE_SHOWN_FOR = Duration.ofMinutes(10);

    private static final int DELETIONS_PER_STEP = 200;

    private final Rewrites rewrites;
    private final MetadataService metadata;
    private final Tiers tiers;
    private final WorkAssignment.Source share;
    private final MetricSet metrics = new MetricSet();
    private final Map<VolumeId, Care> cares = new ConcurrentHashMap<>();

    /** A long piece of work. */
    @FunctionalInterface
    interface Task {
        /** Returns whether there is more to do. A step that fails is repeated. */
        boolean step() throws JobException, RefusedException, RemoteException, RequestException;

        /** Whether its next step is not due yet. */
        default boolean isResting() {
            return false;
        }
    }

    TierUpkeep(Rewrites rewrites, WorkAssignment.Source share) {
        this.rewrites = rewrites;
        this.metadata = rewrites.metadata;
        this.tiers = rewrites.tiers;
        this.share = share;
        metrics.onScrape(now -> cares.values().forEach(care -> {
            MetricSet labelled = now.labelled("class", care.defined.name());
            labelled.gauge(
                    "coffer.tier.stored.bytes",
                    "The bytes in a remote tier, from the gateway that looks after it",
                    () -> care.usage.bytes());
            labelled.gauge(
                    "coffer.tier.deleting.extents",
                    "The objects that wait to be deleted in a remote tier",
                    () -> care.usage.deleting());
            labelled.gauge(
                    "coffer.tier.failing",
                    "1 while the upkeep of a storage class fails, as when its remote does not answer",
                    () -> care.isFailing ? 1 : 0);
        }));
        metrics.gauge(
                "coffer.tier.queued.keys",
                "The keys of the cluster whose bytes wait to be moved to their storage class",
                () -> cares.values().stream()
                        .mapToLong(care -> care.usage.queuedKeys())
                        .max()
                        .orElse(0));
    }

    Job job() {
        return Job.of(JobKind.TIER_UPKEEP, this, Duration.ZERO, BETWEEN_PASSES)
                .resting(1)
                .firstAfter(BETWEEN_PASSES);
    }

    /** Takes a step for each class. The failure of one is thrown only when the others have nothing left to do. */
    @Override
    public Progress run() throws JobException, RefusedException, RequestException {
        List<StorageClass> all = tiers.classes().all();
        LongPredicate isMine = share.get();
        List<StorageClass> mine =
                all.stream().filter(one -> isMine.test(one.id().value())).toList();
        cares.values().removeIf(care -> !mine.contains(care.defined));
        boolean more = false;
        String failure = "";
        for (StorageClass defined : mine) {
            Care care = cares.computeIfAbsent(defined.id(), _ -> new Care(defined));
            TierState state = tiers.stateOf(defined);
            String problem = care.attempt(state);
            more |= care.hasMore;
            if (!problem.equals(state.problem()) && !care.isRemoved) {
                tiers.change(defined, known -> known.withProblem(problem));
            }
            failure = problem.isEmpty() ? failure : "class " + defined.name() + ": " + problem;
        }
        if (!more && !failure.isEmpty()) {
            throw new JobException(failure);
        }
        return more ? Progress.MORE : Progress.DONE;
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }

    /** The work on one class, as long as its state stays the same. */
    private final class Care {

        final StorageClass defined;
        volatile TierUsage usage = TierUsage.NONE;
        volatile boolean isFailing;
        boolean hasMore;
        boolean isRemoved;

        private @Nullable Task recall;

        /** The rescue or search for orphans that is under way, and the claim for which it began. */
        private @Nullable Task search;

        /** The search for losses that stands in for the sweep while the upkeep fails, and the end of the last one. */
        private @Nullable Task inspection;

        private long inspectedMillis;
        private TierState.Claim claim = TierState.NONE.claim();
        private boolean isFenced;
        private long checkedMillis;
        private long countedMillis;
        private final GroupRotation rotation = new GroupRotation();

        Care(StorageClass defined) {
            this.defined = defined;
        }

        /** Returns the problem; empty if there is none. */
        String attempt(TierState state) {
            hasMore = false;
            try {
                step(state);
                isFailing = false;
                inspection = null;
                return "";
            } catch (JobException | RefusedException | RemoteException | RequestException e) {
                isFailing = true;
                hasMore |= inspect(state);
                return String.valueOf(e.getMessage());
            }
        }

        /** A rule of the remote that expires or archives objects takes the owner object too, which ends all sweeps. Returns whether there is more to do. */
        private boolean inspect(TierState state) {
            try {
                if (inspection == null
                        && isReached()
                        && isOver(state.sweep().endedMillis(), BETWEEN_SWEEPS)
                        && isOver(inspectedMillis, BETWEEN_SWEEPS)) {
                    inspection = new LossSearch(rewrites, defined);
                }
                if (inspection != null && !inspection.step()) {
                    inspection = null;
                    inspectedMillis = rewrites.clock.millis();
                }
                return inspection != null;
            } catch (JobException | RefusedException | RemoteException | RequestException e) {
                LOG.debug(
                        "the search for lost objects in the tier {} is postponed: {}", defined.name(), e.getMessage());
                return false;
            }
        }

        private void step(TierState state) throws JobException, RefusedException, RemoteException, RequestException {
            if (isOver(
                    countedMillis,
                    GroupRotation.restAfter(rewrites.bucketGroups().size()))) {
                usage = tiers.usage(defined.id().value());
                countedMillis = rewrites.clock.millis();
            }
            TierState.FailedMove failed = state.failedMove();
            if (failed != null && (usage.queuedKeys() == 0 || isOver(failed.millis(), FAILED_MOVE_SHOWN_FOR))) {
                tiers.change(defined, known -> failed.equals(known.failedMove()) ? known.withFailedMove(null) : known);
            }
            // This comes first, because a tier that cannot be changed can still be recalled.
            boolean isRecalling = recall(state);
            hasMore = isRecalling;
            if (!state.claim().equals(claim)) {
                claim = state.claim();
                search = null;
            }
            if (defined.tier() != null) {
                hasMore |= deleteDue();
            }
            if (defined.isLeaving()
                    && !isRecalling
                    && usage.extents() == 0
                    && usage.deleting() == 0
                    && !(isReached() && claim.rescuing())) {
                hasMore |= remove();
            } else if (isReached()) {
                hasMore |= search(state);
            }
        }

        private boolean isReached() {
            return defined.tier() != null && defined.state() != StorageClass.State.ABANDONING;
        }

        /** Returns whether a pass is under way. */
        private boolean recall(TierState state)
                throws JobException, RefusedException, RemoteException, RequestException {
            boolean isDue = state.recalledMillis() == 0
                    || (usage.extents() > 0
                            && usage.queuedKeys() == 0
                            && isOver(state.recalledMillis(), BETWEEN_RECALLS));
            if (recall == null && !defined.isActive() && isDue) {
                recall = new Recall(rewrites, defined);
            }
            if (recall != null && !recall.step()) {
                recall = null;
            }
            return recall != null;
        }

        /** Deletes the objects first, so that an interruption only deletes them twice. Returns whether more are waiting. */
        private boolean deleteDue() throws RefusedException, RemoteException, RequestException {
            boolean more = false;
            for (GroupId group : usage.deleting() == 0 ? List.<GroupId>of() : rotation.round(rewrites.bucketGroups())) {
                List<ExtentSlice> due = metadata.query(
                                group, new ReclaimQuery.ListPostponed(defined.id(), null, DELETIONS_PER_STEP))
                        .extents();
                if (!rotation.found(group, due).isEmpty()) {
                    if (isReached()) {
                        tiers.own(defined)
                                .delete(due.stream().map(TierObject::of).toList());
                    }
                    metadata.submit(
                            group,
                            new ReclaimCommand.ForgetExtents(
                                    due.stream().map(ExtentSlice::extent).toList()));
                    more = true;
                }
            }
            return more;
        }

        private boolean search(TierState state)
                throws JobException, RefusedException, RemoteException, RequestException {
            if (isFailing || isOver(checkedMillis, BETWEEN_CHECKS)) {
                tiers.own(defined);
                checkedMillis = rewrites.clock.millis();
            }
            if (search == null && claim.rescuing()) {
                search = new Rescue(rewrites, defined, claim);
            } else if (search == null && isOver(state.sweep().endedMillis(), BETWEEN_SWEEPS)) {
                search = new OrphanSweep(rewrites, defined, claim, false);
            }
            if (search == null || search.isResting()) {
                return false;
            }
            if (!search.step()) {
                search = null;
            }
            return true;
        }

        /** The tier must be found empty twice: once more after all groups refuse new extents in it. */
        private boolean remove() throws JobException, RefusedException, RemoteException, RequestException {
            if (!isFenced) {
                rewrites.allGroups().submit(new ReclaimCommand.FenceVolumes(List.of(defined.id())));
                isFenced = true;
                search = null;
                return true;
            }
            if (!rewrites.allGroups().allMatch(this::holdsNothing)) {
                return false;
            }
            // Without its owner object, the tier was given up by a removal that was interrupted.
            if (isReached()
                    && tiers.ownerOf(Objects.requireNonNull(defined.tier())).isPresent()) {
                Task sweep = search != null ? search : new OrphanSweep(rewrites, defined, claim, true);
                search = sweep;
                if (sweep.step()) {
                    return true;
                }
                tiers.own(defined).giveUp();
            }
            isRemoved = true;
            tiers.forget(defined);
            LOG.info("the storage class {} is removed", defined.name());
            return true;
        }

        private boolean holdsNothing(GroupId group) throws RefusedException, RequestException {
            TierUsage held = metadata.query(
                    group, new TierQuery.GetTierUsage(defined.id().value()));
            return held.extents() == 0 && held.deleting() == 0;
        }

        /** A clock that was set back ends the wait too. */
        private boolean isOver(long sinceMillis, Duration wait) {
            return Math.abs(rewrites.clock.millis() - sinceMillis) >= wait.toMillis();
        }
    }
}
