package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.feature.replication.link.ForeignBucket;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Trial;
import io.coffer.gateway.store.remote.Trial.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tries the calls by which a bucket is read from an old store. Blocks. */
record AdoptionTrial(Trial trial, Versioning versioning, ObjectLock lock) {
    static AdoptionTrial run(ForeignBucket old) throws RemoteException {
        Trial trial = new Trial(old.client(), old.name(), "");
        Versioning versioning =
                trial.require("s3:GetBucketVersioning", _ -> old.versioning()).orElse(Versioning.ENABLED);
        boolean versioned = versioning != Versioning.UNVERSIONED;
        OldListing.Listed first = trial
                .require(
                        versioned ? "s3:ListBucketVersions" : "s3:ListBucket",
                        _ -> new OldListing(old, versioned, "", "", "", 1).next())
                .stream()
                .flatMap(page -> page.keys().stream())
                .flatMap(List::stream)
                .filter(one -> !one.marker())
                .findFirst()
                .orElse(null);
        ObjectLock lock = trial.require("s3:GetBucketObjectLockConfiguration", _ -> old.objectLock())
                .orElse(new ObjectLock(true, null));
        AdoptionTrial result = new AdoptionTrial(trial, versioning, lock);
        result.tryReads(old, first);
        return result;
    }

    private void tryReads(ForeignBucket old, OldListing.@Nullable Listed first) {
        boolean versioned = versioning != Versioning.UNVERSIONED;
        String action = versioned ? "s3:GetObjectVersion" : "s3:GetObject";
        String absentVersion = versioned ? Trial.ANY_VERSION : "";
        String key = first == null ? trial.absentKey() : first.entry().key();
        String version = first == null ? absentVersion : first.entry().versionId();
        tryRead(
                action,
                first != null,
                _ -> old.head(key, version) != null,
                _ -> old.head(trial.absentKey(), absentVersion) != null);
        tryRead(
                action + "Tagging",
                first != null,
                _ -> old.tags(key, version),
                _ -> old.tags(trial.absentKey(), absentVersion));
        // A store hides the locks that the key may not read, so they would be lost without an error.
        if (lock.enabled()
                && hidesLocks(key, version.isEmpty() ? Trial.ANY_VERSION : version)
                && (first == null || hidesLocks(trial.absentKey(), Trial.ANY_VERSION))) {
            trial.refuse();
        }
    }

    private boolean hidesLocks(String key, String version) {
        return trial.readLocks("", key, version).contains(Outcome.DENIED);
    }

    /** One object that is kept from the key does not prevent the adoption of the others. */
    private void tryRead(String action, boolean exists, RemoteClient.Call<?> ofFirst, RemoteClient.Call<?> ofAbsent) {
        if (trial.attempt(action, ofFirst) == Outcome.DENIED
                && exists
                && trial.attempt(action, ofAbsent) == Outcome.DENIED) {
            trial.refuse();
        }
    }
}
