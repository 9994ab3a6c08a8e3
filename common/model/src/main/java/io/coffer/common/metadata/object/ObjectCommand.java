package io.coffer.common.metadata.object;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.PartitionId;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.AccessControlList;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.RetentionMode;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.proto.metadata.CommandMessages;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that change objects and their versions. */
public sealed interface ObjectCommand<R extends Reply> extends BucketGroupCommand<R> {
    /**
     * Commits a version as the current one of its key. Unversioned and suspended buckets replace the null version.
     *
     * @param etag without quotes
     * @param versioning the bucket's versioning as the gateway read it; a partition that has its own settings uses
     *     those
     * @param dateMillis the date of the version that a rollback copies; 0 for the present
     * @param versionId an id in another store's format that was already sent to the client; empty for none. It needs
     *     version 9 of the cluster
     */
    record PutObject(
            PartitionRef partition,
            String key,
            AccountId owner,
            String etag,
            long size,
            @Nullable StoredChecksum checksum,
            ObjectAttributes attributes,
            Payload payload,
            WriteCondition condition,
            Versioning versioning,
            long dateMillis,
            String versionId)
            implements ObjectCommand<PutReply> {
        public PutObject(
                PartitionRef partition,
                String key,
                AccountId owner,
                String etag,
                long size,
                @Nullable StoredChecksum checksum,
                ObjectAttributes attributes,
                Payload payload,
                WriteCondition condition,
                Versioning versioning) {
            this(partition, key, owner, etag, size, checksum, attributes, payload, condition, versioning, 0, "");
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.PutObject.Builder m = CommandMessages.PutObject.newBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setOwner(IdCodec.encode(owner))
                    .setEtag(etag)
                    .setSize(size)
                    .setAttributes(attributes.toMessage())
                    .setPayload(payload.toMessage())
                    .setCondition(condition.toMessage())
                    .setVersioning(versioning.toMessage())
                    .setDateMillis(dateMillis)
                    .setVersionId(versionId);
            if (checksum != null) {
                m.setChecksum(checksum.toMessage());
            }
            envelope.setPutObject(m);
        }

        public static PutObject fromMessage(CommandMessages.PutObject m) {
            return new PutObject(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.account(m.getOwner()),
                    m.getEtag(),
                    m.getSize(),
                    m.hasChecksum() ? StoredChecksum.fromMessage(m.getChecksum()) : null,
                    ObjectAttributes.fromMessage(m.getAttributes()),
                    Payload.fromMessage(m.getPayload()),
                    WriteCondition.fromMessage(m.getCondition()),
                    Versioning.fromMessage(m.getVersioning()),
                    m.getDateMillis(),
                    m.getVersionId());
        }
    }

