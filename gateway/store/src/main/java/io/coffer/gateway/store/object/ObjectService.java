package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.DeleteReply;
import io.coffer.common.metadata.object.DeleteTarget;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.UploadCheck;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.bucket.LockBounds;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.placement.BackgroundRoom;
import io.coffer.gateway.store.tier.ClassCatalog;
import io.coffer.gateway.store.tier.LockSettings;
import io.coffer.gateway.store.tier.ReturnRoom;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import org.jspecify.annotations.Nullable;

/**
 * Reads and changes objects for every protocol. It takes values, not requests, and it owns the encryption and compression of the data, the
 * digests, the conditions, the commit and its repetition. The caller has authorised the sender and chosen the {@link WriteEncryption}.
 *
 * <p>{@link BodyIngest#admit} is the place for a limit on uploads. Thread-safe; every call blocks the caller's thread.
 */
public final class ObjectService {
    private final MetadataService metadata;
    private final ObjectReader reader;
    private final ObjectLookup lookup;
    private final BucketLister lister;
    private final BodyIngest ingest;
    private final Appender appender;
    private final Copies copies;
    private final MultipartUploads uploads;
    private final AdoptedVersions adopted = new AdoptedVersions();
    private final Replicas replicas;
    private final Replacements replacements;
    private final StoredVersions versions;
    private final Transfers transfers;
    private final Deletions deletions;
    private final ObjectWriter writer;
    private final ReturnRoom returns;
    private final WritePreparation preparation;
    private final Rearrangements rearrangements;
    private final VersionChanges changes;

    /** The sources of the rules that the hosts and backup targets put on writes. */
    public record Rules(LockSettings locks, BucketDocuments documents, KeyStore keys) {}

