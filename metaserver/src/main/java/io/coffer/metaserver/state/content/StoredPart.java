package io.coffer.metaserver.state.content;

import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.proto.metadata.RowMessages;
import org.jspecify.annotations.Nullable;

/** A part of an upload, or of an object that was assembled from it. */
public record StoredPart(
        String etag,
        long size,
        long modifiedMillis,
        @Nullable StoredChecksum checksum,
        Content.Runs content) {
    public StoredPart withContent(Content.Runs now) {
        return new StoredPart(etag, size, modifiedMillis, checksum, now);
    }

    public ObjectPart toObjectPart(int number) {
        return new ObjectPart(number, size, etag, modifiedMillis, checksum);
    }

    RowMessages.PartRow toRow() {
        RowMessages.PartRow.Builder row = RowMessages.PartRow.newBuilder()
                .setEtag(PackedFields.hex(etag))
                .setSize(size)
                .setModifiedMillis(modifiedMillis)
                .addAllRuns(StoredRun.toRows(content.runs()));
        if (checksum != null) {
            row.setChecksum(PackedFields.encodeChecksum(checksum));
        }
        return row.build();
    }

    static StoredPart fromRow(RowMessages.PartRow row) {
        return new StoredPart(
                PackedFields.hex(row.getEtag()),
                row.getSize(),
                row.getModifiedMillis(),
                row.hasChecksum() ? PackedFields.decodeChecksum(row.getChecksum()) : null,
                new Content.Runs(StoredRun.fromRows(row.getRunsList())));
    }
}
