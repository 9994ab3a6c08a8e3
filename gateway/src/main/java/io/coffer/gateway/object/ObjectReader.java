package io.coffer.gateway.object;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.DataRun;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectQuery;
import io.coffer.common.metadata.object.ObjectReply;
import io.coffer.gateway.client.MetadataService;
import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.extent.ChunkPlaces;
import io.coffer.gateway.extent.ExtentReader;
import io.coffer.gateway.http.ResponseSink;
import io.coffer.gateway.payload.DataKeys;
import io.coffer.gateway.payload.ObjectBody;
import io.coffer.gateway.s3.operation.S3Response;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends an object's bytes: the first piece is read before the answer begins, so that an object that can't be read gets an error
 * and not a broken connection. Thread-safe; a body holds at most one buffer that hasn't been handed to the connection.
 */
public final class ObjectReader {
    private static final Logger LOG = LoggerFactory.getLogger(ObjectReader.class);

    private final MetadataService metadata;
    private final ExtentReader extents;
    private final DownloadBuffers buffers;

    public ObjectReader(MetadataService metadata, ChunkPlaces places, BufferPool buffers) {
        this.metadata = metadata;
        this.extents = new ExtentReader(places, buffers);
        this.buffers = new DownloadBuffers(buffers);
    }

    /** Reads of which another copy was asked because the first was slow, since the start. */
    public long hedges() {
        return extents.hedges();
    }

    /** Copies that could not be read, since the start. */
    public long failedCopies() {
        return extents.failures();
    }

    /** Bytes of coded extents that were rebuilt from other chunks, since the start. */
    public long rebuiltBytes() {
        return extents.rebuiltBytes();
    }

    ExtentReader extents() {
        return extents;
    }

    /** Whether slow downloads hold so many buffers that others have to do with few. */
    public boolean isShortOfBuffers() {
        return buffers.isShort();
    }

    /**
     * The bytes that {@code found} covers, with their first piece read already.
     *
     * @param keys of encrypted bytes; null where nothing is encrypted
     * @throws RequestException SlowDown when no buffer is free, InternalError when the bytes can't be read anywhere
     */
    public S3Response.Body body(Bucket bucket, String key, ObjectReply found, @Nullable DataKeys keys)
            throws RequestException {
        if (buffers.isCrowded()) {
            throw new RequestException(RequestError.SLOW_DOWN);
        }
        Runs runs = new Runs(bucket, key, found, keys, true);
        try {
            return new StreamedBody(runs, buffers, runs.next());
        } catch (IOException e) {
            boolean later = e.getCause() instanceof ChunkException chunk && isTemporary(chunk.error());
            LOG.error("object {}/{} can't be read{}: {}", bucket.name(), key, later ? " now" : "", e.getMessage());
            throw new RequestException(later ? RequestError.SLOW_DOWN : RequestError.INTERNAL_ERROR);
        }
    }

    private static boolean isTemporary(ChunkError error) {
        return error == ChunkError.UNAVAILABLE || error == ChunkError.OVERLOADED || error == ChunkError.STALE_EPOCH;
    }

    /** The bytes that {@code found} covers, to be stored again or looked at; close it. */
    SourceBody source(Bucket bucket, String key, ObjectReply found, @Nullable DataKeys keys) {
        return new SourceBody(new Runs(bucket, key, found, keys, false), found.length());
    }

    /** A piece of the body: lent metadata bytes or a pooled buffer. */
    private sealed interface Piece extends AutoCloseable {
        ByteBuffer bytes();

        void send(ResponseSink sink) throws IOException;

        @Override
        void close();
    }

    private record InlinePiece(ByteBuffer bytes) implements Piece {
        @Override
        public void send(ResponseSink sink) throws IOException {
            sink.write(bytes);
        }

        @Override
        public void close() {}
    }

    private record PooledPiece(PooledBuffer buffer) implements Piece {
        @Override
        public ByteBuffer bytes() {
            return buffer.buffer();
        }

        @Override
        public void send(ResponseSink sink) throws IOException {
            sink.write(buffer);
        }

        @Override
        public void close() {
            buffer.close();
        }
    }

    private static final class StreamedBody implements S3Response.Body {
        private final Runs runs;
        private final DownloadBuffers buffers;
        private @Nullable Piece first;

        StreamedBody(Runs runs, DownloadBuffers buffers, @Nullable Piece first) {
            this.runs = runs;
            this.buffers = buffers;
            this.first = first;
        }

        @Override
        public void writeTo(ResponseSink sink) throws IOException {
            Piece piece = first;
            first = null;
            try {
                while (piece != null) {
                    piece.send(sink);
                    if (!runs.atEnd()) {
                        sink.awaitTaken(buffers::ahead);
                    }
                    piece = runs.next();
                }
            } catch (RequestException e) {
                throw new IOException("the rest of the object can't be read", e);
            }
            sink.finish();
        }

