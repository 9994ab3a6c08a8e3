package io.coffer.common.metadata.upload;

import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.proto.metadata.ValueMessages;
import org.jspecify.annotations.Nullable;

/**
 * A part of an upload, or of an object that was assembled from parts.
 *
 * @param number 1 to 10,000
 * @param etag without quotes
 */
public record ObjectPart(
        int number,
        long size,
        String etag,
        long modifiedMillis,
        @Nullable StoredChecksum checksum) {
    public ValueMessages.ObjectPart toMessage() {
        ValueMessages.ObjectPart.Builder m = ValueMessages.ObjectPart.newBuilder()
                .setNumber(number)
                .setSize(size)
                .setEtag(etag)
                .setModifiedMillis(modifiedMillis);
        if (checksum != null) {
            m.setChecksum(checksum.toMessage());
        }
        return m.build();
    }

    public static ObjectPart fromMessage(ValueMessages.ObjectPart m) {
        return new ObjectPart(
                m.getNumber(),
                m.getSize(),
                m.getEtag(),
                m.getModifiedMillis(),
                m.hasChecksum() ? StoredChecksum.fromMessage(m.getChecksum()) : null);
    }
}
