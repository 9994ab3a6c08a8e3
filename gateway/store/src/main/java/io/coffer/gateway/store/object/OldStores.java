package io.coffer.gateway.store.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.error.RequestException;
import java.io.InputStream;
import java.util.Collection;
import org.jspecify.annotations.Nullable;

/**
 * The stores that buckets adopt. A request first makes the bucket know the versions that the old store has of its keys, so that conditions, locks and
 * listings need no second set of rules. Only the bytes of such a version may still be absent. Thread-safe; blocks.
 */
public interface OldStores {
    /** Whether the bucket adopts a store. It costs no call for a bucket without a change log. */
    boolean isAdopting(Bucket bucket) throws RequestException;

    /** Whether the bucket knows every version that the old store had during the last pass. */
    boolean knowsAll(Bucket bucket) throws RequestException;

    /** Makes the bucket know the old store's versions of some keys. */
    void learn(Bucket bucket, Collection<String> keys) throws RequestException;

    /** Begins to learn the lines of a listing. */
    Listing list(Bucket bucket, String prefix, String delimiter, String after, int limit, boolean versions)
            throws RequestException;

    @FunctionalInterface
    interface Listing {
        /** Learns the next page, and returns the key or common prefix up to which the bucket knows all; null once it knows the rest. */
        @Nullable
        String next() throws RequestException;
    }

    /** Copies the absent bytes of a version now. */
    void fill(Bucket bucket, ObjectVersion version) throws RequestException;

    /** A range of the absent bytes of a version. Close the stream. */
    InputStream open(Bucket bucket, ObjectVersion version, long offset, long length) throws RequestException;

    /** The range of a part of an absent multipart object. */
    ByteSelection.Range part(Bucket bucket, ObjectVersion version, int number) throws RequestException;
}
