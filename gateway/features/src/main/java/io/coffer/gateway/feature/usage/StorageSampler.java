package io.coffer.gateway.feature.usage;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.common.metadata.split.SplitQuery;
import io.coffer.common.metadata.usage.BucketSize;
import io.coffer.common.metadata.usage.ListPartitionSizes;
import io.coffer.common.metadata.usage.SizesReply;
import io.coffer.common.metadata.usage.UsageCommand;
import io.coffer.common.metadata.usage.UsageQuery;
import io.coffer.common.metadata.usage.WindowSample;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.WorkAssignment;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/**
 * Compares the counters of all buckets with their recorded sizes, and records the differences. One gateway does it. A pass depends on no
 * earlier one, so it also corrects the records after an upgrade, a restore or a race with another gateway.
 */
public final class StorageSampler implements Measured {
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);
    private static final Duration PAUSE_PER_BUCKET = Duration.ofMillis(3);

    private final MetadataService metadata;
    private final ClusterMapCache maps;
    private final String defaultPolicy;
    private final InstantSource clock;
    private final LargestBuckets largest;

    private final Consumer<Collection<WindowSample>> windowWatch;
    private volatile int buckets;
    private volatile OptionalLong objects = OptionalLong.empty();

    private record Sizes(Map<BucketId, Quantity> buckets, long currentObjects, List<WindowSample> windows) {}

    /** @param windowWatch gets the buckets with a recovery window in each pass */
    public StorageSampler(
            MetadataService metadata,
            BucketService bucketService,
            ClusterMapCache maps,
            String defaultPolicy,
            InstantSource clock,
            Consumer<Collection<WindowSample>> windowWatch) {
        this.windowWatch = windowWatch;
        this.metadata = metadata;
        this.maps = maps;
        this.defaultPolicy = defaultPolicy;
        this.clock = clock;
        this.largest = new LargestBuckets(bucketService);
    }

    @Override
    public MetricSet metrics() {
        return largest.metrics();
    }

    public Job job(WorkAssignment.Source share) {
        return Job.every(
                        JobKind.USAGE_STORAGE,
                        () -> SHORTEST_PAUSE.plus(PAUSE_PER_BUCKET.multipliedBy(buckets)),
                        () -> sample(share))
                .watching(Changes.Kind.DATA)
                .firstAfter(Duration.ofSeconds(1));
    }

    /** The current objects of all buckets at the last pass; empty if another gateway samples. */
    public OptionalLong objects() {
        return objects;
    }

    public void sample(WorkAssignment.Source share) throws RefusedException, RequestException {
        if (!share.get().test(0)) {
            objects = OptionalLong.empty();
            largest.update(Map.of());
            return;
        }
        Map<BucketId, Quantity> recorded =
                read(GroupId.SYSTEM, UsageQuery.ListRecordedSizes::new).buckets();
        Map<BucketId, Quantity> actual = new HashMap<>();
        long sum = 0;
        Map<BucketId, WindowSample> windows = new HashMap<>();
        for (Sizes group : readAllGroups()) {
            group.windows().forEach(part -> windows.merge(part.bucket(), part, WindowSample::plus));
            group.buckets().forEach((bucket, size) -> actual.merge(bucket, size, Quantity::plus));
            sum += group.currentObjects();
        }
        windowWatch.accept(windows.values());
        objects = OptionalLong.of(sum);
        buckets = actual.size();
        recorded.keySet().forEach(bucket -> actual.putIfAbsent(bucket, Quantity.ZERO));
        List<BucketSize> changed = actual.entrySet().stream()
                .filter(size -> !size.getValue().equals(recorded.get(size.getKey())))
                .map(size -> new BucketSize(size.getKey(), size.getValue()))
                .sorted(Comparator.comparing(BucketSize::bucket))
                .toList();
        for (int i = 0; i < changed.size(); i += UsageCommand.BATCH) {
            metadata.submit(new UsageCommand.RecordSizes(
                    clock.millis(),
                    defaultPolicy,
                    changed.subList(i, Math.min(changed.size(), i + UsageCommand.BATCH))));
        }
        largest.update(actual);
    }

    /** Each key is counted exactly once: a group that has forked meanwhile is read again. */
    private Collection<Sizes> readAllGroups() throws RefusedException, RequestException {
        Map<GroupId, Sizes> all = new HashMap<>();
        ClusterMap map = maps.get();
        for (Set<GroupId> unread = new HashSet<>(map.bucketGroups()); !unread.isEmpty(); ) {
            for (GroupId group : unread) {
                all.put(group, read(group, ListPartitionSizes::new));
            }
            unread.clear();
            ClusterMap earlier = map;
            map = maps.refresh();
            for (GroupId child : map.bucketGroupsSince(earlier)) {
                unread.add(child);
                unread.add(metadata.query(child, new SplitQuery.GetSplitState())
                        .history()
                        .relatives()
                        .getFirst()
                        .group());
            }
        }
        return all.values();
    }

    private Sizes read(GroupId group, LongFunction<Query<SizesReply>> pageAt)
            throws RefusedException, RequestException {
        Map<BucketId, Quantity> sizes = new HashMap<>();
        long sum = 0;
        long start = 0;
        List<WindowSample> windows = new ArrayList<>();
        do {
            SizesReply page = metadata.query(group, pageAt.apply(start));
            page.sizes().forEach(size -> sizes.merge(size.bucket(), size.size(), Quantity::plus));
            sum += page.currentObjects();
            windows.addAll(page.windows());
            start = page.next();
        } while (start != 0);
        return new Sizes(sizes, sum, windows);
    }
}
