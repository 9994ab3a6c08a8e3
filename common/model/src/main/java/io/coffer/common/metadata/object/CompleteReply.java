package io.coffer.common.metadata.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import org.jspecify.annotations.Nullable;

/**
 * The version that a completed upload, an append or a compose has created.
 *
 * @param checksum the checksum of the whole object; null if the upload has none
 */
public record CompleteReply(
        VersionId version,
        boolean nullVersion,
        String etag,
        long size,
        long modifiedMillis,
        @Nullable StoredChecksum checksum)
        implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.setComplete(toMessage());
    }

    public ReplyMessages.CompleteReply toMessage() {
        ReplyMessages.CompleteReply.Builder m = ReplyMessages.CompleteReply.newBuilder()
                .setVersion(version.sequence())
                .setNullVersion(nullVersion)
                .setEtag(etag)
                .setSize(size)
                .setModifiedMillis(modifiedMillis);
        if (checksum != null) {
            m.setChecksum(checksum.toMessage());
        }
        return m.build();
    }

    public static CompleteReply fromMessage(ReplyMessages.CompleteReply m) {
        return new CompleteReply(
                new VersionId(m.getVersion()),
                m.getNullVersion(),
                m.getEtag(),
                m.getSize(),
                m.getModifiedMillis(),
                m.hasChecksum() ? StoredChecksum.fromMessage(m.getChecksum()) : null);
    }
}
