package io.coffer.metaserver.state.listing;

import io.coffer.common.id.BucketId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.metaserver.state.upload.StoredUpload;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Steps;
import org.jspecify.annotations.Nullable;

/** Uploads in progress, by key, then by initiation. */
final class UploadCursor implements LineCursor<Upload> {
    private final BucketId bucket;
    private final long after;
    private final Rows<StoredUpload> rows;
    private final @Nullable Steps steps;
    private byte[] key;
    private byte @Nullable [] stoppedAt;

    /**
     * @param after uploads with a lower sequence are gone, though their rows may not be
     * @param resume where an earlier one stopped; null to begin
     * @param steps after which it stops; null for never
     */
    UploadCursor(Reader reader, KeyRange range, long after, byte @Nullable [] resume, @Nullable Steps steps) {
        bucket = range.bucket();
        this.after = after;
        this.steps = steps;
        rows = reader.scan(UploadRows.UPLOADS, KeyRange.later(range.escapedFrom(), resume), range.escapedTo(), steps);
        key = readKey();
    }

    void startBehind(byte[] upTo, UploadId upload) {
        rows.seek(Keys.after(UploadRows.upload(bucket, upTo, upload)));
        key = readKey();
    }

    private byte[] readKey() {
        stoppedAt = null;
        while (rows.valid() && rows.value().sequence() < after) {
            if (steps != null && !steps.take(1)) {
                stoppedAt = rows.key();
                return new byte[0];
            }
            rows.next();
        }
        stoppedAt = rows.stoppedAt();
        return rows.valid() ? Keys.escapedKey(rows.key()) : new byte[0];
    }

    @Override
    public boolean valid() {
        return stoppedAt == null && rows.valid();
    }

    @Override
    public byte @Nullable [] stoppedAt() {
        return stoppedAt;
    }

    @Override
    public byte[] key() {
        return key;
    }

    @Override
    public Upload line() {
        return rows.value().toUpload(Keys.text(key, 0), UploadRows.uploadId(rows.key()));
    }

    @Override
    public void next() {
        rows.next();
        key = readKey();
    }

    @Override
    public void skipTo(byte[] target) {
        rows.seek(Keys.escapedPrefix(bucket, target));
        key = readKey();
    }

    @Override
    public void close() {
        rows.close();
    }
}
