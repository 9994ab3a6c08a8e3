package io.coffer.metaserver.state.bucket;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketCommand.NoteSettingsApplied;
import io.coffer.common.metadata.bucket.BucketCommand.SetBucketDocument;
import io.coffer.common.metadata.bucket.BucketCommand.SetBucketSetting;
import io.coffer.common.metadata.bucket.BucketDocumentReply;
import io.coffer.common.metadata.bucket.BucketReply;
import io.coffer.common.metadata.bucket.BucketSetting;
import io.coffer.common.metadata.bucket.BucketSettings;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.common.metadata.bucket.ObjectLock;
import io.coffer.common.metadata.bucket.PartitionSettings;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Transaction;
import java.util.Locale;

/**
 * The rules for a bucket's settings. Every change makes a new revision of it. Invariant: a bucket whose versions can be
 * locked keeps them all.
 */
final class BucketSettingRules {
    private BucketSettingRules() {}

    static Reply set(Transaction tx, Stamp stamp, SetBucketSetting c) throws RefusedException {
        StoredBucket stored = BucketRules.require(tx, c.bucket());
        BucketSettings settings = stored.bucket().settings();
        if (c.ifRevision() != null && c.ifRevision() != settings.revision()) {
            throw new RefusedException(Refusal.STALE_EPOCH);
        }
        check(settings, c.setting());
        if (c.keepsRetention()
                && c.setting() instanceof BucketSetting.Locks(ObjectLock lock)
                && lock.isWeakerThan(settings.partition().lock())) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        WindowRules.noteChange(tx, stamp, stored.bucket(), nameOf(c.setting()));
        return put(tx, stored, settings.with(c.setting()));
    }

    private static String nameOf(BucketSetting setting) {
        return switch (setting) {
            case BucketSetting.Versions _, BucketSetting.MfaVersions _ -> "versioning";
            case BucketSetting.Locks _ -> "object-lock";
            case BucketSetting.OwnershipControls _ -> "ownership";
            case BucketSetting.PublicAccess _ -> "public-access-block";
            case BucketSetting.AccelerationSuspended _ -> "acceleration";
            case BucketSetting.Encrypted _ -> "encryption";
        };
    }

    private static String nameOf(DocumentKind kind) {
        return switch (kind) {
            case SWITCHES -> "profile";
            case SUBSCRIPTIONS -> "events-replication-or-search";
            default -> kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    }

    private static void check(BucketSettings all, BucketSetting setting) throws RefusedException {
        PartitionSettings settings = all.partition();
        switch (setting) {
            case BucketSetting.Versions(Versioning versioning) -> {
                checkVersioning(settings, versioning);
                if (settings.mfaDelete() && versioning != Versioning.ENABLED) {
                    throw new RefusedException(Refusal.MFA_REQUIRED);
                }
            }
            case BucketSetting.MfaVersions(Versioning versioning, boolean mfaDelete) -> {
                checkVersioning(settings, versioning);
                if (mfaDelete && all.revisionOf(DocumentKind.LIFECYCLE) != 0) {
                    throw new RefusedException(
                            Refusal.INVALID_BUCKET_STATE,
                            "Mfa Authentication is not supported on a bucket with lifecycle configuration. Delete lifecycle configuration before enabling Mfa Authentication.");
                }
            }
            case BucketSetting.Locks(ObjectLock lock) -> {
                if (!lock.enabled()) {
                    throw new RefusedException(Refusal.INVALID_ARGUMENT, "locks are never switched off");
                }
                if (settings.versioning() != Versioning.ENABLED) {
                    throw new RefusedException(Refusal.INVALID_BUCKET_STATE);
                }
            }
            case BucketSetting.OwnershipControls _,
                    BucketSetting.PublicAccess _,
                    BucketSetting.AccelerationSuspended(),
                    BucketSetting.Encrypted _ -> {}
        }
    }

    private static void checkVersioning(PartitionSettings settings, Versioning versioning) throws RefusedException {
        if (versioning == Versioning.UNVERSIONED) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a bucket never becomes unversioned again");
        }
        if (versioning != Versioning.ENABLED && settings.lock().enabled()) {
            throw new RefusedException(Refusal.INVALID_BUCKET_STATE);
        }
    }

    static Reply setDocument(Transaction tx, Stamp stamp, SetBucketDocument c) throws RefusedException {
        // A deleted bucket may return, so its policy must follow the deletion of a user that it names.
        boolean evenDeleted = c.kind() == DocumentKind.POLICY
                && c.ifRevision() != null
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_6);
        StoredBucket stored = evenDeleted || c.resealed()
                ? BucketRules.requireEvenDeleted(tx, c.bucket())
                : BucketRules.require(tx, c.bucket());
        BucketSettings settings = stored.bucket().settings();
        if (c.ifRevision() != null && c.ifRevision() != settings.revisionOf(c.kind())) {
            throw new RefusedException(Refusal.STALE_EPOCH, "the document was changed meanwhile");
        }
        byte[] row = BucketRows.bucketDocument(c.bucket(), c.kind());
        if (c.content() == null) {
            if (settings.revisionOf(c.kind()) == 0) {
                return new BucketReply(stored.bucket());
            }
            tx.delete(BucketRows.BUCKET_DOCUMENTS, row);
            noteChange(tx, stamp, stored.bucket(), c.kind());
            return put(tx, stored, settings.withDocument(c.kind(), false));
        }
        if (c.content().remaining() > StateLimits.MAX_BUCKET_DOCUMENT_BYTES) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "a document of " + c.content().remaining() + " bytes");
        }
        if (c.kind() == DocumentKind.LIFECYCLE && settings.partition().mfaDelete()) {
            throw new RefusedException(
                    Refusal.INVALID_BUCKET_STATE,
                    "Cannot put lifecycle configuration on a bucket that has MFA enabled");
        }
        BucketSettings changed = settings.withDocument(c.kind(), true);
        tx.put(BucketRows.BUCKET_DOCUMENTS, row, new BucketDocumentReply(changed.revision(), c.content()));
        if (!c.resealed()) {
            noteChange(tx, stamp, stored.bucket(), c.kind());
        }
        return put(tx, stored, changed);
    }

    /** Abandoned periods are no setting that somebody would have to check. */
    private static void noteChange(Transaction tx, Stamp stamp, Bucket bucket, DocumentKind kind) {
        if (kind != DocumentKind.ABANDONED_PERIODS) {
            WindowRules.noteChange(tx, stamp, bucket, nameOf(kind));
        }
    }

    /** Only as far as there are revisions, and never back. */
    static Reply noteApplied(Transaction tx, NoteSettingsApplied c) throws RefusedException {
        StoredBucket stored = BucketRules.requireEvenDeleted(tx, c.bucket());
        BucketSettings settings = stored.bucket().settings();
        long applied = Math.min(c.revision(), settings.revision());
        return applied <= settings.applied()
                ? new BucketReply(stored.bucket())
                : put(tx, stored, settings.withApplied(applied));
    }

    /** Deletes all documents of a bucket that is being deleted permanently. */
    static void deleteAll(Transaction tx, Bucket bucket) {
        bucket.settings()
                .documents()
                .forEach((kind, revision) ->
                        tx.delete(BucketRows.BUCKET_DOCUMENTS, BucketRows.bucketDocument(bucket.id(), kind)));
    }

    private static Reply put(Transaction tx, StoredBucket stored, BucketSettings settings) {
        StoredBucket changed = stored.withSettings(settings);
        BucketRules.put(tx, changed);
        return new BucketReply(changed.bucket());
    }
}
