package io.coffer.gateway.store.object;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.core.header.VersionIds;
import io.coffer.gateway.core.http.Headers;
import org.jspecify.annotations.Nullable;

/**
 * The version that a copy reads, as it was when the request was authorized.
 *
 * @param inline all its bytes if they are stored in its metadata, where they do not outlast the version; otherwise null
 */
public record SourceVersion(Bucket bucket, CopySource name, ObjectVersion version, DataRun.@Nullable InlineRun inline) {
    public SourceVersion(Bucket bucket, CopySource name, ObjectVersion version) {
        this(bucket, name, version, null);
    }

    /** @param found the result of {@link ObjectLookup#requireSource} */
    public static SourceVersion of(Bucket bucket, CopySource name, ObjectReply found) {
        ObjectVersion version = found.version();
        return found.runs().size() == 1
                        && found.runs().getFirst() instanceof DataRun.InlineRun run
                        && run.length() == version.size()
                ? new SourceVersion(bucket, name, version, run)
                : new SourceVersion(bucket, name, version);
    }

    /** Adds the header with the copied version, if the source's bucket has versions. */
    public void writeVersion(Headers.Builder response) {
        if (VersionIds.isTold(bucket, version.nullVersion())) {
            response.add("x-amz-copy-source-version-id", VersionIds.text(version.version(), version.nullVersion()));
        }
    }
}
