package io.coffer.gateway.store.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.recovery.ActivityPage;
import io.coffer.common.metadata.recovery.BucketActivity;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.HistoryReply;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Changes the recovery windows and views of buckets, which may be deleted, and reads their history. The caller has authorised the sender. Thread-safe; blocks. */
public final class RecoveryWindows {
    private final MetadataService metadata;
    private final BucketService buckets;

    public RecoveryWindows(MetadataService metadata, BucketService buckets) {
        this.metadata = metadata;
        this.buckets = buckets;
    }

    /** Returns the bucket once all its partitions know of the change. */
    public Bucket change(WindowCommand command) throws RefusedException, RequestException {
        metadata.requireVersion(KnownVersions.RELEASE_0_4, "Recovery windows");
        Bucket changed = metadata.submit(command).bucket();
        buckets.settle(changed);
        return changed;
    }

    /** The history that all partitions have: the latest of their earliest moments and of their clocks, the first start of a rollback, and the sums. */
    public HistoryReply history(Bucket bucket) throws RefusedException, RequestException {
        return metadata.following(bucket, now -> {
            HistoryReply all = new HistoryReply(0, 0, Long.MAX_VALUE, 0, 0);
            for (Partition partition : now.partitions()) {
                HistoryReply one = metadata.query(
                        partition.group(), new HistoryQuery.GetHistory(MetadataService.ref(now, partition)));
                all = new HistoryReply(
                        Math.max(all.earliestMicros(), one.earliestMicros()),
                        Math.max(all.clockMicros(), one.clockMicros()),
                        Math.min(all.rollbackMicros(), one.rollbackMicros()),
                        all.keptVersions() + one.keptVersions(),
                        all.keptBytes() + one.keptBytes());
            }
            return all;
        });
    }

    /** The activity of all partitions in some minutes, by minute. An actor may have one entry for each partition. */
    public List<BucketActivity> activity(Bucket bucket, long fromMinute, long toMinute)
            throws RefusedException, RequestException {
        return metadata.following(bucket, now -> {
            List<BucketActivity> all = new ArrayList<>();
            for (Partition partition : now.partitions()) {
                long from = fromMinute;
                do {
                    ActivityPage page = metadata.query(
                            partition.group(),
                            new HistoryQuery.ReadActivity(MetadataService.ref(now, partition), from, toMinute));
                    all.addAll(page.minutes());
                    from = page.nextMinute();
                } while (from != 0);
            }
            all.sort(Comparator.comparingLong(BucketActivity::minute));
            return all;
        });
    }
}