    /**
     * Appends bytes to the current version. The new version shares the existing bytes without copying them. Creates the
     * object if there is none. NO_SUCH_KEY, PRECONDITION_FAILED, WRONG_OFFSET (detail: the size), INVALID_APPEND,
     * TOO_MANY_PARTS, ENTITY_TOO_LARGE, SOURCE_CHANGED.
     *
     * @param etag the ETag of the appended bytes, without quotes
     * @param size the number of appended bytes, at least 1
     * @param checksums the checksums of the appended bytes, beginning with the one that a new object gets
     * @param strict whether the first checksum must be of the object's algorithm, if that has one
     * @param attributes the attributes of a new object. An existing one keeps its own, takes the lock, and refuses user
     *     metadata
     * @param offset the required size of the current version; -1 for any
     * @param gathered the bytes that the new version has instead of the existing ones; null to share those. It needs version 9 of the cluster
     */
    record AppendObject(
            PartitionRef partition,
            String key,
            AccountId owner,
            String etag,
            long size,
            List<StoredChecksum> checksums,
            boolean strict,
            ObjectAttributes attributes,
            Payload payload,
            WriteCondition condition,
            Versioning versioning,
            long offset,
            @Nullable Gathered gathered)
            implements ObjectCommand<CompleteReply> {
        /** A new copy of all bytes of a version, which counts as one part. The append is refused with SOURCE_CHANGED unless that version is current. */
        public record Gathered(long sequence, Payload payload) {}

        public AppendObject {
            checksums = List.copyOf(checksums);
        }

        public AppendObject(
                PartitionRef partition,
                String key,
                AccountId owner,
                String etag,
                long size,
                List<StoredChecksum> checksums,
                boolean strict,
                ObjectAttributes attributes,
                Payload payload,
                WriteCondition condition,
                Versioning versioning,
                long offset) {
            this(
                    partition,
                    key,
                    owner,
                    etag,
                    size,
                    checksums,
                    strict,
                    attributes,
                    payload,
                    condition,
                    versioning,
                    offset,
                    null);
        }

        public AppendObject after(Gathered bytes) {
            return new AppendObject(
                    partition,
                    key,
                    owner,
                    etag,
                    size,
                    checksums,
                    strict,
                    attributes,
                    payload,
                    condition,
                    versioning,
                    offset,
                    bytes);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.AppendObject.Builder m = CommandMessages.AppendObject.newBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setOwner(IdCodec.encode(owner))
                    .setEtag(etag)
                    .setSize(size)
                    .addAllChecksums(Messages.map(checksums, StoredChecksum::toMessage))
                    .setStrict(strict)
                    .setAttributes(attributes.toMessage())
                    .setPayload(payload.toMessage())
                    .setCondition(condition.toMessage())
                    .setVersioning(versioning.toMessage());
            if (offset >= 0) {
                m.setOffset(offset);
            }
            if (gathered != null) {
                m.getGatheredBuilder()
                        .setSequence(gathered.sequence())
                        .setPayload(gathered.payload().toMessage());
            }
            envelope.setAppendObject(m);
        }

        public static AppendObject fromMessage(CommandMessages.AppendObject m) {
            return new AppendObject(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.account(m.getOwner()),
                    m.getEtag(),
                    m.getSize(),
                    Messages.map(m.getChecksumsList(), StoredChecksum::fromMessage),
                    m.getStrict(),
                    ObjectAttributes.fromMessage(m.getAttributes()),
                    Payload.fromMessage(m.getPayload()),
                    WriteCondition.fromMessage(m.getCondition()),
                    Versioning.fromMessage(m.getVersioning()),
                    m.hasOffset() ? m.getOffset() : -1,
                    m.hasGathered()
                            ? new Gathered(
                                    m.getGathered().getSequence(),
                                    Payload.fromMessage(m.getGathered().getPayload()))
                            : null);
        }
    }

    /**
     * Concatenates versions of the partition into a new one, without copying bytes. NO_SUCH_KEY and NO_SUCH_VERSION
     * (detail: the key), SOURCE_CONDITION_FAILED (detail: the key), PRECONDITION_FAILED, TOO_MANY_PARTS,
     * ENTITY_TOO_LARGE.
     *
     * @param sources at least 1, at most 1,000; the object that is replaced may be one
     */
    record ComposeObject(
            PartitionRef partition,
            String key,
            AccountId owner,
            List<ComposeSource> sources,
            ObjectAttributes attributes,
            WriteCondition condition,
            Versioning versioning)
            implements ObjectCommand<CompleteReply> {
        public ComposeObject {
            sources = List.copyOf(sources);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.setComposeObject(CommandMessages.ComposeObject.newBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setOwner(IdCodec.encode(owner))
                    .addAllSources(Messages.map(sources, ComposeSource::toMessage))
                    .setAttributes(attributes.toMessage())
                    .setCondition(condition.toMessage())
                    .setVersioning(versioning.toMessage()));
        }

        public static ComposeObject fromMessage(CommandMessages.ComposeObject m) {
            return new ComposeObject(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.account(m.getOwner()),
                    Messages.map(m.getSourcesList(), ComposeSource::fromMessage),
                    ObjectAttributes.fromMessage(m.getAttributes()),
                    WriteCondition.fromMessage(m.getCondition()),
                    Versioning.fromMessage(m.getVersioning()));
        }
    }

