package io.coffer.gateway.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.gateway.error.RequestError;
import io.coffer.gateway.error.RequestException;
import io.coffer.gateway.placement.ReadOrder;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Reads verified bytes of an extent, whether it is kept as copies or as a code, and follows its volume when members move. Thread-safe. */
public final class ExtentReader {
    private final ChunkPlaces places;
    private final ChunkReads reads;
    private final CopyReader copies;
    private final CodedReader codes;
    private final AtomicLong turns = new AtomicLong();

    public ExtentReader(ChunkPlaces places, BufferPool buffers) {
        this.places = places;
        this.reads = new ChunkReads(places);
        this.copies = new CopyReader(reads, places, buffers);
        this.codes = new CodedReader(reads, buffers);
    }

    /**
     * A buffer with {@code length} bytes from {@code offset} inside the slice. Throws a copy's failure when none can be read.
     *
     * @throws RequestException SlowDown when no buffer is free
     */
    public PooledBuffer read(ExtentSlice slice, long offset, int length) throws ChunkException, RequestException {
        Patience patience = new Patience();
        long position = slice.offset() + offset;
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(slice.volume());
        boolean refreshed = volume == null;
        if (volume == null) {
            map = places.maps().refresh();
            volume = map.volumes().get(slice.volume());
        }
        while (volume != null) {
            try {
                return read(map, new ChunkRange(volume, slice.extent(), position, length), slice.extentLength());
            } catch (ChunkException e) {
                // Whatever the reason: members may have moved since this map.
                map = refreshed ? places.maps().get() : places.maps().refresh();
                refreshed = true;
                Volume before = volume;
                volume = map.volumes().get(slice.volume());
                if (volume == null || before.equals(volume)) {
                    if (e.error() != ChunkError.UNAVAILABLE || patience.isOver()) {
                        throw e;
                    }
                    patience.pause(e);
                }
            }
        }
        throw new ChunkException(ChunkError.NOT_FOUND, "unknown volume " + slice.volume());
    }

    private PooledBuffer read(ClusterMap map, ChunkRange range, long extentLength)
            throws ChunkException, RequestException {
        List<ReadOrder.Copy> order = ReadOrder.of(
                map, range.volume(), places.health()::avoidReads, places.location(), turns.getAndIncrement());
        try {
            return range.volume().scheme() instanceof ProtectionScheme.Replicated
                    ? copies.read(range, order)
                    : codes.read(range, order, extentLength);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    /** Shows all bytes of an extent as they are stored, piece by piece. */
    void readAll(ExtentSlice extent, Pieces pieces) throws ChunkException, RequestException {
        ExtentSlice whole = new ExtentSlice(
                extent.extent(), extent.volume(), extent.owner(), extent.extentLength(), 0, extent.extentLength());
        for (long offset = 0; offset < whole.length(); offset += BufferPool.DEFAULT_DATA_BYTES) {
            int length = (int) Math.min(BufferPool.DEFAULT_DATA_BYTES, whole.length() - offset);
            try (PooledBuffer piece = read(whole, offset, length)) {
                pieces.accept(piece.buffer());
            }
        }
    }

    /** Takes the next bytes of an extent; must not keep the buffer. */
    @FunctionalInterface
    interface Pieces {
        void accept(ByteBuffer piece) throws ChunkException;
    }

    /** Reads of which another place was asked because the first was slow, since the start. */
    public long hedges() {
        return copies.hedges() + codes.hedges();
    }

    /** Chunks that could not be read, since the start. */
    public long failures() {
        return reads.failures();
    }

    /** Bytes of coded extents that were rebuilt from other chunks, since the start. */
    public long rebuiltBytes() {
        return codes.rebuiltBytes();
    }
}
