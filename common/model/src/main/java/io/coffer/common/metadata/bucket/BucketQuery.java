package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.SystemGroupQuery;
import io.coffer.proto.metadata.QueryMessages;
import org.jspecify.annotations.Nullable;

/** Queries about the names, settings, documents and purges of buckets. */
public sealed interface BucketQuery<R extends Reply> extends SystemGroupQuery<R> {
    /** The bucket or view that is stored under a {@link BucketName#folded} name, in any state; NO_SUCH_BUCKET. */
    record GetBucket(String foldedName) implements BucketQuery<BucketReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetBucketBuilder().setFoldedName(foldedName);
        }

        public static GetBucket fromMessage(QueryMessages.GetBucket m) {
            return new GetBucket(m.getFoldedName());
        }
    }

    /**
     * The bucket with an id; NO_SUCH_BUCKET.
     *
     * @param deleted whether a deleted bucket in its recovery window is found too
     */
    record GetBucketById(BucketId bucket, boolean deleted) implements BucketQuery<BucketReply> {
        public GetBucketById(BucketId bucket) {
            this(bucket, false);
        }
    }

    /**
     * Lists buckets in the order of their names.
     *
     * @param owner the owner of the buckets; null for all owners
     * @param prefix see {@link Bucket#hasPrefix}
     * @param after the {@link Bucket#qualifiedName} behind which the page starts; empty for the beginning
     * @param region only of this region; empty for all
     * @param limit at most 10,000
     * @param views whether views are listed too
     * @param deleted whether deleted buckets in their recovery windows are listed too
     */
    record ListBuckets(
            @Nullable AccountId owner,
            String prefix,
            String after,
            String region,
            int limit,
            boolean views,
            boolean deleted)
            implements BucketQuery<BucketsReply> {
        public ListBuckets(@Nullable AccountId owner, String prefix, String after, String region, int limit) {
            this(owner, prefix, after, region, limit, false, false);
        }

        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            QueryMessages.ListBuckets.Builder m = envelope.getListBucketsBuilder()
                    .setPrefix(prefix)
                    .setAfter(after)
                    .setRegion(region)
                    .setLimit(limit)
                    .setViews(views)
                    .setDeleted(deleted);
            if (owner != null) {
                m.setOwner(IdCodec.encode(owner));
            }
        }

        public static ListBuckets fromMessage(QueryMessages.ListBuckets m) {
            return new ListBuckets(
                    m.hasOwner() ? IdCodec.account(m.getOwner()) : null,
                    m.getPrefix(),
                    m.getAfter(),
                    m.getRegion(),
                    m.getLimit(),
                    m.getViews(),
                    m.getDeleted());
        }
    }

    /** A document of a bucket; NO_SUCH_BUCKET, NO_SUCH_DOCUMENT. */
    record GetBucketDocument(BucketId bucket, DocumentKind kind) implements BucketQuery<BucketDocumentReply> {
        @Override
        public void writeTo(QueryMessages.Query.Builder envelope) {
            envelope.getGetBucketDocumentBuilder().setBucket(bucket.value()).setKind(kind.toMessage());
        }

        public static GetBucketDocument fromMessage(QueryMessages.GetBucketDocument m) {
            return new GetBucketDocument(new BucketId(m.getBucket()), DocumentKind.fromMessage(m.getKind()));
        }
    }

    /**
     * Lists the purges that are under way, followed by those that have ended because only locked versions are left; at
     * most 1,000.
     */
    record ListPurges() implements BucketQuery<PurgesReply> {}

    record GetDefaultPolicies() implements BucketQuery<DefaultPoliciesReply> {}
}
