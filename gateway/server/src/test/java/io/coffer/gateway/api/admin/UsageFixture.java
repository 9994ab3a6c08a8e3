package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.usage.Hours;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.feature.usage.StorageSampler;
import io.coffer.gateway.feature.usage.TrafficRecorder;
import io.coffer.gateway.feature.usage.UsageRetention;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.machine.TestGroup;
import java.time.Duration;
import java.time.InstantSource;

/** Tenants with the parts of a gateway that record usage. It begins at 2023-11-14T22:13:20Z. */
abstract class UsageFixture extends TenantsFixture {
    static final long HOUR = Hours.MILLIS;
    static final long DAY = 24 * HOUR;

    /** It repeats no call, so each failure reaches the recorder. */
    final MetadataService impatient = new MetadataService(group, clock, () -> random, Duration.ZERO);

    final TrafficRecorder recorder = recorder(clock);
    final StorageSampler sampler = new StorageSampler(
            metadata,
            new BucketService(metadata, new BucketCache(metadata, clock)),
            new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY),
            "replica-3",
            clock,
            _ -> {});

    TrafficRecorder recorder(InstantSource own) {
        return new TrafficRecorder(impatient, own, random.nextLong());
    }

    void sample() throws RefusedException, RequestException {
        sampler.sample(() -> _ -> true);
    }

    void expire() throws RefusedException, RequestException {
        UsageRetention retention = new UsageRetention(metadata, () -> _ -> true);
        for (int steps = 0; retention.run() == Step.Progress.MORE; steps++) {
            assertThat(steps).isLessThan(100);
        }
    }

    /** Creates a bucket with the object {@code k}. */
    Bucket bucket(String name, String account, int bytes) {
        Bucket bucket = group.given().bucket(name, idOf(account));
        group.given().object(bucket, "k", bytes);
        return bucket;
    }

    void delete(Bucket bucket) {
        Partition partition = bucket.partitions().getFirst();
        group.execute(
                partition.group(),
                new ObjectCommand.DeleteObject(
                        MetadataService.ref(bucket, partition),
                        TestGroup.target("k", null),
                        bucket.versioning(),
                        bucket.owner()));
        group.execute(new BucketCommand.BeginBucketDeletion(bucket.id()));
        group.execute(new BucketCommand.FinishBucketDeletion(bucket.id()));
    }
}
