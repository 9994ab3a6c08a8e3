package io.coffer.common.metadata.bucket;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;

/**
 * One document of a bucket.
 *
 * @param revision the bucket's revision at which the document was stored
 */
public record BucketDocumentReply(long revision, ByteBuffer content) implements Reply {
    public BucketDocumentReply {
        content = content.asReadOnlyBuffer();
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getBucketDocumentBuilder().setRevision(revision).setContent(Messages.wrap(content));
    }

    public static BucketDocumentReply fromMessage(ReplyMessages.BucketDocumentReply m) {
        return new BucketDocumentReply(m.getRevision(), m.getContent().asReadOnlyByteBuffer());
    }
}
