package io.coffer.common.metadata.object;

import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import org.jspecify.annotations.Nullable;

/**
 * The version that a rename between partitions has made.
 *
 * @param source the version that it was made of; null if the rename was done in one partition, before a split, and has deleted that already
 */
public record RenamedReply(PutReply put, @Nullable VersionId source) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getRenamedBuilder().setPut(put.toMessage()).setSourceVersion(source == null ? 0 : source.sequence());
    }

    public static RenamedReply fromMessage(ReplyMessages.RenamedReply m) {
        return new RenamedReply(
                PutReply.fromMessage(m.getPut()),
                m.getSourceVersion() == 0 ? null : new VersionId(m.getSourceVersion()));
    }
}
