package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.Reply.Entry;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.GetUsage;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.replica.FindSeen;
import io.coffer.common.metadata.replica.ReplicaCommand;
import io.coffer.common.metadata.replica.SourceEntry;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.metadata.Refusals;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** The part of {@link ObjectService} that takes versions from other stores, and records where versions were sent. Thread-safe; blocks. */
public final class Replicas {
    /** The stored header of an upload that assembles a replica from another Coffer, an adopted object, or bytes from another partition, or that is one of the {@link Replacements}. Clients cannot use such an upload. */
    public static final String UPLOAD_HEADER = "x-coffer-replica";

    static final String PIECE_ETAG = "0".repeat(32);
    private static final int NOTES_PER_COMMAND = 200;

    private final MetadataService metadata;
    private final ObjectLookup lookup;
    private final BodyIngest ingest;
    private final MultipartUploads uploads;

    /**
     * The bytes of a replica or of one part.
     *
     * @param runs those of an object under a customer's key; otherwise null
     */
    public record Bytes(IncomingBody body, @Nullable List<SealedRun> runs) {}

    Replicas(MetadataService metadata, BodyIngest ingest, MultipartUploads uploads) {
        this.metadata = metadata;
        this.lookup = new ObjectLookup(metadata);
        this.ingest = ingest;
        this.uploads = uploads;
    }

    /** Merges the description of a version, or stores a delete marker. Returns false if the version's bytes are needed. */
    public boolean offer(Bucket bucket, ObjectVersion version) throws RequestException {
        return offer(bucket, version, false);
    }

