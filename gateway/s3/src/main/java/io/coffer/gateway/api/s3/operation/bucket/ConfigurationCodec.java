package io.coffer.gateway.api.s3.operation.bucket;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.Headers;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Parses, stores and prints one bucket configuration. A {@link ConfigurationTable} gives it operations.
 * Implementations are thread-safe.
 *
 * @param <T> the configuration of one bucket
 */
public interface ConfigurationCodec<T> {
    /** Parses the configuration that a client has sent. */
    T parse(ByteBuffer document, Request request) throws RequestException;

    /** The bucket's current configuration; null if it has none. */
    @Nullable
    T find(Bucket bucket) throws RequestException;

    /**
     * Lets it hold for a bucket, in the place of what was there before. If the request has an {@link ExpectedRevision}, this bucket's configuration has that
     * revision, and the write must fail if the configuration has changed since.
     */
    void put(Bucket bucket, T asked, Request request) throws RequestException;

    ByteBuffer toXml(T found);

    /** The revision of a configuration that is stored as it is given. */
    default String revision(T stored) {
        return Revisions.of(toXml(stored));
    }

    /** @param found the result of {@link #find} */
    default String revisionIn(Bucket bucket, @Nullable T found) {
        return found == null ? Revisions.NONE : revision(found);
    }

    /** Headers that say a part of it. */
    default Headers headers(T told) {
        return Headers.EMPTY;
    }
}
