package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.bucket.Versioning;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectCommand.AppendObject.Gathered;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.AppendableObjects;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.header.CopySource;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodyDigests;
import io.coffer.gateway.store.payload.ExpectedDigests;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Appends a body to an object. The bytes become durable first, and then one command makes a version of the old bytes and the new ones. It shares
 * the old bytes, unless they are {@linkplain SourceRuns scattered}: then they are rewritten first. Thread-safe; blocks.
 */
final class Appender {
    private static final Logger LOG = LoggerFactory.getLogger(Appender.class);

    /** An object's checksum in one of these can be combined with the body's. All three together cost less than the MD5. */
    private static final List<ChecksumAlgorithm> COMBINED =
            List.of(ChecksumAlgorithm.CRC32, ChecksumAlgorithm.CRC32C, ChecksumAlgorithm.CRC64NVME);

    /** From this length on, in bytes, the offset is checked before the body is read. The commit checks it again and decides. */
    private static final long LONG_BODY = 1 << 20;

    /** How often scattered bytes are rewritten while other writes come first. After that they are shared. */
    private static final int MAX_GATHERINGS = 3;

    private final MetadataService metadata;
    private final ObjectLookup lookup;
    private final BodyIngest ingest;
    private final ObjectCopier copier;
    private final KeyStore keys;
    private final WritePreparation preparation;

    Appender(
            MetadataService metadata,
            ObjectLookup lookup,
            BodyIngest ingest,
            ObjectCopier copier,
            KeyStore keys,
            WritePreparation preparation) {
        this.preparation = preparation;
        this.metadata = metadata;
        this.lookup = lookup;
        this.ingest = ingest;
        this.copier = copier;
        this.keys = keys;
    }

    Committed<CompleteReply> append(NewObject object, IncomingBody body, AppendRules rules)
            throws RequestException, IOException {
        long length = body.bytes().length();
        ingest.checkEarly(object, length);
        ObjectVersion current = current(object);
        if (current != null) {
            ContentHeaders.refuseManifest(current.attributes());
        }
        WriteCondition condition = rules.onlyAppendable() ? checkAppendable(object, rules) : object.condition();
        if (!rules.onlyAppendable() && length >= LONG_BODY && rules.offset() != AppendRules.ANYWHERE) {
            checkOffset(current, rules);
        }
        try {
            return ingest.receive(
                    ingest.admitAppend(object, BodyIngest.Addition.of(body)),
                    body,
                    object.encryption(),
                    (stored, digests) -> commit(object, current, condition, rules, body.expected(), stored, digests),
                    COMBINED.toArray(ChecksumAlgorithm[]::new));
        } catch (RefusedException e) {
            if (!condition.equals(object.condition())
                    && (e.refusal() == Refusal.PRECONDITION_FAILED || e.refusal() == Refusal.NO_SUCH_KEY)) {
                // Another write came first. The error describes the object that exists now.
                checkAppendable(object, rules);
                throw new RequestException(RequestError.OPERATION_ABORTED);
            }
            throw e.refusal() == Refusal.WRONG_OFFSET
                    ? rules.wrongOffset().apply(Long.parseLong(e.detail()))
                    : ObjectErrors.refused(e, object.key(), condition);
        }
    }

    private Committed<CompleteReply> commit(
            NewObject object,
            @Nullable ObjectVersion found,
            WriteCondition condition,
            AppendRules rules,
            ExpectedDigests expected,
            StoredBody stored,
            BodyDigests digests)
            throws RefusedException, RequestException {
        List<StoredChecksum> checksums = checksums(expected, digests);
        String etag = object.encryption().etag(digests);
        boolean strict = rules.strictChecksum() && expected.algorithm().isPresent();
        Function<PartitionRef, ObjectCommand.AppendObject> command = partition -> new ObjectCommand.AppendObject(
                partition,
                object.key(),
                object.owner(),
                etag,
                stored.size(),
                checksums,
                strict,
                object.attributes(),
                stored.payload(),
                condition,
                object.bucket().versioning(),
                rules.offset());
        for (int attempt = 0; attempt < MAX_GATHERINGS; attempt++) {
            ObjectVersion current = attempt == 0 ? found : current(object);
            if (current == null || rules.offset() != AppendRules.ANYWHERE && rules.offset() != current.size()) {
                break;
            }
            try (StoredBody copy = gather(object, current)) {
                if (copy == null) {
                    break;
                }
                CompleteReply reply = stored.commit(() -> copy.commit(() -> metadata.submit(
                        object.bucket(),
                        object.key(),
                        partition -> command.apply(partition)
                                .after(new Gathered(current.version().sequence(), copy.payload())))));
                return new Committed<>(reply, etag, stored.size(), checksums.getFirst());
            } catch (RefusedException e) {
                // A quota may have no room for the copy. The command without it repeats any refusal of the append
                // itself.
                if (e.refusal() != Refusal.SOURCE_CHANGED) {
                    break;
                }
            }
        }
        CompleteReply reply = stored.commit(
                () -> preparation.joining(object, () -> metadata.submit(object.bucket(), object.key(), command)));
        return new Committed<>(reply, etag, stored.size(), checksums.getFirst());
    }

