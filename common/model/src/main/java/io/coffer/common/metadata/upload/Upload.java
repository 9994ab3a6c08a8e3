package io.coffer.common.metadata.upload;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * A multipart upload in progress.
 *
 * @param owner the account that will own the object
 * @param initiator the account that began the upload
 * @param checksumAlgorithm null when the client named none
 * @param checksumType null when the client named no algorithm
 */
public record Upload(
        String key,
        UploadId id,
        AccountId owner,
        AccountId initiator,
        long initiatedMillis,
        ObjectAttributes attributes,
        @Nullable ChecksumAlgorithm checksumAlgorithm,
        StoredChecksum.@Nullable Type checksumType) {

    public ValueMessages.Upload toMessage() {
        ValueMessages.Upload.Builder m = ValueMessages.Upload.newBuilder()
                .setKey(key)
                .setId(IdCodec.encode(id))
                .setOwner(IdCodec.encode(owner))
                .setInitiatedMillis(initiatedMillis)
                .setAttributes(attributes.toMessage())
                .setChecksumAlgorithm(StoredChecksum.algorithmToMessage(checksumAlgorithm))
                .setChecksumType(StoredChecksum.Type.toMessage(checksumType));
        if (!initiator.equals(owner)) {
            m.setInitiator(IdCodec.encode(initiator));
        }
        return m.build();
    }

    public static Upload fromMessage(ValueMessages.Upload m) {
        return new Upload(
                m.getKey(),
                IdCodec.upload(m.getId()),
                IdCodec.account(m.getOwner()),
                IdCodec.account(m.hasInitiator() ? m.getInitiator() : m.getOwner()),
                m.getInitiatedMillis(),
                ObjectAttributes.fromMessage(m.getAttributes()),
                StoredChecksum.algorithmFromMessage(m.getChecksumAlgorithm()),
                StoredChecksum.Type.fromMessage(m.getChecksumType()));
    }

    public static ReplyMessages.UploadEntry entryToMessage(Entry<Upload> entry) {
        ReplyMessages.UploadEntry.Builder m = ReplyMessages.UploadEntry.newBuilder();
        return switch (entry) {
            case Entry.Item<Upload>(Upload upload) ->
                m.setItem(upload.toMessage()).build();
            case Entry.CommonPrefix<Upload>(String prefix) ->
                m.setCommonPrefix(prefix).build();
        };
    }

    public static Entry<Upload> entryFromMessage(ReplyMessages.UploadEntry m) {
        return switch (m.getEntryCase()) {
            case ITEM -> new Entry.Item<>(Upload.fromMessage(m.getItem()));
            case COMMON_PREFIX -> new Entry.CommonPrefix<>(m.getCommonPrefix());
            case ENTRY_NOT_SET -> throw new IllegalArgumentException("an empty line of a listing");
        };
    }
}
