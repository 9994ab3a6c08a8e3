package io.coffer.gateway.store.change;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.BucketService;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Reads the state of the change logs of all bucket groups, and sets their limit. Thread-safe. */
public final class ChangeLogs {
    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final BucketService buckets;

    public ChangeLogs(MetadataService metadata, ClusterMapCache maps, BucketService buckets) {
        this.buckets = buckets;
        this.metadata = metadata;
        this.maps = maps;
    }

    /** The bucket groups; none before the cluster's version has change logs. */
    public List<GroupId> groups() throws RequestException {
        return metadata.hasReached(KnownVersions.DISK_FAULTS) ? maps.get().bucketGroups() : List.of();
    }

    /** Visits the logs of a group that are due by some time, and returns the group's totals. */
    public ChangeTotals visit(GroupId group, long dueMillis, Consumer<ChangeLogsReply.Log> visitor)
            throws RefusedException, RequestException {
        ByteBuffer after = ByteBuffer.allocate(0);
        while (true) {
            ChangeLogsReply page = metadata.query(group, new ChangeQuery.ListChangeLogs(dueMillis, after));
            page.logs().forEach(visitor);
            after = page.next();
            if (!after.hasRemaining()) {
                return page.totals();
            }
        }
    }

    /** The log of one bucket in each group that holds a part of it. */
    public List<ChangeLogsReply.Log> of(Bucket bucket) throws RefusedException, RequestException {
        List<ChangeLogsReply.Log> logs = new ArrayList<>();
        for (GroupId group : bucket.settings().hasChangeLog() ? groupsOf(bucket) : List.<GroupId>of()) {
            logs.addAll(metadata.query(group, new ChangeQuery.GetChangeLog(bucket.id()))
                    .logs());
        }
        return logs;
    }

    public static List<GroupId> groupsOf(Bucket bucket) {
        return bucket.partitions().stream().map(Partition::group).distinct().toList();
    }

    /** Empty once the bucket is deleted. */
    public Optional<Bucket> bucket(BucketId id) throws RequestException {
        return buckets.find(id);
    }

    /** The progress that a consumer has noted in a group; empty for none. */
    public ByteBuffer progress(GroupId group, BucketId bucket, String consumer)
            throws RefusedException, RequestException {
        return metadata.query(group, new ChangeQuery.ReadProgress(bucket, consumer))
                .content();
    }

    /** Sets the limit of each group. */
    public void limit(long maxBytes) throws RefusedException, RequestException {
        if (!metadata.hasReached(KnownVersions.DISK_FAULTS)) {
            throw new RequestException(RequestError.UPGRADE_UNFINISHED);
        }
        for (GroupId group : groups()) {
            metadata.submit(group, new ChangeCommand.LimitChangeLogs(maxBytes));
        }
    }
}
