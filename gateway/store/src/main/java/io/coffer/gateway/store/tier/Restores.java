package io.coffer.gateway.store.tier;

import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.VersionId;
import io.coffer.common.lifecycle.LifecycleDay;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.tier.Retrieval;
import io.coffer.common.metadata.tier.TierCommand;
import io.coffer.common.metadata.tier.TierQuery;
import io.coffer.common.metadata.tier.VersionRestore;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Orders the restores of archived versions, and tells whether clients may read one. Other versions cost no call. Thread-safe; blocks. */
public record Restores(MetadataService metadata) {
    /** Each archived version costs one call, so a page of them is shared among threads. */
    private static final int VERSIONS_PER_THREAD = 64;

    private static final Logger LOG = LoggerFactory.getLogger(Restores.class);

    /** The restore that is in progress or has not expired. */
    public Optional<VersionRestore> of(Bucket bucket, ObjectVersion version) throws RequestException {
        if (!isArchived(version)) {
            return Optional.empty();
        }
        try {
            return metadata
                    .query(
                            bucket,
                            version.key(),
                            _ -> new TierQuery.GetRestore(
                                    bucket.id(),
                                    version.key(),
                                    version.version(),
                                    metadata.idClock().millis()))
                    .restores()
                    .stream()
                    .findFirst();
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** The same for a page of versions, which must have all their attributes. The result has no order. */
    public List<VersionRestore> ofAll(Bucket bucket, List<ObjectVersion> versions) throws RequestException {
        List<ObjectVersion> archived =
                versions.stream().filter(Restores::isArchived).toList();
        Queue<VersionRestore> found = new ConcurrentLinkedQueue<>();
        try {
            Parallel.forEach(
                    "restore-status",
                    archived.size() / VERSIONS_PER_THREAD,
                    archived,
                    version -> of(bucket, version).ifPresent(found::add));
        } catch (CancellationException e) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
        return List.copyOf(found);
    }

    /** InvalidObjectState for an archived version that is not restored. */
    public void requireReadable(Bucket bucket, ObjectVersion version) throws RequestException {
        requireReadable(version, of(bucket, version));
    }

    /** The same with the result of {@link #of}. */
    public static void requireReadable(ObjectVersion version, Optional<VersionRestore> restore)
            throws RequestException {
        if (isArchived(version) && restore.map(VersionRestore::isOngoing).orElse(true)) {
            throw new RequestException(RequestError.INVALID_OBJECT_STATE)
                    .with("StorageClass", ClassMark.nameIn(version.attributes()));
        }
    }

    /** Returns true if the version was restored already, and has only got a new expiry. */
    public boolean begin(Bucket bucket, ObjectVersion version, int days, Retrieval retrieval) throws RequestException {
        if (!isArchived(version)) {
            throw new RequestException(
                    RequestError.INVALID_OBJECT_STATE, "Restore is not allowed for the object's current storage class");
        }
        VersionRestore wish = new VersionRestore(
                bucket.id(),
                version.key(),
                version.version(),
                days,
                LifecycleDay.REAL.after(metadata.idClock().millis(), days),
                retrieval);
        try {
            List<VersionRestore> before = metadata.submit(
                            bucket, version.key(), partition -> new TierCommand.BeginRestore(partition, wish))
                    .restores();
            if (before.stream().anyMatch(VersionRestore::isOngoing)) {
                throw new RequestException(RequestError.RESTORE_IN_PROGRESS);
            }
            return !before.isEmpty();
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Has the unreadable copies of a restored version fetched again. The next read asks again, so a failure is only logged. */
    public void repair(Bucket bucket, String key, VersionId version) {
        try {
            // The days and the expiry of a repair have no effect.
            VersionRestore restore = new VersionRestore(bucket.id(), key, version, 1, 1);
            metadata.submit(bucket, key, partition -> new TierCommand.BeginRestore(partition, restore, true));
        } catch (RefusedException | RequestException e) {
            LOG.debug(
                    "cannot fetch the restored copy of {}/{} again now: {}",
                    bucket.qualifiedName(),
                    key,
                    e.getMessage());
        }
    }

    private static boolean isArchived(ObjectVersion version) {
        return ClassMark.of(version.attributes()).archive();
    }
}
