package io.coffer.gateway.store.object;

import io.coffer.common.metadata.KeyOrder;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.ResponseSink;
import io.coffer.gateway.core.response.S3Response;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Completes the requests of clients with the {@link OldStores}. It does nothing for a bucket that adopts none. Thread-safe; blocks. */
final class AdoptedVersions {
    private static final int BUFFER_BYTES = 128 << 10;

    private volatile @Nullable OldStores stores;

    /** A page of a listing. */
    @FunctionalInterface
    interface Lister {
        BucketLister.Page<ObjectVersion> page() throws RequestException;
    }

    void use(OldStores old) {
        stores = old;
    }

    private @Nullable OldStores of(Bucket bucket) throws RequestException {
        OldStores old = stores;
        return old != null && !bucket.isView() && old.isAdopting(bucket) ? old : null;
    }

    private OldStores required() {
        return Objects.requireNonNull(stores, "a version is absent, and no old store is known");
    }

    boolean knowsAll(Bucket bucket) throws RequestException {
        OldStores old = of(bucket);
        return old == null || old.knowsAll(bucket);
    }

    /** Returns whether the bucket adopts a store. */
    boolean learn(Bucket bucket, Collection<String> keys) throws RequestException {
        OldStores old = of(bucket);
        if (old != null) {
            old.learn(bucket, keys);
        }
        return old != null;
    }

    /** Learns pages of the old store until they cover the bucket's own page. */
    BucketLister.Page<ObjectVersion> list(
            Bucket bucket, String prefix, String delimiter, String after, int limit, boolean versions, Lister lister)
            throws RequestException {
        OldStores old = of(bucket);
        if (old == null || limit == 0) {
            return lister.page();
        }
        OldStores.Listing listing = old.list(bucket, prefix, delimiter, after, limit, versions);
        while (true) {
            String known = listing.next();
            BucketLister.Page<ObjectVersion> page = lister.page();
            if (known == null
                    || (page.truncated()
                            && KeyOrder.compare(nameOf(page.entries().getLast()), known) <= 0)) {
                return page;
            }
        }
    }

    private static String nameOf(Entry<ObjectVersion> line) {
        return switch (line) {
            case Entry.Item<ObjectVersion>(ObjectVersion version) -> version.key();
            case Entry.CommonPrefix<ObjectVersion>(String prefix) -> prefix;
        };
    }

    void fill(Bucket bucket, ObjectVersion version) throws RequestException {
        required().fill(bucket, version);
    }

    ObjectReply part(Bucket bucket, ObjectVersion version, int number) throws RefusedException, RequestException {
        if (number < 1 || number > version.parts()) {
            throw new RefusedException(Refusal.NO_SUCH_PART);
        }
        ByteSelection.Range range = required().part(bucket, version, number);
        return new ObjectReply(version, range.offset(), range.length(), List.of(), number);
    }

    S3Response.Body open(Bucket bucket, ObjectVersion version, long offset, long length) throws RequestException {
        InputStream bytes = required().open(bucket, version, offset, length);
        return new S3Response.Body() {
            @Override
            public void writeTo(ResponseSink sink) throws IOException {
                for (byte[] piece = bytes.readNBytes(BUFFER_BYTES);
                        piece.length > 0;
                        piece = bytes.readNBytes(BUFFER_BYTES)) {
                    sink.write(ByteBuffer.wrap(piece));
                    sink.awaitTaken(() -> BUFFER_BYTES);
                }
                sink.finish();
            }

            @Override
            public void close() {
                try {
                    bytes.close();
                } catch (IOException e) {
                    // The answer is complete or has failed by now, and the connection is not used again.
                }
            }
        };
    }
}
