package io.coffer.gateway.store.extent;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.cluster.Volume;
import io.coffer.common.erasure.Striping;
import io.coffer.common.id.ExtentId;
import io.coffer.common.io.BufferPool;
import io.coffer.common.io.PooledBuffer;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.trace.Work;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.payload.DataKeys;
import io.coffer.gateway.store.placement.ReadOrder;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Reads verified bytes of a replicated, erasure-coded or remote extent, and follows its volume when members move. Thread-safe. */
public final class ExtentReader {
    private final ChunkPlaces places;
    private final BufferPool buffers;
    private final ChunkReads reads;
    private final CopyReader copies;
    private final CodedReader codes;
    private final AtomicLong turns = new AtomicLong();

    public ExtentReader(ChunkPlaces places, BufferPool buffers) {
        this.places = places;
        this.buffers = buffers;
        this.reads = new ChunkReads(places);
        this.copies = new CopyReader(reads, places, buffers);
        this.codes = new CodedReader(reads, buffers, places.metrics());
    }

    /**
     * A buffer with the range. Throws a copy's failure when none can be read.
     *
     * @throws RequestException SlowDown when no buffer is free
     */
    public PooledBuffer read(ExtentRange range) throws ChunkException, RequestException {
        return read(range, null);
    }

    /** @param runs if not null, they {@linkplain ExtentRuns#bring bring} bytes of the range */
    public PooledBuffer read(ExtentRange range, @Nullable ExtentRuns runs) throws ChunkException, RequestException {
        return read(range, runs, List.of());
    }

