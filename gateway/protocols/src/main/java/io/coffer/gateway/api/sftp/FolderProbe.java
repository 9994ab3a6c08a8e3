package io.coffer.gateway.api.sftp;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.object.BucketLister;
import org.jspecify.annotations.Nullable;

/**
 * Spares a session the S3 listing that asks whether a path is a folder, which takes a third of the time of a short download. It only rules folders
 * out: one that exists is still found by a listing, which needs its permission. Thread-safe.
 */
final class FolderProbe {
    private volatile @Nullable Visited last;

    private record Visited(String name, Bucket bucket) {}

    /** Notes the bucket that a request of the session has reached under this name. */
    void visited(String name, Bucket bucket) {
        last = new Visited(name, bucket);
    }

    boolean mayBeFolder(BucketLister lister, SftpPath path) {
        Visited known = last;
        if (known == null || !known.name().equals(path.bucket()) || path.key().isEmpty()) {
            return true;
        }
        try {
            return !lister.objects(known.bucket(), path.key() + "/", "/", "", 1)
                    .entries()
                    .isEmpty();
        } catch (RequestException _) {
            // The bucket may have been deleted, and another may have its name.
            last = null;
            return true;
        }
    }
}
