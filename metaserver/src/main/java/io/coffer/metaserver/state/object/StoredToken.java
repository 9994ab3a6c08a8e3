package io.coffer.metaserver.state.object;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The stored reply to a request that its client may repeat.
 *
 * @param fingerprint the hash of the request's parameters
 * @param source the version that a rename between partitions has to delete; null for any other rename
 */
public record StoredToken(
        ByteBuffer fingerprint, PutReply reply, @Nullable VersionId source) {
    public StoredToken {
        fingerprint = fingerprint.asReadOnlyBuffer();
    }

    RowMessages.ClientTokenRow toRow() {
        return RowMessages.ClientTokenRow.newBuilder()
                .setFingerprint(Messages.wrap(fingerprint))
                .setReply(reply.toMessage())
                .setSourceVersion(source == null ? 0 : source.sequence())
                .build();
    }

    static StoredToken fromRow(RowMessages.ClientTokenRow row) {
        return new StoredToken(
                row.getFingerprint().asReadOnlyByteBuffer(),
                PutReply.fromMessage(row.getReply()),
                row.getSourceVersion() == 0 ? null : new VersionId(row.getSourceVersion()));
    }
}
