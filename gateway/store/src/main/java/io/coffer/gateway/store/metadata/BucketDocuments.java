package io.coffer.gateway.store.metadata;

import io.coffer.common.cache.BoundedCache;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.time.Ticker;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.policy.BucketPolicy;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Caches the parsed documents of buckets, and fetches each revision once. A bucket without a document costs no call. The newest
 * requested revision is kept, and also serves callers that know only an older one. A full cache evicts entries of the tenant that
 * holds the most. Thread-safe.
 */
public final class BucketDocuments {
    /** The least that an entry is charged, for its key and its parsed form. */
    private static final long ENTRY_BYTES = 1600;

    /** Bytes of the documents that are kept, as they are stored, or as they are parsed for policies, which swell most. */
    static final long MAX_BYTES = HeapShare.BUCKET_DOCUMENTS.bytes();

    private final MetadataService metadata;
    private final BucketCache buckets;
    private final BoundedCache<Name, Kept> kept =
            new BoundedCache<>(MAX_BYTES, one -> Math.max(one.bytes, ENTRY_BYTES), Kept::owner, Ticker.SYSTEM);

    private record Name(BucketId bucket, DocumentKind kind) {}

    /** @param owner the name of a tenant, or the id of an account without one */
    private record Kept(Object owner, long revision, long bytes, Object parsed) {}

    public BucketDocuments(MetadataService metadata, BucketCache buckets) {
        this.metadata = metadata;
        this.buckets = buckets;
    }

    /** Makes of a document what its users work with. */
    @FunctionalInterface
    public interface Parser<T> {
        /** @throws RequestException never, for a document that was checked before it was stored */
        T parse(ByteBuffer content) throws RequestException;
    }

    /**
     * The bucket's document of a kind, parsed; null when it has none.
     *
     * @param parser always the same for a kind
     */
    public <T> @Nullable T find(Bucket bucket, DocumentKind kind, Class<T> type, Parser<? extends T> parser)
            throws RequestException {
        long revision = bucket.settings().revisionOf(kind);
        if (revision == 0) {
            return null;
        }
        Name name = new Name(bucket.id(), kind);
        Kept found = kept.get(name);
        if (found == null || found.revision < revision) {
            found = fetch(name, bucket.owner(), parser);
        }
        return found == null ? null : type.cast(found.parsed);
    }

    private @Nullable Kept fetch(Name name, AccountId owner, Parser<?> parser) throws RequestException {
        BucketDocumentReply reply = metadata.readIfPresent(
                        new BucketQuery.GetBucketDocument(name.bucket, name.kind), Refusal.NO_SUCH_DOCUMENT)
                .orElse(null);
        if (reply == null) {
            return null;
        }
        long stored = reply.content().remaining();
        Object parsed = parser.parse(reply.content());
        String tenant = buckets.tenantOf(owner);
        Kept fetched = new Kept(
                tenant.isEmpty() ? owner : tenant,
                reply.revision(),
                parsed instanceof BucketPolicy policy ? policy.bytes() : stored,
                parsed);
        kept.merge(name, fetched, (known, given) -> known.revision >= given.revision ? known : given);
        return fetched;
    }
}
