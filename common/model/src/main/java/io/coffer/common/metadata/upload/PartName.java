package io.coffer.common.metadata.upload;

import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.proto.metadata.CommandMessages;
import org.jspecify.annotations.Nullable;

/**
 * A part as CompleteMultipartUpload names it.
 *
 * @param etag without quotes
 * @param checksum base64, in the upload's algorithm; null when the client gave none
 */
public record PartName(int number, String etag, @Nullable StoredChecksum checksum) {
    public CommandMessages.PartName toMessage() {
        CommandMessages.PartName.Builder m =
                CommandMessages.PartName.newBuilder().setNumber(number).setEtag(etag);
        if (checksum != null) {
            m.setChecksum(checksum.toMessage());
        }
        return m.build();
    }

    public static PartName fromMessage(CommandMessages.PartName m) {
        return new PartName(
                m.getNumber(), m.getEtag(), m.hasChecksum() ? StoredChecksum.fromMessage(m.getChecksum()) : null);
    }
}
