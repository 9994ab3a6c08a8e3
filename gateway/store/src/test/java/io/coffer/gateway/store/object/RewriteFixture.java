package io.coffer.gateway.store.object;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.job.Step;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.reclaim.ReclaimCommand;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.rewrite.Converter;
import io.coffer.gateway.store.rewrite.Rewrites;
import io.coffer.gateway.store.tier.LockSettings;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** Buckets with real metadata on six hosts, and the jobs that rewrite them. */
abstract class RewriteFixture extends CompressionFixture {
    static final AccountId OWNER = new AccountId("000000000001");
    static final GroupId GROUP = GroupId.ONLY_BUCKETS;
    static final VolumeId CODED = new VolumeId(1);
    static final VolumeId COPIES = new VolumeId(2);
    static final int LARGE = 300_000;
    static final int SMALL = 20 << 10;
    private static final String ETAG = "0".repeat(32);

    /** The number of workers that the rewrites have started. */
    final AtomicInteger workers = new AtomicInteger();

    final BucketService buckets = new BucketService(metadata, new BucketCache(metadata, InstantSource.system()));
    final Rewrites rewrites = new Rewrites(
            metadata,
            maps,
            buckets,
            writer,
            tiers,
            keyStore,
            new LockSettings(),
            worker -> {
                workers.incrementAndGet();
                worker.run();
            },
            () -> Instant.now().plus(ahead));
    final Converter converter = rewrites.conversion(() -> hash -> true);

    @BeforeEach
    void initializeCluster() {
        group.execute(new ClusterCommand.InitializeCluster(new ClusterId(new UUID(3, 1))));
    }

    /** Creates a bucket with versioning and the configured three copies. */
    Bucket newBucket(String name) throws Exception {
        buckets.set(group.given().bucket(name, OWNER), new BucketSetting.Versions(Versioning.ENABLED));
        return group.bucket(name);
    }

    /** The attributes of new objects and uploads. */
    ObjectAttributes attributes() {
        return ObjectAttributes.EMPTY;
    }

    static PartitionRef ref(Bucket bucket) {
        return MetadataService.ref(bucket, bucket.partitions().getFirst());
    }

    Payload stored(Bucket bucket, byte[] bytes, @Nullable BodySealer sealer, boolean compress) throws Exception {
        try (StoredBody stored = writer.write(bucket, "k", body(bytes, 70_001), piece -> {}, sealer, compress)) {
            return stored.commit(stored::payload);
        }
    }

    byte[] put(Bucket bucket, String key, int length) throws Exception {
        byte[] bytes = bytes(length);
        put(bucket, key, length, stored(bucket, bytes, null, false));
        return bytes;
    }

    void put(Bucket bucket, String key, long size, Payload payload) {
        group.execute(
                GROUP,
                new ObjectCommand.PutObject(
                        ref(bucket),
                        key,
                        OWNER,
                        ETAG,
                        size,
                        null,
                        attributes(),
                        payload,
                        WriteCondition.NONE,
                        bucket.versioning()));
    }

    void share(Bucket from, String source, Bucket to, String key) {
        ObjectVersion version = find(from, source, VersionSelector.LATEST).version();
        put(to, key, version.size(), new Payload.Shared(ref(from), source, version.version(), 0, version.size()));
    }

    byte[] append(Bucket bucket, String key, int length) throws Exception {
        byte[] bytes = bytes(length);
        group.execute(
                GROUP,
                new ObjectCommand.AppendObject(
                        ref(bucket),
                        key,
                        OWNER,
                        ETAG,
                        length,
                        List.of(),
                        false,
                        attributes(),
                        stored(bucket, bytes, null, false),
                        WriteCondition.NONE,
                        bucket.versioning(),
                        -1));
        return bytes;
    }

    void compose(Bucket bucket, String key, String... sources) {
        group.execute(
                GROUP,
                new ObjectCommand.ComposeObject(
                        ref(bucket),
                        key,
                        OWNER,
                        Stream.of(sources)
                                .map(source -> new ComposeSource(source, VersionSelector.LATEST, ""))
                                .toList(),
                        attributes(),
                        WriteCondition.NONE,
                        bucket.versioning()));
    }

