package io.coffer.gateway.store.object;

import io.coffer.common.id.BucketId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One download of a key that takes several requests, such as that of an open file. Like a single GET, it keeps its version when that is
 * replaced or deleted, for as long as the {@linkplain ReadLease lease} lasts. Each request is authorised again. Thread-safe.
 */
public final class ResumableRead {
    private record Begun(BucketId bucket, ObjectVersion version, ReadLease lease) {}

    /** The services that a request uses. */
    record Dependencies(MetadataService metadata, ObjectLookup lookup, ObjectReader reader) {}

    private @Nullable Begun begun;

    synchronized ObjectReply find(
            Dependencies dependencies, Bucket bucket, String key, ByteSelection.Range range, VersionCheck check)
            throws RequestException {
        Begun known = begun;
        if (known == null || !known.bucket().equals(bucket.id())) {
            ObjectReply first = dependencies.lookup().checked(bucket, key, VersionSelector.LATEST, range, check);
            // A bucket that is created again has another id, and nothing of the download.
            if (known == null) {
                follow(dependencies, bucket, first.version());
            }
            return first;
        }
        try {
            ObjectReply latest = latest(dependencies, bucket, key, range);
            // The request was authorised for the object that has the key now.
            check.require(latest == null ? known.version() : latest.version());
            if (latest != null && latest.version().etag().equals(known.version().etag())) {
                follow(dependencies, bucket, latest.version());
                return latest;
            }
            known.lease().noteProgress();
            return former(dependencies, bucket, known.version(), range);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, VersionSelector.LATEST);
        }
    }

    /** The bytes of a version that is still in an adopted store cannot be kept. */
    private void follow(Dependencies dependencies, Bucket bucket, ObjectVersion version) {
        begun = version.provenance().absent()
                ? null
                : new Begun(bucket.id(), version, dependencies.reader().lease(bucket, List.of(version)));
    }

    /** Null if the key is deleted. */
    private static @Nullable ObjectReply latest(
            Dependencies dependencies, Bucket bucket, String key, ByteSelection.Range range)
            throws RefusedException, RequestException {
        try {
            ObjectReply reply = dependencies.lookup().locate(bucket, key, VersionSelector.LATEST, range);
            return reply.version().deleteMarker() ? null : reply;
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_KEY) {
                throw e;
            }
            return null;
        }
    }

    /** NO_SUCH_KEY if the bytes are gone. */
    private static ObjectReply former(
            Dependencies dependencies, Bucket bucket, ObjectVersion version, ByteSelection.Range range)
            throws RefusedException, RequestException {
        String key = version.key();
        long offset = Math.min(range.offset(), version.size());
        long length = Math.min(range.length(), version.size() - offset);
        List<DataRun> runs = dependencies
                .metadata()
                .query(
                        bucket,
                        key,
                        partition -> new ObjectQuery.ReadRuns(partition, key, version.version(), offset, length, false))
                .runs();
        return new ObjectReply(version, offset, length, runs);
    }
}