    /** @param random a source for the calling thread */
    public ObjectService(
            MetadataService metadata,
            ObjectReader reader,
            ObjectWriter writer,
            ClassCatalog classes,
            Rules rules,
            Supplier<RandomGenerator> random) {
        this.metadata = metadata;
        this.reader = reader;
        this.lookup = new ObjectLookup(metadata, adopted);
        this.lister = new BucketLister(metadata, adopted);
        this.writer = writer;
        this.returns = new ReturnRoom(metadata, classes);
        this.deletions = new Deletions(metadata, adopted);
        HashedNames names = new HashedNames(rules.documents(), rules.keys(), lookup, reader);
        LockBounds locks = new LockBounds(metadata, rules.documents(), rules.locks());
        this.ingest = new BodyIngest(metadata, lookup, writer, classes, locks, names);
        ObjectCopier copier = new ObjectCopier(metadata, reader, writer);
        this.preparation = new WritePreparation(metadata, lookup, adopted);
        this.appender = new Appender(metadata, lookup, ingest, copier, rules.keys(), preparation);
        this.versions = new StoredVersions(metadata, reader);
        Shipments shipments = new Shipments(metadata, reader, writer, versions, rules.keys(), random);
        this.copies = new Copies(metadata, copier, ingest, shipments);
        this.uploads = new MultipartUploads(metadata, lookup, ingest, copies, random);
        this.replicas = new Replicas(metadata, ingest, uploads);
        this.replacements = new Replacements(metadata, lister, random);
        this.transfers = new Transfers(metadata, lookup, shipments, names);
        this.rearrangements = new Rearrangements(metadata, lookup, preparation, locks, names, reader);
        this.changes = new VersionChanges(metadata, lookup, preparation, locks, returns, writer);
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

    public LockBounds locks() {
        return ingest.locks;
    }

    /** InsufficientStorage unless the bytes of a version can return from its remote tier, if it has one. */
    public void requireRoomToRestore(Bucket bucket, ObjectVersion version) throws RequestException {
        returns.requireFor(writer.policyOf(bucket), version, false);
    }

    /** The same for all versions of a bucket that is to get a recovery window. Returns the bytes that will come back. */
    public long requireRoomForWindow(Bucket bucket, long storedBytes) throws RefusedException, RequestException {
        return returns.requireForWindow(writer.policyOf(bucket), bucket, storedBytes);
    }

    /** Claims room for bytes that are fetched into a bucket from another store. The error is InsufficientStorage. */
    public BackgroundRoom.Claim claimRoom(Bucket bucket, long bytes) throws RequestException {
        return writer.claimRoom(bucket, bytes);
    }

    public VersionChanges changes() {
        return changes;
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
     * @param selection the bytes to locate for {@link #open}; {@link ByteSelection#NONE} for the metadata alone
     */
    public ObjectReply get(
            Bucket bucket, String key, VersionSelector version, ByteSelection selection, VersionCheck check)
            throws RequestException {
        return lookup.checked(bucket, key, version, selection, check);
    }

    /** Like {@link #get}, for the version with which a download has begun. That is the latest one at its first request. */
    public ObjectReply resume(
            Bucket bucket, String key, ResumableRead read, ByteSelection.Range range, VersionCheck check)
            throws RequestException {
        return read.find(new ResumableRead.Dependencies(metadata, lookup, reader), bucket, key, range, check);
    }

    /** Like {@link #get}, for the metadata alone. */
    public ObjectVersion head(Bucket bucket, String key, VersionSelector version, VersionCheck check)
            throws RequestException {
        return get(bucket, key, version, ByteSelection.NONE, check).version();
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

    /** Whether the bytes that {@link #get} has located come from another store: a tier, or one that is being adopted. */
    public boolean isElsewhere(ObjectReply found) {
        return found.version().provenance().absent()
                || found.runs().stream()
                        .anyMatch(run -> run instanceof DataRun.ExtentRun(ExtentSlice slice)
                                && slice.volume().isTier());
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

    /**
     * Stores an object: the bytes become durable first, and then one command makes them the current version. Without a checksum from the client,
     * the object gets Amazon's default one, which costs a tenth as much as its ETag.
     */
    public Committed<PutReply> put(NewObject object, IncomingBody body) throws RequestException, IOException {
        long length = body.bytes().length();
        ChecksumAlgorithm algorithm = body.expected().algorithm().orElse(ChecksumAlgorithm.DEFAULT);
        preparation.beginWrite(object.bucket(), object.key());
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

    /** Refuses a write that would be refused now, without storing anything. Returns a number of bytes that would be accepted too. */
    public long room(NewObject object, UploadCheck check) throws RequestException {
        preparation.beginWrite(object.bucket(), object.key());
        ingest.checkEarly(object, -1);
        long room = ingest.room(object, check);
        uploads.requireWritable(object.bucket(), object.key());
        return room;
    }

    /** Appends to an object, or creates it. The reply describes the whole object, and the other values the appended bytes. */
    public Committed<CompleteReply> append(NewObject object, IncomingBody body, AppendRules rules)
            throws RequestException, IOException {
        preparation.beginWrite(
                object.bucket(), List.of(), List.of(new WritePreparation.Source(object.key(), VersionSelector.LATEST)));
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

    /** Whether a new version in the bucket can get a {@link NewObject#versionId}. */
    public boolean takesVersionId(Bucket bucket) throws RequestException {
        return metadata.newest(bucket).versioning() == Versioning.ENABLED
                && metadata.hasReached(KnownVersions.RELEASE_0_6);
    }

    /** Copies a version, sharing its bytes where possible. */
    public Copied<ObjectCopy, PutReply> copy(ObjectCopy copy, Replan<ObjectCopy> replan)
            throws RequestException, IOException {
        return copy(copy, replan, false).orElseThrow();
    }

    private Optional<Copied<ObjectCopy, PutReply>> copy(ObjectCopy copy, Replan<ObjectCopy> replan, boolean quick)
            throws RequestException, IOException {
        preparation.beginWrite(copy.target().bucket(), copy.target().key());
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

    /**
     * Concatenates objects of the bucket into a new one, atomically and without copying their bytes.
     *
     * @return empty if the keys are in several partitions or the bytes are scattered, so that {@link #transfers} has to do it
     */
    public Optional<CompleteReply> compose(NewObject object, List<ComposeSource> sources) throws RequestException {
        return rearrangements.compose(object, sources);
    }

    /**
     * Moves an object atomically. With versioning, the new key gets a version and the old key a delete marker.
     *
     * @return empty if the keys are in two partitions, so that {@link #transfers} has to do it
     */
    public Optional<PutReply> rename(Rename asked) throws RequestException {
        return rearrangements.rename(asked);
    }

    /** Deletes an object or a version. Deleting a missing one succeeds. */
    public DeleteReply delete(Bucket bucket, DeleteTarget target) throws RequestException {
        return deletions.delete(bucket, target);
    }

    /**
     * Deletes many objects or versions, in several commands so that other requests are served in between. If a command fails, the earlier
     * deletions stay.
     *
     * @return a reply for each target, in their order; {@link ObjectErrors} explains a refusal in one
     */
    public List<DeleteReply> deleteAll(Bucket bucket, List<DeleteTarget> targets) throws RequestException {
        return deletions.deleteAll(bucket, targets);
    }
}