    /** A new copy of the version's bytes if they are scattered. The result is null otherwise, and if they cannot be rewritten now. */
    private @Nullable StoredBody gather(NewObject object, ObjectVersion version) throws RefusedException {
        Encryption encryption = version.attributes().encryption();
        SourceVersion source = new SourceVersion(
                object.bucket(), new CopySource(object.bucket().name(), object.key(), null), version);
        try {
            // Each append adds one piece, so the runs are only counted at the first append to a multipart object.
            boolean scattered = version.parts() > 0
                    ? copier.isScattered(source, copier.find(SourceRange.whole(source)))
                    : SourceRuns.isScattered(version.size(), version.pieces());
            if (!scattered
                    || !Encryption.mayJoin(encryption, object.attributes().encryption())
                    || !metadata.hasReached(KnownVersions.RELEASE_0_6)) {
                return null;
            }
            BodyIngest.Target target = ingest.admitAppend(object, BodyIngest.Addition.copied(0, false));
            return copier.take(
                    source,
                    copier.find(SourceRange.whole(source)),
                    target,
                    false,
                    new CopyEncryption(object.encryption(), keys.opening(encryption)),
                    null);
        } catch (RequestException | IOException e) {
            LOG.info(
                    "cannot rewrite the scattered bytes of {}/{}: {}",
                    object.bucket().qualifiedName(),
                    object.key(),
                    e.getMessage());
            return null;
        }
    }

    /** The first is the one that a new object gets: in the client's algorithm, or the default. */
    private static List<StoredChecksum> checksums(ExpectedDigests expected, BodyDigests digests) {
        ChecksumAlgorithm named = expected.algorithm().orElse(ChecksumAlgorithm.DEFAULT);
        List<StoredChecksum> checksums = new ArrayList<>();
        checksums.add(digests.stored(named));
        for (ChecksumAlgorithm algorithm : COMBINED) {
            if (algorithm != named) {
                checksums.add(digests.stored(algorithm));
            }
        }
        return checksums;
    }

    /**
     * Applies Ceph's rules.
     *
     * @return the client's condition; if it has none, one that holds only for the object that was checked
     */
    private WriteCondition checkAppendable(NewObject object, AppendRules rules) throws RequestException {
        if (object.bucket().versioning() != Versioning.UNVERSIONED) {
            throw new RequestException(
                    RequestError.INVALID_BUCKET_STATE, "Objects cannot be appended to in a bucket with versioning.");
        }
        ObjectVersion current = current(object);
        if (current != null && !AppendableObjects.isMarked(current)) {
            throw new RequestException(RequestError.OBJECT_NOT_APPENDABLE);
        }
        checkOffset(current, rules);
        if (!object.condition().equals(WriteCondition.NONE)) {
            return object.condition();
        }
        return current == null
                ? new WriteCondition(List.of(), List.of("*"))
                : new WriteCondition(List.of(current.etag()), List.of());
    }

    private static void checkOffset(@Nullable ObjectVersion current, AppendRules rules) throws RequestException {
        long size = current == null ? 0 : current.size();
        if (size != rules.offset()) {
            throw rules.wrongOffset().apply(size);
        }
    }

    private @Nullable ObjectVersion current(NewObject object) throws RequestException {
        return lookup.find(object.bucket(), object.key(), VersionSelector.LATEST);
    }
}
