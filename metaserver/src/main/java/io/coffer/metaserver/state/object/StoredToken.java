package io.coffer.metaserver.state.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;

/**
 * The stored reply to a request that its client may repeat.
 *
 * @param fingerprint of the request's parameters
 */
public record StoredToken(ByteBuffer fingerprint, PutReply reply) {
    public StoredToken {
        fingerprint = fingerprint.asReadOnlyBuffer();
    }

    RowMessages.ClientTokenRow toRow() {
        return RowMessages.ClientTokenRow.newBuilder()
                .setFingerprint(Messages.wrap(fingerprint))
                .setReply(reply.toMessage())
                .build();
    }

    static StoredToken fromRow(RowMessages.ClientTokenRow row) {
        return new StoredToken(row.getFingerprint().asReadOnlyByteBuffer(), PutReply.fromMessage(row.getReply()));
    }
}
