package io.coffer.metaserver.state.upload;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.common.metadata.upload.UploadCommand.AbortUpload;
import io.coffer.common.metadata.upload.UploadCommand.CreateUpload;
import io.coffer.common.metadata.upload.UploadCommand.PutPart;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.ExposedRows;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.state.content.ReclaimQueue;
import io.coffer.metaserver.state.content.ReleaseTask;
import io.coffer.metaserver.state.content.SealFences;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.KeyVersions;
import io.coffer.metaserver.state.object.LockRules;
import io.coffer.metaserver.state.object.ObjectRules;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Transaction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Multipart uploads until they are completed. */
public final class UploadRules {
    private static final Pattern MD5 = Pattern.compile("[0-9a-f]{32}");

    private final ContentRules contents;

    public UploadRules(ContentRules contents) {
        this.contents = contents;
    }

    public Reply apply(Transaction tx, Stamp stamp, UploadCommand<?> command) throws RefusedException {
        return switch (command) {
            case UploadCommand.CreateUpload c -> create(tx, stamp, c);
            case UploadCommand.PutPart c -> putPart(tx, stamp, c);
            case UploadCommand.CompleteUpload c -> CompletionRules.complete(tx, stamp, c);
            case UploadCommand.AbortUpload c -> abort(tx, stamp, c);
        };
    }

    static Reply create(Transaction tx, Stamp stamp, CreateUpload c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        checkChecksum(c);
        LockRules.requirePossible(scope, c.attributes().lock());
        byte[] row = row(scope, c.key(), c.upload());
        if (tx.get(UploadRows.UPLOADS, row) != null
                || tx.get(ContentRows.ASSEMBLIES, ContentRows.assembly(c.upload())) != null) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "the upload exists");
        }
        boolean replacesObject = ClusterVersionRules.hasReached(tx, StoredUpload.replacesObjectSince())
                && new KeyVersions(scope, c.key()).current() != null;
        StoredUpload upload = new StoredUpload(
                stamp.tick(),
                c.owner(),
                c.initiator(),
                c.attributes(),
                c.checksumAlgorithm(),
                c.checksumType(),
                0,
                0,
                replacesObject);
        tx.put(UploadRows.UPLOADS, row, upload);
        scope.count(c.key(), usage -> usage.plusUploads(1, 0, 0));
        return Reply.DONE;
    }

    private static void checkChecksum(CreateUpload c) throws RefusedException {
        boolean possible = c.checksumAlgorithm() == null
                ? c.checksumType() == null
                : switch (c.checksumType()) {
                    case FULL_OBJECT -> c.checksumAlgorithm().supportsFullObject();
                    case COMPOSITE -> c.checksumAlgorithm().supportsComposite();
                    case null -> false;
                };
        if (!possible) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "no " + c.checksumType() + " checksum of " + c.checksumAlgorithm());
        }
    }

    Reply putPart(Transaction tx, Stamp stamp, PutPart c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        StoredUpload upload = require(scope, c.key(), c.upload());
        checkPart(c, upload);
        byte[] row = ContentRows.part(c.upload(), c.number());
        StoredPart replaced = tx.get(ContentRows.PARTS, row);
        Content content = contents.take(scope, c.payload(), c.size(), false);
        Revisits.noteWrite(scope, c.partition(), c.key(), c.payload());
        StoredPart part = new StoredPart(c.etag(), c.size(), stamp.dateMillis(), c.checksum(), (Content.Runs) content);
        SealFences.moved(tx, content);
        if (upload.attributes().encryption() == null
                && part.content().runs().stream().anyMatch(run -> run.seal().isNone())) {
            PlaintextRows.noteContent(tx, stamp, scope.bucket(), c.key(), content);
        }
        ExposedRows.noteContent(tx, stamp, scope.bucket(), c.key(), content);
        tx.put(ContentRows.PARTS, row, part);
        long bytes = c.size();
        if (replaced != null) {
            ContentRules.retirePart(scope, replaced.content());
            bytes -= replaced.size();
        }
        long added = bytes;
        // The store itself writes an access log in tiny parts, and bounds their number.
        boolean countsSurplus = ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_4)
                && !upload.attributes().headers().containsKey(UploadCommand.LOG_DUE_HEADER);
        StoredUpload grown =
                upload.withParts(upload.parts() + (replaced == null ? 1 : 0), upload.bytes() + added, countsSurplus);
        scope.count(c.key(), usage -> usage.plusUploads(0, added, grown.surplusParts() - upload.surplusParts()));
        tx.put(UploadRows.UPLOADS, row(scope, c.key(), c.upload()), grown);
        return new PartReply(part.modifiedMillis());
    }

    private static void checkPart(PutPart c, StoredUpload upload) throws RefusedException {
        if (c.number() < 1 || c.number() > StateLimits.MAX_PARTS) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "part number " + c.number());
        }
        if (c.size() > StateLimits.MAX_PART_BYTES) {
            throw new RefusedException(Refusal.ENTITY_TOO_LARGE);
        }
        if (!MD5.matcher(c.etag()).matches()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "a part's ETag is an MD5");
        }
        StoredChecksum checksum = c.checksum();
        ObjectRules.checkChecksum(checksum);
        if (checksum != null
                && upload.checksumAlgorithm() != null
                && checksum.algorithm() != upload.checksumAlgorithm()) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT, "the upload's checksums are " + upload.checksumAlgorithm());
        }
    }

    static Reply abort(Transaction tx, Stamp stamp, AbortUpload c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        StoredUpload upload = require(scope, c.key(), c.upload());
        tx.delete(UploadRows.UPLOADS, row(scope, c.key(), c.upload()));
        scope.count(c.key(), usage -> usage.plusUploads(-1, -upload.bytes(), -upload.surplusParts()));
        discardParts(tx, stamp, c.upload(), upload);
        return Reply.DONE;
    }

    /** Leaves the parts of an upload that is gone to be released bit by bit. */
    public static void discardParts(Transaction tx, Stamp stamp, UploadId id, StoredUpload upload) {
        if (upload.parts() > 0) {
            ReclaimQueue.add(tx, new ReleaseTask.UploadParts(id), stamp.nowMillis());
        }
    }

    /** Whether a part belongs to an upload that needs no room from quotas. */
    public static boolean isUncharged(Transaction tx, PutPart c) {
        StoredUpload upload =
                tx.get(UploadRows.UPLOADS, UploadRows.upload(c.partition().bucket(), Keys.utf8(c.key()), c.upload()));
        return upload != null && upload.attributes().headers().containsKey(TransferCommand.UNCHARGED_HEADER);
    }

    static byte[] row(PartitionScope scope, String key, UploadId upload) {
        return UploadRows.upload(scope.bucket(), Keys.utf8(key), upload);
    }

    /** The upload in progress; null when there is none, or it was aborted with its partition. */
    static @Nullable StoredUpload find(PartitionScope scope, String key, UploadId id) {
        StoredUpload upload = scope.tx().get(UploadRows.UPLOADS, row(scope, key, id));
        return upload == null || upload.sequence() < scope.partition().uploadsAfter() ? null : upload;
    }

    /** Ends an upload, and returns all its parts as the content of a replica. */
    public static Content assembleReplica(PartitionScope scope, ObjectVersion replica, Payload.Assembled parts)
            throws RefusedException {
        return CompletionRules.assembleReplica(scope, replica, parts);
    }

    static StoredUpload require(PartitionScope scope, String key, UploadId id) throws RefusedException {
        StoredUpload upload = find(scope, key, id);
        if (upload == null) {
            throw new RefusedException(Refusal.NO_SUCH_UPLOAD);
        }
        return upload;
    }
}
