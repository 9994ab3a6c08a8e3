package io.coffer.common.metadata.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;

/**
 * The result of one step of a purge.
 *
 * @param versions deleted, delete markers included
 * @param kept locked ones
 * @param last where to go on after; empty when the partition is done
 */
public record PurgedReply(long versions, long bytes, long kept, ByteBuffer last) implements Reply {
    public PurgedReply {
        last = last.asReadOnlyBuffer();
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getPurgedBuilder()
                .setVersions(versions)
                .setBytes(bytes)
                .setKept(kept)
                .setLast(Messages.wrap(last));
    }

    public static PurgedReply fromMessage(ReplyMessages.PurgedReply m) {
        return new PurgedReply(
                m.getVersions(), m.getBytes(), m.getKept(), m.getLast().asReadOnlyByteBuffer());
    }
}
