package io.coffer.metaserver.state.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.checksum.Checksummer;
import io.coffer.common.checksum.CrcCombine;
import io.coffer.common.checksum.Md5;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand.AppendObject;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.metaserver.state.Stamp;
import io.coffer.metaserver.state.StateLimits;
import io.coffer.metaserver.state.bucket.PartitionScope;
import io.coffer.metaserver.state.bucket.Revisits;
import io.coffer.metaserver.state.cluster.ClusterVersionRules;
import io.coffer.metaserver.state.content.Content;
import io.coffer.metaserver.state.content.PlaintextRows;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Appends bytes to an object: https://docs.aws.amazon.com/AmazonS3/latest/userguide/directory-buckets-objects-append.html. Existing
 * data are unchanged, even if locked: a version's bytes never change, and in a versioned bucket the previous version remains.
 */
final class AppendRules {
    private final ContentRules contents;

    AppendRules(ContentRules contents) {
        this.contents = contents;
    }

    Reply append(Transaction tx, Stamp stamp, AppendObject c) throws RefusedException {
        PartitionScope scope = PartitionScope.enter(tx, stamp, c.partition(), c.key());
        for (StoredChecksum checksum : c.checksums()) {
            ObjectRules.checkChecksum(checksum);
        }
        if (c.size() < 1) {
            throw new RefusedException(Refusal.INVALID_ARGUMENT, "nothing to append");
        }
        LockRules.requirePossible(scope, c.attributes().lock());
        KeyVersions versions = new KeyVersions(scope, c.key());
        StoredVersion current = versions.current();
        if (current != null) {
            refuseManifest(tx, current);
        }
        Conditions.check(c.condition(), current);
        long size = current == null ? 0 : current.size();
        if (c.offset() >= 0 && c.offset() != size) {
            throw new RefusedException(Refusal.WRONG_OFFSET, Long.toString(size));
        }
        AppendObject.Gathered gathered = c.gathered();
        if (gathered != null && (current == null || current.sequence() != gathered.sequence())) {
            throw new RefusedException(Refusal.SOURCE_CHANGED);
        }
        // A command's own payload always becomes runs.
        Content.Runs added = (Content.Runs) contents.take(scope, c.payload(), c.size(), false);
        Revisits.noteWrite(scope, c.partition(), c.key(), c.payload());
        StoredVersion version = versions.dated(
                current == null ? first(scope, versions, c, added) : longer(tx, scope, versions, c, current, added));
        versions.addAppended(version);
        versions.nameHeir(c.key(), version.id());
        return new CompleteReply(
                version.id(),
                version.nullVersion(),
                version.etag(),
                version.size(),
                version.modifiedMillis(),
                version.checksum());
    }

