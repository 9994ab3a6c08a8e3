package io.coffer.gateway.store.object;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.VersionId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.tier.ClassMark;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.common.time.Ticker;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.store.extent.ChunkPlaces;
import io.coffer.gateway.store.extent.ExtentReader;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.tier.Restores;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads an object's bytes. The first piece is read before the response begins, so an unreadable object gets an error instead of a broken
 * connection. Thread-safe.
 */
public final class ObjectReader {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectReader.class);

    private final MetadataService metadata;
    private final ExtentReader extents;
    private final DownloadBuffers buffers;
    private final ReadAheadBudget share;
    private final Ticker ticker;

    /** Only downloads use it. A check or a copy of an object reads all its stored bytes. */
    private final TagCache tags = new TagCache();

    public ObjectReader(MetadataService metadata, ChunkPlaces places, BufferPool buffers) {
        this(metadata, places, buffers, Ticker.SYSTEM);
    }

    ObjectReader(MetadataService metadata, ChunkPlaces places, BufferPool buffers, Ticker ticker) {
        this.share = new ReadAheadBudget(buffers, ticker);
        this.metadata = metadata;
        this.ticker = ticker;
        this.extents = new ExtentReader(places, buffers);
        this.buffers = new DownloadBuffers(buffers);
    }

    MetadataService metadata() {
        return metadata;
    }

    ExtentReader extents() {
        return extents;
    }

    /**
     * The bytes that {@code found} covers, with their first piece read already.
     *
     * @param keys the data keys; null if nothing is encrypted
     * @throws RequestException SlowDown when no buffer is free, InternalError when the bytes can't be read anywhere
     */
    public S3Response.Body body(Bucket bucket, String key, ObjectReply found, @Nullable DataKeys keys)
            throws RequestException {
        requireNotLost(found);
        if (buffers.isCrowded()) {
            throw new RequestException(RequestError.SLOW_DOWN);
        }
        try {
            return new StreamedBody(pieces(bucket, key, found, sealed(keys, tags), buffers), buffers);
        } catch (IOException e) {
            boolean later = isTemporary(e);
            LOG.error(
                    "object {}/{} can't be read{}: {}",
                    bucket.qualifiedName(),
                    key,
                    later ? " now" : "",
                    e.getMessage());
            throw new RequestException(later ? RequestError.SLOW_DOWN : RequestError.INTERNAL_ERROR);
        }
    }

    /** @throws RequestException ObjectLost if one of the runs that {@code found} includes is in a volume that was given up */
    void requireNotLost(ObjectReply found) throws RequestException {
        for (DataRun run : found.runs()) {
            // The runs of an archived version are restored copies, whose bytes the tier has too.
            if (run instanceof DataRun.ExtentRun(ExtentSlice slice) && extents.isGivenUp(slice) && !isArchived(found)) {
                throw new RequestException(RequestError.OBJECT_LOST);
            }
        }
    }

    private static boolean isArchived(ObjectReply found) {
        return ClassMark.of(found.version().attributes()).archive();
    }

    /** Spares the remote the reads of background work that are sure to fail. The error is InvalidObjectState. */
    void requireOutsideArchive(ObjectReply found) throws RequestException {
        for (DataRun run : isArchived(found) ? found.runs() : List.<DataRun>of()) {
            if (run instanceof DataRun.ExtentRun(ExtentSlice slice) && extents.isInArchive(slice)) {
                throw ObjectErrors.inRemoteArchive();
            }
        }
    }

    static boolean isTemporary(IOException failure) {
        ChunkError error = failure.getCause() instanceof ChunkException chunk ? chunk.error() : null;
        return error == ChunkError.UNAVAILABLE || error == ChunkError.OVERLOADED || error == ChunkError.STALE_EPOCH;
    }

    /** The bytes that {@code found} covers, to be stored again or looked at; close it. */
    SourceBody source(Bucket bucket, String key, ObjectReply found, @Nullable DataKeys keys) {
        return new SourceBody(pieces(bucket, key, found, sealed(keys, null), null), found.length());
    }

    /** The bytes of exactly these runs, which are not decrypted; close it. A lost restored copy fails the read, and is fetched for the next attempt. */
    SourceBody stored(Bucket bucket, ObjectReply runs) {
        ObjectPieces.MoreRuns none = (_, hasFailed) -> {
            if (hasFailed && isArchived(runs)) {
                new Restores(metadata)
                        .repair(bucket, runs.version().key(), runs.version().version());
            }
            return List.of();
        };
        return new SourceBody(
                new ObjectPieces(
                        runs.length(),
                        runs.runs(),
                        none,
                        lease(bucket, List.of(runs.version())),
                        new ReadAhead(extents, share, null),
                        null,
                        null),
                runs.length());
    }

    /** Fills a buffer from a part of an upload in progress. */
    void readPart(Bucket bucket, Upload upload, int number, long offset, ByteBuffer into, @Nullable DataKeys keys)
            throws RefusedException, RequestException, IOException {
        try (SourceBody body = part(bucket, upload, number, offset, into.remaining(), keys)) {
            for (ByteBuffer piece = body.read(); piece != null; piece = body.read()) {
                into.put(piece);
            }
        }
    }

    /** A range of a part of an upload in progress; close it. */
    SourceBody part(Bucket bucket, Upload upload, int number, long offset, long length, @Nullable DataKeys keys)
            throws RefusedException, RequestException {
        ObjectPieces.MoreRuns more = (done, _) -> metadata.query(
                        bucket,
                        upload.key(),
                        partition -> new UploadQuery.ReadPartRuns(
                                partition, upload.key(), upload.id(), number, offset + done, length - done))
                .runs();
        return new SourceBody(
                new ObjectPieces(
                        length,
                        more.after(0, false),
                        more,
                        lease(bucket, List.of()),
                        new ReadAhead(extents, share, keys),
                        sealed(keys, null),
                        null),
                length);
    }

    /** Every body that this class opens has its own lease. Work that opens several in turn needs another one. */
    ReadLease lease(Bucket bucket, List<ObjectVersion> versions) {
        return new ReadLease(metadata, ticker, bucket, versions);
    }

    private static @Nullable SealedReads sealed(@Nullable DataKeys keys, @Nullable TagCache cache) {
        return keys == null ? null : new SealedReads(keys, cache);
    }

    private ObjectPieces pieces(
            Bucket bucket,
            String key,
            ObjectReply found,
            @Nullable SealedReads sealed,
            @Nullable DownloadBuffers lending) {
        VersionId version = found.version().version();
        ObjectPieces.MoreRuns more = new ObjectPieces.MoreRuns() {
            @Override
            public List<DataRun> after(long done, boolean skipCopies) throws RefusedException, RequestException {
                return metadata.query(
                                bucket,
                                key,
                                partition -> new ObjectQuery.ReadRuns(
                                        partition,
                                        key,
                                        version,
                                        found.offset() + done,
                                        found.length() - done,
                                        skipCopies))
                        .runs();
            }

            @Override
            public void missedCopy() {
                if (isArchived(found)) {
                    new Restores(metadata).repair(bucket, key, version);
                }
            }
        };
        return new ObjectPieces(
                found.length(),
                found.runs(),
                more,
                lease(bucket, List.of(found.version())),
                new ReadAhead(extents, share, sealed == null ? null : sealed.keys()),
                sealed,
                lending);
    }
}
