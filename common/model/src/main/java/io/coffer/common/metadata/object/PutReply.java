package io.coffer.common.metadata.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** A committed version. */
public record PutReply(VersionId version, boolean nullVersion, long modifiedMillis) implements Reply {
    public ReplyMessages.PutReply toMessage() {
        return ReplyMessages.PutReply.newBuilder()
                .setVersion(version.sequence())
                .setForeignId(version.foreign())
                .setNullVersion(nullVersion)
                .setModifiedMillis(modifiedMillis)
                .build();
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.setPut(toMessage());
    }

    public static PutReply fromMessage(ReplyMessages.PutReply m) {
        return new PutReply(new VersionId(m.getVersion(), m.getForeignId()), m.getNullVersion(), m.getModifiedMillis());
    }
}
