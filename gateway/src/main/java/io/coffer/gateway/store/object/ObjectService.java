package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionChange;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.Window;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UploadCheck;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.core.header.WriteConditions;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.tier.ClassCatalog;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes objects for every protocol. It takes values, not requests, and it owns the encryption and compression of the data, the
 * digests, the conditions, the commit and its repetition. The caller has authorised the sender and chosen the {@link WriteEncryption}.
 *
 * <p>{@link BodyIngest#admit} is the place for a limit on uploads. Thread-safe; every call blocks the caller's thread.
 */
public final class ObjectService {
    /** About half a millisecond of work. With 1,000 keys in one command, concurrent requests had four times their usual p99 latency. */
    private static final int DELETIONS_PER_COMMAND = 40;

    private final MetadataService metadata;
    private final ObjectReader reader;
    private final ObjectLookup lookup;
    private final BucketLister lister;
    private final ChecksumRules checksums;
    private final BodyIngest ingest;
    private final Appender appender;
    private final Copies copies;
    private final MultipartUploads uploads;
    private final AdoptedVersions adopted = new AdoptedVersions();
    private final Replicas replicas;
    private final Replacements replacements;
    private final StoredVersions versions;
    private final Transfers transfers;

    /** A version whose bytes a write takes over. */
    private record Source(String key, VersionSelector version) {}

    /** @param random a source for the calling thread */
    public ObjectService(
            MetadataService metadata,
            ObjectReader reader,
            ObjectWriter writer,
            ClassCatalog classes,
            Supplier<RandomGenerator> random) {
        this.metadata = metadata;
        this.reader = reader;
        this.lookup = new ObjectLookup(metadata, adopted);
        this.lister = new BucketLister(metadata, adopted);
        this.checksums = new ChecksumRules(metadata);
        this.ingest = new BodyIngest(metadata, lookup, writer, classes);
        this.appender = new Appender(metadata, lookup, ingest);
        this.versions = new StoredVersions(metadata, reader);
        Shipments shipments = new Shipments(metadata, reader, writer, versions, random);
        this.copies = new Copies(metadata, new ObjectCopier(metadata, lookup, reader, writer), ingest, shipments);
        this.uploads = new MultipartUploads(metadata, lookup, ingest, copies, checksums, random);
        this.replicas = new Replicas(metadata, ingest, uploads);
        this.replacements = new Replacements(metadata, lister, random);
        this.transfers = new Transfers(metadata, lookup, shipments);
    }

    /** Finds versions, parts and uploads without the checks of {@link #get}. */
    public ObjectLookup lookup() {
        return lookup;
    }

    /** Lists objects, versions and uploads. */
    public BucketLister list() {
        return lister;
    }

    /** Has requests fall through to the stores that buckets adopt. It is called once, before the first request. */
    public void adoptThrough(OldStores stores) {
        adopted.use(stores);
    }

    public Replicas replicas() {
        return replicas;
    }

    public Replacements replacements() {
        return replacements;
    }

    public StoredVersions versions() {
        return versions;
    }

    public Transfers transfers() {
        return transfers;
    }

    public MultipartUploads uploads() {
        return uploads;
    }

    /**
     * Looks a version up once and checks it. The result is never a delete marker.
     *
     * @param window the bytes to locate for {@link #open}; {@link Window#NONE} for the metadata alone
     */
    public ObjectReply get(Bucket bucket, String key, VersionSelector version, Window window, VersionCheck check)
            throws RequestException {
        ObjectReply reply;
        try {
            reply = lookup.locate(bucket, key, version, window);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_PART && window instanceof Window.Part(int number)) {
                int parts = lookup.require(bucket, key, version).parts();
                throw new RequestException(RequestError.INVALID_PART_NUMBER)
                        .with("ActualPartCount", Integer.toString(Math.max(1, parts)))
                        .with("PartNumberRequested", Integer.toString(number));
            }
            throw ObjectErrors.refused(e, key, version);
        }
        if (reply.version().deleteMarker()) {
            throw check.deleteMarker(reply.version(), version);
        }
        check.require(reply.version());
        return reply;
    }

    /** Like {@link #get}, for the metadata alone. */
    public ObjectVersion head(Bucket bucket, String key, VersionSelector version, VersionCheck check)
            throws RequestException {
        return get(bucket, key, version, Window.NONE, check).version();
    }

    /**
     * Opens the bytes that {@link #get} has located. Their first piece is read already, so unreadable bytes fail before the response begins.
     *
     * @param keys null if the version is not encrypted
     */
    public S3Response.Body open(Bucket bucket, String key, ObjectReply found, @Nullable DataKeys keys)
            throws RequestException {
        return found.version().provenance().absent()
                ? adopted.open(bucket, found.version(), found.offset(), found.length())
                : reader.body(bucket, key, found, keys);
    }

    /** Opens a range of a version that was found earlier. */
    public S3Response.Body open(Bucket bucket, ObjectVersion version, long offset, long length, @Nullable DataKeys keys)
            throws RequestException {
        if (version.provenance().absent()) {
            return adopted.open(bucket, version, offset, length);
        }
        String key = version.key();
        try {
            List<DataRun> runs = metadata.query(
                            bucket,
                            key,
                            partition -> new ObjectQuery.ReadRuns(partition, key, version.version(), offset, length))
                    .runs();
            return open(bucket, key, new ObjectReply(version, offset, length, runs), keys);
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** Fills a buffer from a part of an upload in progress, for a writer that returns to its bytes. */
    public void readPart(
            Bucket bucket, Upload upload, int number, long offset, ByteBuffer into, @Nullable DataKeys keys)
            throws RequestException {
        try {
            reader.readPart(bucket, upload, number, offset, into, keys);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, upload.key(), upload.id().toString());
        } catch (IOException e) {
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE, "The written bytes cannot be read now.")
                    .because(String.valueOf(e.getMessage()));
        }
    }

    /** Refuses a checksum algorithm that the cluster cannot store yet. Every write checks this; a front end may check earlier. */
    public void requireStorable(@Nullable ChecksumAlgorithm algorithm) throws RequestException {
        checksums.requireStorable(algorithm);
    }

    /**
     * Stores an object: the bytes become durable first, and then one command makes them the current version. Without a checksum from the client,
     * the object gets Amazon's default one, which costs a tenth as much as its ETag.
     */
    public Committed<PutReply> put(NewObject object, IncomingBody body) throws RequestException, IOException {
        long length = body.bytes().length();
        ChecksumAlgorithm named = body.expected().algorithm().orElse(null);
        checksums.requireStorable(named);
        ChecksumAlgorithm algorithm = named == null ? ChecksumAlgorithm.DEFAULT : named;
        beginWrite(object.bucket(), object.key());
        ingest.checkEarly(object, length);
        try {
            return ingest.receive(
                    ingest.admit(object, BodyIngest.Addition.of(body)),
                    body,
                    object.encryption(),
                    (stored, digests) -> ingest.commitObject(
                            object,
                            stored,
                            object.encryption().etag(digests),
                            stored.size(),
                            digests.stored(algorithm)),
                    algorithm);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, object.key(), object.condition());
        }
    }

    private void beginWrite(Bucket bucket, String key) throws RequestException {
        // Unlike List.of(), this list allocates no iterator.
        beginWrite(bucket, List.of(key), Collections.emptyList());
    }

    /**
     * Prepares a write. A bucket that adopts another store fetches the bytes of the sources from it, and learns its versions of the written
     * keys, so that conditions and locks apply to them. In any other bucket, this only checks the version ids of the sources.
     */
    private void beginWrite(Bucket bucket, List<String> keys, List<Source> sources) throws RequestException {
        for (Source source : sources) {
            ObjectLookup.requireKnown(metadata, bucket, source.version());
            lookup.fetch(bucket, source.key(), source.version());
        }
        if (!keys.isEmpty()) {
            adopted.learn(bucket, keys);
        }
    }

    /** Refuses a write that would be refused now, without storing anything. Returns a number of bytes that would be accepted too. */
    public long room(NewObject object, UploadCheck check) throws RequestException {
        beginWrite(object.bucket(), object.key());
        ingest.checkEarly(object, -1);
        long room = ingest.room(object, check);
        uploads.requireWritable(object.bucket(), object.key());
        return room;
    }

    /** Appends to an object, or creates it. The reply describes the whole object, and the other values the appended bytes. */
    public Committed<CompleteReply> append(NewObject object, IncomingBody body, AppendRules rules)
            throws RequestException, IOException {
        checksums.requireStorable(body.expected().algorithm().orElse(null));
        beginWrite(object.bucket(), List.of(), List.of(new Source(object.key(), VersionSelector.LATEST)));
        return appender.append(object, body, rules);
    }

    /**
     * Copies a version without reading its bytes.
     *
     * @return empty if that is not possible, so that {@link #copy} has to do it and may take long. The copy's condition has then been checked
     */
    public Optional<Copied<ObjectCopy, PutReply>> share(ObjectCopy copy, Replan<ObjectCopy> replan)
            throws RequestException, IOException {
        Optional<Copied<ObjectCopy, PutReply>> copied = copy(copy, replan, true);
        if (copied.isEmpty()) {
            // Once its answer has begun, a request cannot be repeated for a bucket that was just created again.
            metadata.again(copy.target().bucket());
            ingest.checkEarly(copy.target(), 0);
        }
        return copied;
    }

    /** Copies a version, sharing its bytes where possible. */
    public Copied<ObjectCopy, PutReply> copy(ObjectCopy copy, Replan<ObjectCopy> replan)
            throws RequestException, IOException {
        return copy(copy, replan, false).orElseThrow();
    }

    private Optional<Copied<ObjectCopy, PutReply>> copy(ObjectCopy copy, Replan<ObjectCopy> replan, boolean quick)
            throws RequestException, IOException {
        checksums.requireStorable(copy.algorithm());
        beginWrite(copy.target().bucket(), copy.target().key());
        return copies.copy(copy, replan, quick);
    }

    /**
     * Copies a version of any size to its key in another bucket, without its lock and its ACL. The bytes keep their encryption, so no key is needed.
     * It has the version's date if that is asked for. PRECONDITION_FAILED if the key has an object there; WRONG_PARTITION after a split.
     */
    public void duplicate(Bucket from, ObjectVersion version, Bucket target, boolean withDate, SealRenewals seals)
            throws RefusedException, RequestException, IOException {
        copies.duplicate(from, version, target, withDate, seals);
    }

    /** Copies a current version onto itself with other attributes, but its own tags and ACL, sharing its bytes. Returns false if it has changed meanwhile. */
    public boolean replaceAttributes(Bucket bucket, ObjectVersion version, ObjectAttributes attributes)
            throws RequestException {
        String key = version.key();
        // A newer version can have the same ETag and other attributes.
        long current = metadata.hasReached(KnownVersions.RELEASE_0_3)
                ? version.version().sequence()
                : 0;
        try {
            metadata.submit(
                    bucket,
                    key,
                    partition -> new ObjectCommand.PutObject(
                            partition,
                            key,
                            version.owner(),
                            version.etag(),
                            version.size(),
                            version.checksum(),
                            attributes,
                            new Payload.Shared(partition, key, version.version(), 0, version.size()),
                            new WriteCondition(List.of(version.etag()), List.of(), current),
                            bucket.versioning()));
            return true;
        } catch (RefusedException e) {
            return switch (e.refusal()) {
                case SOURCE_CHANGED, PRECONDITION_FAILED, NO_SUCH_KEY -> false;
                default -> throw Refusals.toS3(e);
            };
        }
    }

    /** Whether the cluster can give an upload the time of its file at the completion, or just after it. */
    public boolean takesFileTimes() throws RequestException {
        return metadata.hasReached(KnownVersions.RELEASE_0_4);
    }

    /**
     * Sets the time of the file that a current version holds: in that version if {@link VersionChange.FileTime} allows it, and otherwise by
     * {@link #replaceAttributes}. Returns false if the version has changed meanwhile.
     */
    public boolean setFileTime(Bucket bucket, ObjectVersion current, long seconds) throws RequestException {
        ObjectAttributes attributes = current.attributes().withFileTime(seconds);
        UserMetadata.checkSize(attributes.userMetadata());
        ObjectVersion version = lookup.withBytes(bucket, current);
        String key = version.key();
        if (takesFileTimes()) {
            VersionSelector exact = new VersionSelector.Exact(version.version());
            VersionChange change = new VersionChange.FileTime(seconds);
            try {
                metadata.submit(
                        bucket, key, partition -> new ObjectCommand.ChangeVersion(partition, key, exact, change, true));
                return true;
            } catch (RefusedException e) {
                if (e.refusal() == Refusal.NO_SUCH_VERSION) {
                    return false;
                }
                if (e.refusal() != Refusal.PRECONDITION_FAILED) {
                    throw Refusals.toS3(e);
                }
            }
        }
        return replaceAttributes(bucket, version, attributes.withLock(VersionLock.NONE));
    }

    /**
     * Concatenates objects of the bucket into a new one, atomically and without copying their bytes.
     *
     * @return empty if the keys are in several partitions, so that {@link #transfers} has to do it
     */
    public Optional<CompleteReply> compose(NewObject object, List<ComposeSource> sources) throws RequestException {
        EventHolds.requireStorable(metadata, object.attributes());
        Bucket bucket = object.bucket();
        beginWrite(
                bucket,
                List.of(object.key()),
                sources.stream()
                        .map(source -> new Source(source.key(), source.version()))
                        .toList());
        try {
            requireRestored(bucket, sources);
            return inOnePartition(
                    bucket,
                    object.key(),
                    sources.stream().map(ComposeSource::key).toList(),
                    partition -> object.composedOf(partition, sources));
        } catch (RefusedException e) {
            throw ObjectErrors.refusedComposition(e, object);
        }
    }

    /** The new object would not be readable with bytes that a remote archive has yet to restore. The error is InvalidObjectState. */
    private void requireRestored(Bucket bucket, List<ComposeSource> sources) throws RequestException {
        RemoteExtents tiers = reader.extents().tiers();
        for (ComposeSource source : tiers.hasArchives() ? sources : List.<ComposeSource>of()) {
            try {
                ObjectVersion version = lookup.locate(bucket, source.key(), source.version(), Window.NONE)
                        .version();
                ClassMark mark = ClassMark.of(version.attributes());
                if (mark.archive() && tiers.isArchive(new VolumeId(mark.id()))) {
                    lookup.restores().requireReadable(bucket, version);
                }
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.NO_SUCH_KEY && e.refusal() != Refusal.NO_SUCH_VERSION) {
                    throw Refusals.toS3(e);
                }
                // The command reports the missing source.
            }
        }
    }

    /**
     * Moves an object atomically. With versioning, the new key gets a version and the old key a delete marker.
     *
     * @return empty if the keys are in two partitions, so that {@link #transfers} has to do it
     */
    public Optional<PutReply> rename(Rename rename) throws RequestException {
        Bucket bucket = rename.bucket();
        beginWrite(bucket, List.of(rename.key()), List.of(new Source(rename.source(), VersionSelector.LATEST)));
        try {
            return inOnePartition(
                    bucket,
                    rename.key(),
                    List.of(rename.source()),
                    partition -> rename.command(partition, rename.version()));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, rename);
        }
    }

    private <R extends Reply> Optional<R> inOnePartition(
            Bucket bucket, String key, List<String> others, Function<PartitionRef, ObjectCommand<R>> command)
            throws RefusedException, RequestException {
        return metadata.following(bucket, now -> {
            Partition partition = MetadataService.partitionOf(now, key);
            return others.stream().allMatch(partition::contains)
                    ? Optional.of(metadata.submitIn(now, partition, command))
                    : Optional.empty();
        });
    }

    /**
     * Changes the tags, the ACL or the lock of a version without making a new one. A missing version or a delete marker gets the errors of {@link #head}.
     *
     * @param asked the version as the client names it
     * @param target the version to change, which is exact if the permission or the change rests on one version. ServiceUnavailable if the client means the current version, and that is another by now
     */
    public PutReply change(
            Bucket bucket,
            String key,
            VersionSelector asked,
            VersionSelector target,
            VersionChange change,
            VersionCheck check)
            throws RequestException {
        return change(bucket, key, asked, target, change, check, false);
    }

    /** @param keepsHolds whether it fails with OperationAborted if it would lift or shorten a hold */
    public PutReply change(
            Bucket bucket,
            String key,
            VersionSelector asked,
            VersionSelector target,
            VersionChange change,
            VersionCheck check,
            boolean keepsHolds)
            throws RequestException {
        EventHolds.requireStorable(metadata, change);
        ObjectLookup.requireKnown(metadata, bucket, target);
        beginWrite(bucket, key);
        boolean pinned = asked instanceof VersionSelector.Latest && !target.equals(asked);
        boolean ifCurrent = pinned && metadata.hasReached(KnownVersions.RELEASE_0_3);
        try {
            return metadata.submit(
                    bucket,
                    key,
                    partition ->
                            new ObjectCommand.ChangeVersion(partition, key, target, change, ifCurrent, keepsHolds));
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_KEY || e.refusal() == Refusal.NO_SUCH_VERSION) {
                head(bucket, key, asked, check);
                if (pinned) {
                    throw new RequestException(RequestError.SERVICE_UNAVAILABLE, "The object has just been replaced.");
                }
            }
            throw ObjectErrors.refused(e, key, asked);
        }
    }

    /** Deletes an object or a version. Deleting a missing one succeeds. */
    public DeleteReply delete(Bucket bucket, DeleteTarget target) throws RequestException {
        ObjectLookup.requireKnown(metadata, bucket, target.version());
        beginWrite(bucket, target.key());
        try {
            DeleteReply reply = submitDeletion(bucket, target);
            if (reply.refusal() != null) {
                throw new RefusedException(reply.refusal());
            }
            return reply;
        } catch (RefusedException e) {
            throw e.refusal() == Refusal.PRECONDITION_FAILED
                    ? WriteConditions.failed(target)
                    : ObjectErrors.refused(e, target.key(), target.condition());
        }
    }

    /**
     * Deletes many objects or versions, in several commands so that other requests are served in between. If a command fails, the earlier
     * deletions stay.
     *
     * @return a reply for each target, in their order; {@link ObjectErrors} explains a refusal in one
     */
    public List<DeleteReply> deleteAll(Bucket bucket, List<DeleteTarget> targets) throws RequestException {
        for (DeleteTarget target : targets) {
            ObjectLookup.requireKnown(metadata, bucket, target.version());
        }
        beginWrite(bucket, targets.stream().map(DeleteTarget::key).distinct().toList(), List.of());
        DeleteReply[] replies = new DeleteReply[targets.size()];
        List<Integer> indexes = IntStream.range(0, targets.size()).boxed().toList();
        try {
            metadata.inBatches(
                    bucket, indexes, i -> targets.get(i).key(), DELETIONS_PER_COMMAND, (partition, batch) -> {
                        List<DeleteTarget> some =
                                batch.stream().map(targets::get).toList();
                        List<DeleteReply> answered = metadata.submitIn(
                                        bucket,
                                        partition,
                                        ref -> new ObjectCommand.DeleteObjects(
                                                ref, some, bucket.versioning(), bucket.owner()))
                                .replies();
                        answered = withGrants(bucket, some, answered);
                        for (int i = 0; i < batch.size(); i++) {
                            replies[batch.get(i)] = answered.get(i);
                        }
                    });
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
        return List.of(replies);
    }

    /** Repeats singly the deletions whose markers have lacked room in a quota, because a single command fetches its grant. */
    private List<DeleteReply> withGrants(Bucket bucket, List<DeleteTarget> targets, List<DeleteReply> answered)
            throws RequestException {
        List<DeleteReply> replies = new ArrayList<>(answered);
        DeleteReply noRoom = null;
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i).refusal() != Refusal.NO_ALLOWANCE) {
                continue;
            }
            try {
                replies.set(i, noRoom != null ? noRoom : submitDeletion(bucket, targets.get(i)));
            } catch (RefusedException e) {
                replies.set(i, new DeleteReply(e.refusal(), null, false, false));
                if (e.refusal() == Refusal.QUOTA_EXCEEDED || e.refusal() == Refusal.NO_ALLOWANCE) {
                    noRoom = replies.get(i);
                }
            }
        }
        return replies;
    }

    private DeleteReply submitDeletion(Bucket bucket, DeleteTarget target) throws RefusedException, RequestException {
        return metadata.submit(
                bucket,
                target.key(),
                partition -> new ObjectCommand.DeleteObject(partition, target, bucket.versioning(), bucket.owner()));
    }

    /** Whether the cluster records that a legal hold was released, so that a version without that record never had a hold. */
    public boolean recordsReleasedHolds() throws RequestException {
        return metadata.hasReached(VersionLock.releasedSince());
    }
}