    /** Begins an upload, and gives it one part. */
    UploadId upload(Bucket bucket, String key, byte[] part) throws Exception {
        UploadId id = UploadId.create(System.currentTimeMillis(), random);
        group.execute(
                GROUP, new UploadCommand.CreateUpload(ref(bucket), key, id, OWNER, OWNER, attributes(), null, null));
        group.execute(
                GROUP,
                new UploadCommand.PutPart(
                        ref(bucket), key, id, 3, ETAG, part.length, null, stored(bucket, part, null, false)));
        return id;
    }

    void complete(Bucket bucket, String key, UploadId id) {
        group.execute(
                GROUP,
                new UploadCommand.CompleteUpload(
                        ref(bucket),
                        key,
                        id,
                        List.of(),
                        -1,
                        null,
                        WriteCondition.NONE,
                        bucket.versioning(),
                        true,
                        null));
    }

    /** Deletes the newest version permanently. */
    void delete(Bucket bucket, String key) {
        VersionSelector newest = new VersionSelector.Exact(
                find(bucket, key, VersionSelector.LATEST).version().version());
        group.execute(
                GROUP,
                new ObjectCommand.DeleteObject(
                        ref(bucket),
                        new DeleteTarget(key, newest, WriteCondition.NONE, -1, -1, false),
                        bucket.versioning(),
                        OWNER));
    }

    ObjectReply find(Bucket bucket, String key, VersionSelector version) {
        Partition partition = MetadataService.partitionOf(group.bucket(bucket.name()), key);
        return group.ask(
                partition.group(),
                new ObjectQuery.GetObject(
                        MetadataService.ref(bucket, partition),
                        key,
                        version,
                        new ByteSelection.Range(0, Integer.MAX_VALUE)));
    }

    List<ExtentSlice> slices(Bucket bucket, String key) {
        return find(bucket, key, VersionSelector.LATEST).runs().stream()
                .map(run -> ((DataRun.ExtentRun) run).slice())
                .toList();
    }

    void assertHas(Bucket bucket, String key, byte[] bytes) throws Exception {
        assertThat(Arrays.mismatch(send(find(bucket, key, VersionSelector.LATEST), keys()), bytes))
                .as(key)
                .isEqualTo(-1);
    }

    /** Runs a job until it has ended three passes, which takes a conversion through all its stages. */
    static void finish(Step job) throws Exception {
        for (int steps = 0, passes = 0; passes < 3; steps++) {
            assertThat(steps).as("the job ends").isLessThan(1000);
            passes += job.run() == Step.Progress.DONE ? 1 : 0;
        }
    }

    /** Lets the grace of replaced and deleted bytes pass, and deletes the chunks of the extents that nothing uses. */
    void reclaim() throws Exception {
        ahead = ahead.plusMinutes(16);
        group.execute(GROUP, new ReclaimCommand.ReleaseParts(1000));
        Map<Boolean, List<ExtentSlice>> inTiers =
                group.ask(GROUP, new ReclaimQuery.DueExtents(Long.MAX_VALUE, 1000)).extents().stream()
                        .collect(Collectors.partitioningBy(
                                slice -> slice.volume().isTier()));
        group.execute(
                GROUP,
                new ReclaimCommand.PostponeExtents(
                        inTiers.get(true).stream().map(ExtentSlice::extent).toList()));
        List<ExtentSlice> due = inTiers.get(false);
        for (ExtentSlice slice : due) {
            List<Member> holders = group.map().volumes().get(slice.volume()).members();
            for (int index = 0; index < holders.size(); index++) {
                store.delete(new ChunkAddress(holders.get(index).disk(), slice.volume(), 1, slice.extent(), index));
            }
        }
        group.execute(
                GROUP,
                new ReclaimCommand.ForgetExtents(
                        due.stream().map(ExtentSlice::extent).toList()));
    }
}