    /** The bytes of a manifest are not its content, so no other bytes may be joined to them. */
    static void refuseManifest(Transaction tx, StoredVersion version) throws RefusedException {
        if (version.attributes().headers().containsKey(ObjectAttributes.SWIFT_MANIFEST)
                && ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_6)) {
            throw new RefusedException(Refusal.SEGMENTED_OBJECT);
        }
    }

    private static StoredVersion first(PartitionScope scope, KeyVersions versions, AppendObject c, Content added)
            throws RefusedException {
        return new StoredVersion(
                versions.nextSequence(),
                scope.versioning(c.versioning()) != Versioning.ENABLED,
                false,
                c.owner(),
                c.etag(),
                c.size(),
                0,
                c.checksums().isEmpty() ? null : c.checksums().getFirst(),
                LockRules.ofNew(scope, c.attributes()),
                added);
    }

    private StoredVersion longer(
            Transaction tx,
            PartitionScope scope,
            KeyVersions versions,
            AppendObject c,
            StoredVersion current,
            Content.Runs added)
            throws RefusedException {
        requireFitting(tx, c, current);
        AppendObject.Gathered gathered = c.gathered();
        Content copy = null;
        if (gathered == null) {
            versions.handOn(current.sequence());
        } else {
            versions.noteCopy(current.sequence());
            copy = contents.take(scope, gathered.payload(), current.size(), false);
            Revisits.noteWrite(scope, c.partition(), c.key(), gathered.payload());
        }
        int parts = (copy == null ? ChainRules.parts(current) : 1) + 1;
        if (parts > StateLimits.MAX_PARTS) {
            throw new RefusedException(Refusal.TOO_MANY_PARTS);
        }
        if (c.size() > StateLimits.MAX_OBJECT_BYTES - current.size()) {
            throw new RefusedException(Refusal.ENTITY_TOO_LARGE);
        }
        ObjectAttributes kept = ClusterVersionRules.hasReached(tx, KnownVersions.RELEASE_0_6)
                ? current.attributes().forOtherBytes()
                : current.attributes();
        if (c.attributes().encryption() == null) {
            kept = kept.withEncryption(null);
        }
        return new StoredVersion(
                versions.nextSequence(),
                scope.versioning(c.versioning()) != Versioning.ENABLED,
                false,
                current.owner(),
                etag(List.of(current.etag(), c.etag()), parts),
                current.size() + c.size(),
                0,
                joined(current.checksum(), c.checksums(), c.size()),
                LockRules.ofNew(scope, kept.withLock(c.attributes().lock())),
                copy == null
                        ? ChainRules.append(scope, current, added, parts)
                        : ChainRules.join(scope, copy, added, parts));
    }

    private static void requireFitting(Transaction tx, AppendObject c, StoredVersion current) throws RefusedException {
        if (!c.attributes().userMetadata().isEmpty()) {
            throw new RefusedException(
                    Refusal.INVALID_APPEND,
                    "Cannot specify both a write offset value and user-defined object metadata for existing objects.");
        }
        Encryption from = current.attributes().encryption();
        Encryption to = c.attributes().encryption();
        if (!PlaintextRows.mayJoin(tx, from, to)) {
            throw new RefusedException(
                    Refusal.INVALID_APPEND, "The object is encrypted in another way than what is to be appended.");
        }
        StoredChecksum there = current.checksum();
        if (c.strict()
                && there != null
                && !c.checksums().isEmpty()
                && there.algorithm() != c.checksums().getFirst().algorithm()) {
            throw new RefusedException(
                    Refusal.INVALID_APPEND,
                    "Checksum Type mismatch occurred, expected checksum Type: " + name(there.algorithm())
                            + ", actual checksum Type: "
                            + name(c.checksums().getFirst().algorithm()));
        }
    }

    private static String name(ChecksumAlgorithm algorithm) {
        return algorithm.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the ETag of an object assembled from pieces. Like a multipart ETag, it is visibly not the MD5 of the bytes. */
    static String etag(List<String> of, int parts) {
        Checksummer md5 = Md5.newChecksummer();
        for (String etag : of) {
            md5.update(ByteBuffer.wrap(etag.getBytes(StandardCharsets.US_ASCII)));
        }
        return HexFormat.of().formatHex(md5.digest()) + "-" + parts;
    }

    /** The checksum of two runs of bytes, in the algorithm of the first; null where there can't be one. */
    static @Nullable StoredChecksum joined(
            @Nullable StoredChecksum first, List<StoredChecksum> second, long secondBytes) {
        if (first == null || !isJoinable(first)) {
            return null;
        }
        ChecksumAlgorithm algorithm = first.algorithm();
        for (StoredChecksum checksum : second) {
            if (checksum.algorithm() == algorithm && checksum.type() == StoredChecksum.Type.FULL_OBJECT) {
                byte[] joined = CrcCombine.with(algorithm, secondBytes).combine(bytes(first), bytes(checksum));
                return new StoredChecksum(algorithm, StoredChecksum.Type.FULL_OBJECT, algorithm.encode(joined));
            }
        }
        return null;
    }

    /** Whether more bytes than it is of have one that can be told from it. */
    static boolean isJoinable(StoredChecksum checksum) {
        return checksum.type() == StoredChecksum.Type.FULL_OBJECT
                && checksum.algorithm().supportsFullObject();
    }

    private static byte[] bytes(StoredChecksum checksum) {
        return checksum.algorithm().decode(checksum.value()).orElseThrow();
    }
}
