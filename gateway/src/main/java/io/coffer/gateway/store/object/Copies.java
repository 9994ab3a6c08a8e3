package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.BodyDigests;
import java.io.IOException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Commits copies of objects and parts, and starts again if the source is replaced or its partition is split meanwhile. Thread-safe; blocks.
 *
 * <p>A copy keeps its source's ETag, even that of a multipart object, unless the bytes are read for a checksum; then the ETag is their MD5. Under
 * an encryption whose ETags are not MD5s, a copy that does not share its bytes gets a random ETag.
 */
final class Copies {
    private static final int MAX_ATTEMPTS = 4;

    /** Each further attempt needs another split between the lookup of the source and the commit. */
    private static final int MAX_SPLITS = 16;

    private final ObjectCopier copier;
    private final BodyIngest ingest;

    Copies(ObjectCopier copier, BodyIngest ingest) {
        this.copier = copier;
        this.ingest = ingest;
    }

    boolean readsBytes(ObjectCopy copy) {
        return copy.mustRead() || !shares(copy);
    }

    boolean readsBytes(PartCopy copy) {
        return copy.mustRead() || !shares(copy);
    }

    private boolean shares(ObjectCopy copy) {
        return copier.shares(
                copy.source(), copy.target().bucket(), copy.target().key(), copy.encryption());
    }

    private boolean shares(PartCopy copy) {
        NewPart target = copy.target();
        return copier.shares(
                copy.range().source(), target.bucket(), target.upload().key(), copy.encryption());
    }

    Copied<ObjectCopy, PutReply> copy(ObjectCopy first, Replan<ObjectCopy> replan)
            throws RequestException, IOException {
        try {
            return repeat(first, replan, this::commitObject);
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, first.target().key(), first.target().condition());
        }
    }

    Copied<PartCopy, PartReply> copy(PartCopy first, Replan<PartCopy> replan) throws RequestException, IOException {
        try {
            return repeat(first, replan, this::commitPart);
        } catch (RefusedException e) {
            Upload upload = first.target().upload();
            throw ObjectErrors.refused(e, upload.key(), upload.id().toString());
        }
    }

    @FunctionalInterface
    private interface Attempt<P, R> {
        Committed<R> run(P plan) throws RefusedException, RequestException, IOException;
    }

    private static <P, R> Copied<P, R> repeat(P first, Replan<P> replan, Attempt<P, R> attempt)
            throws RefusedException, RequestException, IOException {
        P plan = first;
        int changes = 0;
        int splits = 0;
        while (true) {
            try {
                return new Copied<>(plan, attempt.run(plan));
            } catch (RefusedException e) {
                // After a split, the lookup of the next attempt finds the source's new partition.
                if (e.refusal() == Refusal.SOURCE_CHANGED && ++changes < MAX_ATTEMPTS) {
                    plan = replan.again();
                } else if (e.refusal() != Refusal.WRONG_PARTITION || ++splits > MAX_SPLITS) {
                    throw e;
                }
            }
        }
    }

    private Committed<PutReply> commitObject(ObjectCopy copy) throws RefusedException, RequestException, IOException {
        ObjectVersion version = copy.source().version();
        CopyEncryption encryption = copy.encryption();
        WriteEncryption chosen = encryption.chosen();
        long size = version.size();
        boolean shared = shares(copy) && !copy.isScattered();
        if (!shared) {
            ObjectLimits.checkCopySize(size);
        }
        BodyIngest.Target target = ingest.admit(copy.target(), BodyIngest.Addition.copied(size, shared));
        ChecksumAlgorithm wanted = copy.checksumAlgorithm();
        try (BodyDigests digests =
                        copy.mustRead() || encryption.needsMd5(version) ? digests(size, chosen, wanted) : null;
                StoredBody stored = copy.isScattered() && digests != null
                        ? copier.gather(copy.source(), target, encryption, digests)
                        : copier.take(copy.source(), 0, size, target, encryption, digests)) {
            String etag;
            if (chosen.hasMd5Tags()) {
                etag = digests == null ? version.etag() : digests.md5Hex();
            } else {
                etag = shared ? version.etag() : chosen.randomTag();
            }
            StoredChecksum checksum = digests == null || wanted == null ? version.checksum() : digests.stored(wanted);
            return ingest.commitObject(copy.target(), stored, etag, size, checksum);
        }
    }

    private Committed<PartReply> commitPart(PartCopy copy) throws RefusedException, RequestException, IOException {
        SourceRange range = copy.range();
        CopyEncryption encryption = copy.encryption();
        WriteEncryption chosen = encryption.chosen();
        BodyIngest.Target target =
                ingest.admit(copy.target(), BodyIngest.Addition.copied(range.length(), shares(copy)));
        ChecksumAlgorithm wanted = copy.target().upload().checksumAlgorithm();
        boolean reads = copy.mustRead() || encryption.needsMd5(range.source().version());
        try (BodyDigests digests = reads ? digests(range.length(), chosen, wanted) : null;
                StoredBody stored =
                        copier.take(range.source(), range.offset(), range.length(), target, encryption, digests)) {
            String etag;
            if (chosen.hasMd5Tags()) {
                etag = digests == null ? range.etag() : digests.md5Hex();
            } else {
                etag = chosen.randomTag();
            }
            StoredChecksum checksum = digests == null || wanted == null
                    ? range.knownChecksum(wanted == null ? ChecksumAlgorithm.DEFAULT : wanted)
                    : digests.stored(wanted);
            return ingest.commitPart(copy.target(), stored, etag, range.length(), checksum);
        }
    }

    private static BodyDigests digests(long length, WriteEncryption chosen, @Nullable ChecksumAlgorithm algorithm) {
        return new BodyDigests(length, chosen.hasMd5Tags(), algorithm == null ? Set.of() : Set.of(algorithm));
    }
}
