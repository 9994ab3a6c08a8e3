package io.coffer.metaserver.state.upload;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.cluster.InUseFrom;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.content.PackedFields;
import io.coffer.proto.metadata.RowMessages;
import org.jspecify.annotations.Nullable;

/**
 * A multipart upload in progress.
 *
 * @param sequence when it was created, on the group's clock
 * @param owner whose the object will be
 * @param initiator the account that began the upload
 * @param parts how many it has
 * @param bytes the size of its parts
 * @param replacesObject whether its key had an object when it was created; always false before {@link #replacesObjectSince}
 * @param surplusParts its share of the partition's counter. It is 0 while all parts but one have the least size of a part
 */
public record StoredUpload(
        long sequence,
        AccountId owner,
        AccountId initiator,
        ObjectAttributes attributes,
        @Nullable ChecksumAlgorithm checksumAlgorithm,
        StoredChecksum.@Nullable Type checksumType,
        int parts,
        long bytes,
        boolean replacesObject,
        int surplusParts) {

    public StoredUpload(
            long sequence,
            AccountId owner,
            AccountId initiator,
            ObjectAttributes attributes,
            @Nullable ChecksumAlgorithm checksumAlgorithm,
            StoredChecksum.@Nullable Type checksumType,
            int parts,
            long bytes,
            boolean replacesObject) {
        this(sequence, owner, initiator, attributes, checksumAlgorithm, checksumType, parts, bytes, replacesObject, 0);
    }

    /** @param countsSurplus whether quotas count the surplus parts of this upload */
    StoredUpload withParts(int newParts, long newBytes, boolean countsSurplus) {
        long surplus = countsSurplus ? newParts - 1 - newBytes / StateLimits.MIN_PART_BYTES : 0;
        return new StoredUpload(
                sequence,
                owner,
                initiator,
                attributes,
                checksumAlgorithm,
                checksumType,
                newParts,
                newBytes,
                replacesObject,
                (int) Math.max(0, surplus));
    }

    /** As reads see it. Its initiation is its id's birth, by which uploads of a key are listed. */
    public Upload toUpload(String key, UploadId id) {
        return new Upload(key, id, owner, initiator, id.birthMillis(), attributes, checksumAlgorithm, checksumType);
    }

    RowMessages.UploadRow toRow() {
        RowMessages.UploadRow.Builder row = RowMessages.UploadRow.newBuilder()
                .setSequence(sequence)
                .setOwner(IdCodec.encode(owner))
                .setChecksumAlgorithm(StoredChecksum.algorithmToMessage(checksumAlgorithm))
                .setChecksumType(StoredChecksum.Type.toMessage(checksumType))
                .setParts(parts)
                .setBytes(bytes)
                .setReplacesObject(replacesObject)
                .setSurplusParts(surplusParts);
        if (!attributes.equals(ObjectAttributes.EMPTY)) {
            row.setAttributes(attributes.toMessage().toByteString());
        }
        if (!initiator.equals(owner)) {
            row.setInitiator(IdCodec.encode(initiator));
        }
        return row.build();
    }

    static StoredUpload fromRow(RowMessages.UploadRow row) {
        return new StoredUpload(
                row.getSequence(),
                IdCodec.account(row.getOwner()),
                IdCodec.account(row.hasInitiator() ? row.getInitiator() : row.getOwner()),
                PackedFields.decodeAttributes(row.getAttributes()),
                StoredChecksum.algorithmFromMessage(row.getChecksumAlgorithm()),
                StoredChecksum.Type.fromMessage(row.getChecksumType()),
                row.getParts(),
                row.getBytes(),
                row.getReplacesObject(),
                row.getSurplusParts());
    }

    /** The cluster version from which an upload remembers whether its key had an object when it began. */
    static int replacesObjectSince() {
        return InUseFrom.of(RowMessages.UploadRow.getDescriptor()
                .findFieldByNumber(RowMessages.UploadRow.REPLACES_OBJECT_FIELD_NUMBER));
    }
}
