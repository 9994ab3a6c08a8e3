package io.coffer.gateway.feature.health.fitness;

import io.coffer.common.id.BucketId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.backup.KnownTarget;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Examines all backup targets for the alarms, less often the more buckets there are. Thread-safe; one thread runs its passes. */
public final class TargetSurvey {
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);
    private static final Duration PAUSE_PER_BUCKET = Duration.ofMillis(3);
    private static final Duration PAUSE_PER_TARGET = Duration.ofMillis(100);

    /** The usage records are read at most so often for the alarms. */
    private static final Duration UPLOADS_KEPT = Duration.ofMinutes(20);

    private final TargetFitness fitness;
    private final InstantSource clock;
    private final Map<BucketId, Read> uploads = new ConcurrentHashMap<>();
    private volatile List<TargetFitness.State> unfit = List.of();
    private volatile Duration pause = SHORTEST_PAUSE;

    private record Read(Uploads uploads, long millis) {}

    public TargetSurvey(TargetFitness fitness, InstantSource clock) {
        this.fitness = fitness;
        this.clock = clock;
    }

    public TargetFitness fitness() {
        return fitness;
    }

    public Job job() {
        return Job.every(JobKind.BACKUP_TARGETS, () -> pause, this::pass)
                .watching(Changes.Kind.DATA)
                .abandonedAfter(Duration.ZERO);
    }

    /** The targets that had a fault in the last pass. */
    public List<TargetFitness.State> unfit() {
        return unfit;
    }

    public void pass() throws RefusedException, RequestException {
        List<TargetFitness.State> all = new ArrayList<>();
        long buckets = 0;
        for (String after = ""; after != null; ) {
            BucketsReply page = fitness.buckets().list(null, "", after, "", Query.MAX_PAGE);
            all.addAll(examine(page.buckets(), UPLOADS_KEPT));
            buckets += page.buckets().size();
            after = page.truncated() ? page.buckets().getLast().qualifiedName() : null;
        }
        uploads.keySet()
                .retainAll(all.stream().map(state -> state.bucket().id()).collect(Collectors.toSet()));
        unfit = all.stream().filter(state -> !state.faults().isEmpty()).toList();
        pause = SHORTEST_PAUSE
                .plus(PAUSE_PER_BUCKET.multipliedBy(buckets))
                .plus(PAUSE_PER_TARGET.multipliedBy(all.size()));
    }

    /** The present states of the targets among some buckets. */
    public List<TargetFitness.State> examine(List<Bucket> buckets) throws RefusedException, RequestException {
        return examine(buckets, Duration.ZERO);
    }

    private List<TargetFitness.State> examine(List<Bucket> buckets, Duration uploadsKept)
            throws RefusedException, RequestException {
        List<TargetFitness.State> states = new ArrayList<>();
        for (Bucket bucket : buckets) {
            try {
                KnownTarget target = bucket.state() == Bucket.State.ACTIVE ? fitness.find(bucket) : null;
                if (target != null) {
                    states.add(fitness.state(bucket, target, uploads(bucket, uploadsKept), clock.millis()));
                }
            } catch (RefusedException | RequestException e) {
                if (fitness.buckets().find(bucket.id()).isPresent()) {
                    throw e;
                }
            }
        }
        return states;
    }

    private Uploads uploads(Bucket bucket, Duration kept) throws RefusedException, RequestException {
        long now = clock.millis();
        Read known = uploads.get(bucket.id());
        if (known == null || Math.abs(now - known.millis()) >= kept.toMillis()) {
            known = new Read(Uploads.read(fitness.metadata(), bucket, now), now);
            uploads.put(bucket.id(), known);
        }
        return known.uploads();
    }
}
