package io.coffer.metaserver.state.listing;

import io.coffer.common.id.VersionId;
import io.coffer.common.io.Buffers;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ObjectQuery.ListObjects;
import io.coffer.common.metadata.object.ObjectQuery.ListVersions;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.ObjectsPage;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.VersionsPage;
import io.coffer.common.metadata.recovery.DifferencesPage;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.KeyDifference;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadQuery.ListUploads;
import io.coffer.common.metadata.upload.UploadsPage;
import io.coffer.metaserver.state.bucket.Histories;
import io.coffer.metaserver.state.bucket.Partitions;
import io.coffer.metaserver.state.bucket.StoredPartition;
import io.coffer.metaserver.state.object.PastComparison;
import io.coffer.metaserver.state.object.PastVersions;
import io.coffer.metaserver.state.object.VersionReader;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Steps;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Pages of objects, versions and uploads. With steps, which are for askers that know how to go on, a page may end early. */
public final class Listings {
    private Listings() {}

    public static Reply objects(Reader reader, ListObjects q, @Nullable Steps steps) throws RefusedException {
        StoredPartition partition = open(reader, q.partition(), q.limit());
        byte[] prefix = Keys.utf8(q.prefix());
        Rollup rollup = new Rollup(prefix, Keys.utf8(q.delimiter()), q.limit());
        KeyRange range = KeyRange.of(partition, prefix, rollup.startBehind(Keys.utf8(q.after())));
        if (range.isEmpty()) {
            return new ObjectsPage(List.of(), false, "");
        }
        try (LineCursor<ObjectVersion> objects = q.partition().isPast()
                ? new PastCursor(
                        new VersionCursor.Scans(reader, range, q.attributes(), steps),
                        q.partition().momentMicros(),
                        PastCursor.Lines.OBJECTS,
                        0,
                        stop(q.resume()))
                : new ObjectCursor(reader, range, q.attributes(), stop(q.resume()), steps)) {
            Rollup.Page<ObjectVersion> page = rollup.page(objects);
            return new ObjectsPage(page.entries(), page.truncated(), page.last(), page.resume());
        }
    }

    public static Reply versions(Reader reader, ListVersions q, @Nullable Steps steps) throws RefusedException {
        StoredPartition partition = open(reader, q.partition(), q.limit());
        byte[] prefix = Keys.utf8(q.prefix());
        byte[] after = Keys.utf8(q.after());
        Rollup rollup = new Rollup(prefix, Keys.utf8(q.delimiter()), q.limit());
        boolean inside = q.afterVersion() != null && isShownItself(rollup, prefix, after);
        KeyRange range = KeyRange.of(partition, prefix, inside ? after : rollup.startBehind(after));
        if (range.isEmpty()) {
            return new VersionsPage(List.of(), false);
        }
        VersionCursor.Scans scans = new VersionCursor.Scans(reader, range, q.attributes(), steps);
        try (LineCursor<ObjectVersion> versions =
                q.partition().isPast() ? pastVersions(scans, partition, q, inside) : versions(scans, q, inside)) {
            Rollup.Page<ObjectVersion> page = rollup.page(versions);
            return new VersionsPage(page.entries(), page.truncated(), page.resume());
        }
    }

    /** @param inside whether the page begins between the versions of a key */
    private static VersionCursor versions(VersionCursor.Scans scans, ListVersions q, boolean inside) {
        byte[] stop = stop(q.resume());
        if (stop != null) {
            return VersionCursor.resumed(scans, stop);
        }
        VersionSelector behind = q.afterVersion();
        return inside && behind != null
                ? VersionCursor.behind(scans, Keys.utf8(q.after()), behind)
                : VersionCursor.over(scans);
    }

    private static PastCursor pastVersions(
            VersionCursor.Scans scans, StoredPartition partition, ListVersions q, boolean inside) {
        long moment = q.partition().momentMicros();
        VersionSelector behind = inside && partition.contains(q.after()) ? q.afterVersion() : null;
        long below = 0;
        if (behind instanceof VersionSelector.Exact(VersionId id)) {
            below = id.sequence();
        } else if (behind != null) {
            VersionReader.Found found =
                    new PastVersions(scans.reader(), partition.bucket(), Keys.utf8(q.after()), moment).find(behind);
            below = found == null ? 0 : found.version().sequence();
        }
        return new PastCursor(
                scans,
                moment,
                hasVersions(partition) ? PastCursor.Lines.VERSIONS : PastCursor.Lines.OBJECTS,
                below,
                stop(q.resume()));
    }

