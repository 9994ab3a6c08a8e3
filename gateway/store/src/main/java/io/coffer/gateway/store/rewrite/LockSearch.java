package io.coffer.gateway.store.rewrite;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GroupRotation;
import io.coffer.gateway.store.metadata.WorkAssignment;
import io.coffer.gateway.store.tier.TierLocks;
import io.coffer.gateway.store.tier.Tiers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.jspecify.annotations.Nullable;

/**
 * Searches this gateway's share of the remote tiers for locked versions, which an earlier release or an earlier setting has let in. If a tier may
 * hold them, one search queues their keys, so that the remote objects get their locks. Otherwise it is repeated, and its result raises an alarm. No
 * key may prevent that, so this job cannot be paused. Used by one thread.
 */
public final class LockSearch implements Step {

    private static final Duration BETWEEN_PASSES = Duration.ofSeconds(10);
    private static final Duration BETWEEN_SEARCHES = Duration.ofDays(1);

    /** The alarm should end soon after its cause. */
    private static final Duration BETWEEN_SEARCHES_WITH_FINDINGS = Duration.ofHours(1);

    /** A bucket group shows no locks until it has the cluster's version, so the first search is repeated. */
    private static final Duration AFTER_FIRST_SEARCH = Duration.ofMinutes(1);

    private static final int EXAMPLES = 5;

    private final Rewrites rewrites;
    private final WorkAssignment.Source share;
    private final NamedValue<Map<String, TierLocks>, RequestException> results;

    /** The searches that are under way, by the ids of their classes. */
    private final Map<String, Search> searches = new HashMap<>();

    /** The classes whose last search was their first. */
    private final Set<String> searchedOnce = new HashSet<>();

    private Duration rest = BETWEEN_PASSES;

    LockSearch(Rewrites rewrites, WorkAssignment.Source share) {
        this.rewrites = rewrites;
        this.share = share;
        this.results = TierLocks.stored(rewrites.metadata);
    }

    Job job() {
        return Job.of(JobKind.LOCK_SEARCH, this, () -> Duration.ZERO, () -> rest)
                .resting(1)
                .firstAfter(Duration.ofSeconds(2));
    }

    @Override
    public Progress run() throws JobException, RefusedException, RequestException {
        // The results are read first, so that one without a class belongs to a removed class.
        Map<String, TierLocks> known = results.read().value();
        List<StorageClass> all = rewrites.tiers.classes().all();
        for (String id : known.keySet()) {
            if (all.stream().map(Tiers::idOf).noneMatch(id::equals)) {
                store(id, null);
            }
        }
        LongPredicate isMine = share.get();
        List<StorageClass> mine = all.stream()
                .filter(one -> one.tier() != null && isMine.test(one.id().value()))
                .toList();
        searches.keySet().retainAll(mine.stream().map(Tiers::idOf).toList());
        boolean more = false;
        for (StorageClass tier : mine) {
            more |= rewrites.tiers.followSettings(tier) || step(tier, known.get(Tiers.idOf(tier)));
        }
        rest = BETWEEN_PASSES.plus(
                GroupRotation.restAfter(rewrites.bucketGroups().size()));
        return more ? Progress.MORE : Progress.DONE;
    }

    /** Returns whether a search is under way. */
    private boolean step(StorageClass tier, @Nullable TierLocks last)
            throws JobException, RefusedException, RequestException {
        String id = Tiers.idOf(tier);
        Search search = searches.get(id);
        if (search == null) {
            boolean isDue = isDue(tier, last);
            if ((isDue || (last != null && last.exposes())) && rewrites.tiers.isEmpty(tier)) {
                store(id, null);
                return false;
            }
            if (!isDue) {
                return false;
            }
            search = new Search(tier);
            searches.put(id, search);
        }
        if (search.walk.step()) {
            return true;
        }
        store(
                id,
                new TierLocks(
                        tier.name(),
                        search.tier.takesLocked(),
                        rewrites.clock.millis(),
                        search.versions,
                        search.examples));
        searches.remove(id);
        if (last == null) {
            searchedOnce.add(id);
        } else {
            searchedOnce.remove(id);
        }
        return false;
    }

    private boolean isDue(StorageClass tier, @Nullable TierLocks last) {
        if (last == null || last.takesLocked() != tier.takesLocked()) {
            return true;
        }
        Duration usual = last.exposes() ? BETWEEN_SEARCHES_WITH_FINDINGS : BETWEEN_SEARCHES;
        Duration wait = searchedOnce.contains(Tiers.idOf(tier)) ? AFTER_FIRST_SEARCH : usual;
        return !tier.takesLocked() && Math.abs(rewrites.clock.millis() - last.endedMillis()) >= wait.toMillis();
    }

    private void store(String id, @Nullable TierLocks result) throws RefusedException, RequestException {
        results.update(all -> {
            Map<String, TierLocks> next = new HashMap<>(all);
            next.compute(id, (_, _) -> result);
            return next;
        });
    }

    /** A forced deletion can be paused and leaves the locked versions, so its bucket is searched too. */
    private static boolean mayHaveLocks(Bucket bucket) {
        return bucket.state() != Bucket.State.CREATING
                && (bucket.settings().partition().lock().enabled()
                        || bucket.window().isOn());
    }

    private final class Search {
        final StorageClass tier;
        final ClusterWalk walk = ClusterWalk.ofRuns(rewrites, LockSearch::mayHaveLocks, this::examine);
        final List<String> examples = new ArrayList<>();
        long versions;

        /** The runs of a version follow one another. */
        private String lastName = "";

        private long lastVersion;

        Search(StorageClass tier) {
            this.tier = tier;
        }

        private void examine(Bucket bucket, Partition partition, List<FoundRun> runs)
                throws RefusedException, RequestException {
            List<FoundRun> locked = runs.stream()
                    .filter(run -> run.isLocked() && run.isIn(tier.id()))
                    .toList();
            if (tier.takesLocked()) {
                for (List<String> keys : Recall.batches(
                        locked.stream().map(FoundRun::key).distinct().toList())) {
                    rewrites.metadata.submit(partition.group(), new TierCommand.QueueMoves(bucket.id(), keys, true));
                }
            }
            for (FoundRun run : locked) {
                String name = bucket.qualifiedName() + "/" + run.key();
                versions += name.equals(lastName) && run.version() == lastVersion ? 0 : 1;
                lastName = name;
                lastVersion = run.version();
                if (examples.size() < EXAMPLES && !examples.contains(name)) {
                    examples.add(name);
                }
            }
        }
    }
}
