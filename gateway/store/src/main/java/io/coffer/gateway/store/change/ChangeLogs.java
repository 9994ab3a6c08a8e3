package io.coffer.gateway.store.change;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.change.ChangeCommand;
import io.coffer.common.metadata.change.ChangeCursor;
import io.coffer.common.metadata.change.ChangeLogsReply;
import io.coffer.common.metadata.change.ChangeQuery;
import io.coffer.common.metadata.change.ChangeTotals;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.AllGroups;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.LongStream;

/** Reads the state of the change logs of all bucket groups, and sets their limit. Thread-safe. */
public final class ChangeLogs {
    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final BucketService buckets;
    private final ChangeDispatcher dispatcher;

    public ChangeLogs(MetadataService metadata, ClusterMapCache maps, BucketService buckets) {
        this.buckets = buckets;
        this.metadata = metadata;
        this.maps = maps;
        this.dispatcher = new ChangeDispatcher(metadata, this);
    }

    /** The consumers of a process share it, so that each group is polled once. */
    public ChangeDispatcher dispatcher() {
        return dispatcher;
    }

    /** The bucket groups. */
    public List<GroupId> groups() throws RequestException {
        return maps.get().bucketGroups();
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

    /** Visits the logs of all groups that are due by some time. One that is split meanwhile may be visited twice. */
    public void visitAll(long dueMillis, Consumer<ChangeLogsReply.Log> visitor)
            throws RefusedException, RequestException {
        new AllGroups(metadata, maps.get()).allMatch(group -> {
            visit(group, dueMillis, visitor);
            return true;
        });
    }

    /** The log of a bucket in one group. */
    public record Place(GroupId group, BucketId bucket) {}

    /** The logs in which a consumer has set changes aside. Those of deleted buckets are included. */
    public List<Place> withSetAside(String consumer) throws RefusedException, RequestException {
        List<Place> places = new ArrayList<>();
        new AllGroups(metadata, maps.get()).allMatch(group -> {
            visit(
                    group,
                    Long.MAX_VALUE,
                    log -> log.consumers().stream()
                            .filter(one -> one.setAside() > 0
                                    && one.cursor().consumer().equals(consumer))
                            .forEach(_ -> places.add(new Place(group, log.bucket()))));
            return true;
        });
        return places;
    }

    /** A call to the group of a partition. */
    @FunctionalInterface
    public interface PartitionCall<T> {
        T on(Partition partition) throws RefusedException, RequestException;
    }

    /**
     * Makes a call for each partition that a bucket has now, and returns the results in key order. The calls about logs name no partition, so a split does
     * not refuse them. They are therefore repeated for the successors of a partition that was split meanwhile.
     */
    public <T> Map<Partition, T> inEachPartition(Bucket bucket, PartitionCall<T> call)
            throws RefusedException, RequestException {
        Map<Partition, T> results = new LinkedHashMap<>();
        for (boolean called = true; called; ) {
            called = false;
            Map<Partition, T> earlier = results;
            results = new LinkedHashMap<>();
            for (Partition partition : bucket(bucket.id()).orElse(bucket).partitions()) {
                T known = earlier.get(partition);
                called |= known == null;
                results.put(partition, known == null ? call.on(partition) : known);
            }
        }
        return results;
    }

    /** The consumers of a bucket's log in one group. */
    public List<ChangeLogsReply.Consumer> consumers(GroupId group, BucketId bucket)
            throws RefusedException, RequestException {
        return metadata.query(group, new ChangeQuery.GetChangeLog(bucket)).logs().stream()
                .flatMap(log -> log.consumers().stream())
                .toList();
    }

    /** The consumers of a bucket, each with the sum of its backlogs in all groups. */
    public List<ChangeLogsReply.Consumer> consumers(Bucket bucket) throws RefusedException, RequestException {
        Map<String, ChangeLogsReply.Consumer> sums = new LinkedHashMap<>();
        if (bucket.settings().hasChangeLog()) {
            inEachPartition(bucket, partition -> consumers(partition.group(), bucket.id())).values().stream()
                    .flatMap(List::stream)
                    .forEach(one -> sums.merge(one.cursor().consumer(), one, ChangeLogs::sum));
        }
        return List.copyOf(sums.values());
    }

    /** Adds the backlogs of one consumer in two groups. The sum has the cursor that fails, or else the one that has advanced last. */
    public static ChangeLogsReply.Consumer sum(ChangeLogsReply.Consumer one, ChangeLogsReply.Consumer other) {
        Comparator<ChangeCursor> telling = Comparator.<ChangeCursor, Boolean>comparing(
                        cursor -> !cursor.failure().isEmpty())
                .thenComparingLong(ChangeCursor::deliveredMillis);
        return new ChangeLogsReply.Consumer(
                telling.compare(one.cursor(), other.cursor()) >= 0 ? one.cursor() : other.cursor(),
                one.waiting() + other.waiting(),
                one.lost() + other.lost(),
                LongStream.of(one.oldestMillis(), other.oldestMillis())
                        .filter(millis -> millis != 0)
                        .min()
                        .orElse(0),
                one.setAside() + other.setAside());
    }

    /** Empty once the bucket is deleted. */
    public Optional<Bucket> bucket(BucketId id) throws RequestException {
        return buckets.find(id);
    }

    /** Whether a bucket is deleted, and no recovery window can bring it back with its consumers. */
    public boolean isErased(BucketId id) throws RequestException {
        return buckets.findEvenDeleted(id).isEmpty();
    }

    /** The progress that a consumer has noted in a group; empty for none. */
    public ByteBuffer progress(GroupId group, BucketId bucket, String consumer)
            throws RefusedException, RequestException {
        return metadata.query(group, new ChangeQuery.ReadProgress(bucket, consumer))
                .content();
    }

    /** Sets the limit of each group. */
    public void limit(long maxBytes) throws RefusedException, RequestException {
        new AllGroups(metadata, maps.get()).submit(new ChangeCommand.LimitChangeLogs(maxBytes));
    }
}