    /**
     * Moves the current object of a key to another key of the partition, and deletes the source as {@link DeleteObject}
     * does. NO_SUCH_KEY, SOURCE_CHANGED, SOURCE_CONDITION_FAILED, PRECONDITION_FAILED, TOKEN_REUSED.
     *
     * @param sourceVersion the version that must be current at the source; null for any
     * @param owner the owner of the delete marker, if one is left behind
     * @param token null if the client gave none; for an hour, a repeated request with the same token gets the same
     *     reply
     */
    record RenameObject(
            PartitionRef partition,
            String source,
            @Nullable VersionId sourceVersion,
            ObjectCondition sourceCondition,
            String key,
            ObjectCondition condition,
            Versioning versioning,
            AccountId owner,
            @Nullable ClientToken token)
            implements ObjectCommand<PutReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.RenameObject.Builder m = CommandMessages.RenameObject.newBuilder()
                    .setPartition(partition.toMessage())
                    .setSource(source)
                    .setSourceVersion(sourceVersion == null ? 0 : sourceVersion.sequence())
                    .setSourceCondition(sourceCondition.toMessage())
                    .setKey(key)
                    .setCondition(condition.toMessage())
                    .setVersioning(versioning.toMessage())
                    .setOwner(IdCodec.encode(owner));
            if (token != null) {
                m.getTokenBuilder()
                        .setFingerprint(Messages.wrap(token.fingerprint()))
                        .getIdBuilder()
                        .setHigh(token.high())
                        .setLow(token.low());
            }
            envelope.setRenameObject(m);
        }

        public static RenameObject fromMessage(CommandMessages.RenameObject m) {
            CommandMessages.ClientToken token = m.getToken();
            return new RenameObject(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getSource(),
                    m.getSourceVersion() == 0 ? null : new VersionId(m.getSourceVersion()),
                    ObjectCondition.fromMessage(m.getSourceCondition()),
                    m.getKey(),
                    ObjectCondition.fromMessage(m.getCondition()),
                    Versioning.fromMessage(m.getVersioning()),
                    IdCodec.account(m.getOwner()),
                    m.hasToken()
                            ? new ClientToken(
                                    token.getId().getHigh(),
                                    token.getId().getLow(),
                                    token.getFingerprint().asReadOnlyByteBuffer())
                            : null);
        }
    }

    /**
     * Deletes one key or version. Without a version: removes the object of an unversioned bucket, or puts a delete
     * marker. Deleting a missing key or version succeeds, unless a condition requires it to exist.
     */
    record DeleteObject(PartitionRef partition, DeleteTarget target, Versioning versioning, AccountId owner)
            implements ObjectCommand<DeleteReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getDeleteObjectBuilder()
                    .setPartition(partition.toMessage())
                    .setTarget(target.toMessage())
                    .setVersioning(versioning.toMessage())
                    .setOwner(IdCodec.encode(owner));
        }

        public static DeleteObject fromMessage(CommandMessages.DeleteObject m) {
            return new DeleteObject(
                    PartitionRef.fromMessage(m.getPartition()),
                    DeleteTarget.fromMessage(m.getTarget()),
                    Versioning.fromMessage(m.getVersioning()),
                    IdCodec.account(m.getOwner()));
        }
    }

    /** Many deletes, each with an outcome of its own. At most 1,000. */
    record DeleteObjects(PartitionRef partition, List<DeleteTarget> targets, Versioning versioning, AccountId owner)
            implements ObjectCommand<DeletesReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getDeleteObjectsBuilder()
                    .setPartition(partition.toMessage())
                    .addAllTargets(Messages.map(targets, DeleteTarget::toMessage))
                    .setVersioning(versioning.toMessage())
                    .setOwner(IdCodec.encode(owner));
        }

        public static DeleteObjects fromMessage(CommandMessages.DeleteObjects m) {
            return new DeleteObjects(
                    PartitionRef.fromMessage(m.getPartition()),
                    Messages.map(m.getTargetsList(), DeleteTarget::fromMessage),
                    Versioning.fromMessage(m.getVersioning()),
                    IdCodec.account(m.getOwner()));
        }
    }

    /**
     * Changes a version's tags, ACL, retention, legal hold or file time. NO_SUCH_KEY, NO_SUCH_VERSION, also for a delete marker;
     * INVALID_BUCKET_STATE for a lock in a bucket that has none, OBJECT_LOCKED if the existing lock forbids it,
     * INVALID_ARGUMENT for a retention that is over.
     *
     * @param keepsHolds whether it is refused with SOURCE_CHANGED if it would lift or shorten a hold. It needs version 7
     * @param expected PRECONDITION_FAILED if the version has other ones; null for any. It needs version 9
     */
    record ChangeVersion(
            PartitionRef partition,
            String key,
            VersionSelector version,
            VersionChange change,
            boolean ifCurrent,
            boolean keepsHolds,
            @Nullable ExpectedAttributes expected)
            implements ObjectCommand<PutReply> {
        public ChangeVersion(
                PartitionRef partition, String key, VersionSelector version, VersionChange change, boolean ifCurrent) {
            this(partition, key, version, change, ifCurrent, false, null);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.ChangeVersion.Builder m = CommandMessages.ChangeVersion.newBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setVersion(version.toMessage())
                    .setIfCurrent(ifCurrent)
                    .setKeepsHolds(keepsHolds);
            switch (change) {
                case VersionChange.Tags tags -> m.getTagsBuilder().addAllTags(ObjectAttributes.toMessages(tags.tags()));
                case VersionChange.Retention(
                        RetentionMode mode,
                        long until,
                        EventHold eventHold,
                        boolean bypassing) -> {
                    CommandMessages.RetentionChange.Builder retention =
                            m.getRetentionBuilder().setUntilMillis(until).setBypassGovernance(bypassing);
                    if (mode != null) {
                        retention.setMode(mode.toMessage());
                    }
                    if (eventHold != null) {
                        retention.setEventHold(eventHold.toMessage());
                    }
                }
                case VersionChange.LegalHold(boolean hold) -> m.setLegalHold(hold);
                case VersionChange.Grants(AccessControlList acl) -> m.setAcl(acl.toMessage());
                case VersionChange.FileTime(long seconds) -> m.setFileTime(seconds);
            }
            if (expected != null) {
                m.setExpected(expected.toMessage());
            }
            envelope.setChangeVersion(m);
        }

        public static ChangeVersion fromMessage(CommandMessages.ChangeVersion m) {
            VersionChange change = switch (m.getChangeCase()) {
                case TAGS ->
                    new VersionChange.Tags(
                            ObjectAttributes.fromMessages(m.getTags().getTagsList()));
                case RETENTION -> {
                    CommandMessages.RetentionChange retention = m.getRetention();
                    yield new VersionChange.Retention(
                            retention.hasMode() ? RetentionMode.fromMessage(retention.getMode()) : null,
                            retention.getUntilMillis(),
                            retention.hasEventHold() ? EventHold.fromMessage(retention.getEventHold()) : null,
                            retention.getBypassGovernance());
                }
                case LEGAL_HOLD -> new VersionChange.LegalHold(m.getLegalHold());
                case ACL -> new VersionChange.Grants(AccessControlList.fromMessage(m.getAcl()));
                case FILE_TIME -> new VersionChange.FileTime(m.getFileTime());
                case CHANGE_NOT_SET -> throw new IllegalArgumentException("unknown change of a version");
            };
            return new ChangeVersion(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    VersionSelector.fromMessage(m.getVersion()),
                    change,
                    m.getIfCurrent(),
                    m.getKeepsHolds(),
                    m.hasExpected() ? ExpectedAttributes.fromMessage(m.getExpected()) : null);
        }
    }

    /**
     * Closes a partition, whatever is in it, and deletes versions and delete markers that nothing locks. Each command
     * does one batch, and the next one continues from there.
     *
     * @param after {@code last} of the previous reply; empty to begin
     * @param maxVersions the most versions to examine
     * @param purge its start time, or 0; the command is refused with {@code PRECONDITION_FAILED} once that purge has reopened the partition
     */
    record PurgePartition(BucketId bucket, PartitionId partition, ByteBuffer after, int maxVersions, long purge)
            implements ObjectCommand<PurgedReply> {
        public PurgePartition {
            after = after.asReadOnlyBuffer();
        }
    }
}
