package io.coffer.common.metadata.cluster;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.ValueMessages;
import java.nio.ByteBuffer;

/**
 * A named value of the cluster.
 *
 * @param revision from 1; rises with every change
 */
public record DocumentReply(String name, long revision, ByteBuffer value) implements Reply {
    public DocumentReply {
        value = value.asReadOnlyBuffer();
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getDocumentBuilder().setDocument(toMessage());
    }

    public ValueMessages.Document toMessage() {
        return ValueMessages.Document.newBuilder()
                .setName(name)
                .setRevision(revision)
                .setValue(Messages.wrap(value))
                .build();
    }

    public static DocumentReply fromMessage(ValueMessages.Document m) {
        return new DocumentReply(m.getName(), m.getRevision(), m.getValue().asReadOnlyByteBuffer());
    }
}
