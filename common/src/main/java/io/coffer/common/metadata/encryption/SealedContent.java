package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Rows that one version, upload or piece consists of, and with what encryption context they were sealed: the rows don't say it.
 *
 * @param prefix of the rows' keys
 * @param encryption null for that of what the piece is in
 */
public record SealedContent(
        SealTable table, ByteBuffer prefix, @Nullable Encryption encryption) {
    public SealedContent {
        prefix = prefix.asReadOnlyBuffer();
    }

    public ReplyMessages.SealedContent toMessage() {
        ReplyMessages.SealedContent.Builder m = ReplyMessages.SealedContent.newBuilder()
                .setTable(table.toMessage())
                .setPrefix(Messages.wrap(prefix));
        if (encryption != null) {
            m.setEncryption(encryption.toMessage());
        }
        return m.build();
    }

    public static SealedContent fromMessage(ReplyMessages.SealedContent m) {
        return new SealedContent(
                SealTable.fromMessage(m.getTable()),
                m.getPrefix().asReadOnlyByteBuffer(),
                m.hasEncryption() ? Encryption.fromMessage(m.getEncryption()) : null);
    }
}
