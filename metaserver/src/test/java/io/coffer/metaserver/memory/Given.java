package io.coffer.metaserver.memory;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.TestValues;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.cluster.ClusterCommand;
import io.coffer.common.metadata.cluster.DocumentReply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.metaserver.machine.TestGroup;
import io.coffer.metaserver.state.account.AccountRows;
import io.coffer.metaserver.state.bucket.BucketRows;
import io.coffer.metaserver.state.bucket.StoredBucket;
import io.coffer.metaserver.state.cluster.Allocators;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ReclaimRows;
import io.coffer.metaserver.state.content.StoredExtent;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Puts {@link MemoryMetadata} into the state that a test begins with. Where commands would need a long history for that (a volume at a later
 * epoch), or cannot do it (a bucket of two partitions), the rows are written directly.
 */
public final class Given {
    private final MemoryMetadata metadata;

    Given(MemoryMetadata metadata) {
        this.metadata = metadata;
    }

    // Accounts and documents

    /** Creates an account with these names, at the time of the metadata's clock. */
    public Account account(Account like) {
        return metadata.execute(new AccountCommand.CreateAccount(
                        like.id(), like.canonicalId(), like.name(), like.email(), like.root()))
                .account();
    }

    /** Stores the next revision of a document of the cluster. */
    public void document(String name, ByteBuffer value) {
        synchronized (metadata) {
            long revision = metadata.document(name).map(DocumentReply::revision).orElse(0L);
            metadata.execute(new ClusterCommand.SetDocument(name, revision, value));
        }
    }

    /** As if nobody had ever written the document. */
    public void noDocument(String name) {
        metadata.edit(GroupId.SYSTEM, tx -> tx.delete(ClusterRows.DOCUMENTS, ClusterRows.document(name)));
    }

    // Buckets and objects

    /** An active bucket of one partition, made by the commands that a gateway gives. Its owner is created if need be. */
    public Bucket bucket(String name, AccountId owner) {
        owner(owner);
        Bucket bucket = metadata.execute(
                        TestValues.createBucket(name, name, owner, "us-east-1", "", BucketSettings.UNSET))
                .bucket();
        openPartitions(bucket);
        metadata.execute(new BucketCommand.ActivateBucket(bucket.id()));
        return metadata.bucket(name);
    }

    /** Exactly this bucket, with its partitions open. */
    public Bucket bucket(Bucket bucket) {
        unopenedBucket(bucket);
        openPartitions(bucket);
        return bucket;
    }

    /** Exactly this bucket, in the system group alone. It replaces one of the same name. Its owner is created if need be. */
    public void unopenedBucket(Bucket bucket) {
        String name = bucket.name();
        owner(bucket.owner());
        metadata.edit(GroupId.SYSTEM, tx -> {
            StoredBucket before = tx.get(BucketRows.BUCKETS, BucketRows.bucketByName(name));
            if (before != null) {
                tx.delete(
                        BucketRows.BUCKET_INDEX,
                        BucketRows.bucketById(before.bucket().id()));
                tx.delete(
                        BucketRows.BUCKET_INDEX,
                        BucketRows.bucketOf(before.bucket().owner(), name));
                countBuckets(tx, before.bucket().owner(), -1);
            }
            tx.put(BucketRows.BUCKETS, BucketRows.bucketByName(name), new StoredBucket(bucket, name));
            tx.put(BucketRows.BUCKET_INDEX, BucketRows.bucketById(bucket.id()), name);
            tx.put(BucketRows.BUCKET_INDEX, BucketRows.bucketOf(bucket.owner(), name), name);
            countBuckets(tx, bucket.owner(), 1);
        });
    }

    private static void countBuckets(Transaction tx, AccountId owner, int change) {
        byte[] row = AccountRows.account(owner);
        tx.put(AccountRows.ACCOUNTS, row, tx.get(AccountRows.ACCOUNTS, row).plusBuckets(change));
    }

    private void owner(AccountId id) {
        if (metadata.accounts().stream().noneMatch(account -> account.id().equals(id))) {
            metadata.execute(new AccountCommand.CreateAccount(id, id.value(), "owner-" + id.value(), "", false));
        }
    }

    private void openPartitions(Bucket bucket) {
        for (Partition partition : bucket.partitions()) {
            metadata.execute(
                    partition.group(),
                    new PartitionCommand.OpenPartition(
                            bucket.id(), partition, bucket.settings().partition()));
        }
    }

