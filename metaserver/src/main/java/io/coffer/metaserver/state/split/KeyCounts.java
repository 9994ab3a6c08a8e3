package io.coffer.metaserver.state.split;

import io.coffer.common.metadata.KeyOrder;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.bucket.Usage;
import io.coffer.metaserver.state.object.HistoryRows;
import io.coffer.metaserver.state.object.ObjectRows;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.state.upload.StoredUpload;
import io.coffer.metaserver.state.upload.UploadRows;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Walks the objects, other versions, kept versions and uploads of a range of keys together, and adds up the rows of one key at a time. Used by one thread. */
final class KeyCounts implements AutoCloseable {
    private final long uploadsAfter;
    private final Rows<StoredVersion> objects;
    private final Rows<StoredVersion> versions;
    private final Rows<StoredVersion> kept;
    private final Rows<StoredUpload> uploads;
    private int passed;

    /** @param end exclusive; empty for the end of the bucket */
    KeyCounts(Reader reader, StoredPartition partition, String start, String end) {
        RowRange range = new RowRange(partition.bucket(), start, end);
        uploadsAfter = partition.uploadsAfter();
        objects = reader.scan(ObjectRows.OBJECT_SUMMARIES, range.from(false), range.to(false));
        versions = reader.scan(ObjectRows.VERSION_SUMMARIES, range.from(true), range.to(true));
        kept = reader.scan(
                ObjectRows.VERSION_SUMMARIES, HistoryRows.kept(range.from(true)), HistoryRows.kept(range.to(true)));
        uploads = reader.scan(UploadRows.UPLOADS, range.from(true), range.to(true));
    }

    /** Null at the end. */
    @Nullable
    String nextKey() {
        return Stream.of(keyAt(objects, false), keyAt(versions, true), keyAt(kept, true), keyAt(uploads, true))
                .filter(Objects::nonNull)
                .min(KeyOrder::compare)
                .orElse(null);
    }

    private static @Nullable String keyAt(Rows<?> rows, boolean escaped) {
        return rows.valid() ? RowRange.keyOf(rows.key(), escaped) : null;
    }

    /** Passes the rows of the next key. */
    Usage count(String key) {
        Usage usage = Usage.NONE;
        for (; key.equals(keyAt(objects, false)); objects.next(), passed++) {
            usage = usage.plusObject(objects.value().countedBytes(), 1);
        }
        for (; key.equals(keyAt(versions, true)); versions.next(), passed++) {
            StoredVersion version = versions.value();
            usage = usage.plusVersion(version.deleteMarker(), version.countedBytes(), 1);
        }
        for (; key.equals(keyAt(kept, true)); kept.next(), passed++) {
            usage = usage.plusKept(1, kept.value().countedBytes());
        }
        for (; key.equals(keyAt(uploads, true)); uploads.next(), passed++) {
            StoredUpload upload = uploads.value();
            usage = upload.sequence() < uploadsAfter
                    ? usage
                    : usage.plusUploads(1, upload.bytes(), upload.surplusParts());
        }
        return usage;
    }

    int passed() {
        return passed;
    }

    @Override
    public void close() {
        objects.close();
        versions.close();
        kept.close();
        uploads.close();
    }
}