    /** A bucket never becomes unversioned again, so one that is has never had noncurrent versions. */
    private static boolean hasVersions(StoredPartition partition) {
        return partition.settings().versioning() != Versioning.UNVERSIONED;
    }

    public static Reply differences(Reader reader, HistoryQuery.FindDifferences q, Steps steps)
            throws RefusedException {
        StoredPartition partition = Partitions.requireOpenOrClosed(reader, q.partition());
        long moment = q.partition().momentMicros();
        Histories.requireMoment(reader, partition, moment);
        byte[] prefix = Keys.utf8(q.prefix());
        KeyRange range = KeyRange.of(partition, prefix, prefix).from(Keys.utf8(q.startKey()));
        List<KeyDifference> found = new ArrayList<>();
        if (range.isEmpty()) {
            return new DifferencesPage(found, "", 0);
        }
        try (PastWalk walk = new PastWalk(
                reader,
                range,
                moment,
                hasVersions(partition),
                partition.contains(q.startKey()) ? q.below() : 0,
                steps)) {
            for (boolean isFull = false;
                    walk.valid() && (!q.oneKey() || Arrays.equals(walk.key(), prefix));
                    walk.next()) {
                String key = Keys.text(walk.key(), 0);
                if (isFull) {
                    return new DifferencesPage(found, key, walk.below());
                }
                PastComparison comparison = new PastComparison(walk.past(), key, q.keepsDates());
                Optional.ofNullable(comparison.of(walk.version(), walk.isAtNewest()))
                        .ifPresent(found::add);
                Optional.ofNullable(comparison.ofAttributes(walk.version(), walk.isAtNewest()))
                        .ifPresent(found::add);
                isFull = found.size() >= Query.MAX_PAGE || !steps.take(PastCursor.STEPS_PER_VISIT);
            }
        }
        return new DifferencesPage(found, "", 0);
    }

    public static Reply uploads(Reader reader, ListUploads q, @Nullable Steps steps) throws RefusedException {
        StoredPartition partition = open(reader, q.partition(), q.limit());
        byte[] prefix = Keys.utf8(q.prefix());
        byte[] after = Keys.utf8(q.after());
        Rollup rollup = new Rollup(prefix, Keys.utf8(q.delimiter()), q.limit());
        boolean inside = q.afterUpload() != null && isShownItself(rollup, prefix, after);
        KeyRange range = KeyRange.of(partition, prefix, inside ? after : rollup.startBehind(after));
        if (range.isEmpty() || q.partition().isPast()) {
            return new UploadsPage(List.of(), false);
        }
        try (UploadCursor uploads =
                new UploadCursor(reader, range, partition.uploadsAfter(), stop(q.resume()), steps)) {
            if (inside && q.afterUpload() != null && stop(q.resume()) == null) {
                uploads.startBehind(after, q.afterUpload());
            }
            Rollup.Page<Upload> page = rollup.page(uploads);
            return new UploadsPage(page.entries(), page.truncated(), page.resume());
        }
    }

    /** Where the answer before stopped; null to begin. */
    private static byte @Nullable [] stop(@Nullable ByteBuffer resume) {
        if (resume == null || !resume.hasRemaining()) {
            return null;
        }
        return Buffers.bytes(resume);
    }

    /** Whether the page can continue inside a key: it is in the range and not rolled up. */
    private static boolean isShownItself(Rollup rollup, byte[] prefix, byte[] key) {
        return key.length > 0 && Keys.startsWith(key, prefix) && rollup.commonPrefixEnd(key) < 0;
    }

    private static StoredPartition open(Reader reader, PartitionRef ref, int limit) throws RefusedException {
        if (limit < 0 || limit > Query.MAX_PAGE) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a page of " + limit);
        }
        return Partitions.requireReadable(reader, ref);
    }
}
