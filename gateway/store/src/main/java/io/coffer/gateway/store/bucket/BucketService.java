package io.coffer.gateway.store.bucket;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionCommand;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.Purge;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.rewrite.Conversion;
import io.coffer.common.metadata.rewrite.ConversionCommand;
import io.coffer.common.metadata.rewrite.ListConversions;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Page;
import io.coffer.gateway.store.metadata.Pages;
import io.coffer.gateway.store.metadata.PendingSettings;
import io.coffer.gateway.store.metadata.Refusals;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Creates, lists, configures and deletes buckets for every protocol. The caller has authorised the sender. Thread-safe; blocks.
 *
 * <p>A bucket is known to the system group and to the groups of its partitions. Each step is idempotent and is recorded in the system group before
 * the next, so an interrupted creation, deletion or change is finished or undone in the background. A setting that decides whether data is kept
 * takes effect once every partition has it, whatever other gateways have cached.
 */
public final class BucketService {
    private final MetadataService metadata;
    private final BucketCache buckets;

    public BucketService(MetadataService metadata, BucketCache buckets) {
        this.metadata = metadata;
        this.buckets = buckets;
    }

    /**
     * Reserves the name, opens the partitions and makes the bucket visible. The errors are BucketAlreadyExists and BucketAlreadyOwnedByYou.
     *
     * @param policy the name of its protection policy; empty for the default
     * @param settings its initial settings
     * @param anyCase whether every spelling of the name means the bucket
     */
    public Bucket create(
            BucketName name, boolean anyCase, AccountId owner, String region, String policy, BucketSettings settings)
            throws RequestException {
        try {
            Bucket bucket = metadata.submit(new BucketCommand.CreateBucket(
                            name.name(), name.folded(), owner, region, policy, settings, name.tenant(), anyCase))
                    .bucket();
            PartitionSettings told = bucket.settings().partition();
            metadata.following(bucket, now -> {
                for (Partition partition : now.partitions()) {
                    metadata.submit(
                            partition.group(), new PartitionCommand.OpenPartition(bucket.id(), partition, told));
                }
                return Reply.DONE;
            });
            if (bucket.settings().isPending()) {
                metadata.submit(new BucketCommand.NoteSettingsApplied(bucket.id(), told.revision()));
            }
            metadata.submit(new BucketCommand.ActivateBucket(bucket.id()));
            return bucket;
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Deletes an empty bucket; uploads in progress are aborted. BucketNotEmpty leaves everything as it was. */
    public void delete(Bucket bucket) throws RequestException {
        Set<Partition> closed = new LinkedHashSet<>();
        try {
            metadata.submit(new BucketCommand.BeginBucketDeletion(bucket.id()));
            try {
                long fence = metadata.following(bucket, now -> close(now, closed));
                metadata.submit(new BucketCommand.FinishBucketDeletion(bucket.id(), fence));
            } catch (RefusedException e) {
                reopen(bucket, closed);
                metadata.submit(new BucketCommand.CancelBucketDeletion(bucket.id()));
                // Another deletion may have found an object, and taken this one back with its own.
                throw e.refusal() == Refusal.INVALID_ARGUMENT ? new RefusedException(Refusal.BUCKET_NOT_EMPTY) : e;
            }
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Closes all partitions, and returns the fence. A closed partition is never split, so these are all that the bucket will have. */
    private long close(Bucket bucket, Set<Partition> closed) throws RefusedException, RequestException {
        // Closing an empty partition aborts its uploads and refuses its clients, so the others are looked at first.
        if (bucket.partitions().size() > 1
                && counters(bucket).stream().anyMatch(usage -> usage.versions() + usage.deleteMarkers() > 0)) {
            throw new RefusedException(Refusal.BUCKET_NOT_EMPTY);
        }
        for (Partition partition : bucket.partitions()) {
            metadata.submit(
                    partition.group(),
                    new PartitionCommand.ClosePartition(bucket.id(), partition.id(), bucket.deletionFence()));
            closed.add(partition);
        }
        return bucket.deletionFence();
    }

    /** Reopens every partition of a split bucket, because another deletion may have closed some before this one has fenced it. */
    private void reopen(Bucket bucket, Set<Partition> closed) throws RefusedException, RequestException {
        Bucket fenced = metadata.newest(bucket).deletionFence() == 0
                ? null
                : metadata.submit(new BucketCommand.FenceDeletions(bucket.id())).bucket();
        for (Partition partition : fenced == null ? closed : fenced.partitions()) {
            try {
                metadata.submit(
                        partition.group(),
                        new PartitionCommand.ReopenPartition(
                                bucket.id(), partition.id(), 0, fenced == null ? 0 : fenced.deletionFence()));
            } catch (RefusedException e) {
                // A partition that was split is open.
                if (e.refusal() != Refusal.WRONG_PARTITION) {
                    throw e;
                }
            }
        }
    }

    /** Orders the deletion of a bucket with all its unlocked versions. Its contents are hidden from now on. */
    public void purge(Bucket bucket) throws RequestException {
        metadata.write(new BucketCommand.BeginPurge(bucket.id()));
    }

    public boolean isBeingPurged(Bucket bucket) throws RequestException {
        return bucket.state() != Bucket.State.ACTIVE
                && purges().stream().anyMatch(purge -> purge.bucket().id().equals(bucket.id()) && !purge.ended());
    }

    /** Gives a bucket a protection policy. New data follow it when this returns, and a background job converts the others. */
    public Bucket convert(Bucket bucket, String policy) throws RefusedException, RequestException {
        Bucket changed = metadata.submit(new ConversionCommand.ConvertBucket(bucket.id(), policy))
                .bucket();
        buckets.put(changed);
        settle(changed);
        return changed;
    }

    /** The last conversion of each bucket, with the unfinished ones first. */
    public List<Conversion> conversions(boolean unfinished) throws RefusedException, RequestException {
        return metadata.query(new ListConversions(unfinished)).conversions();
    }

    /** The purges of buckets, with those in progress first. */
    public List<Purge> purges() throws RequestException {
        return metadata.read(new BucketQuery.ListPurges()).purges();
    }

    /**
     * A page of buckets by name, without views and deleted buckets.
     *
     * @param owner null for all accounts
     * @param after a qualified name; empty for the first page
     * @param region empty for all regions
     */
    public BucketsReply list(@Nullable AccountId owner, String prefix, String after, String region, int limit)
            throws RequestException {
        return metadata.read(new BucketQuery.ListBuckets(owner, prefix, after, region, limit));
    }

    /** The same with views, for the listings of clients. */
    public BucketsReply listWithViews(AccountId owner, String prefix, String after, String region, int limit)
            throws RequestException {
        return metadata.read(new BucketQuery.ListBuckets(owner, prefix, after, region, limit, true, false));
    }

    /** The same with the deleted buckets that recovery windows keep, for work on stored data. */
    public BucketsReply listWithDeleted(@Nullable AccountId owner, String prefix, String after, int limit)
            throws RequestException {
        return metadata.read(new BucketQuery.ListBuckets(owner, prefix, after, "", limit, false, true));
    }

    /** The buckets of an account, or those of all for null, for a walk with {@link Pages}. */
    public Pages.Source<Bucket, RuntimeException> pages(@Nullable AccountId owner) {
        return pages(owner, false);
    }

    /** Passes the buckets that may have a document of a kind. */
    public void forEachWith(DocumentKind kind, Pages.Action<Bucket, RequestException> action) throws RequestException {
        Pages.forEach(pages(null), (Bucket bucket) -> {
            if (bucket.settings().revisionOf(kind) != 0) {
                action.accept(bucket);
            }
        });
    }

    public Pages.Source<Bucket, RuntimeException> pagesWithViews(AccountId owner) {
        return pages(owner, true);
    }

    private Pages.Source<Bucket, RuntimeException> pages(@Nullable AccountId owner, boolean views) {
        return after -> {
            BucketsReply page =
                    metadata.read(new BucketQuery.ListBuckets(owner, "", after, "", Query.MAX_PAGE, views, false));
            return new Page<>(page.buckets(), page.next());
        };
    }

    /** The counters of the partitions that a bucket has by now. There are none for a view, for closed partitions, or for a bucket that is not open yet or gone. */
    public List<UsageReply> usage(Bucket bucket) throws RequestException {
        try {
            return bucket.isView() ? List.of() : metadata.following(bucket, this::counters);
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.WRONG_PARTITION) {
                throw Refusals.toS3(e);
            }
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_BUCKET) {
                throw e;
            }
        }
        return List.of();
    }

    private List<UsageReply> counters(Bucket bucket) throws RefusedException, RequestException {
        List<UsageReply> usage = new ArrayList<>();
        for (Partition partition : bucket.partitions()) {
            try {
                usage.add(metadata.query(partition.group(), new GetUsage(MetadataService.ref(bucket, partition))));
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.NO_SUCH_BUCKET) {
                    throw e;
                }
            }
        }
        return usage;
    }

    /** Changes a setting; it is in effect when this returns. The error is InvalidBucketState. */
    public void set(Bucket bucket, BucketSetting setting) throws RequestException {
        set(bucket, setting, false);
    }

    /** @param keepsRetention whether it fails with OperationAborted if a stronger default retention is stored by then */
    public void set(Bucket bucket, BucketSetting setting, boolean keepsRetention) throws RequestException {
        set(bucket, setting, keepsRetention, ExpectedRevision.ANY);
    }

    /**
     * Changes a setting for a client.
     *
     * @param bucket if a revision is expected, the bucket whose setting the caller has found to have it. PreconditionFailed if that setting has changed since
     */
    public void set(Bucket bucket, BucketSetting setting, boolean keepsRetention, ExpectedRevision expected)
            throws RequestException {
        Bucket changed = expected.isGiven() && metadata.hasReached(KnownVersions.RELEASE_0_6)
                ? setIfUnchanged(bucket, setting, keepsRetention).orElseThrow(expected::refusal)
                : metadata.write(new BucketCommand.SetBucketSetting(bucket.id(), setting, keepsRetention))
                        .bucket();
        buckets.put(changed);
        settle(changed);
    }

    /** All settings of a bucket share one revision, so the command is repeated if another setting has changed. */
    private Optional<Bucket> setIfUnchanged(Bucket seen, BucketSetting setting, boolean keepsRetention)
            throws RequestException {
        try {
            return metadata.compareAndSet(() -> {
                BucketSettings now = metadata.again(seen).settings();
                return now.agreeOn(setting, seen.settings())
                        ? Optional.of(metadata.submit(new BucketCommand.SetBucketSetting(
                                        seen.id(), setting, keepsRetention, now.revision()))
                                .bucket())
                        : Optional.<Bucket>empty();
            });
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /**
     * Makes what a bucket says of itself true in all partitions: whoever is told of a setting may rely on it.
     *
     * @param bucket as it was found
     */
    public void settle(Bucket bucket) throws RequestException {
        if (!bucket.settings().isPending()) {
            return;
        }
        try {
            buckets.put(PendingSettings.apply(metadata, bucket));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Stores a document in the place of the one before. */
    public void put(Bucket bucket, DocumentKind kind, ByteBuffer content) throws RequestException {
        setDocument(bucket, kind, content);
    }

    /** Removes a document; it needn't be there. */
    public void remove(Bucket bucket, DocumentKind kind) throws RequestException {
        setDocument(bucket, kind, null);
    }

    /**
     * Stores or removes a document for a client.
     *
     * @param bucket if a revision is expected, the bucket whose document the caller has found to have it. PreconditionFailed if that document has been
     *     replaced since
     */
    public void store(Bucket bucket, DocumentKind kind, @Nullable ByteBuffer content, ExpectedRevision expected)
            throws RequestException {
        if (!expected.isGiven()) {
            setDocument(bucket, kind, content);
            return;
        }
        try {
            replace(bucket, kind, content, bucket.settings().revisionOf(kind));
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.STALE_EPOCH ? expected.refusal() : Refusals.toS3(e);
        }
    }

    /** Makes a document of the one before; null stands for none in both. */
    @FunctionalInterface
    public interface DocumentChange {
        @Nullable
        ByteBuffer of(@Nullable ByteBuffer before) throws RequestException;
    }

    /**
     * Changes a document as it is stored by then, so that no change of another caller is lost.
     *
     * @return the bucket with the change
     */
    public Bucket change(Bucket bucket, DocumentKind kind, DocumentChange change) throws RequestException {
        try {
            return metadata.compareAndSet(() -> {
                BucketDocumentReply before = stored(bucket, kind);
                ByteBuffer after = change.of(before == null ? null : before.content());
                return replace(bucket, kind, after, before == null ? 0 : before.revision());
            });
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /**
     * Stores or removes a document. The refusal is STALE_EPOCH if the stored one has another revision.
     *
     * @param revision 0 if there must be no document
     */
    public Bucket replace(Bucket bucket, DocumentKind kind, @Nullable ByteBuffer content, long revision)
            throws RefusedException, RequestException {
        Bucket changed = metadata.submit(new BucketCommand.SetBucketDocument(bucket.id(), kind, content, revision))
                .bucket();
        buckets.put(changed);
        return changed;
    }

    /**
     * Replaces the documents of a kind in all buckets, also in deleted ones that may return. That counts as no change of a setting.
     *
     * @param reseal returns a document with its secrets sealed again, or an equal one if it needs nothing
     */
    public void resealAll(DocumentKind kind, BiFunction<Bucket, ByteBuffer, ByteBuffer> reseal)
            throws RefusedException, RequestException {
        Pages.forEach(
                after -> {
                    BucketsReply page = listWithDeleted(null, "", after, Query.MAX_PAGE);
                    return new Page<>(page.buckets(), page.next());
                },
                bucket -> {
                    if (bucket.settings().revisionOf(kind) != 0) {
                        reseal(bucket, kind, reseal);
                    }
                });
    }

    private void reseal(Bucket bucket, DocumentKind kind, BiFunction<Bucket, ByteBuffer, ByteBuffer> reseal)
            throws RefusedException, RequestException {
        try {
            metadata.compareAndSet(() -> {
                BucketDocumentReply before = metadata.query(new BucketQuery.GetBucketDocument(bucket.id(), kind));
                ByteBuffer after = reseal.apply(bucket, before.content());
                return after.equals(before.content())
                        ? before
                        : metadata.submit(
                                new BucketCommand.SetBucketDocument(bucket.id(), kind, after, before.revision(), true));
            });
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_BUCKET && e.refusal() != Refusal.NO_SUCH_DOCUMENT) {
                throw e;
            }
        }
    }

    /** The tenant in which the bucket's owner looks names up; empty for none. */
    public String tenantOf(Bucket bucket) throws RequestException {
        return buckets.tenantOf(bucket.owner());
    }

    /** That tenant, or else the owner's id. The two cannot be confused. */
    public String customerOf(Bucket bucket) throws RequestException {
        String tenant = tenantOf(bucket);
        return tenant.isEmpty() ? bucket.owner().value() : tenant + ':';
    }

    /** The bucket as it is stored by now, past the cache; empty once it is deleted. */
    public Optional<Bucket> find(BucketId id) throws RequestException {
        return find(new BucketQuery.GetBucketById(id));
    }

    /** Also finds a deleted bucket in its recovery window. */
    public Optional<Bucket> findEvenDeleted(BucketId id) throws RequestException {
        return find(new BucketQuery.GetBucketById(id, true));
    }

    /** The bucket with this name in any spelling, unless it is a view or deleted. */
    public Optional<Bucket> find(BucketName name) throws RequestException {
        return find(new BucketQuery.GetBucket(name.folded())).filter(Bucket::isLive);
    }

    private Optional<Bucket> find(SystemGroupQuery<BucketReply> query) throws RequestException {
        return metadata.readIfPresent(query, Refusal.NO_SUCH_BUCKET).map(found -> found.bucket());
    }

    /** A document as it is stored now; null if the bucket has none. */
    public @Nullable BucketDocumentReply stored(Bucket bucket, DocumentKind kind)
            throws RefusedException, RequestException {
        return metadata.queryIfPresent(new BucketQuery.GetBucketDocument(bucket.id(), kind), Refusal.NO_SUCH_DOCUMENT)
                .orElse(null);
    }

    private void setDocument(Bucket bucket, DocumentKind kind, @Nullable ByteBuffer content) throws RequestException {
        buckets.put(metadata.write(new BucketCommand.SetBucketDocument(bucket.id(), kind, content))
                .bucket());
    }

    /** Whether any bucket of the account has MFA delete. */
    public static boolean hasMfaDelete(MetadataService metadata, AccountId account) throws RequestException {
        for (String after = ""; ; ) {
            BucketsReply page = metadata.read(new BucketQuery.ListBuckets(account, "", after, "", Query.MAX_PAGE));
            boolean found = page.buckets().stream()
                    .anyMatch(bucket -> bucket.settings().partition().mfaDelete());
            if (found || !page.truncated()) {
                return found;
            }
            after = page.buckets().getLast().qualifiedName();
        }
    }
}
