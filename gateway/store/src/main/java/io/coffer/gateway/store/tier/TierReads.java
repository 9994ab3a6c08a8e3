package io.coffer.gateway.store.tier;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.tier.StorageClass;
import io.coffer.common.unit.HeapShare;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.extent.ExtentRange;
import io.coffer.gateway.store.extent.RemoteExtents;
import io.coffer.gateway.store.remote.RemoteException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Reads ranges of remote extents. Long reads share blocks of a few megabytes, because every request to a remote costs time and money. Thread-safe. */
final class TierReads implements RemoteExtents {

    private static final int BLOCK_BYTES = 4 << 20;
    private static final long MAX_BLOCKS = HeapShare.TIER_BLOCKS.entries(BLOCK_BYTES);

    /** Shorter reads are of tags and tables, which lie apart from the data. */
    private static final int MIN_SEQUENTIAL_BYTES = 32 << 10;

    /** A block that was not used for this time may be dropped. One whose end was read waits only for the pieces that were read ahead with it. */
    private static final Duration IDLE = Duration.ofSeconds(2);

    private static final Duration IDLE_AFTER_END = Duration.ofMillis(50);

    /** A tier that does not answer must not take the memory or the requests of other objects. */
    private static final int READS_PER_TIER = 64;

    private static final Duration WAIT_FOR_TURN = Duration.ofSeconds(5);

    private final ClassCatalog classes;
    private final Function<StorageClass.Tier, TierBucket> buckets;
    private final TierCounts counts;
    private final Consumer<StorageClass> unexpectedArchives;
    private final Map<VolumeId, Semaphore> turns = new ConcurrentHashMap<>();

    /** Guarded by this, as are the times of the blocks. */
    private final Map<Place, Block> blocks = new HashMap<>();

    private record Place(ExtentId extent, long start) {}

    private static final class Block {
        /** Completes with null if the read fails. */
        final CompletableFuture<@Nullable ByteBuffer> bytes = new CompletableFuture<>();

        final AtomicBoolean isBegun = new AtomicBoolean();
        long keptUntilNanos;
        boolean hasEnded;
    }

    /** @param unexpectedArchives is told of a class whose remote has archived an object that should be readable */
    TierReads(
            ClassCatalog classes,
            Function<StorageClass.Tier, TierBucket> buckets,
            TierCounts counts,
            Consumer<StorageClass> unexpectedArchives) {
        this.unexpectedArchives = unexpectedArchives;
        this.classes = classes;
        this.buckets = buckets;
        this.counts = counts;
    }

    @Override
    public ByteBuffer read(ExtentRange range) throws ChunkException, RequestException {
        ExtentSlice slice = range.of();
        Semaphore turn = turns.computeIfAbsent(slice.volume(), _ -> new Semaphore(READS_PER_TIER));
        try {
            if (!turn.tryAcquire(WAIT_FOR_TURN.toNanos(), TimeUnit.NANOSECONDS)) {
                throw new ChunkException(ChunkError.OVERLOADED, "too many reads wait for the remote tier");
            }
            try {
                ByteBuffer shared = fromWindow(range);
                return shared != null ? shared : fetch(slice, range.position(), range.length());
            } finally {
                turn.release();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new RequestException(RequestError.SERVICE_UNAVAILABLE);
        }
    }

    @Override
    public boolean isArchive(VolumeId tier) throws RequestException {
        return classes.withId(tier).filter(StorageClass::isRemoteArchive).isPresent();
    }

    @Override
    public boolean hasArchives() throws RequestException {
        return classes.recent().stream().anyMatch(StorageClass::isRemoteArchive);
    }

    /** Returns null if the range has to be read by itself. */
    private @Nullable ByteBuffer fromWindow(ExtentRange range) throws ChunkException, RequestException {
        ExtentSlice slice = range.of();
        long start = range.position() - range.position() % BLOCK_BYTES;
        int length = (int) Math.min(BLOCK_BYTES, slice.extentLength() - start);
        long left = start + length - range.position() - range.length();
        if (left < 0 || slice.length() < BLOCK_BYTES / 4 || range.length() < MIN_SEQUENTIAL_BYTES) {
            return null;
        }
        Place place = new Place(slice.extent(), start);
        Block block = use(place, left < MIN_SEQUENTIAL_BYTES);
        if (block == null) {
            return null;
        }
        if (!block.isBegun.getAndSet(true)) {
            try {
                block.bytes.complete(fetch(slice, start, length));
            } finally {
                if (block.bytes.complete(null)) {
                    drop(place);
                }
            }
        }
        ByteBuffer bytes = block.bytes.join();
        if (bytes == null) {
            return null;
        }
        keep(block);
        return bytes.slice((int) (range.position() - start), range.length());
    }

    /** Returns null if all blocks are in use. */
    private synchronized @Nullable Block use(Place place, boolean isEnd) {
        long now = System.nanoTime();
        Block block = blocks.get(place);
        if (block == null) {
            blocks.values().removeIf(other -> other.bytes.isDone() && now - other.keptUntilNanos > 0);
            if (blocks.size() >= MAX_BLOCKS) {
                return null;
            }
            block = new Block();
            blocks.put(place, block);
        }
        block.hasEnded |= isEnd;
        keep(block);
        return block;
    }

    private synchronized void keep(Block block) {
        block.keptUntilNanos = System.nanoTime() + (block.hasEnded ? IDLE_AFTER_END : IDLE).toNanos();
    }

    private synchronized void drop(Place place) {
        blocks.remove(place);
    }

    private ByteBuffer fetch(ExtentSlice slice, long position, int length) throws ChunkException, RequestException {
        StorageClass defined = classes.withId(slice.volume())
                .orElseThrow(() -> new ChunkException(ChunkError.NOT_FOUND, "the remote tier was removed"));
        StorageClass.Tier tier = Objects.requireNonNull(defined.tier());
        try {
            ByteBuffer bytes = TierObject.of(slice).read(buckets.apply(tier), position, length);
            counts.read.add(length);
            return bytes;
        } catch (RemoteException e) {
            counts.failedReads.increment();
            if (TierProbe.isArchived(e)) {
                if (!tier.isRemoteArchive()) {
                    unexpectedArchives.accept(defined);
                }
                throw new ChunkException(ChunkError.ARCHIVED, "the remote '" + tier.remote() + "' has archived it", e);
            }
            throw new ChunkException(
                    TierProbe.isLoss(e) ? ChunkError.NOT_FOUND : ChunkError.UNAVAILABLE,
                    "the remote '" + tier.remote() + "' has failed: " + e.getMessage(),
                    e);
        } catch (ChunkException e) {
            counts.failedReads.increment();
            throw e;
        }
    }
}
