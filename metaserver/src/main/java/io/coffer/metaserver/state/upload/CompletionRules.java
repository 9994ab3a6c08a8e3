package io.coffer.metaserver.state.upload;

import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.change.ObjectChange;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.PartName;
import io.coffer.common.metadata.upload.UploadCommand.CompleteUpload;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.state.content.PartLayout;
import io.coffer.metaserver.state.content.StoredAssembly;
import io.coffer.metaserver.state.content.StoredPart;
import io.coffer.metaserver.state.object.Conditions;
import io.coffer.metaserver.state.object.ContentRules;
import io.coffer.metaserver.state.object.KeyVersions;
import io.coffer.metaserver.state.object.LockRules;
import io.coffer.metaserver.state.object.StoredVersion;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Transaction;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Completing a multipart upload: https://docs.aws.amazon.com/AmazonS3/latest/API/API_CompleteMultipartUpload.html. The parts'
 * rows stay where they are; the version refers to them through a packed layout.
 */
final class CompletionRules {
    private CompletionRules() {}

    static Reply complete(Transaction tx, Stamp stamp, CompleteUpload c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        StoredUpload upload = UploadRules.find(scope, c.key(), c.upload());
        if (upload == null) {
            return completedBefore(scope, c);
        }
        if (!c.allParts()) {
            checkOrder(c.parts());
        }
        KeyVersions versions = new KeyVersions(scope, c.key());
        Conditions.check(c.condition(), versions.current());
        if (upload.replacesObject()
                && versions.current() == null
                && !c.condition().equals(WriteCondition.NONE)) {
            throw new RefusedException(Refusal.DELETED_MEANWHILE);
        }
        PartDigest digest = c.allParts() ? assembleAll(scope, c.upload(), upload) : assemble(scope, c, upload);
        PartLayout layout = digest.layout();
        if (layout.size() > StateLimits.MAX_OBJECT_BYTES) {
            throw new RefusedException(Refusal.ENTITY_TOO_LARGE);
        }
        if (c.expectedSize() >= 0 && c.expectedSize() != layout.size()) {
            throw new RefusedException(Refusal.SIZE_MISMATCH, Long.toString(layout.size()));
        }
        StoredChecksum checksum = digest.checksum();
        if (c.expectedChecksum() != null && !sameValue(c.expectedChecksum(), checksum)) {
            throw new RefusedException(Refusal.CHECKSUM_MISMATCH);
        }
        StoredVersion version = versions.dated(new StoredVersion(
                versions.nextSequence(),
                scope.versioning(c.versioning()) != Versioning.ENABLED,
                false,
                upload.owner(),
                digest.etag(),
                layout.size(),
                layout.count(),
                checksum,
                LockRules.ofNew(
                        scope,
                        c.fileTime() == null
                                ? upload.attributes()
                                : upload.attributes().withFileTime(c.fileTime())),
                new Content.Assembly(c.upload())));
        CompleteReply reply = new CompleteReply(
                version.id(),
                version.nullVersion(),
                version.etag(),
                version.size(),
                version.modifiedMillis(),
                checksum);
        end(scope, c.key(), c.upload(), upload, new StoredAssembly(1, layout, scope.bucket(), c.key(), reply));
        versions.add(version, ObjectChange.Kind.UPLOAD_COMPLETED);
        return reply;
    }

    /** Ends an upload, and returns all its parts as the content of a replica. */
    static Content assembleReplica(PartitionScope scope, ObjectVersion replica, Payload.Assembled parts)
            throws RefusedException {
        StoredUpload upload = UploadRules.require(scope, replica.key(), parts.upload());
        PartLayout layout = assembleAll(scope, parts.upload(), upload).layout();
        if (layout.size() != replica.size()
                || layout.count() != parts.parts()
                || (replica.parts() != 0 && replica.parts() != layout.count())) {
            throw new RefusedException(
                    Refusal.INVALID_ARGUMENT,
                    "The upload has " + layout.count() + " parts with " + layout.size() + " bytes.");
        }
        CompleteReply reply = new CompleteReply(
                replica.version(),
                replica.nullVersion(),
                replica.etag(),
                replica.size(),
                replica.modifiedMillis(),
                replica.checksum());
        return end(
                scope,
                replica.key(),
                parts.upload(),
                upload,
                new StoredAssembly(1, layout, scope.bucket(), replica.key(), reply));
    }