    /** @param mayShortenHold whether the safeguards allow that. Otherwise such an offer fails with OperationAborted */
    public boolean offer(Bucket bucket, ObjectVersion version, boolean mayShortenHold) throws RequestException {
        try {
            submit(
                    bucket,
                    version,
                    null,
                    !mayShortenHold && version.attributes().lock().eventHold() != null);
            return true;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_VERSION) {
                return false;
            }
            throw refused(e);
        }
    }

    /**
     * Stores a version that an adoption has found, without its bytes. Nothing changes if it was seen before, or the adoption has ended.
     *
     * @param overrules see {@link ReplicaCommand.PutReplica}
     */
    public void adopt(Bucket bucket, ObjectVersion version, boolean overrules) throws RequestException {
        try {
            metadata.submit(
                    bucket,
                    version.key(),
                    partition -> new ReplicaCommand.PutReplica(partition, version, null, true, overrules, false));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_ENTITY) {
                throw refused(e);
            }
        }
    }

    /** Removes a version whose bytes will never arrive. */
    public void dropAbsent(Bucket bucket, ObjectVersion version) throws RequestException {
        try {
            metadata.submit(
                    bucket,
                    version.key(),
                    partition -> new ReplicaCommand.DropAbsent(partition, version.key(), version.version()));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    private Reply submit(Bucket bucket, ObjectVersion version, @Nullable Payload payload, boolean keepsHolds)
            throws RefusedException, RequestException {
        ingest.locks.require(bucket, version.attributes());
        return metadata.submit(
                bucket,
                version.key(),
                partition -> new ReplicaCommand.PutReplica(partition, version, payload, false, false, keepsHolds));
    }

    private static RequestException refused(RefusedException e) {
        return e.refusal() == Refusal.INVALID_BUCKET_STATE
                ? new RequestException(
                        RequestError.INVALID_BUCKET_STATE,
                        "A bucket takes replicas only while its versioning is enabled.")
                : Refusals.toS3(e);
    }

    /** Stores a version with its bytes. It gets the owner and the attributes of the object, and its checksum must be that of the bytes. */
    public void put(NewObject object, ObjectVersion given, Bytes bytes) throws RequestException, IOException {
        ObjectVersion version = given.with(object.owner(), object.attributes(), given.provenance());
        try {
            receive(
                    ingest.admit(object, BodyIngest.Addition.of(bytes.body())),
                    bytes,
                    object.encryption(),
                    version.checksum(),
                    (stored, checksum) -> {
                        boolean keeps = version.checksum() != null
                                || version.provenance().source() == Provenance.Source.COFFER;
                        ObjectVersion summed = keeps ? version : version.withContent(version.parts(), checksum);
                        stored.commit(() -> submit(object.bucket(), summed, stored.payload(), false));
                    });
        } catch (RefusedException e) {
            present(object.bucket(), version, e);
        }
    }

    private void present(Bucket bucket, ObjectVersion version, RefusedException e) throws RequestException {
        if (e.refusal() != Refusal.PRECONDITION_FAILED) {
            throw refused(e);
        }
        if (version.provenance().source() != Provenance.Source.ADOPTION) {
            offer(bucket, version);
        }
    }

    @FunctionalInterface
    private interface Commit {
        void run(StoredBody stored, @Nullable StoredChecksum checksum) throws RefusedException, RequestException;
    }

    private void receive(
            BodyIngest.Target target,
            Bytes bytes,
            WriteEncryption encryption,
            @Nullable StoredChecksum expected,
            Commit commit)
            throws RefusedException, RequestException, IOException {
        Encryption method = encryption.encryption();
        if ((bytes.runs() != null) != (method != null && method.method() == Encryption.Method.CUSTOMER_KEY)) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "A replica under a customer's key must come from another Coffer, as it is stored.");
        }
        if (bytes.runs() != null) {
            try (StoredBody stored = ingest.receiveSealed(target, bytes.body().bytes(), bytes.runs())) {
                commit.run(stored, expected);
            }
            return;
        }
        boolean checks = expected != null && expected.type() == StoredChecksum.Type.FULL_OBJECT;
        ChecksumAlgorithm algorithm = expected != null && checks ? expected.algorithm() : ChecksumAlgorithm.DEFAULT;
        ingest.receive(
                target,
                bytes.body(),
                encryption,
                (stored, digests) -> {
                    if (checks && !digests.stored(algorithm).equals(expected)) {
                        throw new RequestException(
                                RequestError.BAD_DIGEST,
                                "The bytes do not have the " + algorithm + " of their version.");
                    }
                    commit.run(stored, digests.stored(algorithm));
                    return Reply.DONE;
                },
                algorithm);
    }

    /** The upload in which the parts of a version arrive. It is that of an earlier attempt if there is one. */
    public Upload upload(NewObject object, ObjectVersion version) throws RequestException {
        String mark = version.version().sequence() + ":" + version.etag();
        BucketLister.Page<Upload> page =
                new BucketLister(metadata).uploads(object.bucket(), object.key(), "", "", null, Query.MAX_PAGE);
        for (Entry<Upload> entry : page.entries()) {
            if (entry instanceof Entry.Item<Upload>(Upload upload)
                    && upload.key().equals(object.key())
                    && mark.equals(upload.attributes().headers().get(UPLOAD_HEADER))) {
                return upload;
            }
        }
        Map<String, String> headers = new HashMap<>(object.attributes().headers());
        headers.put(UPLOAD_HEADER, mark);
        ObjectAttributes attributes = new ObjectAttributes(headers, Map.of());
        return uploads.create(
                new NewObject(
                        object.bucket(),
                        object.key(),
                        object.owner(),
                        attributes,
                        object.encryption(),
                        WriteCondition.NONE,
                        object.switches()),
                object.owner(),
                null,
                null);
    }

    /** An upload that {@link #upload} has returned for this version. */
    public Upload upload(Bucket bucket, ObjectVersion version, UploadId id) throws RequestException {
        Upload upload = lookup.findAnyUpload(bucket, version.key(), id);
        if (upload == null
                || !(version.version().sequence() + ":" + version.etag())
                        .equals(upload.attributes().headers().get(UPLOAD_HEADER))) {
            throw ObjectErrors.noSuchUpload(id.toString());
        }
        return upload;
    }

    /** All parts that have arrived in an upload. */
    public List<ObjectPart> parts(Bucket bucket, Upload upload) throws RequestException {
        return lookup.uploadedParts(bucket, upload);
    }

    /** @param given has an empty ETag if it is only a piece of an object without parts */
    public void putPart(NewPart part, ObjectPart given, Bytes bytes) throws RequestException, IOException {
        putPart(part, given, bytes, () -> given.etag().isEmpty() ? PIECE_ETAG : given.etag());
    }

    /** @param etag is asked once the bytes have come */
    public void putPart(NewPart part, ObjectPart given, Bytes bytes, Supplier<String> etag)
            throws RequestException, IOException {
        try {
            receive(
                    ingest.admit(part, BodyIngest.Addition.of(bytes.body())),
                    bytes,
                    part.encryption(),
                    given.checksum(),
                    (stored, _) -> ingest.commitPart(part, stored, etag.get(), given.size(), given.checksum()));
        } catch (RefusedException e) {
            throw ObjectErrors.refused(
                    e, part.upload().key(), part.upload().id().toString());
        }
    }

    /** Stores a version with all parts of an upload, and with its owner and encryption. */
    public void complete(Bucket bucket, ObjectVersion given, Upload upload, int parts) throws RequestException {
        ObjectVersion version = given.with(
                upload.owner(),
                given.attributes().withEncryption(upload.attributes().encryption()),
                given.provenance());
        ingest.names.verifyParts(bucket, upload, null);
        try {
            submit(bucket, version, new Payload.Assembled(upload.id(), parts), false);
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.PRECONDITION_FAILED || e.refusal() == Refusal.INVALID_ARGUMENT) {
                uploads.abort(bucket, version.key(), upload.id());
            }
            present(bucket, version, e);
        }
    }

    /** @param skipped see {@link ReplicaCommand.NoteReceipts} */
    public void note(Bucket bucket, List<ReplicaCommand.VersionReceipt> receipts, List<SourceEntry> skipped)
            throws RequestException {
        try {
            metadata.inBatches(
                    bucket,
                    receipts,
                    ReplicaCommand.VersionReceipt::key,
                    NOTES_PER_COMMAND,
                    (partition, some) -> metadata.submitIn(
                            bucket, partition, ref -> new ReplicaCommand.NoteReceipts(ref, some, List.of())));
            metadata.inBatches(
                    bucket,
                    skipped,
                    SourceEntry::key,
                    NOTES_PER_COMMAND,
                    (partition, some) -> metadata.submitIn(
                            bucket, partition, ref -> new ReplicaCommand.NoteReceipts(ref, List.of(), some)));
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
    }

    /** For each entry of an adopted store that the bucket has seen, its value in {@link FindSeen.Seen}. */
    public Map<SourceEntry, Long> seen(Bucket bucket, List<SourceEntry> entries) throws RequestException {
        Map<SourceEntry, Long> seen = new HashMap<>();
        try {
            metadata.inBatches(bucket, entries, SourceEntry::key, NOTES_PER_COMMAND, (partition, some) -> {
                List<Long> versions = metadata.query(partition.group(), new FindSeen(bucket.id(), some))
                        .versions();
                // That query names no partition. Its answer counts if the group still has the partition afterwards.
                metadata.query(partition.group(), new GetUsage(MetadataService.ref(bucket, partition)));
                IntStream.range(0, some.size())
                        .filter(i -> versions.get(i) != FindSeen.Seen.UNSEEN)
                        .forEach(i -> seen.put(some.get(i), versions.get(i)));
            });
        } catch (RefusedException e) {
            throw Refusals.toS3(e);
        }
        return seen;
    }
}
