package io.coffer.common.metadata.encryption;

import io.coffer.common.codec.Messages;
import io.coffer.proto.metadata.ReplyMessages;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A row that has runs with certain seals.
 *
 * @param row its key; only metaservers look inside
 * @param encryption the version's encryption; null for parts and pieces, which belong to versions and uploads of equal
 *     encryption
 * @param seals without repeats
 */
public record SealedRow(ByteBuffer row, @Nullable Encryption encryption, List<Seal> seals) {
    public SealedRow {
        row = row.asReadOnlyBuffer();
        seals = List.copyOf(seals);
    }

    public ReplyMessages.SealedRow toMessage() {
        ReplyMessages.SealedRow.Builder m = ReplyMessages.SealedRow.newBuilder()
                .setRow(Messages.wrap(row))
                .addAllSeals(Messages.map(seals, seal -> Messages.wrap(seal.bytes())));
        if (encryption != null) {
            m.setEncryption(encryption.toMessage());
        }
        return m.build();
    }

    public static SealedRow fromMessage(ReplyMessages.SealedRow m) {
        return new SealedRow(
                m.getRow().asReadOnlyByteBuffer(),
                m.hasEncryption() ? Encryption.fromMessage(m.getEncryption()) : null,
                Messages.map(m.getSealsList(), Seal::fromMessage));
    }
}
