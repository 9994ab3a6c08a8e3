package io.coffer.gateway.feature.verify;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.BucketId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.UploadId;
import io.coffer.common.id.VersionId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketQuery;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.reclaim.ReclaimQuery;
import io.coffer.common.metadata.recovery.HistoryQuery;
import io.coffer.common.metadata.recovery.KeptPage;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.AllGroups;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.object.ObjectLookup;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The metadata queries of a verification: the location of bytes, and whether anything refers to them. Thread-safe. */
final class Lookups {
    private final MetadataService metadata;

    Lookups(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** The bucket with a qualified name. That of a deleted bucket stays valid if the bucket is brought back. NoSuchBucket. */
    Bucket bucket(String name) throws RequestException {
        Optional<BucketId> deleted = Bucket.idInDeletedName(name);
        try {
            Bucket found = deleted.isPresent()
                    ? metadata.query(new BucketQuery.GetBucketById(deleted.get(), true))
                            .bucket()
                    : metadata.bucketOrView(name, "");
            if (found.isView()
                    || (deleted.isPresent()
                            && !found.asUndeleted().asDeleted().qualifiedName().equals(name))) {
                throw new RefusedException(Refusal.NO_SUCH_BUCKET);
            }
            return found;
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** The kept versions that follow one, or the first ones. Empty at the end of the bucket. */
    List<Subject> keptAfter(Bucket bucket, String prefix, @Nullable Subject last, int limit) throws RequestException {
        String key = last == null ? "" : last.key();
        long sequence =
                last == null ? 0 : Objects.requireNonNull(last.version()).sequence();
        long micros = last == null ? 0 : Objects.requireNonNull(last.removedMicros());
        try {
            return metadata.following(bucket, now -> {
                List<Partition> all = now.partitions();
                for (Partition partition :
                        all.subList(all.indexOf(MetadataService.partitionOf(now, key)), all.size())) {
                    KeptPage page = metadata.query(
                            partition.group(),
                            new HistoryQuery.ListKept(
                                    MetadataService.ref(now, partition), prefix, key, sequence, micros, limit));
                    if (!page.versions().isEmpty()) {
                        return page.versions().stream()
                                .map(kept -> Subject.of(kept.version(), kept.removedMicros()))
                                .toList();
                    }
                }
                return List.of();
            });
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** The runs of a subject as they are now, or the first of them. Empty if it is gone or ends before {@code offset}. */
    List<DataRun> runs(Bucket bucket, Subject subject, long offset, long length) throws RequestException {
        return runs(bucket, subject, offset, length, true);
    }

    /** The restored copy of the remote extent in which the subject's byte at {@code offset} lies. */
    Optional<ExtentSlice> copy(Bucket bucket, Subject subject, long offset) throws RequestException {
        List<DataRun> runs = runs(bucket, subject, offset, 1, false);
        return !runs.isEmpty()
                        && runs.getFirst() instanceof DataRun.ExtentRun(ExtentSlice slice)
                        && !slice.volume().isTier()
                ? Optional.of(slice)
                : Optional.empty();
    }

    private List<DataRun> runs(Bucket bucket, Subject subject, long offset, long length, boolean skipCopies)
            throws RequestException {
        String key = subject.key();
        UploadId upload = subject.upload();
        try {
            if (upload != null) {
                return metadata.query(
                                bucket,
                                key,
                                at -> new UploadQuery.ReadPartRuns(at, key, upload, subject.part(), offset, length))
                        .runs();
            }
            // An append replaces the null version with one that has the same bytes and more, which is followed.
            VersionSelector version = subject.nullVersion() && subject.removedMicros() == null
                    ? VersionSelector.NULL
                    : new VersionSelector.Exact(Objects.requireNonNull(subject.version()));
            ByteSelection selection = new ByteSelection.Range(offset, length);
            return metadata.query(
                            subject.in(bucket),
                            key,
                            at -> new ObjectQuery.GetObject(at, key, version, selection, skipCopies))
                    .runs();
        } catch (RefusedException e) {
            return switch (e.refusal()) {
                case NO_SUCH_KEY, NO_SUCH_VERSION, NO_SUCH_UPLOAD, NO_SUCH_PART, OUTSIDE_WINDOW -> List.of();
                default -> throw Refusals.toS3(e);
            };
        }
    }

    /** Whether the subject is a live version whose bytes are still in the store that its bucket adopts. */
    boolean isUncopied(Bucket bucket, Subject subject) throws RequestException {
        VersionId id = subject.version();
        if (id == null || bucket.isView() || subject.removedMicros() != null) {
            return false;
        }
        try {
            return new ObjectLookup(metadata)
                    .require(bucket, subject.key(), new VersionSelector.Exact(id))
                    .provenance()
                    .absent();
        } catch (RequestException e) {
            if (e.error() != RequestError.NO_SUCH_KEY && e.error() != RequestError.NO_SUCH_VERSION) {
                throw e;
            }
            return false;
        }
    }

    /** Whether the subject's byte at {@code offset} still lies in that extent. */
    boolean isIn(Bucket bucket, Subject subject, long offset, String extentId) throws RequestException {
        return runs(bucket, subject, offset, 1).stream()
                .anyMatch(run -> run instanceof DataRun.ExtentRun(ExtentSlice slice)
                        && slice.extent().toString().equals(extentId));
    }

    /** A volume as it is now, which a map may not know yet. */
    Optional<Volume> volume(VolumeId id) throws RequestException {
        return metadata.readIfPresent(new ClusterQuery.GetMemberMarks(id, 0), Refusal.NO_SUCH_VOLUME)
                .map(found -> found.volume());
    }

    /** Those of the extents that no group counts. */
    Set<ExtentId> uncounted(List<ExtentId> extents, ClusterMap known) throws RequestException {
        try {
            return new AllGroups(metadata, known).unnamed(extents);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Whether any group counts an extent. The likely one is asked first. */
    boolean isCounted(ExtentId extent, GroupId likely, ClusterMap known) throws RequestException {
        try {
            return metadata.query(likely, new ReclaimQuery.FindUnreferenced(List.of(extent)))
                            .extents()
                            .isEmpty()
                    || uncounted(List.of(extent), known).isEmpty();
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }
}
