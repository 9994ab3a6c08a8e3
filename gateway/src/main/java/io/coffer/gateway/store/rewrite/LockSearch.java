package io.coffer.gateway.store.rewrite;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.job.JobException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.value.NamedValue;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.tier.TierLocks;
import io.coffer.gateway.store.tier.Tiers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Searches a remote tier for locked versions, which an earlier release or an earlier setting has let in. If the tier may hold them, one search
 * queues their keys, so that the remote objects get their locks. Otherwise it is repeated, and its result raises an alarm. Used by one thread.
 */
final class LockSearch {

    private static final Duration BETWEEN_SEARCHES = Duration.ofDays(1);

    /** The alarm should end soon after its cause. */
    private static final Duration BETWEEN_SEARCHES_WITH_FINDINGS = Duration.ofHours(1);

    /** A bucket group shows no locks until it has the cluster's version, so the first search is repeated. */
    private static final Duration AFTER_FIRST_SEARCH = Duration.ofMinutes(1);

    private static final int EXAMPLES = 5;

    private final Rewrites rewrites;
    private final StorageClass tier;
    private final NamedValue<Map<String, TierLocks>, RequestException> results;

    private @Nullable Pass pass;
    private boolean wasFirst;

    LockSearch(Rewrites rewrites, StorageClass tier) {
        this.rewrites = rewrites;
        this.tier = tier;
        this.results = TierLocks.stored(rewrites.metadata);
    }

    /** Returns whether a search is under way. */
    boolean step(boolean isEmpty) throws JobException, RefusedException, RequestException {
        if (!rewrites.metadata.hasReached(KnownVersions.EVENT_HOLDS)) {
            return false;
        }
        if (isEmpty) {
            pass = null;
            store(null);
            return false;
        }
        if (pass == null) {
            TierLocks last = results.read().value().get(Tiers.idOf(tier));
            if (isDue(last)) {
                pass = new Pass();
                wasFirst = last == null;
            }
        }
        if (pass != null && !pass.walk.step()) {
            store(new TierLocks(
                    tier.name(), tier.takesLocked(), rewrites.clock.millis(), pass.versions, pass.examples));
            pass = null;
        }
        return pass != null;
    }

    private boolean isDue(@Nullable TierLocks last) {
        if (last == null || last.takesLocked() != tier.takesLocked()) {
            return true;
        }
        Duration usual = last.exposes() ? BETWEEN_SEARCHES_WITH_FINDINGS : BETWEEN_SEARCHES;
        Duration wait = wasFirst ? AFTER_FIRST_SEARCH : usual;
        return !tier.takesLocked() && Math.abs(rewrites.clock.millis() - last.endedMillis()) >= wait.toMillis();
    }

    private void store(@Nullable TierLocks result) throws RefusedException, RequestException {
        results.update(all -> {
            Map<String, TierLocks> next = new HashMap<>(all);
            next.compute(Tiers.idOf(tier), (_, _) -> result);
            return next;
        });
    }

    private final class Pass {
        final ClusterWalk walk = ClusterWalk.ofRuns(
                rewrites, bucket -> bucket.settings().partition().lock().enabled(), this::examine);
        final List<String> examples = new ArrayList<>();
        long versions;

        /** The runs of a version follow one another. */
        private String lastName = "";

        private long lastVersion;

        private void examine(Bucket bucket, Partition partition, List<FoundRun> runs)
                throws RefusedException, RequestException {
            List<FoundRun> locked = runs.stream()
                    .filter(run -> run.isLocked()
                            && run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice)
                            && slice.volume().equals(tier.id()))
                    .toList();
            if (tier.takesLocked()) {
                for (List<String> keys : Recall.batches(
                        locked.stream().map(FoundRun::key).distinct().toList())) {
                    rewrites.metadata.submit(partition.group(), new TierCommand.QueueMoves(bucket.id(), keys));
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
