package io.coffer.gateway.store.object;

import io.coffer.common.id.AccountId;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.encryption.Seal;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.TransferCommand;
import io.coffer.common.metadata.upload.ObjectPart;
import io.coffer.common.metadata.upload.UploadCommand;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.kms.KeyStore;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.BodySealer;
import io.coffer.gateway.store.payload.SealRenewer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings the bytes of versions to the partition of another key. Encrypted bytes move as they are stored, so no key is needed, except that short runs of SSE-S3 are joined. Plaintext is encrypted for a recipient that has an encryption. A single
 * range travels in the command that commits it, and several are collected in an upload. Thread-safe; blocks.
 */
final class Shipments {
    private static final Logger LOG = LoggerFactory.getLogger(Shipments.class);

    private static final int RUNS_PER_PART = 5000;

    /** Encrypted runs of this average length move as they are. Scattered ones are shorter, and a part has room for all that are not. */
    private static final int LONG_RUN_BYTES = 1 << 20;

    private final MetadataService metadata;
    private final ObjectReader reader;
    private final ObjectWriter writer;
    private final StoredVersions versions;
    private final SourceRuns sourceRuns;
    private final KeyStore keys;
    private final Supplier<RandomGenerator> random;

    Shipments(
            MetadataService metadata,
            ObjectReader reader,
            ObjectWriter writer,
            StoredVersions versions,
            KeyStore keys,
            Supplier<RandomGenerator> random) {
        this.metadata = metadata;
        this.reader = reader;
        this.writer = writer;
        this.versions = versions;
        this.keys = keys;
        this.sourceRuns = new SourceRuns(metadata);
        this.random = random;
    }

    /**
     * The place that bytes go to.
     *
     * @param from the bucket of the sources
     * @param uncharged whether they need no room from quotas
     */
    record Recipient(
            Bucket from,
            Bucket bucket,
            String key,
            AccountId owner,
            @Nullable Encryption encryption,
            boolean uncharged,
            SealRenewals seals) {}

    /** The command that refers to bytes that have arrived. */
    @FunctionalInterface
    interface Commit<R> {
        R run(Payload payload) throws RefusedException, RequestException;
    }

    /** A range of a source, and the part that it becomes. */
    private record Range(ObjectVersion source, long offset, ObjectPart part) {}

    /** A version with the encryption that its recipient should have. */
    ObjectVersion asShipped(ObjectVersion source) throws RequestException {
        return source.attributes().encryption() == null && keys.converted().isUsable()
                ? withEncryption(source, Encryption.STORE_KEY)
                : source;
    }

    static ObjectVersion withEncryption(ObjectVersion version, @Nullable Encryption encryption) {
        return version.with(version.owner(), version.attributes().withEncryption(encryption), version.provenance());
    }

    /** Ships one version, in the parts that it has. SOURCE_CHANGED if it is gone. */
    <R> R ship(ObjectVersion source, Recipient to, Commit<R> commit)
            throws RefusedException, RequestException, IOException {
        if (source.parts() == 0) {
            return ship(List.of(source), to, commit);
        }
        List<Range> ranges = new ArrayList<>();
        long offset = 0;
        for (ObjectPart part : parts(to.from(), source)) {
            ranges.add(new Range(source, offset, part));
            offset += part.size();
        }
        return collect(ranges, to, commit);
    }

    /** The same for background work, which gets InsufficientStorage before it would take the room of clients. */
    <R> R shipIfRoom(ObjectVersion source, Recipient to, Commit<R> commit)
            throws RefusedException, RequestException, IOException {
        try (var _ = writer.claimRoom(to.bucket(), source.size())) {
            return ship(source, to, commit);
        }
    }

    private List<ObjectPart> parts(Bucket bucket, ObjectVersion source) throws RefusedException, RequestException {
        try {
            return versions.parts(bucket, source);
        } catch (RequestException e) {
            if (e.error() == RequestError.NO_SUCH_VERSION) {
                throw new RefusedException(Refusal.SOURCE_CHANGED);
            }
            throw e;
        }
    }

    /** Ships the bytes of versions, one behind the other. SOURCE_CHANGED if one is gone. */
    <R> R ship(List<ObjectVersion> sources, Recipient to, Commit<R> commit)
            throws RefusedException, RequestException, IOException {
        List<Range> ranges = new ArrayList<>();
        for (ObjectVersion source : sources) {
            for (long offset = 0; offset < source.size(); ) {
                long length = lengthOfPart(to.from(), source, offset);
                ranges.add(new Range(
                        source, offset, new ObjectPart(ranges.size() + 1, length, Replicas.PIECE_ETAG, 0, null)));
                offset += length;
            }
        }
        return switch (ranges.size()) {
            case 0 -> commit.run(nothing());
            case 1 -> send(ranges.getFirst(), to, commit);
            default -> collect(ranges, to, commit);
        };
    }

