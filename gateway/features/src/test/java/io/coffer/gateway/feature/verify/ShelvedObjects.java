package io.coffer.gateway.feature.verify;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.erasure.ErasureCode;
import io.coffer.common.erasure.Striping;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.gateway.store.metadata.ClusterMapCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.tier.MemoryTierBucket;
import io.coffer.gateway.store.tier.Tiers;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.memory.MemoryMetadata;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AutoClose;

/** Metadata with a replicated and a coded volume, and the means to put objects and their chunks there. */
abstract class ShelvedObjects {
    static final AccountId OWNER = new AccountId("000000000001");
    static final GroupId GROUP = GroupId.ONLY_BUCKETS;

    @AutoClose
    final MemoryMetadata group = new MemoryMetadata(WallClock.SYSTEM).upgraded();

    final Random random = new Random(7);
    final ShelvedChunks store = new ShelvedChunks();
    final MetadataService metadata =
            new MetadataService(group, InstantSource.system(), () -> random, Duration.ofSeconds(10));
    final Tiers tiers = new Tiers(
            metadata,
            new ClusterMapCache(metadata, InstantSource.system(), () -> ClusterMap.EMPTY),
            _ -> new MemoryTierBucket(),
            () -> random,
            Ticker.SYSTEM);
    final Bucket bucket;
    final Volume copies;
    final Volume coded;

    ShelvedObjects() {
        bucket = bucket(1, "bucket", Versioning.ENABLED);
        copies = volume(new ProtectionScheme.Replicated(3));
        coded = volume(new ProtectionScheme.ErasureCoded(2, 2));
    }

    final Bucket bucket(int id, String name, Versioning versioning) {
        List<Partition> only = List.of(new Partition(new PartitionId(id), "", "", GROUP, 1));
        return group.given()
                .bucket(TestValues.bucket(
                        new BucketId(id), name, OWNER, "us-east-1", 0, Bucket.State.ACTIVE, versioning, "", only));
    }

    static PartitionRef ref(Bucket bucket) {
        return MetadataService.ref(bucket, bucket.partitions().getFirst());
    }

    final Member member() {
        int number = group.map().nodes().size();
        Member member = new Member(new NodeId(new UUID(1, number)), new DiskId(new UUID(2, number)));
        group.given().node(new Node(member.node(), "s/r/" + number, "host:" + number));
        group.given().disk(new Disk(member.disk(), member.node(), "/d", Disk.State.HEALTHY, 1 << 30, 1 << 30));
        return member;
    }

    final Volume volume(ProtectionScheme scheme) {
        List<Member> members =
                Stream.generate(this::member).limit(scheme.width()).toList();
        Volume volume = new Volume(
                new VolumeId(group.map().volumes().size() + 1),
                1,
                scheme.toString(),
                scheme,
                Volume.State.OPEN,
                members);
        group.given().volume(volume);
        return volume;
    }

    final ExtentSlice extent(Volume volume, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return shelve(volume, bytes, length, System.currentTimeMillis());
    }

    /** Puts an extent's chunks on their members. Bytes beyond {@code length} go into the padding. */
    final ExtentSlice shelve(Volume volume, byte[] bytes, int length, long bornMillis) {
        return shelve(volume, bytes, length, ExtentId.create(bornMillis, random));
    }

    final ExtentSlice shelve(Volume volume, byte[] bytes, int length, ExtentId id) {
        ExtentSlice slice = new ExtentSlice(id, volume.id(), GROUP, length, 0, length);
        ByteBuffer[] chunks = new ByteBuffer[volume.members().size()];
        Arrays.setAll(chunks, _ -> ByteBuffer.wrap(bytes.clone()));
        if (volume.scheme() instanceof ProtectionScheme.ErasureCoded code) {
            Striping striping = new Striping(length, code.data());
            Arrays.setAll(chunks, _ -> ByteBuffer.allocate((int) striping.chunkLength()));
            for (int position = 0; position < bytes.length; position++) {
                Striping.Place place = striping.locate(position);
                chunks[place.index()].put((int) place.chunkOffset(), bytes[position]);
            }
            ErasureCode.of(code)
                    .encode(Arrays.copyOf(chunks, code.data()), Arrays.copyOfRange(chunks, code.data(), chunks.length));
        }
        for (int index = 0; index < chunks.length; index++) {
            store.put(descriptor(volume, slice, index, chunks[index].capacity()), chunks[index].array());
        }
        return slice;
    }

    static ChunkDescriptor descriptor(Volume volume, ExtentSlice slice, int index, int length) {
        ChunkAddress address = new ChunkAddress(
                volume.members().get(index).disk(), volume.id(), volume.epoch(), slice.extent(), index);
        return new ChunkDescriptor(address, volume.scheme(), length, slice.extentLength());
    }

    final ShelvedChunks.Place place(ExtentSlice slice, int index) {
        return ShelvedChunks.Place.of(descriptor(group.map().volumes().get(slice.volume()), slice, index, 0)
                .address());
    }

    final ShelvedChunks.Place remove(ExtentSlice slice, int index) {
        store.bytes.remove(place(slice, index));
        return place(slice, index);
    }

    final VersionId put(String key, ExtentSlice... slices) {
        return put(
                bucket,
                key,
                Stream.of(slices).mapToLong(ExtentSlice::length).sum(),
                new Payload.Extents(List.of(slices)));
    }

    final VersionId put(Bucket into, String key, long size, Payload payload) {
        return group.execute(
                        GROUP,
                        new ObjectCommand.PutObject(
                                ref(into),
                                key,
                                OWNER,
                                TestGroup.ETAG,
                                size,
                                null,
                                ObjectAttributes.EMPTY,
                                payload,
                                WriteCondition.NONE,
                                into.versioning()))
                .version();
    }

    final void delete(String key, @Nullable VersionSelector version) {
        group.execute(
                GROUP,
                new ObjectCommand.DeleteObject(ref(bucket), TestGroup.target(key, version), Versioning.ENABLED, OWNER));
    }

    final void upload(String key, ExtentSlice... parts) {
        UploadId upload = UploadId.create(System.currentTimeMillis(), random);
        group.execute(
                GROUP,
                new UploadCommand.CreateUpload(
                        ref(bucket), key, upload, OWNER, OWNER, ObjectAttributes.EMPTY, null, null));
        for (int i = 0; i < parts.length; i++) {
            Payload payload = new Payload.Extents(List.of(parts[i]));
            group.execute(
                    GROUP,
                    new UploadCommand.PutPart(
                            ref(bucket), key, upload, i + 1, TestGroup.ETAG, parts[i].length(), null, payload));
        }
    }
}