    private PooledBuffer read(ExtentRange range, @Nullable ExtentRuns runs, List<Integer> missed)
            throws ChunkException, RequestException {
        if (range.of().volume().isTier()) {
            return readRemote(range);
        }
        RetryDeadline patience = new RetryDeadline();
        ExtentSlice slice = range.of();
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(slice.volume());
        boolean refreshed = volume == null;
        if (volume == null) {
            map = places.maps().refresh();
            volume = map.volumes().get(slice.volume());
        }
        while (volume != null) {
            try {
                return read(
                        inVolume(volume, range),
                        without(missed, order(map, volume, slice, turn(volume, range))),
                        slice.lengthOnDisks(),
                        runs);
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
        throw unknownVolume(slice);
    }

    /**
     * Has the members send a slice from a range on, or returns null unless the reader is known to want the rest of a long slice.
     *
     * @param keys those with which the caller decrypts all bytes of a sealed slice; null if it takes them as they are stored
     */
    public @Nullable ExtentRuns openRuns(ExtentRange first, @Nullable DataKeys keys) throws RequestException {
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(first.of().volume());
        if (volume == null || !first.beginsRun()) {
            return null;
        }
        // Other entries of a pack may be plaintext.
        boolean isCiphertext = keys != null
                && first.of().packing() == null
                && keys.isSecret(first.of().seal());
        return new ExtentRuns(
                reads,
                first.of(),
                inVolume(volume, first),
                order(map, volume, first.of(), steadyTurn(volume, first)),
                isCiphertext);
    }

    /** The longest round trip to the places that a range's slice is read from, or zero if all are near. */
    public Duration distance(ExtentRange range) throws RequestException {
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(range.of().volume());
        if (volume == null) {
            return Duration.ZERO;
        }
        return order(map, volume, range.of(), steadyTurn(volume, range)).stream()
                .limit(
                        volume.scheme().readQuorum() == 1
                                ? 1
                                : volume.scheme().layout().width())
                .map(reads::distance)
                .max(Comparator.naturalOrder())
                .orElse(Duration.ZERO);
    }

    /** Widens a range of an encrypted extent's tags to all the tags that the same reads can bring: under a code, those in the same cells. */
    public ExtentRange withNeighbouringTags(ExtentRange tags) throws RequestException {
        ExtentSlice slice = tags.of();
        long from = SealedLayout.openLength(slice.extentLength());
        long to = slice.extentLength();
        Volume volume = places.maps().get().volumes().get(slice.volume());
        if (volume != null && volume.scheme().readQuorum() > 1) {
            Striping striping =
                    new Striping(slice.lengthOnDisks(), volume.scheme().readQuorum());
            long first = tags.position();
            long last = first + tags.length() - 1;
            from = Math.max(
                    from, first - striping.locate(slice.packStart() + first).cellOffset());
            to = Math.min(to, last + striping.locate(slice.packStart() + last).left());
        }
        return new ExtentRange(slice, from, (int) (to - from), tags.wanted());
    }

    public RemoteExtents tiers() {
        return places.tiers();
    }

    public boolean isInArchive(ExtentSlice slice) throws RequestException {
        return slice.volume().isTier() && places.tiers().isArchive(slice.volume());
    }

    /** The buffer is taken last, so that a slow remote keeps none from other downloads. */
    private PooledBuffer readRemote(ExtentRange range) throws ChunkException, RequestException {
        ByteBuffer bytes = places.tiers().read(range);
        try {
            PooledBuffer buffer = ChunkReads.acquire(buffers, 1).getFirst();
            buffer.buffer().put(bytes).flip();
            return buffer;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    private PooledBuffer read(
            ChunkRange range, List<ReadOrder.Copy> order, long extentLength, @Nullable ExtentRuns runs)
            throws ChunkException, RequestException {
        try {
            return range.volume().scheme().layout() instanceof ProtectionScheme.Replicated
                    ? copies.read(range, order, runs)
                    : codes.read(range, order, extentLength, runs);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    /**
     * Reads the range on the caller's thread if this process keeps its volume, or if it lies in the page cache of this host.
     *
     * @return null if another process has to be asked for it
     */
    public @Nullable PooledBuffer readNearby(ExtentRange range) throws ChunkException, RequestException {
        if (range.of().volume().isTier()) {
            return null;
        }
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(range.of().volume());
        return volume == null || !isRemote(map, volume) ? read(range) : readCached(range);
    }

    /** A buffer with the range if a dataserver on this host has it in the page cache and a buffer is free, or else null. It never waits. */
    public @Nullable PooledBuffer readCached(ExtentRange range) throws RequestException {
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(range.of().volume());
        PooledBuffer buffer = volume == null ? null : buffers.tryAcquire().orElse(null);
        if (volume == null || buffer == null) {
            return null;
        }
        boolean filled = false;
        try {
            ByteBuffer target = buffer.buffer().limit(range.length()).duplicate();
            filled = volume.scheme().layout() instanceof ProtectionScheme.Replicated
                    ? copies.readCached(
                            inVolume(volume, range), order(map, volume, range.of(), steadyTurn(volume, range)), target)
                    : codes.readCached(
                            inVolume(volume, range),
                            order(map, volume, range.of(), 0),
                            range.of().lengthOnDisks(),
                            target);
            return filled ? buffer : null;
        } finally {
            if (!filled) {
                buffer.close();
            }
        }
    }

    /** Whether an operator has given up the volume of an extent that an object still names. No other volume leaves the map while it is in use. */
    public boolean isGivenUp(ExtentSlice slice) throws RequestException {
        return !slice.volume().isTier()
                && !places.maps().get().volumes().containsKey(slice.volume())
                && !places.maps().refresh().volumes().containsKey(slice.volume());
    }

    private static boolean isRemote(ClusterMap map, Volume volume) {
        Node node = map.nodes().get(volume.members().getFirst().node());
        return node != null && !node.address().isEmpty();
    }

    /**
     * How many of the ranges, from the first one on, are cheaper to read with {@link #readRow} than one by one: the cells of a coded row of which
     * one will have to be rebuilt. Otherwise 1.
     */
    public int together(List<ExtentRange> ranges) throws RequestException {
        ExtentRange first = ranges.getFirst();
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(first.of().volume());
        if (volume == null
                || !(volume.scheme().layout() instanceof ProtectionScheme.ErasureCoded scheme)
                || ranges.size() < scheme.data()
                || first.position() % ((long) scheme.data() * Striping.CELL_BYTES) != 0) {
            return 1;
        }
        for (int i = 0; i < scheme.data(); i++) {
            long position = first.position() + (long) i * Striping.CELL_BYTES;
            if (!ranges.get(i).equals(new ExtentRange(first.of(), position, Striping.CELL_BYTES, first.wanted()))) {
                return 1;
            }
        }
        return CodedReader.lacksData(volume.scheme(), order(map, volume, first.of(), 0)) ? scheme.data() : 1;
    }

    /** A buffer for each cell of the full row that begins with this one. It tries once, and does not follow a volume that has changed. */
    public List<PooledBuffer> readRow(ExtentRange firstCell)
            throws ChunkException, RequestException, InterruptedException {
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(firstCell.of().volume());
        if (volume == null) {
            throw unknownVolume(firstCell.of());
        }
        return codes.readRow(inVolume(volume, firstCell), order(map, volume, firstCell.of(), turn(volume, firstCell)));
    }

    private long turn(Volume volume, ExtentRange range) {
        if (range.isOneOfMany()) {
            return steadyTurn(volume, range);
        }
        // Blocks and their tags come from one copy, because each disk first has to seek the chunk's checksums.
        boolean hasTagsApart =
                !range.of().seal().isNone() && range.of().extentLength() > BufferPool.DEFAULT_BUFFER_BYTES;
        return hasTagsApart ? turnOfRequest(range) : turns.getAndIncrement();
    }

    private static long turnOfRequest(ExtentRange range) {
        return range.of().extent().low() + Work.current().request().hashCode();
    }

    /** The pieces of a run come from the members whose disks have prefetched them. Copies take turns with the runs, and requests differ in their choice. */
    private long steadyTurn(Volume volume, ExtentRange range) {
        long run = volume.scheme().readQuorum() == 1
                ? (range.of().packStart() + range.position()) / ReadHint.MAX_AHEAD
                : 0;
        return turnOfRequest(range) + run;
    }

    /** Has each disk begin to read its first run of a slice, and does not wait for them. */
    public void announce(ExtentSlice slice) throws RequestException {
        ClusterMap map = places.maps().get();
        Volume volume = map.volumes().get(slice.volume());
        if (volume == null) {
            return;
        }
        int data = volume.scheme().readQuorum();
        Set<Member.Location> told = new HashSet<>();
        for (long at = slice.offset();
                at < slice.offset() + slice.length();
                at += ReadHint.MAX_AHEAD - at % ReadHint.MAX_AHEAD) {
            ExtentRange first = new ExtentRange(slice, at, 1);
            ChunkRange range = inVolume(volume, first)
                    .part(
                            new Striping(slice.lengthOnDisks(), data)
                                    .locate(slice.packStart() + at)
                                    .chunkOffset(),
                            1);
            order(map, volume, slice, steadyTurn(volume, first)).stream()
                    .filter(copy -> copy.answers() && (data == 1 || range.piece(copy) < data))
                    .limit(data)
                    .filter(copy -> told.add(copy.place()))
                    .forEach(copy -> reads.touch(range, copy));
        }
    }

    private static ChunkException unknownVolume(ExtentSlice slice) {
        return new ChunkException(
                ChunkError.NOT_FOUND,
                "the cluster has no volume " + slice.volume().value() + "; it may have been given up");
    }

    private static ChunkRange inVolume(Volume volume, ExtentRange range) {
        return new ChunkRange(
                volume, range.of().extent(), range.of().packStart() + range.position(), range.length(), range.ahead());
    }

    private List<ReadOrder.Copy> order(ClusterMap map, Volume volume, ExtentSlice slice, long turn) {
        return ReadOrder.of(
                map, volume.forReading(slice.extent()), places.health()::avoidReads, places.location(), turn);
    }

    private static List<ReadOrder.Copy> without(List<Integer> members, List<ReadOrder.Copy> order) {
        return members.isEmpty()
                ? order
                : order.stream().filter(copy -> !members.contains(copy.index())).toList();
    }

    /** Shows all bytes of an extent as they are stored, piece by piece. */
    void readAll(ExtentSlice extent, Pieces pieces) throws ChunkException, RequestException {
        readAll(extent, List.of(), pieces);
    }

    /** The same for a write that some members have missed. The map does not say so, and their lack of the chunk would be reported as a loss. */
    void readAll(ExtentSlice extent, List<Integer> missed, Pieces pieces) throws ChunkException, RequestException {
        for (long offset = 0; offset < extent.extentLength(); offset += BufferPool.DEFAULT_DATA_BYTES) {
            int length = (int) Math.min(BufferPool.DEFAULT_DATA_BYTES, extent.extentLength() - offset);
            try (PooledBuffer piece = read(new ExtentRange(extent.stored(), offset, length), null, missed)) {
                pieces.accept(piece.buffer());
            }
        }
    }

    /** Shows the bytes of a coded extent that was just written, and fails unless all its chunks are intact: see {@link ReadBack}. */
    void readBack(Volume volume, ExtentId extent, long length, Pieces pieces) throws ChunkException {
        ReadBack.of(places, volume, extent, length, pieces);
    }

    /** Takes the next bytes of an extent; must not keep the buffer. */
    @FunctionalInterface
    interface Pieces {
        void accept(ByteBuffer piece) throws ChunkException;
    }
}
