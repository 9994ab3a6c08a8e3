package io.coffer.metaserver.state.bucket;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.PartitionId;
import io.coffer.common.metadata.quota.Quantity;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.proto.metadata.RowMessages;
import java.util.Objects;

/**
 * Exact counters of a partition.
 *
 * @param objects keys whose current version is an object
 * @param versions objects' versions, current ones included, delete markers not
 * @param uploads in progress
 * @param versionBytes the size of all versions, without that of those whose bytes count for another one
 * @param uploadBytes the size of the parts of uploads in progress
 * @param surplusParts the parts of those uploads beyond the number that their bytes would fill at the least size of a
 *     part
 * @param keptVersions the removed versions and delete markers that a recovery window keeps
 * @param keptBytes their size, with the same exception
 */
public record Usage(
        long objects,
        long versions,
        long deleteMarkers,
        long uploads,
        long versionBytes,
        long uploadBytes,
        long surplusParts,
        long keptVersions,
        long keptBytes) {
    public static final Usage NONE = new Usage(0, 0, 0, 0, 0, 0);

    public Usage(long objects, long versions, long deleteMarkers, long uploads, long versionBytes, long uploadBytes) {
        this(objects, versions, deleteMarkers, uploads, versionBytes, uploadBytes, 0, 0, 0);
    }

    public Usage {
        if (objects < 0
                || versions < objects
                || deleteMarkers < 0
                || uploads < 0
                || versionBytes < 0
                || uploadBytes < 0
                || surplusParts < 0
                || keptVersions < 0
                || keptBytes < 0) {
            throw new IllegalArgumentException("counters below zero: " + objects + ", " + versions + ", "
                    + deleteMarkers + ", " + uploads + ", " + versionBytes + ", " + uploadBytes + ", " + surplusParts
                    + ", " + keptVersions + ", " + keptBytes);
        }
    }

    /** Rows among the noncurrent versions: most partitions have none, and need not look. */
    public long noncurrent() {
        return versions - objects + deleteMarkers;
    }

    /** A version more or less: {@code count} is 1 or -1. */
    public Usage plusVersion(boolean deleteMarker, long size, int count) {
        return deleteMarker ? plusLive(0, 0, count, 0) : plusLive(0, count, 0, count * size);
    }

    /** A current object and its version, more or less at once: {@code count} is 1 or -1. */
    public Usage plusObject(long size, int count) {
        return plusLive(count, count, 0, count * size);
    }

    /** Bytes of a live version begin or cease to count for it. */
    public Usage plusBytes(long bytes) {
        return plusLive(0, 0, 0, bytes);
    }

    /** A version became current, or ceased to be. */
    public Usage plusCurrent(int count) {
        return plusLive(count, 0, 0, 0);
    }

    private Usage plusLive(int moreObjects, int moreVersions, int moreMarkers, long moreBytes) {
        return new Usage(
                objects + moreObjects,
                versions + moreVersions,
                deleteMarkers + moreMarkers,
                uploads,
                versionBytes + moreBytes,
                uploadBytes,
                surplusParts,
                keptVersions,
                keptBytes);
    }

    public Usage plusUploads(long count, long bytes, long surplus) {
        return new Usage(
                objects,
                versions,
                deleteMarkers,
                uploads + count,
                versionBytes,
                uploadBytes + bytes,
                surplusParts + surplus,
                keptVersions,
                keptBytes);
    }

    public Usage plusKept(long count, long bytes) {
        return new Usage(
                objects,
                versions,
                deleteMarkers,
                uploads,
                versionBytes,
                uploadBytes,
                surplusParts,
                keptVersions + count,
                keptBytes + bytes);
    }

    /** Its versions, delete markers, uploads and kept versions. */
    public long rows() {
        return versions + deleteMarkers + uploads + keptVersions;
    }

    /** Adds other counters or takes them away: {@code count} is 1 or -1. */
    public Usage plus(Usage other, int count) {
        return new Usage(
                objects + count * other.objects,
                versions + count * other.versions,
                deleteMarkers + count * other.deleteMarkers,
                uploads + count * other.uploads,
                versionBytes + count * other.versionBytes,
                uploadBytes + count * other.uploadBytes,
                surplusParts + count * other.surplusParts,
                keptVersions + count * other.keptVersions,
                keptBytes + count * other.keptBytes);
    }

    public Usage withoutUploads() {
        return new Usage(objects, versions, deleteMarkers, 0, versionBytes, 0, 0, keptVersions, keptBytes);
    }

    /** Its bytes and objects. An upload counts as an object from its start, so that no quota refuses its completion. */
    public Quantity quantity() {
        return new Quantity(versionBytes + uploadBytes + keptBytes, versions + uploads, 0, keptBytes);
    }

    /** The use that quotas count in a group. */
    public Quantity charge(Reader group) {
        return ClusterVersionRules.hasReached(group, KnownVersions.RELEASE_0_4)
                ? quantity().withEntries(rows() + surplusParts)
                : quantity();
    }

    /** The room that a command needs from quotas. A delete marker that hides an object needs none. */
    public Quantity growthSince(Usage before, Reader group) {
        long hiding = Math.max(0, Math.min(deleteMarkers - before.deleteMarkers, before.objects - objects));
        return charge(group).above(before.charge(group).plus(Quantity.ZERO.withEntries(hiding)));
    }

    /** The counters of a partition. */
    public static Usage of(Reader reader, PartitionId partition) {
        return Objects.requireNonNullElse(reader.get(BucketRows.COUNTERS, Keys.partition(partition)), NONE);
    }

    RowMessages.CountersRow toRow() {
        return RowMessages.CountersRow.newBuilder()
                .setObjects(objects)
                .setVersions(versions)
                .setDeleteMarkers(deleteMarkers)
                .setUploads(uploads)
                .setVersionBytes(versionBytes)
                .setUploadBytes(uploadBytes)
                .setSurplusParts(surplusParts)
                .setKeptVersions(keptVersions)
                .setKeptBytes(keptBytes)
                .build();
    }

    static Usage fromRow(RowMessages.CountersRow row) {
        return new Usage(
                row.getObjects(),
                row.getVersions(),
                row.getDeleteMarkers(),
                row.getUploads(),
                row.getVersionBytes(),
                row.getUploadBytes(),
                row.getSurplusParts(),
                row.getKeptVersions(),
                row.getKeptBytes());
    }
}
