package io.coffer.gateway.store.rewrite;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.rewrite.FoundRun;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.GatewayShare;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.object.BucketService;
import io.coffer.gateway.store.object.ObjectWriter;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Holds what conversions and packing share, and starts their jobs. Thread-safe. */
public final class Rewrites implements Measured {
    private static final Duration BETWEEN_CONVERSION_ROUNDS = Duration.ofSeconds(2);

    final MetadataService metadata;
    final BucketService buckets;
    final RunRewriter rewriter;
    final InstantSource clock;

    private final MetricSet metrics = new MetricSet();
    final LongAdder convertedBytes = metrics.counter(
            "coffer.conversion.rewritten.bytes",
            "Bytes that conversions have written under the new policy of their bucket");
    final LongAdder packedBytes =
            metrics.counter("coffer.packing.rewritten.bytes", "Bytes of small objects that were packed or repacked");
    final LongAdder packingWalks =
            metrics.counter("coffer.packing.walks", "Walks of a bucket in search of small objects to pack");
    final AtomicLong unfinished = new AtomicLong();

    private final ClusterMapCache maps;
    private final ObjectWriter writer;

    /** By policy. A layout is valid for one revision of the cluster map. */
    private final Map<String, Known> layouts = new ConcurrentHashMap<>();

    private record Known(long revision, PolicyLayout layout) {}

    /** @param workers runs the copies of one step side by side */
    public Rewrites(
            MetadataService metadata,
            ClusterMapCache maps,
            BucketService buckets,
            ObjectWriter writer,
            Executor workers,
            InstantSource clock) {
        this.metadata = metadata;
        this.maps = maps;
        this.buckets = buckets;
        this.writer = writer;
        this.clock = clock;
        this.rewriter = new RunRewriter(metadata, writer.extentCopier(), workers);
        metrics.gauge("coffer.conversion.buckets", "Buckets whose conversion is not finished", unfinished::get);
    }

    public List<Job> jobs(GatewayShare.Source share, Duration packAfter) {
        Packer packer = packing(share, packAfter);
        return List.of(
                Job.of(JobKind.CONVERSION, conversion(share), Duration.ZERO, BETWEEN_CONVERSION_ROUNDS)
                        .resting(new Pace(metadata::routedCalls, Ticker.SYSTEM)::restFactor)
                        .firstAfter(BETWEEN_CONVERSION_ROUNDS),
                Job.of(JobKind.PACKING, packer, () -> Duration.ZERO, packer::betweenSweeps)
                        .resting(new Pace(metadata::routedCalls, Ticker.SYSTEM)::restFactor)
                        .firstAfter(packer.betweenSweeps()));
    }

    public Converter conversion(GatewayShare.Source share) {
        return new Converter(this, share);
    }

    /** @param packAfter the age from which objects are packed */
    public Packer packing(GatewayShare.Source share, Duration packAfter) {
        return new Packer(this, share, packAfter);
    }

    List<GroupId> bucketGroups() throws RequestException {
        return maps.get().bucketGroups();
    }

    /** A partition with the layout of its bucket's policy, by a cluster map that knows the volumes of these runs. */
    RunRewriter.Target target(Bucket bucket, Partition partition, List<FoundRun> runs)
            throws JobException, RequestException {
        String name = writer.policyOf(bucket);
        ClusterMap cached = maps.get();
        boolean isCurrent = cached.policy(name).isPresent()
                && runs.stream()
                        .allMatch(run -> !(run.stored() instanceof DataRun.ExtentRun(ExtentSlice slice))
                                || cached.volumes().containsKey(slice.volume()));
        ClusterMap map = isCurrent ? cached : maps.refresh();
        Known known = layouts.get(name);
        if (known == null || known.revision() != map.revision()) {
            known = new Known(
                    map.revision(),
                    new PolicyLayout(
                            map.policy(name)
                                    .orElseThrow(() -> new JobException("there is no protection policy " + name)),
                            map));
            layouts.values().removeIf(other -> other.revision() != map.revision());
            layouts.put(name, known);
        }
        return new RunRewriter.Target(bucket, partition, known.layout());
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
