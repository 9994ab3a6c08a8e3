package io.coffer.metaserver.state.bucket;

import io.coffer.common.id.AccountId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketName;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.bucket.Purge;
import io.coffer.common.metadata.bucket.PurgesReply;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Answers the queries about buckets. */
public final class BucketQueries {
    private BucketQueries() {}

    public static Reply answer(Reader reader, BucketQuery<?> query) throws RefusedException {
        return switch (query) {
            case BucketQuery.GetDefaultPolicies() -> ProtectionRules.defaults(reader);
            case BucketQuery.GetBucket q -> bucket(reader, q);
            case BucketQuery.GetBucketById q ->
                new BucketReply((q.deleted()
                                ? BucketRules.requireEvenDeleted(reader, q.bucket())
                                : BucketRules.require(reader, q.bucket()))
                        .bucket());
            case BucketQuery.ListBuckets q -> buckets(reader, q);
            case BucketQuery.ListPurges() -> purges(reader);
            case BucketQuery.GetBucketDocument q -> bucketDocument(reader, q);
        };
    }

    private static Reply bucket(Reader reader, BucketQuery.GetBucket q) throws RefusedException {
        StoredBucket stored = reader.get(BucketRows.BUCKETS, BucketRows.bucketByName(q.foldedName()));
        if (stored == null) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        return new BucketReply(resolve(reader, stored.bucket()));
    }

    /** The row of a view has neither partitions nor settings, because those of its bucket change. */
    private static Bucket resolve(Reader reader, Bucket stored) throws RefusedException {
        return stored.isView()
                ? BucketRules.requireEvenDeleted(reader, stored.id())
                        .bucket()
                        .viewedAs(stored.name(), stored.momentMicros())
                : stored;
    }

    private static Reply bucketDocument(Reader reader, BucketQuery.GetBucketDocument q) throws RefusedException {
        if (reader.get(BucketRows.BUCKET_INDEX, BucketRows.bucketById(q.bucket())) == null) {
            throw new RefusedException(Refusal.NO_SUCH_BUCKET);
        }
        BucketDocumentReply document =
                reader.get(BucketRows.BUCKET_DOCUMENTS, BucketRows.bucketDocument(q.bucket(), q.kind()));
        if (document == null) {
            throw new RefusedException(Refusal.NO_SUCH_DOCUMENT, q.kind().name());
        }
        return document;
    }

    /** In the order of folded names, to which prefix and start are compared. */
    private static Reply buckets(Reader reader, BucketQuery.ListBuckets q) throws RefusedException {
        if (q.limit() < 0 || q.limit() > StateLimits.MAX_BUCKETS_PAGE) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a page of " + q.limit());
        }
        AccountId owner = q.owner();
        byte[] table = owner == null ? Keys.letter('b') : BucketRows.bucketOf(owner, "");
        byte[] prefix = join(table, BucketName.fold(q.prefix()));
        byte[] from = prefix;
        if (!q.after().isEmpty()) {
            byte[] behind = Keys.after(join(table, BucketName.parse(q.after()).folded()));
            from = Arrays.compareUnsigned(behind, prefix) > 0 ? behind : prefix;
        }
        List<Bucket> buckets = new ArrayList<>();
        byte[] end = Keys.successor(prefix);
        if (end != null && Arrays.compareUnsigned(from, end) >= 0) {
            return new BucketsReply(buckets, false);
        }
        try (Rows<String> names = reader.scan(BucketRows.BUCKET_INDEX, from, end)) {
            for (; names.valid(); names.next()) {
                String name = Keys.text(names.key(), table.length);
                StoredBucket stored = reader.get(BucketRows.BUCKETS, BucketRows.bucketByName(name));
                if (stored == null || !shown(stored.bucket(), q)) {
                    continue;
                }
                if (buckets.size() == q.limit()) {
                    return new BucketsReply(buckets, true);
                }
                buckets.add(resolve(reader, stored.bucket()));
            }
        }
        return new BucketsReply(buckets, false);
    }

    private static boolean shown(Bucket bucket, BucketQuery.ListBuckets q) {
        return (bucket.isLive() || (bucket.isView() ? q.views() : q.deleted()))
                && bucket.hasPrefix(q.prefix())
                && (q.region().isEmpty() || bucket.region().equals(q.region()));
    }

    private static byte[] join(byte[] table, String name) {
        byte[] bytes = Keys.utf8(name);
        byte[] joined = Arrays.copyOf(table, table.length + bytes.length);
        System.arraycopy(bytes, 0, joined, table.length, bytes.length);
        return joined;
    }

    /** Those under way first: the others stay for as long as their buckets do, however many they are. */
    private static Reply purges(Reader reader) {
        List<Purge> purges = new ArrayList<>();
        addPurges(reader, false, purges);
        addPurges(reader, true, purges);
        return new PurgesReply(purges);
    }

    private static void addPurges(Reader reader, boolean ended, List<Purge> purges) {
        try (Rows<StoredPurge> rows = reader.scanPrefix(BucketRows.PURGES, Keys.letter('p'))) {
            for (; rows.valid() && purges.size() < StateLimits.MAX_PURGES; rows.next()) {
                StoredPurge purge = rows.value();
                if (purge.ended() != ended) {
                    continue;
                }
                String name =
                        reader.get(BucketRows.BUCKET_INDEX, BucketRows.bucketById(BucketRows.bucketOfRow(rows.key())));
                StoredBucket bucket =
                        name == null ? null : reader.get(BucketRows.BUCKETS, BucketRows.bucketByName(name));
                if (bucket != null) {
                    purges.add(purge.of(bucket.bucket()));
                }
            }
        }
    }

    public static Reply usage(Reader reader, GetUsage q) throws RefusedException {
        Partitions.require(reader, q.partition());
        Usage known = Usage.of(reader, q.partition().partition());
        return new UsageReply(
                known.objects(),
                known.versions(),
                known.deleteMarkers(),
                known.uploads(),
                known.versionBytes() + known.uploadBytes(),
                known.keptVersions(),
                known.keptBytes(),
                known.uploadBytes());
    }
}
