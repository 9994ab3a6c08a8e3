package io.coffer.gateway.store.object;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.bucket.PartitionRef;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.common.metadata.upload.PartReply;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodyDigests;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * Commits copies of objects and parts, and starts again if the source is replaced or its partition is split meanwhile. Only an existing version can
 * be shared, so a source that is replaced again and again is read and rewritten, as by a GET and a PUT. Thread-safe; blocks.
 *
 * <p>A copy keeps its source's ETag, even that of a multipart object, unless the bytes are scattered or are read for a checksum; then the ETag is their MD5. Under
 * an encryption whose ETags are not MD5s, a copy that does not share its bytes gets a random ETag.
 */
final class Copies {
    private static final int MAX_ATTEMPTS = 4;

    /** The first attempts share the bytes if they can, and the others rewrite them. */
    private static final int SHARING_ATTEMPTS = 2;

    /** Each further attempt needs another split between the lookup of the source and the commit. */
    private static final int MAX_SPLITS = 16;

    private final MetadataService metadata;
    private final ObjectCopier copier;
    private final BodyIngest ingest;
    private final Shipments shipments;

    Copies(MetadataService metadata, ObjectCopier copier, BodyIngest ingest, Shipments shipments) {
        this.metadata = metadata;
        this.copier = copier;
        this.ingest = ingest;
        this.shipments = shipments;
    }

    private boolean shares(ObjectCopy copy) {
        return copier.shares(
                copy.source(), copy.target().bucket(), copy.target().key(), copy.encryption());
    }

    private ObjectCopy sharingPlaintext(ObjectCopy copy) {
        return shares(copy.ifShared()) ? copy.ifShared() : copy;
    }

    private boolean shares(PartCopy copy) {
        NewPart target = copy.target();
        return copier.shares(
                copy.range().source(), target.bucket(), target.upload().key(), copy.encryption());
    }