    private static Content end(
            PartitionScope scope, String key, UploadId id, StoredUpload upload, StoredAssembly assembly) {
        scope.tx().put(ContentRows.ASSEMBLIES, ContentRows.assembly(id), assembly);
        scope.tx().delete(UploadRows.UPLOADS, UploadRules.row(scope, key, id));
        scope.count(key, usage -> usage.plusUploads(-1, -upload.bytes(), -upload.surplusParts()));
        return new Content.Assembly(id);
    }

    /** A repeat after success is answered the same for as long as the object's bytes are there. */
    private static Reply completedBefore(PartitionScope scope, CompleteUpload c) throws RefusedException {
        StoredAssembly assembly = scope.tx().get(ContentRows.ASSEMBLIES, ContentRows.assembly(c.upload()));
        if (assembly == null
                || !assembly.bucket().equals(scope.bucket())
                || !assembly.key().equals(c.key())) {
            throw new RefusedException(Refusal.NO_SUCH_UPLOAD);
        }
        return assembly.completion();
    }

    private static void checkOrder(List<PartName> parts) throws RefusedException {
        if (parts.isEmpty()) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "no parts");
        }
        if (parts.size() > StateLimits.MAX_PARTS) {
            throw new RefusedException(Refusal.TOO_MANY_PARTS);
        }
        int last = 0;
        for (PartName part : parts) {
            if (part.number() <= last) {
                throw new RefusedException(Refusal.INVALID_PART_ORDER, Integer.toString(part.number()));
            }
            last = part.number();
        }
    }

    private static PartDigest assembleAll(PartitionScope scope, UploadId id, StoredUpload upload)
            throws RefusedException {
        if (upload.parts() == 0) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "no parts");
        }
        PartDigest digest = new PartDigest(upload);
        try (Rows<StoredPart> rows = scope.tx().scanPrefix(ContentRows.PARTS, ContentRows.assembly(id))) {
            for (; rows.valid(); rows.next()) {
                digest.add(ContentRows.partNumber(rows.key()), rows.value());
            }
        }
        return digest;
    }

    /** Checks the named parts and digests them; discards the others. */
    private static PartDigest assemble(PartitionScope scope, CompleteUpload c, StoredUpload upload)
            throws RefusedException {
        PartDigest digest = new PartDigest(upload);
        List<Integer> unnamed = new ArrayList<>();
        int named = 0;
        try (Rows<StoredPart> rows = scope.tx().scanPrefix(ContentRows.PARTS, ContentRows.assembly(c.upload()))) {
            for (; rows.valid(); rows.next()) {
                int number = ContentRows.partNumber(rows.key());
                if (named == c.parts().size() || number < c.parts().get(named).number()) {
                    unnamed.add(number);
                    continue;
                }
                PartName name = c.parts().get(named);
                StoredPart part = rows.value();
                if (number != name.number() || !matches(part, name)) {
                    throw invalid(name);
                }
                named++;
                if (part.size() < StateLimits.MIN_PART_BYTES
                        && named < c.parts().size()) {
                    throw new RefusedException(Refusal.ENTITY_TOO_SMALL, Integer.toString(number));
                }
                digest.add(number, part);
            }
        }
        if (named < c.parts().size()) {
            throw invalid(c.parts().get(named));
        }
        for (int number : unnamed) {
            byte[] row = ContentRows.part(c.upload(), number);
            StoredPart part = scope.tx().get(ContentRows.PARTS, row);
            if (part != null) {
                ContentRules.retirePart(scope, part.content());
                scope.tx().delete(ContentRows.PARTS, row);
            }
        }
        return digest;
    }

    private static boolean matches(StoredPart part, PartName name) {
        return part.etag().equals(name.etag())
                && (name.checksum() == null || sameValue(name.checksum(), part.checksum()));
    }

    private static boolean sameValue(StoredChecksum named, @Nullable StoredChecksum stored) {
        return stored != null
                && named.algorithm() == stored.algorithm()
                && named.value().equals(stored.value());
    }

    private static RefusedException invalid(PartName part) {
        return new RefusedException(Refusal.INVALID_PART, Integer.toString(part.number()));
    }
}
