package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/**
 * The counters of a partition.
 *
 * @param bytes of all versions, and of parts of uploads in progress
 */
public record UsageReply(long objects, long versions, long deleteMarkers, long uploads, long bytes) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getUsageBuilder()
                .setObjects(objects)
                .setVersions(versions)
                .setDeleteMarkers(deleteMarkers)
                .setUploads(uploads)
                .setBytes(bytes);
    }

    public static UsageReply fromMessage(ReplyMessages.UsageReply m) {
        return new UsageReply(m.getObjects(), m.getVersions(), m.getDeleteMarkers(), m.getUploads(), m.getBytes());
    }
}
