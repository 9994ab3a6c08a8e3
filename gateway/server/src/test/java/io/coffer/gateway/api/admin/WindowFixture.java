package io.coffer.gateway.api.admin;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.feature.health.window.WindowWatch;
import io.coffer.gateway.feature.usage.StorageSampler;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.metaserver.machine.TestGroup;
import java.nio.ByteBuffer;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;

/** The bucket {@code backups} of the account {@code lab} with a window of 14 days, and the gateway's own jobs that watch it. */
abstract class WindowFixture extends UsageFixture {
    static final long MINUTE = 60_000;

    final BucketService bucketService = Wiring.find(gateway, BucketService.class);
    final RecoveryWindows windows = new RecoveryWindows(metadata, bucketService);
    WindowWatch watch = Wiring.find(gateway, WindowWatch.class);
    Bucket backups;

    @BeforeEach
    void makeBucket() throws Exception {
        now += MINUTE;
        backups = window(group.given().bucket("backups", idOf("lab")), 14);
    }

    Bucket window(Bucket bucket, long days) throws Exception {
        return windows.change(new WindowCommand.SetWindow(bucket.id(), days * DAY));
    }

    void put(String actor, String key, int bytes) throws Exception {
        metadata.submit(
                backups,
                key,
                ref -> new ObjectCommand.PutObject(
                        ref.signedBy(actor),
                        key,
                        backups.owner(),
                        TestGroup.ETAG,
                        bytes,
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Inline(ByteBuffer.allocate(bytes)),
                        WriteCondition.NONE,
                        backups.versioning()));
    }

    void remove(String actor, String key) throws Exception {
        metadata.submit(
                backups,
                key,
                ref -> new ObjectCommand.DeleteObject(
                        ref.signedBy(actor), TestGroup.target(key, null), backups.versioning(), backups.owner()));
    }

    /** Writes or overwrites the first objects, with ten bytes each. */
    void write(String actor, int objects) throws Exception {
        for (int i = 0; i < objects; i++) {
            put(actor, "data/" + i, 10);
        }
    }

    void deleteByForce() throws Exception {
        bucketService.purge(backups);
        for (Partition partition : backups.partitions()) {
            group.execute(
                    partition.group(),
                    new ObjectCommand.PurgePartition(
                            backups.id(),
                            partition.id(),
                            ByteBuffer.allocate(0),
                            1000,
                            bucketService.purges().getFirst().begunMillis()));
        }
        group.execute(new BucketCommand.FinishBucketDeletion(backups.id()));
    }

    void runJobs() throws Exception {
        new StorageSampler(
                        metadata,
                        bucketService,
                        new ClusterMapCache(metadata, clock, () -> ClusterMap.EMPTY),
                        "replica-3",
                        clock,
                        watch::offer)
                .sample(() -> _ -> true);
        Step.Progress progress;
        do {
            progress = watch.run();
        } while (progress == Step.Progress.MORE);
    }

    /** Lets a millisecond pass, and returns the moment before the next command. */
    String mark() {
        return Instant.ofEpochMilli(++now).minusNanos(1000).toString();
    }
}
