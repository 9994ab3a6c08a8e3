package io.coffer.gateway.feature.history;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.object.BucketService;
import java.time.Duration;

/** Adds up the object counters of all buckets. One gateway does it, and less often the more buckets there are. */
public final class ObjectCensus implements Step {
    private static final int BUCKETS_PER_STEP = 100;
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(30);
    private static final Duration PAUSE_PER_BUCKET = Duration.ofMillis(100);

    private final BucketService buckets;
    private final GatewayShare.Source share;

    private String after = "";
    private long sum;
    private long visited;
    private volatile long objects = Sample.Levels.UNKNOWN;

    public ObjectCensus(BucketService buckets, GatewayShare.Source share) {
        this.buckets = buckets;
        this.share = share;
    }

    public Job job() {
        return Job.of(
                JobKind.OBJECT_COUNT,
                this,
                () -> Duration.ofSeconds(1),
                () -> SHORTEST_PAUSE.plus(PAUSE_PER_BUCKET.multipliedBy(visited)));
    }

    /** The result of the last complete pass; unknown if another gateway counts. */
    public long objects() {
        return objects;
    }

    @Override
    public Progress run() throws RefusedException, RequestException {
        if (!share.get().test(0)) {
            objects = Sample.Levels.UNKNOWN;
            after = "";
            return Progress.DONE;
        }
        if (after.isEmpty()) {
            sum = 0;
            visited = 0;
        }
        BucketsReply page = buckets.list(null, "", after, "", BUCKETS_PER_STEP);
        for (Bucket bucket : page.buckets()) {
            if (bucket.state() == Bucket.State.ACTIVE) {
                sum += buckets.usage(bucket).stream()
                        .mapToLong(UsageReply::objects)
                        .sum();
            }
            visited++;
            after = bucket.qualifiedName();
        }
        if (page.truncated()) {
            return Progress.MORE;
        }
        objects = sum;
        after = "";
        return Progress.DONE;
    }
}
