package io.coffer.gateway.store.object;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ByteSelection;
import io.coffer.common.metadata.object.CompleteReply;
import io.coffer.common.metadata.object.ComposeSource;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.PutReply;
import io.coffer.common.metadata.object.RenamedReply;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.object.VersionSelector;
import io.coffer.common.metadata.split.RenameHold;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.store.metadata.MetadataService;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The part of {@link ObjectService} that renames and composes objects whose keys are in several partitions, and composes scattered ones.
 * It moves their bytes, so it may take long. Thread-safe; blocks.
 *
 * <p>A rename commits the new key before it deletes the old one, and deletes only the version that it has moved. So a failure at any point leaves the
 * object under at least one key. The source is reserved for both steps, so that only one of several renames gets it. A rename that outlasts its
 * reservation fails if another one may have taken the source.
 */
public final class Transfers {
    /** How often the work starts while its sources are being replaced. */
    private static final int MAX_ATTEMPTS = 8;

    /** The most parts that the metadata accept in one object. */
    private static final int MAX_PARTS = 10_000;

    private final MetadataService metadata;
    private final ObjectLookup lookup;
    private final Shipments shipments;
    private final HashedNames names;
    private final UnchargedRenames unchargedRenames;

    Transfers(MetadataService metadata, ObjectLookup lookup, Shipments shipments, HashedNames names) {
        this.names = names;
        this.metadata = metadata;
        this.lookup = lookup;
        this.shipments = shipments;
        this.unchargedRenames = new UnchargedRenames(metadata);
    }

