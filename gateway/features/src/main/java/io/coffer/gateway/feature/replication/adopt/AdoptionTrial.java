package io.coffer.gateway.feature.replication.adopt;

import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.feature.replication.link.ForeignBucket;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.gateway.store.remote.Trial;
import io.coffer.gateway.store.remote.Trial.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Tries the calls by which a bucket is read from an old store. Blocks. */
record AdoptionTrial(Trial trial, Versioning versioning, boolean hasLocks) {

    /** @param needsLocks whether the bucket here has yet to learn about Object Lock */
    static AdoptionTrial run(ForeignBucket old, boolean needsLocks) throws RemoteException {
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
        RemoteClient.Call<Boolean> locks = _ -> hasLocks(old);
        boolean hasLocks = (needsLocks ? trial.require("s3:GetBucketObjectLockConfiguration", locks) : trial.ask(locks))
                .orElse(true);
        AdoptionTrial result = new AdoptionTrial(trial, versioning, hasLocks);
        result.tryReads(old, first);
        return result;
    }

    private static boolean hasLocks(ForeignBucket old) throws RemoteException {
        try {
            return old.client()
                            .call(s3 -> s3.getObjectLockConfiguration(b -> b.bucket(old.name())))
                            .objectLockConfiguration()
                            .objectLockEnabled()
                    != null;
        } catch (RemoteException e) {
            if (e.status() != RequestError.NOT_IMPLEMENTED.status()
                    && e.status() != RequestError.NO_SUCH_KEY.status()) {
                throw e;
            }
            return false;
        }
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
        if (hasLocks
                && trial.readLocks("", key, version.isEmpty() ? Trial.ANY_VERSION : version)
                        .contains(Outcome.DENIED)) {
            trial.lacks("Versions are adopted without the locks that the key may not read.");
        }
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
