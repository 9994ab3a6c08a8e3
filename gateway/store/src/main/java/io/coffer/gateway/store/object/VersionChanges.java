package io.coffer.gateway.store.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.ExpectedAttributes;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.tier.ReturnRoom;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Changes the tags, ACL, lock and other attributes of stored versions. This is a part of {@link ObjectService}. Thread-safe; blocks. */
public final class VersionChanges {
    private final MetadataService metadata;
    private final ObjectLookup lookup;
    private final WritePreparation preparation;
    private final LockBounds locks;
    private final ReturnRoom returns;
    private final ObjectWriter writer;

    VersionChanges(
            MetadataService metadata,
            ObjectLookup lookup,
            WritePreparation preparation,
            LockBounds locks,
            ReturnRoom returns,
            ObjectWriter writer) {
        this.metadata = metadata;
        this.lookup = lookup;
        this.preparation = preparation;
        this.locks = locks;
        this.returns = returns;
        this.writer = writer;
    }

    /**
     * Changes the tags, the ACL or the lock of a version without making a new one. A missing version or a delete marker gets the errors of {@link ObjectService#head}.
     *
     * @param asked the version as the client names it
     * @param target the version to change, which is exact if the permission or the change rests on one version. ServiceUnavailable if the client means the current version, and that is another by now
     */
    public PutReply change(
            Bucket bucket,
            String key,
            VersionSelector asked,
            VersionSelector target,
            VersionChange change,
            VersionCheck check)
            throws RequestException {
        return change(bucket, key, asked, target, change, check, Conditions.NONE);
    }

    /**
     * The conditions that must still hold when a change is applied.
     *
     * @param keepsHolds whether it fails with OperationAborted if it would lift or shorten a hold
     * @param expected it fails with PreconditionFailed if the version has other ones; null for any
     */
    public record Conditions(boolean keepsHolds, @Nullable ExpectedAttributes expected) {
        public static final Conditions NONE = new Conditions(false, null);
    }

    public PutReply change(
            Bucket bucket,
            String key,
            VersionSelector asked,
            VersionSelector target,
            VersionChange change,
            VersionCheck check,
            Conditions conditions)
            throws RequestException {
        locks.require(bucket, change);
        ObjectLookup.requireKnown(metadata, bucket, target);
        preparation.beginWrite(bucket, key);
        if (change.locks() && returns.mayLocksFetch()) {
            returns.requireFor(
                    writer.policyOf(bucket),
                    lookup.checked(bucket, key, asked, ByteSelection.NONE, check)
                            .version(),
                    true);
        }
        boolean pinned = asked instanceof VersionSelector.Latest && !target.equals(asked);
        ExpectedAttributes expected = conditions.expected() != null && metadata.hasReached(KnownVersions.RELEASE_0_6)
                ? conditions.expected()
                : null;
        try {
            return metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.ChangeVersion(
                            partition, key, target, change, pinned, conditions.keepsHolds(), expected));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.PRECONDITION_FAILED && expected != null) {
                throw ExpectedRevision.ANY.refusal();
            }
            if (e.refusal() == Refusal.NO_SUCH_KEY || e.refusal() == Refusal.NO_SUCH_VERSION) {
                lookup.checked(bucket, key, asked, ByteSelection.NONE, check);
                if (pinned) {
                    throw new RequestException(RequestError.SERVICE_UNAVAILABLE, "The object has just been replaced.");
                }
            }
            throw ObjectErrors.refused(e, key, asked);
        }
    }

    /** Copies a current version onto itself with other attributes, but its own tags, ACL and encryption, sharing its bytes. Returns false if it has changed meanwhile. */
    public boolean replaceAttributes(Bucket bucket, ObjectVersion version, ObjectAttributes attributes)
            throws RequestException {
        String key = version.key();
        // A newer version can have the same ETag and other attributes.
        long current = version.version().sequence();
        // The caller may have read the attributes before the bytes were copied from an adopted store, and encrypted.
        ObjectAttributes ofBytes =
                attributes.withEncryption(version.attributes().encryption());
        try {
            metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.PutObject(
                            partition,
                            key,
                            version.owner(),
                            version.etag(),
                            version.size(),
                            version.checksum(),
                            ofBytes,
                            new Payload.Shared(partition, key, version.version(), 0, version.size()),
                            new WriteCondition(List.of(version.etag()), List.of(), current),
                            bucket.versioning()));
            return true;
        } catch (RefusedException e) {
            return switch (e.refusal()) {
                case SOURCE_CHANGED, PRECONDITION_FAILED, NO_SUCH_KEY -> false;
                default -> throw Refusals.toS3(e);
            };
        }
    }

    /**
     * Sets the time of the file that a current version holds: in that version if {@link VersionChange.FileTime} allows it, and otherwise by
     * {@link #replaceAttributes}. Returns false if the version has changed meanwhile.
     */
    public boolean setFileTime(Bucket bucket, ObjectVersion current, long seconds) throws RequestException {
        ObjectAttributes attributes = current.attributes().withFileTime(seconds);
        UserMetadata.checkSize(attributes.userMetadata());
        ObjectVersion version = lookup.withBytes(bucket, current);
        String key = version.key();
        VersionSelector exact = new VersionSelector.Exact(version.version());
        VersionChange change = new VersionChange.FileTime(seconds);
        try {
            metadata.submit(
                    bucket, key, partition -> new ObjectCommand.ChangeVersion(partition, key, exact, change, true));
            return true;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_VERSION) {
                return false;
            }
            if (e.refusal() != Refusal.PRECONDITION_FAILED) {
                throw Refusals.toS3(e);
            }
        }
        return replaceAttributes(bucket, version, attributes.withLock(VersionLock.NONE));
    }
}