    /** An object of so many zeros, which are kept in its row. */
    public void object(Bucket bucket, String key, int size) {
        object(bucket, key, new Payload.Inline(ByteBuffer.allocate(size)), ObjectAttributes.EMPTY);
    }

    public void object(Bucket bucket, String key, Payload.Inline content, ObjectAttributes attributes) {
        Partition partition = bucket.partitions().stream()
                .filter(one -> one.startKey().compareTo(key) <= 0)
                .toList()
                .getLast();
        metadata.execute(
                partition.group(),
                new ObjectCommand.PutObject(
                        new PartitionRef(bucket.id(), partition.id(), partition.epoch()),
                        key,
                        bucket.owner(),
                        TestGroup.ETAG,
                        content.bytes().remaining(),
                        null,
                        attributes,
                        content,
                        WriteCondition.NONE,
                        bucket.versioning()));
    }

    // Extents

    /** An extent that an object uses. */
    public void usedExtent(ExtentSlice slice) {
        metadata.edit(
                slice.owner(),
                tx -> tx.put(
                        ContentRows.EXTENTS,
                        ContentRows.extent(slice.extent()),
                        new StoredExtent(slice.volume(), slice.extentLength(), 1, 0)));
    }

    /** The row of a pack with this many runs, which is on no queue. */
    public void pack(GroupId group, ExtentId extent, VolumeId volume, long runs) {
        metadata.edit(
                group,
                tx -> tx.put(
                        ContentRows.EXTENTS,
                        ContentRows.extent(extent),
                        new StoredExtent(volume, 100, runs, 0, TestGroup.BUCKET, runs)));
    }

    /** An extent that nothing uses any more, whose chunks may be deleted from {@code dueMillis} on. */
    public void releasedExtent(ExtentSlice slice, long dueMillis) {
        metadata.edit(slice.owner(), tx -> {
            tx.put(
                    ContentRows.EXTENTS,
                    ContentRows.extent(slice.extent()),
                    new StoredExtent(slice.volume(), slice.extentLength(), 0, dueMillis));
            tx.put(ReclaimRows.DUE_EXTENTS, ReclaimRows.dueExtent(dueMillis, slice.extent()), slice);
        });
    }

    // The cluster map: each change makes a new revision

    public void node(Node node) {
        changeMap(tx -> tx.put(ClusterRows.NODES, ClusterRows.node(node.id()), node));
    }

    public void disk(Disk disk) {
        changeMap(tx -> tx.put(ClusterRows.DISKS, ClusterRows.disk(disk.id()), disk));
    }

    public void volume(Volume volume) {
        changeMap(tx -> tx.put(ClusterRows.VOLUMES, ClusterRows.volume(volume.id()), volume));
    }

    /** Takes all volumes off the map, for a test that goes on with new ones. */
    public void noVolumes() {
        Set<VolumeId> volumes = metadata.map().volumes().keySet();
        changeMap(tx -> volumes.forEach(volume -> tx.delete(ClusterRows.VOLUMES, ClusterRows.volume(volume))));
    }

    public void group(MetadataGroup group) {
        changeMap(tx -> tx.put(ClusterRows.GROUPS, ClusterRows.group(group.id()), group));
    }

    /** Adds or replaces the nodes, disks, volumes and groups of a map. Its revision is not taken over. */
    public void map(ClusterMap map) {
        map.nodes().values().forEach(this::node);
        map.disks().values().forEach(this::disk);
        map.volumes().values().forEach(this::volume);
        map.groups().values().forEach(this::group);
    }

    /** Raises the map's revision, and leaves it as it is otherwise. */
    public void mapRevision(long revision) {
        while (metadata.map().revision() < revision) {
            changeMap(tx -> {});
        }
    }

    private void changeMap(Consumer<Transaction> change) {
        metadata.edit(GroupId.SYSTEM, change.andThen(tx -> {
            Allocators ids = tx.get(ClusterRows.ALLOCATORS, ClusterRows.ALLOCATORS_ROW);
            tx.put(
                    ClusterRows.ALLOCATORS,
                    ClusterRows.ALLOCATORS_ROW,
                    (ids == null ? Allocators.NONE : ids).nextRevision());
        }));
    }
}
