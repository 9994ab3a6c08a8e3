package io.coffer.common.metadata.upload;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.BucketGroupCommand;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.proto.metadata.CommandMessages;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Commands that change multipart uploads and their parts. */
public sealed interface UploadCommand<R extends Reply> extends BucketGroupCommand<R> {
    /** The stored header that marks an upload as an access log's, and says when it is due. Clients can neither set nor see it. */
    String LOG_DUE_HEADER = "x-coffer-log-due";

    /**
     * Begins an upload.
     *
     * @param owner the account that will own the object
     * @param initiator the account that begins the upload
     */
    record CreateUpload(
            PartitionRef partition,
            String key,
            UploadId upload,
            AccountId owner,
            AccountId initiator,
            ObjectAttributes attributes,
            @Nullable ChecksumAlgorithm checksumAlgorithm,
            StoredChecksum.@Nullable Type checksumType)
            implements UploadCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.CreateUpload.Builder m = CommandMessages.CreateUpload.newBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setUpload(IdCodec.encode(upload))
                    .setOwner(IdCodec.encode(owner))
                    .setAttributes(attributes.toMessage())
                    .setChecksumAlgorithm(StoredChecksum.algorithmToMessage(checksumAlgorithm))
                    .setChecksumType(StoredChecksum.Type.toMessage(checksumType));
            if (!initiator.equals(owner)) {
                m.setInitiator(IdCodec.encode(initiator));
            }
            envelope.setCreateUpload(m);
        }

        public static CreateUpload fromMessage(CommandMessages.CreateUpload m) {
            return new CreateUpload(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.upload(m.getUpload()),
                    IdCodec.account(m.getOwner()),
                    IdCodec.account(m.hasInitiator() ? m.getInitiator() : m.getOwner()),
                    ObjectAttributes.fromMessage(m.getAttributes()),
                    StoredChecksum.algorithmFromMessage(m.getChecksumAlgorithm()),
                    StoredChecksum.Type.fromMessage(m.getChecksumType()));
        }
    }

    /** Adds or replaces a part. NO_SUCH_UPLOAD. */
    record PutPart(
            PartitionRef partition,
            String key,
            UploadId upload,
            int number,
            String etag,
            long size,
            @Nullable StoredChecksum checksum,
            Payload payload)
            implements UploadCommand<PartReply> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.PutPart.Builder m = CommandMessages.PutPart.newBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setUpload(IdCodec.encode(upload))
                    .setNumber(number)
                    .setEtag(etag)
                    .setSize(size)
                    .setPayload(payload.toMessage());
            if (checksum != null) {
                m.setChecksum(checksum.toMessage());
            }
            envelope.setPutPart(m);
        }

        public static PutPart fromMessage(CommandMessages.PutPart m) {
            return new PutPart(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.upload(m.getUpload()),
                    m.getNumber(),
                    m.getEtag(),
                    m.getSize(),
                    m.hasChecksum() ? StoredChecksum.fromMessage(m.getChecksum()) : null,
                    Payload.fromMessage(m.getPayload()));
        }
    }

    /**
     * Assembles the named parts into a version: ETag and checksum are computed from the parts'. Parts not named are discarded.
     * Repeating it after success answers the same. NO_SUCH_UPLOAD, INVALID_PART (detail: the number), INVALID_PART_ORDER,
     * ENTITY_TOO_SMALL, CHECKSUM_MISMATCH, SIZE_MISMATCH, PRECONDITION_FAILED, DELETED_MEANWHILE.
     *
     * @param expectedSize the client's {@code x-amz-mp-object-size}; -1 for none
     * @param expectedChecksum the client's checksum of the whole; null for none
     * @param allParts whether it takes every part there is, however small, in place of the named ones; INVALID_ARGUMENT if there is none
     */
    record CompleteUpload(
            PartitionRef partition,
            String key,
            UploadId upload,
            List<PartName> parts,
            long expectedSize,
            @Nullable StoredChecksum expectedChecksum,
            WriteCondition condition,
            Versioning versioning,
            boolean allParts,
            @Nullable Long fileTime)
            implements UploadCommand<CompleteReply> {
        /** Completes the upload from the parts that a client names. */
        public CompleteUpload(
                PartitionRef partition,
                String key,
                UploadId upload,
                List<PartName> parts,
                long expectedSize,
                @Nullable StoredChecksum expectedChecksum,
                WriteCondition condition,
                Versioning versioning) {
            this(partition, key, upload, parts, expectedSize, expectedChecksum, condition, versioning, false, null);
        }

        /**
         * Completes the upload from all of its parts, as an access log does. No part that was acknowledged is left out,
         * whoever is adding parts at the same time.
         */
        public static CompleteUpload ofAllParts(
                PartitionRef partition, String key, UploadId upload, Versioning versioning) {
            return new CompleteUpload(
                    partition, key, upload, List.of(), -1, null, WriteCondition.NONE, versioning, true, null);
        }

        /**
         * @param seconds the {@link ObjectAttributes#FILE_TIME} of the object, which SFTP clients send only after the
         *     bytes; null for none
         */
        public CompleteUpload withFileTime(@Nullable Long seconds) {
            return new CompleteUpload(
                    partition,
                    key,
                    upload,
                    parts,
                    expectedSize,
                    expectedChecksum,
                    condition,
                    versioning,
                    allParts,
                    seconds);
        }

        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            CommandMessages.CompleteUpload.Builder m = CommandMessages.CompleteUpload.newBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setUpload(IdCodec.encode(upload))
                    .addAllParts(Messages.map(parts, PartName::toMessage))
                    .setCondition(condition.toMessage())
                    .setVersioning(versioning.toMessage())
                    .setAllParts(allParts);
            if (expectedSize >= 0) {
                m.setExpectedSize(expectedSize);
            }
            if (expectedChecksum != null) {
                m.setExpectedChecksum(expectedChecksum.toMessage());
            }
            if (fileTime != null) {
                m.setFileTime(fileTime);
            }
            envelope.setCompleteUpload(m);
        }

        public static CompleteUpload fromMessage(CommandMessages.CompleteUpload m) {
            return new CompleteUpload(
                    PartitionRef.fromMessage(m.getPartition()),
                    m.getKey(),
                    IdCodec.upload(m.getUpload()),
                    Messages.map(m.getPartsList(), PartName::fromMessage),
                    m.hasExpectedSize() ? m.getExpectedSize() : -1,
                    m.hasExpectedChecksum() ? StoredChecksum.fromMessage(m.getExpectedChecksum()) : null,
                    WriteCondition.fromMessage(m.getCondition()),
                    Versioning.fromMessage(m.getVersioning()),
                    m.getAllParts(),
                    m.hasFileTime() ? m.getFileTime() : null);
        }
    }

    /** Aborts an upload. It is refused with NO_SUCH_UPLOAD if the upload is unknown. */
    record AbortUpload(PartitionRef partition, String key, UploadId upload) implements UploadCommand<Reply.Done> {
        @Override
        public void writeTo(CommandMessages.Command.Builder envelope) {
            envelope.getAbortUploadBuilder()
                    .setPartition(partition.toMessage())
                    .setKey(key)
                    .setUpload(IdCodec.encode(upload));
        }

        public static AbortUpload fromMessage(CommandMessages.AbortUpload m) {
            return new AbortUpload(
                    PartitionRef.fromMessage(m.getPartition()), m.getKey(), IdCodec.upload(m.getUpload()));
        }
    }
}