    /** @param quick whether to give up, with an empty result, if the copy has to read bytes */
    Optional<Copied<ObjectCopy, PutReply>> copy(ObjectCopy first, Replan<ObjectCopy> replan, boolean quick)
            throws RequestException, IOException {
        try {
            return repeat(sharingPlaintext(first), () -> sharingPlaintext(replan.again()), (plan, mayShare) -> {
                // Bytes that are too long for one write are never rewritten.
                boolean shared =
                        shares(plan) && (mayShare || plan.source().version().size() > ObjectLimits.MAX_PUT_BYTES);
                boolean isHashed = ingest.names.applyTo(
                        plan.target().bucket(), plan.target().key());
                if (quick && (plan.mustRead() || !shared || isHashed)) {
                    return null;
                }
                ObjectReply found = copier.find(SourceRange.whole(plan.source()));
                boolean gathers = copier.isScattered(plan.source(), found);
                if (quick && gathers) {
                    return null;
                }
                if (isHashed) {
                    verifyName(plan);
                }
                return commitObject(plan, found, shared && !gathers, gathers);
            });
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, first.target().key(), first.target().condition());
        }
    }

    Optional<Copied<PartCopy, PartReply>> copy(PartCopy first, Replan<PartCopy> replan, boolean quick)
            throws RequestException, IOException {
        try {
            return repeat(first, replan, (plan, mayShare) -> commitPart(plan, mayShare && shares(plan), quick));
        } catch (RefusedException e) {
            Upload upload = first.target().upload();
            throw ObjectErrors.refused(e, upload.key(), upload.id().toString());
        }
    }

    @FunctionalInterface
    private interface Attempt<P, R> {
        /** Returns null to give up. */
        @Nullable
        Committed<R> run(P plan, boolean mayShare) throws RefusedException, RequestException, IOException;
    }

    private static <P, R> Optional<Copied<P, R>> repeat(P first, Replan<P> replan, Attempt<P, R> attempt)
            throws RefusedException, RequestException, IOException {
        P plan = first;
        int changes = 0;
        int splits = 0;
        while (true) {
            try {
                Committed<R> written = attempt.run(plan, changes < SHARING_ATTEMPTS);
                return written == null ? Optional.empty() : Optional.of(new Copied<>(plan, written));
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

    private void verifyName(ObjectCopy copy) throws RefusedException, RequestException, IOException {
        try (BodyDigests digests = HashedNames.newDigests()) {
            if (copy.source().version().size() > 0) {
                copier.digest(copy.source(), copy.encryption(), digests);
            }
            HashedNames.verify(copy.target().key(), digests);
        }
    }

    private Committed<PutReply> commitObject(ObjectCopy copy, ObjectReply found, boolean shared, boolean gathers)
            throws RefusedException, RequestException, IOException {
        ObjectVersion version = copy.source().version();
        CopyEncryption encryption = copy.encryption();
        long size = version.size();
        if (!shared) {
            if (size > ObjectLimits.MAX_PUT_BYTES
                    && copier.fits(
                            copy.source(),
                            copy.target().bucket(),
                            copy.ifShared().encryption())) {
                return ship(copy);
            }
            ObjectLimits.checkCopySize(size);
        }

        BodyIngest.Target target = ingest.admit(copy.target(), BodyIngest.Addition.copied(size, shared));
        ChecksumAlgorithm wanted = copy.checksumAlgorithm();
        ChecksumAlgorithm algorithm = wanted == null && gathers ? ChecksumAlgorithm.DEFAULT : wanted;
        try (BodyDigests digests = gathers ? digests(size, encryption.chosen(), algorithm) : digests(copy);
                StoredBody stored = copier.take(copy.source(), found, target, shared, encryption, digests)) {
            return ingest.commitObject(
                    copy.target(), stored, etag(copy, digests, shared), size, checksum(copy, algorithm, digests));
        }
    }

    /** Makes the copy that sharing would make, for a source that is in another group and too long for one write. */
    private Committed<PutReply> ship(ObjectCopy copy) throws RefusedException, RequestException, IOException {
        ObjectVersion version = copy.source().version();
        NewObject object = copy.target();
        ingest.admit(object, BodyIngest.Addition.copied(version.size(), true));
        try (BodyDigests digests = digests(copy)) {
            if (digests != null) {
                copier.digest(copy.source(), copy.encryption(), digests);
            }
            String etag = etag(copy, digests, true);
            StoredChecksum checksum = checksum(copy, copy.checksumAlgorithm(), digests);

            Shipments.Recipient to = new Shipments.Recipient(
                    copy.source().bucket(),
                    object.bucket(),
                    object.key(),
                    object.owner(),
                    object.attributes().encryption(),
                    false,
                    (key, context) ->
                            object.encryption().renewer(Objects.requireNonNull(copy.sourceKeys()), key, context));
            PutReply reply = shipments.ship(
                    version,
                    to,
                    payload -> metadata.submit(
                            object.bucket(),
                            object.key(),
                            partition -> new TransferCommand.ReceiveCopy(
                                    object.madeOf(partition, payload, etag, version.size(), checksum), version)));
            return new Committed<>(reply, etag, version.size(), checksum);
        }
    }

    /** See {@link ObjectService#duplicate}. */
    void duplicate(Bucket from, ObjectVersion version, Bucket target, boolean withDate, SealRenewals seals)
            throws RefusedException, RequestException, IOException {
        String key = version.key();
        Partition source = MetadataService.partitionOf(metadata.newest(from), key);
        boolean shares = version.size() > 0
                && copier.hasLayoutOf(from, target)
                && source.group()
                        .equals(MetadataService.partitionOf(metadata.newest(target), key)
                                .group());
        ObjectAttributes attributes = (shares ? version : shipments.asShipped(version))
                .attributes()
                .withLock(VersionLock.NONE)
                .withAcl(null);
        BiFunction<PartitionRef, Payload, ObjectCommand.PutObject> put =
                (partition, payload) -> new ObjectCommand.PutObject(
                        partition,
                        key,
                        target.owner(),
                        version.etag(),
                        version.size(),
                        version.checksum(),
                        attributes,
                        payload,
                        new WriteCondition(List.of(), List.of("*")),
                        target.versioning(),
                        withDate ? version.modifiedMillis() : 0,
                        "");
        if (shares) {
            Payload shared =
                    new Payload.Shared(MetadataService.ref(from, source), key, version.version(), 0, version.size());
            metadata.submit(target, key, partition -> put.apply(partition, shared));
        } else {
            shipments.shipIfRoom(
                    version,
                    new Shipments.Recipient(from, target, key, target.owner(), attributes.encryption(), false, seals),
                    payload -> metadata.submit(
                            target,
                            key,
                            partition -> new TransferCommand.ReceiveCopy(put.apply(partition, payload), version)));
        }
    }

    /** Null if the copy needs none. */
    private static @Nullable BodyDigests digests(ObjectCopy copy) {
        ObjectVersion version = copy.source().version();
        return copy.mustRead() || copy.encryption().needsMd5(version)
                ? digests(version.size(), copy.target().encryption(), copy.checksumAlgorithm())
                : null;
    }

    private static String etag(ObjectCopy copy, @Nullable BodyDigests digests, boolean shared) {
        WriteEncryption chosen = copy.target().encryption();
        if (chosen.hasMd5Tags()) {
            return digests == null ? copy.source().version().etag() : digests.md5Hex();
        }
        return shared ? copy.source().version().etag() : chosen.randomTag();
    }

    private static @Nullable StoredChecksum checksum(
            ObjectCopy copy, @Nullable ChecksumAlgorithm wanted, @Nullable BodyDigests digests) {
        return digests == null || wanted == null ? copy.source().version().checksum() : digests.stored(wanted);
    }

    /** Returns null if the copy is to be quick, and has to read bytes. */
    private @Nullable Committed<PartReply> commitPart(PartCopy copy, boolean mayShare, boolean quick)
            throws RefusedException, RequestException, IOException {
        if (quick && !mayShare) {
            return null;
        }
        SourceRange range = copy.range();
        KnownDigests known = KnownDigests.of(metadata, range);
        if (quick && copy.mustRead(known)) {
            return null;
        }
        BodyIngest.Target target = ingest.admit(copy.target(), BodyIngest.Addition.copied(range.length(), mayShare));
        ObjectReply found = copier.find(range);
        boolean shared = mayShare && !copier.isScattered(range.source(), found);
        if (quick && !shared) {
            return null;
        }
        CopyEncryption encryption = copy.encryption();
        WriteEncryption chosen = encryption.chosen();
        ChecksumAlgorithm wanted =
                Objects.requireNonNullElse(copy.target().upload().checksumAlgorithm(), ChecksumAlgorithm.DEFAULT);
        try (BodyDigests digests = copy.mustRead(known) ? digests(range.length(), chosen, wanted) : null;
                StoredBody stored = copier.take(range.source(), found, target, shared, encryption, digests)) {
            String etag;
            if (chosen.hasMd5Tags()) {
                etag = digests == null ? Objects.requireNonNull(known.etag()) : digests.md5Hex();
            } else {
                etag = chosen.randomTag();
            }
            StoredChecksum checksum = digests == null ? known.checksum(wanted) : digests.stored(wanted);
            return ingest.commitPart(copy.target(), stored, etag, range.length(), checksum);
        }
    }

    private static BodyDigests digests(long length, WriteEncryption chosen, @Nullable ChecksumAlgorithm algorithm) {
        return new BodyDigests(length, chosen.hasMd5Tags(), algorithm == null ? Set.of() : Set.of(algorithm));
    }
}