    /** Runs under a named or a customer's key are not joined on their way, and an object of parts or pieces may have more of them than a part can. */
    private long lengthOfPart(Bucket bucket, ObjectVersion source, long offset)
            throws RefusedException, RequestException {
        long length = Math.min(source.size() - offset, ObjectLimits.MAX_PUT_BYTES);
        if (!isAssembled(source) || mayGather(source)) {
            return length;
        }
        return sourceRuns.all(bucket, source, offset, length).stream()
                .limit(RUNS_PER_PART)
                .mapToLong(DataRun::length)
                .sum();
    }

    /** Any other version was written at once, and so has few runs. */
    private static boolean isAssembled(ObjectVersion version) {
        return version.pieces() > 0 || version.parts() > 0;
    }

    private static Payload nothing() {
        return new Payload.Inline(ByteBuffer.allocate(0));
    }

    private <R> R collect(List<Range> ranges, Recipient to, Commit<R> commit)
            throws RefusedException, RequestException, IOException {
        UploadId id = UploadId.create(metadata.idClock().millis(), random.get());
        Map<String, String> headers = to.uncharged()
                ? Map.of(Replicas.UPLOAD_HEADER, "", TransferCommand.UNCHARGED_HEADER, "")
                : Map.of(Replicas.UPLOAD_HEADER, "");
        ObjectAttributes attributes = new ObjectAttributes(headers, Map.of()).withEncryption(to.encryption());
        metadata.submit(
                to.bucket(),
                to.key(),
                partition -> new UploadCommand.CreateUpload(
                        partition, to.key(), id, to.owner(), to.owner(), attributes, null, null));
        boolean committed = false;
        ReadLease lease = reader.lease(
                to.from(), ranges.stream().map(Range::source).distinct().toList());
        try {
            for (Range range : ranges) {
                lease.noteProgress();
                ObjectPart part = range.part();
                send(
                        range,
                        to,
                        payload -> metadata.submit(
                                to.bucket(),
                                to.key(),
                                partition -> new UploadCommand.PutPart(
                                        partition,
                                        to.key(),
                                        id,
                                        part.number(),
                                        part.etag(),
                                        part.size(),
                                        part.checksum(),
                                        payload)));
            }
            R reply = commit.run(new Payload.Assembled(id, ranges.size()));
            committed = true;
            return reply;
        } catch (RefusedException e) {
            if (e.refusal() == Refusal.NO_SUCH_UPLOAD) {
                throw new RequestException(RequestError.OPERATION_ABORTED)
                        .because("the upload that collected the bytes was aborted");
            }
            throw e;
        } finally {
            if (!committed) {
                abort(to, id);
            }
        }
    }

    /** This is harmless after a commit whose answer was lost, because that has ended the upload. */
    private void abort(Recipient to, UploadId id) {
        try {
            metadata.submit(to.bucket(), to.key(), partition -> new UploadCommand.AbortUpload(partition, to.key(), id));
        } catch (RefusedException | RequestException e) {
            LOG.info("cannot abort upload {} in bucket {}: {}", id, to.bucket().qualifiedName(), e.getMessage());
        }
    }

    private <R> R send(Range range, Recipient to, Commit<R> commit)
            throws RefusedException, RequestException, IOException {
        ObjectVersion source = range.source();
        if (range.part().size() == 0) {
            return commit.run(nothing());
        }
        Partition partition = MetadataService.partitionOf(metadata.newest(to.bucket()), to.key());
        if (!to.from().isView()
                && to.from().id().equals(to.bucket().id())
                && partition.contains(source.key())
                && !encrypts(source, to)
                && !gathers(to.from(), range)) {
            try {
                return commit.run(new Payload.Shared(
                        MetadataService.ref(to.bucket(), partition),
                        source.key(),
                        source.version(),
                        range.offset(),
                        range.part().size()));
            } catch (RefusedException e) {
                // After a split the bytes are moved, which is right wherever the source is now.
                if (e.refusal() != Refusal.WRONG_PARTITION) {
                    throw e;
                }
            }
        }
        try (StoredBody stored = write(range, to)) {
            return stored.commit(() -> commitRenewing(stored.payload(), to, commit));
        }
    }

