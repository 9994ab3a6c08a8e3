package io.coffer.metaserver.state.bucket;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketCommand.ActivateBucket;
import io.coffer.common.metadata.bucket.BucketCommand.BeginBucketDeletion;
import io.coffer.common.metadata.bucket.BucketCommand.CancelBucketDeletion;
import io.coffer.common.metadata.bucket.BucketCommand.CreateBucket;
import io.coffer.common.metadata.bucket.BucketCommand.FinishBucketDeletion;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PolicyChange;
import io.coffer.common.metadata.identity.Subjects;
import io.coffer.common.metadata.quota.Quota;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.account.AccountRules;
import io.coffer.metaserver.state.account.ChangeLog;
import io.coffer.metaserver.state.account.RateRows;
import io.coffer.metaserver.state.account.StoredAccount;
import io.coffer.metaserver.state.cluster.Allocators;
import io.coffer.metaserver.state.cluster.ClusterRows;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.quota.Ledgers;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Names of buckets, and the steps of their creation and deletion, which take turns with the steps in their partitions'
 * groups. Invariant: each bucket has one row by folded name, one by id and one under its owner, who counts it. A name belongs
 * either to one bucket of the cluster or to at most one bucket in each tenant, never to both, so no bucket can hide another.
 */
public final class BucketRules {
    /** Groups count as equally full if their sizes differ by no more than this, or than a tenth. */
    private static final long SIMILAR_GROUP_BYTES = 256L << 20;

    private BucketRules() {}

    public static Reply apply(Transaction tx, Stamp stamp, BucketCommand<?> command) throws RefusedException {
        return switch (command) {
            case BucketCommand.CreateBucket c -> create(tx, stamp, c);
            case BucketCommand.ActivateBucket c -> activate(tx, c);
            case BucketCommand.BeginBucketDeletion c -> beginDeletion(tx, c);
            case BucketCommand.CancelBucketDeletion c -> cancelDeletion(tx, c);
            case BucketCommand.FenceDeletions c -> fenceDeletions(tx, c.bucket());
            case BucketCommand.FinishBucketDeletion c -> finishDeletion(tx, stamp, c);
            case BucketCommand.BeginPurge c -> PurgeRules.begin(tx, stamp, c);
            case BucketCommand.NotePurge c -> PurgeRules.note(tx, c);
            case BucketCommand.SetBucketSetting c -> BucketSettingRules.set(tx, stamp, c);
            case BucketCommand.SetBucketDocument c -> BucketSettingRules.setDocument(tx, stamp, c);
            case BucketCommand.NoteSettingsApplied c -> BucketSettingRules.noteApplied(tx, c);
        };
    }

    static Reply create(Transaction tx, Stamp stamp, CreateBucket c) throws RefusedException {
        if (c.name().isEmpty() || c.foldedName().isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a bucket needs a name");
        }
        StoredAccount owner = AccountRules.require(tx, c.owner());
        String policy = ProtectionRules.choose(tx, owner, c.policy());
        if (!c.tenant().isEmpty() && !c.tenant().equals(owner.account().tenant())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the account has just left its tenant");
        }
        StoredBucket existing = holderOfName(
                tx,
                new BucketName(c.tenant(), c.name()),
                c.foldedName(),
                owner.account().tenant());
        List<Quota> quotas = QuotaRules.of(tx, owner.account());
        BucketSettings settings = c.settings().withQuotas(QuotaRules.ids(quotas));
        if (existing != null) {
            return createAgain(tx, existing, c, policy, settings);
        }
        if (owner.buckets() >= StateLimits.MAX_BUCKETS_PER_ACCOUNT) {
            throw new RefusedException(Refusal.TOO_MANY_BUCKETS);
        }
        QuotaRules.requireRoomForBucket(tx, quotas);
        Allocators ids = Allocators.read(tx).nextBucket();
        tx.put(ClusterRows.ALLOCATORS, ClusterRows.ALLOCATORS_ROW, ids);
        Bucket bucket = new Bucket(
                ids.bucket(),
                c.name(),
                c.owner(),
                c.region(),
                stamp.dateMillis(),
                Bucket.State.CREATING,
                policy,
                List.of(new Partition(ids.partition(), "", "", groupOf(tx, ids.bucket()), 1)),
                settings.asFirst(),
                c.tenant(),
                c.anyCase(),
                null);
        takeName(tx, new StoredBucket(bucket, c.foldedName()));
        AccountRules.countBuckets(tx, c.owner(), 1);
        return new BucketReply(bucket);
    }

