package io.coffer.metaserver.state.bucket;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Origin;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.split.RenameUse;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.quota.AllowanceRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;

/** The context of a command within one partition: the transaction, the time, the partition and its counters. */
public final class PartitionScope {
    private final Transaction tx;
    private final Stamp stamp;
    private final StoredPartition partition;
    private final Origin origin;
    private final String accessKey;

    private PartitionScope(Transaction tx, Stamp stamp, StoredPartition partition, Origin origin, String accessKey) {
        this.accessKey = accessKey;
        this.origin = origin;
        this.tx = tx;
        this.stamp = stamp;
        this.partition = partition;
    }

    /** Refuses what the partition doesn't hold any more, or never held. */
    public static PartitionScope enter(Transaction tx, Stamp stamp, PartitionRef ref) throws RefusedException {
        return new PartitionScope(
                tx,
                stamp,
                Partitions.require(tx, ref),
                Objects.requireNonNullElse(ref.origin(), Origin.UNKNOWN),
                ref.accessKey());
    }

    public static PartitionScope enter(Transaction tx, Stamp stamp, PartitionRef ref, String key)
            throws RefusedException {
        PartitionScope scope = enter(tx, stamp, ref);
        scope.checkKey(key);
        return scope;
    }

    /** The scope of a command that moves or fetches bytes. Under a recovery window, a closed partition takes it too. */
    public static PartitionScope forUpkeep(Transaction tx, Stamp stamp, PartitionRef ref) throws RefusedException {
        StoredPartition stored = Partitions.find(tx, ref);
        return stored.closed() && stored.settings().window().isOn() && !ref.isPast()
                ? ofClosed(tx, stamp, Partitions.requireOpenOrClosed(tx, ref))
                : enter(tx, stamp, ref);
    }

    /** Returns the scope of a closed partition, which no other command uses any more. */
    public static PartitionScope ofClosed(Transaction tx, Stamp stamp, StoredPartition partition) {
        return new PartitionScope(tx, stamp, partition, Origin.UNKNOWN, "");
    }

    /** Returns the scope of the same partition, whose writes allow for replicas from now on. */
    public PartitionScope logging() {
        if (partition.logged()) {
            return this;
        }
        StoredPartition logged = partition.withLogged(true);
        tx.put(BucketRows.PARTITIONS, Keys.partition(partition.partition().id()), logged);
        return new PartitionScope(tx, stamp, logged, origin, accessKey);
    }

    /** Records that a client relies on an operation that is atomic only within a partition. Automatic cuts then need the owner's consent. */
    public void noteRename() {
        if (partition.renames() != RenameUse.SEEN && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4)) {
            tx.put(
                    BucketRows.PARTITIONS,
                    Keys.partition(partition.partition().id()),
                    partition.withRenames(RenameUse.SEEN));
        }
    }

    public void checkKey(String key) throws RefusedException {
        int bytes = Keys.utf8(key).length;
        if (bytes == 0 || bytes > StateLimits.MAX_KEY_BYTES) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a key of " + bytes + " bytes");
        }
        if (!partition.contains(key)) {
            throw new RefusedException(Refusal.WRONG_PARTITION);
        }
    }

    public Transaction tx() {
        return tx;
    }

    public Stamp stamp() {
        return stamp;
    }

    public StoredPartition partition() {
        return partition;
    }

    public Origin origin() {
        return origin;
    }

    /** See {@link PartitionRef#accessKey}. */
    public String accessKey() {
        return accessKey;
    }

    public BucketId bucket() {
        return partition.bucket();
    }

    /** The bucket's versioning for a command that believes in {@code told}. */
    public Versioning versioning(Versioning told) {
        return partition.settings().versioning(told);
    }

    public Usage usage() {
        return Usage.of(tx, partition.partition().id());
    }

    /** Changes the counters for the versions or uploads of a key. */
    public void count(String key, UnaryOperator<Usage> change) {
        count(change);
        StoredCut cut = StoredCut.of(tx, partition.partition().id());
        if (cut != null && KeyOrder.compare(key, cut.cut().countedUntil()) < 0) {
            new StoredCut(cut.cut(), change.apply(cut.counted())).store(tx);
        }
    }

    void count(UnaryOperator<Usage> change) {
        Usage before = usage();
        Usage after = change.apply(before);
        tx.put(BucketRows.COUNTERS, Keys.partition(partition.partition().id()), after);
        List<Long> quotas = partition.settings().quotas();
        if (!quotas.isEmpty()) {
            AllowanceRules.count(tx, quotas, after.charge(tx).minus(before.charge(tx)));
        }
    }
}