    private static boolean encrypts(ObjectVersion source, Recipient to) {
        return source.attributes().encryption() == null && to.encryption() != null;
    }

    /** Whether a shipment may join the runs of a version. It has no right to use a named or a customer's key. */
    static boolean mayGather(ObjectVersion source) {
        Encryption encryption = source.attributes().encryption();
        return isAssembled(source) && (encryption == null || encryption.method() == Encryption.Method.STORE_KEY);
    }

    private boolean gathers(Bucket bucket, Range range) throws RefusedException, RequestException {
        return mayGather(range.source())
                && sourceRuns.isScattered(
                        bucket,
                        sourceRuns.find(
                                bucket,
                                range.source(),
                                range.offset(),
                                range.part().size()));
    }

    private StoredBody write(Range range, Recipient to) throws RefusedException, RequestException, IOException {
        ObjectVersion source = range.source();
        List<DataRun> runs = runs(to.from(), range);
        ObjectReply found = new ObjectReply(source, range.offset(), range.part().size(), runs);
        reader.requireNotLost(found);
        boolean encrypted = source.attributes().encryption() != null;
        boolean joins = mayGather(source) && runs.size() > 1 && range.part().size() / runs.size() < LONG_RUN_BYTES;
        boolean sealed = encrypted && !joins;
        BodySealer sealer = encrypts(source, to) || (encrypted && joins) ? keys.storeSealer() : null;
        if (sealer == null
                && runs.size() == 1
                && runs.getFirst() instanceof DataRun.InlineRun inline
                && inline.offset() == 0) {
            return new StoredBody(inline.size(), new Payload.Inline(inline.bytes(), inline.seal()), () -> {});
        }
        boolean compressed = runs.stream()
                .anyMatch(run -> run instanceof DataRun.ExtentRun(ExtentSlice slice) && slice.isCompressed());
        try (SourceBody body = sealed
                ? versions.sealed(to.from(), source, runs)
                : reader.source(to.from(), source.key(), found, keys.opening(null))) {
            return sealed
                    ? writer.writeSealed(
                            to.bucket(),
                            to.key(),
                            body,
                            runs.stream().map(SealedRun::of).toList())
                    : writer.write(to.bucket(), to.key(), body, _ -> {}, sealer, compressed);
        } catch (IOException e) {
            if (!runs(to.from(), range).equals(runs)) {
                throw new RefusedException(Refusal.SOURCE_CHANGED);
            }
            throw e;
        }
    }

    private List<DataRun> runs(Bucket bucket, Range range) throws RefusedException, RequestException {
        return sourceRuns.all(
                bucket, range.source(), range.offset(), range.part().size());
    }

    /** A rewrap may have reached the recipient's group before the source's. */
    private static <R> R commitRenewing(Payload payload, Recipient to, Commit<R> commit)
            throws RefusedException, RequestException {
        try {
            return commit.run(payload);
        } catch (RefusedException e) {
            if (e.refusal() != Refusal.SEAL_TOO_OLD) {
                throw e;
            }
        }
        if (payload instanceof Payload.Inline(ByteBuffer bytes, Seal seal)) {
            return commit.run(
                    new Payload.Inline(bytes, renewed(List.of(seal), to).getFirst()));
        }
        List<ExtentSlice> slices = ((Payload.Extents) payload).slices();
        List<Seal> seals = renewed(slices.stream().map(ExtentSlice::seal).toList(), to);
        return commit.run(new Payload.Extents(IntStream.range(0, slices.size())
                .mapToObj(i -> slices.get(i).withSeal(seals.get(i)))
                .toList()));
    }

    /** All wrapped keys of an object are of one key, and those that a group refuses are of the key store. */
    private static List<Seal> renewed(List<Seal> seals, Recipient to) throws RequestException {
        SealRenewer renewer = to.seals()
                .of(
                        seals.stream()
                                .map(Seal::wrapper)
                                .filter(Objects::nonNull)
                                .findFirst()
                                .orElseThrow()
                                .key(),
                        to.encryption() == null ? "" : to.encryption().context());
        List<Seal> renewed = new ArrayList<>();
        try {
            for (Seal seal : seals) {
                renewed.add(renewer.renew(seal));
            }
        } catch (GeneralSecurityException e) {
            throw new RequestException(RequestError.INTERNAL_ERROR)
                    .because("a data key does not open: " + e.getMessage());
        }
        return renewed;
    }
}