    /** The bucket that keeps a new one from having its name. The creator's own comes first. */
    static @Nullable StoredBucket holderOfName(Transaction tx, BucketName wanted, String folded, String ownersTenant) {
        StoredBucket same = tx.get(BucketRows.BUCKETS, BucketRows.bucketByName(folded));
        if (same != null) {
            return same;
        }
        if (!wanted.tenant().isEmpty()) {
            return tx.get(BucketRows.BUCKETS, BucketRows.bucketByName(BucketName.fold(wanted.name())));
        }
        byte[] inTenants = BucketRows.bucketByName(BucketName.foldedInAnyTenant(wanted.name()));
        StoredBucket inOwnTenant = ownersTenant.isEmpty()
                ? null
                : tx.get(
                        BucketRows.BUCKETS,
                        BucketRows.bucketByName(new BucketName(ownersTenant, wanted.name()).folded()));
        return inOwnTenant != null ? inOwnTenant : tx.first(BucketRows.BUCKETS, inTenants, Keys.successor(inTenants));
    }

    /** Refuses to take an account out of its tenant while a bucket of it is named there: its clients and links would lose the bucket. */
    public static void requireNoneInTenant(Transaction tx, AccountId owner) throws RefusedException {
        try (Rows<String> names = tx.scanPrefix(BucketRows.BUCKET_INDEX, BucketRows.bucketOf(owner, ""))) {
            for (; names.valid(); names.next()) {
                StoredBucket stored = BucketName.isInTenant(names.value())
                        ? tx.get(BucketRows.BUCKETS, BucketRows.bucketByName(names.value()))
                        : null;
                if (stored != null) {
                    throw new RefusedException(
                            Refusal.INVALID_ARGUMENT,
                            "the account owns the bucket " + stored.bucket().qualifiedName()
                                    + ", whose name belongs to its tenant");
                }
            }
        }
    }

    /** A creation that was interrupted goes on, with the policy and the settings that this one asks for: its partitions may have other settings. */
    private static Reply createAgain(
            Transaction tx, StoredBucket existing, CreateBucket c, String policy, BucketSettings settings)
            throws RefusedException {
        Bucket bucket = existing.bucket();
        if (!bucket.owner().equals(c.owner())) {
            throw new RefusedException(Refusal.BUCKET_EXISTS);
        }
        if (bucket.state() != Bucket.State.CREATING || !bucket.name().equals(c.name())) {
            throw new RefusedException(Refusal.BUCKET_OWNED_BY_YOU);
        }
        Bucket changed = bucket.withPolicy(policy);
        if (!bucket.settings().sameAs(settings)) {
            changed = changed.withSettings(settings.after(bucket.settings()));
        }
        if (!changed.equals(bucket)) {
            put(tx, new StoredBucket(changed, existing.foldedName()));
        }
        return new BucketReply(changed);
    }

    /**
     * Chooses the emptiest group. Groups of about its size take turns, because a new bucket adds nothing to the size yet. No sizes are recorded
     * before cluster version 6, so all groups take turns then.
     */
    private static GroupId groupOf(Transaction tx, BucketId bucket) {
        List<MetadataGroup> all = tx.all(ClusterRows.GROUPS, Keys.letter('g')).stream()
                .filter(group -> !group.id().isSystem())
                .toList();
        long least = all.stream().mapToLong(group -> group.load().bytes()).min().orElse(0);
        long margin = Math.max(SIMILAR_GROUP_BYTES, least / 10);
        List<GroupId> groups = all.stream()
                .filter(group -> group.load().bytes() - least <= margin)
                .map(MetadataGroup::id)
                .sorted()
                .toList();
        return groups.isEmpty()
                ? GroupId.ONLY_BUCKETS
                : groups.get((int) Long.remainderUnsigned(bucket.value(), groups.size()));
    }

    static List<GroupId> groups(Transaction tx) {
        List<GroupId> groups = tx.all(ClusterRows.GROUPS, Keys.letter('g')).stream()
                .map(MetadataGroup::id)
                .filter(group -> !group.isSystem())
                .sorted()
                .toList();
        return groups.isEmpty() ? List.of(GroupId.ONLY_BUCKETS) : groups;
    }

