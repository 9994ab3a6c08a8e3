package io.coffer.common.metadata.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of one delete.
 *
 * @param refusal null when it was done
 * @param version the version that was deleted or the delete marker that was made; null when neither
 * @param deleteMarker whether a delete marker was made, or the deleted version was one
 */
public record DeleteReply(
        @Nullable Refusal refusal, @Nullable VersionId version, boolean nullVersion, boolean deleteMarker)
        implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.setDelete(toMessage());
    }

    public ReplyMessages.DeleteReply toMessage() {
        return ReplyMessages.DeleteReply.newBuilder()
                .setRefusal(Refusal.toMessage(refusal))
                .setVersion(version == null ? 0 : version.sequence())
                .setForeignId(version == null ? "" : version.foreign())
                .setNullVersion(nullVersion)
                .setDeleteMarker(deleteMarker)
                .build();
    }

    public static DeleteReply fromMessage(ReplyMessages.DeleteReply m) {
        return new DeleteReply(
                Refusal.fromMessage(m.getRefusal()),
                m.getVersion() == 0 ? null : new VersionId(m.getVersion(), m.getForeignId()),
                m.getNullVersion(),
                m.getDeleteMarker());
    }
}
