package io.coffer.metaserver.state.upload;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.UploadId;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Table;
import io.coffer.proto.metadata.RowMessages;
import java.nio.ByteBuffer;

/** The tables and row keys of uploads in progress. See {@code docs/internals/formats/metadata-rows.md}. */
public final class UploadRows {
    public static final Table<StoredUpload> UPLOADS = Table.ofMessages(
            Family.UPLOADS, RowMessages.UploadRow.parser(), StoredUpload::toRow, StoredUpload::fromRow);

    private UploadRows() {}

    /** A row of {@link Family#UPLOADS}. */
    public static byte[] upload(BucketId bucket, byte[] key, UploadId upload) {
        return Keys.escape(bucket, key, 2 * Long.BYTES)
                .putLong(upload.high())
                .putLong(upload.low())
                .array();
    }

    public static UploadId uploadId(byte[] row) {
        ByteBuffer id = ByteBuffer.wrap(row, row.length - 2 * Long.BYTES, 2 * Long.BYTES);
        return new UploadId(id.getLong(), id.getLong());
    }
}