    static Reply activate(Transaction tx, ActivateBucket c) throws RefusedException {
        StoredBucket stored = require(tx, c.bucket());
        switch (stored.bucket().state()) {
            case CREATING -> put(tx, stored.withState(Bucket.State.ACTIVE));
            case ACTIVE -> {}
            case DELETING, DELETED -> throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        return Reply.DONE;
    }

    static Reply beginDeletion(Transaction tx, BeginBucketDeletion c) throws RefusedException {
        markDeleting(tx, require(tx, c.bucket()));
        return Reply.DONE;
    }

    /** The settings of a bucket that was brought back reopen its partitions, so they must have arrived before these are closed again. */
    static void markDeleting(Transaction tx, StoredBucket stored) throws RefusedException {
        if (stored.bucket().window().undeletedMillis() != 0
                && stored.bucket().settings().isPending()) {
            throw new RefusedException(Refusal.STALE_EPOCH, "the settings of the bucket are on their way");
        }
        // An undeletion goes back to the last closing of each partition.
        if (stored.bucket().state() == Bucket.State.ACTIVE
                && WindowRules.isUndeleting(tx, stored.bucket().id())) {
            throw new RefusedException(Refusal.SOURCE_CHANGED, "the bucket is being brought back");
        }
        put(tx, stored.withState(Bucket.State.DELETING));
    }

    static Reply cancelDeletion(Transaction tx, CancelBucketDeletion c) throws RefusedException {
        StoredBucket stored = require(tx, c.bucket());
        if (PurgeRules.isUnderWay(tx, c.bucket())) {
            return Reply.DONE;
        }
        switch (stored.bucket().state()) {
            case DELETING -> put(tx, stored.withState(Bucket.State.ACTIVE));
            case ACTIVE -> {}
            case DELETED -> throw new RefusedException(Refusal.NO_SUCH_BUCKET);
            case CREATING -> throw new RefusedException(Refusal.INVALID_ARGUMENT, "the bucket is being created");
        }
        return Reply.DONE;
    }

    private static Reply fenceDeletions(Transaction tx, BucketId id) throws RefusedException {
        StoredBucket stored = require(tx, id);
        if (PurgeRules.isUnderWay(tx, id)) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        Bucket fenced = stored.bucket().withSettings(stored.bucket().settings().inNextRevision());
        put(tx, new StoredBucket(fenced, stored.foldedName()));
        return new BucketReply(fenced);
    }

    static Reply finishDeletion(Transaction tx, Stamp stamp, FinishBucketDeletion c) throws RefusedException {
        StoredBucket stored = find(tx, c.bucket());
        if (stored == null || !stored.bucket().isLive()) {
            return Reply.DONE;
        }
        Bucket bucket = stored.bucket();
        if (bucket.state() != Bucket.State.DELETING || (c.fence() != 0 && c.fence() != bucket.deletionFence())) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "nobody is deleting the bucket");
        }
        tx.delete(BucketRows.PURGES, BucketRows.purge(bucket.id()));
        if (WindowRules.mayHaveHistory(tx, bucket)) {
            WindowRules.keepDeleted(tx, stamp, stored);
        } else {
            erase(tx, stored);
        }
        return Reply.DONE;
    }

    /** Deletes all rows of a bucket. */
    static void erase(Transaction tx, StoredBucket stored) throws RefusedException {
        Bucket bucket = stored.bucket();
        BucketSettingRules.deleteAll(tx, bucket);
        RateRows.delete(tx, Subjects.ofBucket(bucket.id()));
        Ledgers.delete(tx, new QuotaHolder.OfBucket(bucket.id()));

        if (!bucket.policyChange().equals(PolicyChange.NONE)) {
            tx.delete(BucketRows.CONVERSIONS, BucketRows.conversion(bucket.id()));
        }
        if (tx.get(BucketRows.WINDOWS, BucketRows.window(bucket.id())) != null) {
            tx.delete(BucketRows.WINDOWS, BucketRows.window(bucket.id()));
        }
        tx.delete(BucketRows.BUCKET_INDEX, BucketRows.bucketById(bucket.id()));
        AccountRules.countBuckets(tx, bucket.owner(), -1);
        freeName(tx, stored);
    }

    /** Stores a bucket or a view under a free name. */
    static void takeName(Transaction tx, StoredBucket stored) {
        Bucket bucket = stored.bucket();
        put(tx, stored);
        tx.put(BucketRows.BUCKET_INDEX, BucketRows.bucketOf(bucket.owner(), stored.foldedName()), stored.foldedName());
        if (!bucket.isView()) {
            tx.put(BucketRows.BUCKET_INDEX, BucketRows.bucketById(bucket.id()), stored.foldedName());
        }
    }

    static void freeName(Transaction tx, StoredBucket stored) {
        tx.delete(BucketRows.BUCKETS, BucketRows.bucketByName(stored.foldedName()));
        tx.delete(BucketRows.BUCKET_INDEX, BucketRows.bucketOf(stored.bucket().owner(), stored.foldedName()));
        noteChange(tx, stored.bucket());
    }

    public static void put(Transaction tx, StoredBucket bucket) {
        tx.put(BucketRows.BUCKETS, BucketRows.bucketByName(bucket.foldedName()), bucket);
        noteChange(tx, bucket.bucket());
    }

    private static void noteChange(Transaction tx, Bucket bucket) {
        if (bucket.isLive() && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_3)) {
            ChangeLog.note(tx, Subjects.ofNamedBucket(bucket.owner(), bucket.qualifiedName()));
        }
    }

    public static StoredBucket require(Reader tx, BucketId id) throws RefusedException {
        StoredBucket stored = requireEvenDeleted(tx, id);
        if (!stored.bucket().isLive()) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        return stored;
    }

    /** Also finds a deleted bucket in its recovery window. */
    public static StoredBucket requireEvenDeleted(Reader tx, BucketId id) throws RefusedException {
        StoredBucket stored = find(tx, id);
        if (stored == null) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        return stored;
    }

    public static @Nullable StoredBucket find(Reader tx, BucketId id) {
        String foldedName = tx.get(BucketRows.BUCKET_INDEX, BucketRows.bucketById(id));
        return foldedName == null ? null : tx.get(BucketRows.BUCKETS, BucketRows.bucketByName(foldedName));
    }
}
