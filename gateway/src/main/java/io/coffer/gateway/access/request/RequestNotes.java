package io.coffer.gateway.access.request;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.xml.DeleteResult;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an operation finds out that the access log tells, and that neither the request nor its answer shows. Nothing is decided from it. Used
 * by the request's own thread, or by one that it waits for.
 */
public final class RequestNotes {
    private long objectSize = -1;
    private @Nullable Source source;
    private List<DeleteResult.Outcome> deletions = List.of();

    /**
     * What a copy reads.
     *
     * @param size -1 as long as the object was not found
     */
    public record Source(Bucket bucket, CopySource name, long size) {}

    /** Notes the size of the whole object, or of the part, that is read or written. */
    public void hasSize(long size) {
        objectSize = size;
    }

    public void copies(Source read) {
        source = read;
    }

    public void deleted(List<DeleteResult.Outcome> outcomes) {
        deletions = outcomes;
    }

    /** -1 where it is not known. */
    public long objectSize() {
        return objectSize;
    }

    public @Nullable Source source() {
        return source;
    }

    /** What became of each key of a request that deletes many. */
    public List<DeleteResult.Outcome> deletions() {
        return deletions;
    }
}