        @Override
        public void close() {
            Piece piece = first;
            first = null;
            if (piece != null) {
                piece.close();
            }
        }
    }

    /** An object's bytes as the body of a write. Used by one thread. */
    static final class SourceBody implements ObjectBody, AutoCloseable {
        private final Runs runs;
        private final long length;
        private @Nullable Piece lent;

        private SourceBody(Runs runs, long length) {
            this.runs = runs;
            this.length = length;
        }

        @Override
        public long length() {
            return length;
        }

        @Override
        public @Nullable ByteBuffer read() throws RequestException, IOException {
            close();
            Piece next = runs.next();
            lent = next;
            return next == null ? null : next.bytes();
        }

        @Override
        public @Nullable String trailer(String name) {
            return null;
        }

        @Override
        public void close() {
            Piece piece = lent;
            lent = null;
            if (piece != null) {
                piece.close();
            }
        }
    }

    /** Walks the runs of an answer, asking for more runs when it covers only a window. */
    private final class Runs {
        private final Bucket bucket;
        private final String key;
        private final ObjectReply found;
        private final @Nullable SealedReads sealed;

        /** Whether the pieces go to a client, which may keep them for long. */
        private final boolean lent;

        private List<DataRun> runs;
        private int nextRun;
        private long inRun;
        private long done;

        Runs(Bucket bucket, String key, ObjectReply found, @Nullable DataKeys keys, boolean lent) {
            this.lent = lent;
            this.bucket = bucket;
            this.key = key;
            this.found = found;
            this.sealed = keys == null ? null : new SealedReads(extents, keys);
            this.runs = found.runs();
        }

        boolean atEnd() {
            return done == found.length();
        }

        /** The next piece, or null at the end. */
        @Nullable
        Piece next() throws RequestException, IOException {
            if (atEnd()) {
                return null;
            }
            if (nextRun == runs.size()) {
                more();
            }
            DataRun run = runs.get(nextRun);
            Piece piece;
            try {
                piece = read(run);
            } catch (IOException e) {
                // During a long download a stand-in may have been coded, and its copies deleted.
                if (!(run instanceof DataRun.ExtentRun(ExtentSlice slice)) || slice.standsInFor() == null) {
                    throw e;
                }
                more();
                run = runs.getFirst();
                piece = read(run);
            }
            int length = piece.bytes().remaining();
            done += length;
            inRun += length;
            if (inRun == run.length()) {
                nextRun++;
                inRun = 0;
            }
            return piece;
        }

        private Piece read(DataRun run) throws RequestException, IOException {
            return switch (run) {
                case DataRun.InlineRun inline ->
                    new InlinePiece(inline.seal().isNone() ? inline.bytes().duplicate() : sealed().read(inline));
                case DataRun.ExtentRun(ExtentSlice slice) -> new PooledPiece(cut(read(slice)));
            };
        }

        /** Leaves in a buffer what may be sent of it; the rest is read again. */
        private PooledBuffer cut(PooledBuffer read) {
            ByteBuffer bytes = read.buffer();
            if (lent) {
                bytes.limit(bytes.position() + Math.min(bytes.remaining(), buffers.sentBytes()));
            }
            return read;
        }

        private int readBytes() {
            return lent ? buffers.readBytes() : BufferPool.DEFAULT_DATA_BYTES;
        }

        /** One buffer of the slice, ending on a multiple of the buffer's size inside the extent, where reads are cheapest. */
        private PooledBuffer read(ExtentSlice slice) throws RequestException, IOException {
            try {
                if (!slice.seal().isNone()) {
                    return sealed().read(slice, inRun, readBytes());
                }
                long start = slice.offset() + inRun;
                long toBorder = BufferPool.DEFAULT_DATA_BYTES - start % BufferPool.DEFAULT_DATA_BYTES;
                int length = (int) Math.min(Math.min(toBorder, readBytes()), slice.length() - inRun);
                return extents.read(slice, inRun, length);
            } catch (ChunkException e) {
                throw new IOException("extent " + slice.extent() + ": " + e.error() + " " + e.getMessage(), e);
            }
        }

        private SealedReads sealed() throws IOException {
            if (sealed == null) {
                throw new IOException("encrypted bytes in an object that isn't encrypted");
            }
            return sealed;
        }

        private void more() throws RequestException, IOException {
            try {
                runs = metadata.ask(
                                bucket,
                                key,
                                partition -> new ObjectQuery.ReadRuns(
                                        partition,
                                        key,
                                        found.version().version(),
                                        found.offset() + done,
                                        found.length() - done))
                        .runs();
            } catch (RefusedException e) {
                throw new IOException("the object was deleted and reclaimed while it was being read", e);
            }
            nextRun = 0;
            inRun = 0;
            if (runs.isEmpty()) {
                throw new IOException("the object has fewer bytes than its size");
            }
        }
    }
}