    /** Does a rename for which {@link ObjectService#rename} has no result. */
    public PutReply rename(Rename asked, SealRenewals seals) throws RequestException, IOException {
        Rename rename = names.verified(asked);
        try {
            RenamedReply reply = repeat(rename.version() == null, () -> receive(rename, seals));
            VersionId moved = reply.source();
            if (moved != null) {
                if (!metadata.hasReached(KnownVersions.RELEASE_0_6)) {
                    new RenameHold<>(metadata).awaitEnd(RenameHold.ABANDONED);
                }
                finish(rename, moved);
            }
            return reply.put();
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, rename);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the rename was given up");
        }
    }

    /** The first step is not undone, because it may have replaced an object, and clients may have read the new key. */
    private void finish(Rename rename, VersionId moved) throws RefusedException, RequestException {
        try {
            atSource(rename, moved, TransferCommand.FinishRename::new);
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.SOURCE_CHANGED) {
                throw e;
            }
            throw new RequestException(
                    RequestError.OPERATION_ABORTED,
                    "The rename was interrupted, and another request has renamed, replaced or deleted its source."
                            + " The new key has received a copy of the object. Check both keys.");
        }
    }

    private RenamedReply receive(Rename rename, SealRenewals seals)
            throws RefusedException, RequestException, IOException {
        Bucket bucket = rename.bucket();
        lookup.fetch(bucket, rename.source(), VersionSelector.LATEST);
        ObjectVersion found = lookup.find(bucket, rename.source(), VersionSelector.LATEST);
        try {
            return unchargedRenames.resume(rename, found, submit(rename, found, null, false));
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_PART) {
                throw e;
            }
        }
        ObjectVersion source = Objects.requireNonNull(found);
        return unchargedRenames.withinQuotas(rename, source, uncharged -> receive(rename, source, uncharged, seals));
    }

    private RenamedReply receive(Rename rename, ObjectVersion source, boolean uncharged, SealRenewals seals)
            throws RefusedException, RequestException, IOException {
        Bucket bucket = rename.bucket();
        Shipments.Recipient to = new Shipments.Recipient(
                bucket,
                bucket,
                rename.key(),
                source.owner(),
                shipments.asShipped(source).attributes().encryption(),
                uncharged,
                seals);
        return shipments.ship(source, to, payload -> {
            // The bytes may have taken long. The version is read again, with the tags and the ACL that it has now.
            ObjectVersion now = lookup.find(bucket, rename.source(), VersionSelector.LATEST);
            if (now == null || !now.version().equals(source.version())) {
                throw new RefusedException(Refusal.SOURCE_CHANGED);
            }
            // The source may have been encrypted meanwhile, which says nothing about the bytes that were shipped.
            return commit(rename, Shipments.withEncryption(now, to.encryption()), payload, uncharged);
        });
    }

    /** Commits the first step. SOURCE_CHANGED if the source is not current any more, which is also the outcome if another rename wins. */
    private RenamedReply commit(Rename rename, ObjectVersion source, Payload payload, boolean uncharged)
            throws RefusedException, RequestException {
        atSource(rename, source.version(), TransferCommand.ReserveSource::new);
        RenamedReply reply;
        try {
            if (uncharged) {
                atSource(rename, source.version(), TransferCommand.ClaimSource::new);
            }
            reply = submit(rename, source, payload, uncharged);
        } catch (RefusedException e) {
            atSource(rename, source.version(), TransferCommand.ReleaseSource::new);
            throw e;
        }
        if (uncharged) {
            unchargedRenames.beginEpochs(rename.bucket());
        }
        return reply;
    }

    private void atSource(
            Rename rename, VersionId version, Function<ObjectCommand.RenameObject, TransferCommand<Reply.Done>> command)
            throws RefusedException, RequestException {
        metadata.submit(
                rename.bucket(), rename.source(), partition -> command.apply(rename.command(partition, version)));
    }

    private RenamedReply submit(
            Rename rename, @Nullable ObjectVersion source, @Nullable Payload payload, boolean uncharged)
            throws RefusedException, RequestException {
        return metadata.submit(
                rename.bucket(),
                rename.key(),
                partition -> new TransferCommand.ReceiveRename(
                        rename.command(partition, rename.version()), source, payload, uncharged));
    }

    /** Does a composition for which {@link ObjectService#compose} has no result. */
    public CompleteReply compose(NewObject object, List<ComposeSource> sources, SealRenewals seals)
            throws RequestException, IOException {
        try {
            return repeat(true, () -> receive(object, sources, seals));
        } catch (RefusedException e) {
            throw ObjectErrors.refusedComposition(e, object);
        }
    }

    private CompleteReply receive(NewObject object, List<ComposeSource> sources, SealRenewals seals)
            throws RefusedException, RequestException, IOException {
        List<ObjectVersion> found = new ArrayList<>();
        for (ComposeSource source : sources) {
            found.add(find(object.bucket(), source));
        }
        List<ObjectVersion> described = describe(found, object.attributes().encryption());
        try {
            return submit(object, sources, described, null);
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_PART) {
                throw e;
            }
        }
        Shipments.Recipient to = new Shipments.Recipient(
                object.bucket(),
                object.bucket(),
                object.key(),
                object.owner(),
                object.attributes().encryption(),
                false,
                seals);
        return shipments.ship(found, to, payload -> submit(object, sources, described, payload));
    }

    private CompleteReply submit(
            NewObject object, List<ComposeSource> sources, List<ObjectVersion> described, @Nullable Payload payload)
            throws RefusedException, RequestException {
        return metadata.submit(
                object.bucket(),
                object.key(),
                partition ->
                        new TransferCommand.ReceiveCompose(object.composedOf(partition, sources), described, payload));
    }

    private ObjectVersion find(Bucket bucket, ComposeSource source) throws RefusedException, RequestException {
        try {
            ObjectVersion version = lookup.locate(bucket, source.key(), source.version(), ByteSelection.NONE)
                    .version();
            if (!version.deleteMarker()) {
                ContentHeaders.refuseManifest(version.attributes());
                return lookup.withBytes(bucket, version);
            }
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.NO_SUCH_KEY && e.refusal() != Refusal.NO_SUCH_VERSION) {
                throw e;
            }
        }
        throw new RefusedException(
                source.version() instanceof VersionSelector.Latest ? Refusal.NO_SUCH_KEY : Refusal.NO_SUCH_VERSION,
                source.key());
    }

    /** A source counts as one part if it has too many pieces, or if the object would have too many parts otherwise. */
    private static List<ObjectVersion> describe(List<ObjectVersion> sources, @Nullable Encryption target) {
        boolean tooMany = sources.stream()
                        .mapToLong(source -> Math.max(1, Math.max(source.pieces(), source.parts())))
                        .sum()
                > MAX_PARTS;
        return sources.stream()
                .map(source -> brief(
                        source,
                        tooMany
                                || Shipments.mayGather(source)
                                        && SourceRuns.isScattered(source.size(), source.pieces())))
                // Plaintext is encrypted on its way.
                .map(source -> source.attributes().encryption() == null && Encryption.STORE_KEY.equals(target)
                        ? Shipments.withEncryption(source, target)
                        : source)
                .toList();
    }

    /** Keeps a command with 1,000 sources short. */
    private static ObjectVersion brief(ObjectVersion version, boolean asOnePart) {
        return new ObjectVersion(
                "",
                new VersionId(version.version().sequence()),
                version.nullVersion(),
                false,
                false,
                version.owner(),
                version.etag(),
                version.size(),
                0,
                asOnePart ? 0 : version.parts(),
                version.checksum(),
                ObjectAttributes.EMPTY.withEncryption(version.attributes().encryption()),
                asOnePart ? 0 : version.pieces(),
                Provenance.NONE);
    }

    @FunctionalInterface
    private interface Attempt<R> {
        R run() throws RefusedException, RequestException, IOException;
    }

    /** @param mayChange whether the request accepts any version of its sources, so that it can succeed when the client repeats it */
    private static <R> R repeat(boolean mayChange, Attempt<R> attempt)
            throws RefusedException, RequestException, IOException {
        for (int number = 1; ; number++) {
            try {
                return attempt.run();
            } catch (RefusedException e) {
                if (e.refusal() != Refusal.SOURCE_CHANGED || !mayChange && number == MAX_ATTEMPTS) {
                    throw e;
                }
                if (number == MAX_ATTEMPTS) {
                    throw new RequestException(
                            RequestError.SERVICE_UNAVAILABLE,
                            "The source was replaced again and again. Repeat the request.");
                }
            }
        }
    }
}
