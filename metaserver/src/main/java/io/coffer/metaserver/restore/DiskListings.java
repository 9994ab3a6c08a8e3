package io.coffer.metaserver.restore;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.chunk.ChunkDescriptor;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.cluster.Member;
import io.coffer.common.cluster.ProtectionScheme;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.restore.DiskSurvey.Holder;
import io.coffer.metaserver.restore.FoundChunks.Placed;
import io.coffer.metaserver.store.AppliedIndex;
import io.coffer.metaserver.store.Family;
import io.coffer.metaserver.store.GroupKind;
import io.coffer.metaserver.store.GroupStore;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.ScalarRows;
import io.coffer.metaserver.store.StoreResources;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The listed chunks of all disks, in scratch stores that a later attempt to restore the same backup opens again. The volumes are divided among the
 * stores, so that many disks can be recorded at once. Thread-safe.
 *
 * <p>Rows carry the number of their listing, which follows from the disk's last commit. The rows of a disk that has changed, or is absent now, are
 * therefore ignored. Each store has its own position for each listing, because a crash may set the stores back by different amounts.
 */
final class DiskListings implements AutoCloseable {
    private static final byte KNOWN = 'k';
    private static final byte UNKNOWN = 'u';
    private static final byte POSITION = 'p';
    private static final Table<String> TEXTS = new Table<>(Family.META, ScalarRows.TEXT);
    private static final Table<ByteBuffer> BYTES = new Table<>(Family.META, ScalarRows.BYTES);
    private static final Duration FLUSH_EVERY = Duration.ofMinutes(1);

    private final List<GroupStore> stores = new ArrayList<>();
    private final FoundChunks known = new FoundChunks();
    private final AtomicLong flushedNanos = new AtomicLong(System.nanoTime());

    /** The last extent that a listing has recorded, and the bytes of its chunks up to there. */
    record Position(@Nullable ExtentId after, long bytes) {
        static final Position START = new Position(null, 0);
    }

    void open(String prefix, int count, StoreResources resources) {
        for (int i = 0; i < count; i++) {
            stores.add(GroupStore.open(prefix + "-" + i + "-of-" + count, GroupKind.SYSTEM, resources));
        }
    }

    /** Returns the number of a disk's listing, whose rows count from now on. */
    long begin(Member.Location location, DiskStatus disk) {
        String state = location + " " + disk.state() + " " + disk.sequence() + " " + disk.liveBytes() + " "
                + disk.obeyedRevision();
        long listing = UUID.nameUUIDFromBytes(Keys.utf8(state)).getLeastSignificantBits();
        known.admit(listing, location);
        return listing;
    }

    Position position(long listing) {
        return stores.stream()
                .map(store -> position(store.begin(), listing))
                .min(Comparator.comparing(Position::after, Comparator.nullsFirst(Comparator.naturalOrder())))
                .orElseThrow();
    }

    private static Position position(Reader reader, long listing) {
        ByteBuffer row = reader.get(BYTES, key(POSITION, listing, 0).array());
        return row == null ? Position.START : new Position(new ExtentId(row.getLong(), row.getLong()), row.getLong());
    }

    /** Records a page, divided by whether the metadata name its chunks. */
    void record(long listing, List<ChunkDescriptor> named, List<ChunkDescriptor> unknown, Position end) {
        List<Transaction> changes = stores.stream().map(GroupStore::begin).toList();
        for (ChunkDescriptor chunk : named) {
            ChunkAddress address = chunk.address();
            FoundChunks.add(
                    changes.get(indexOf(address.volume())),
                    listOf(address.volume()),
                    Placed.of(address),
                    address.index(),
                    listing);
        }
        unknown.forEach(chunk -> changes.getFirst()
                .put(TEXTS, unknownRow(listing, chunk), chunk.scheme().toString()));
        ExtentId last = Objects.requireNonNull(end.after());
        for (int i = 0; i < stores.size(); i++) {
            changes.get(i)
                    .put(
                            BYTES,
                            key(POSITION, listing, 0).array(),
                            ByteBuffer.allocate(3 * Long.BYTES)
                                    .putLong(last.high())
                                    .putLong(last.low())
                                    .putLong(end.bytes())
                                    .flip());
            commit(stores.get(i), changes.get(i));
        }
        long flushed = flushedNanos.get();
        if (System.nanoTime() - flushed > FLUSH_EVERY.toNanos()
                && flushedNanos.compareAndSet(flushed, System.nanoTime())) {
            flush();
        }
    }

    void flush() {
        stores.forEach(GroupStore::flush);
    }

    private static byte[] unknownRow(long listing, ChunkDescriptor chunk) {
        ChunkAddress address = chunk.address();
        return key(UNKNOWN, listing, 6 * Long.BYTES + Integer.BYTES)
                .putLong(address.volume().value())
                .putLong(address.volumeEpoch())
                .putLong(address.extent().high())
                .putLong(address.extent().low())
                .putInt(address.index())
                .putLong(chunk.length())
                .putLong(chunk.extentLength())
                .array();
    }

    /** Goes through the recorded chunks that the metadata do not name, up to a position. */
    void eachUnknown(long listing, DiskId disk, Position end, Parallel.Action<ChunkDescriptor, ChunkException> action)
            throws ChunkException {
        ExtentId last = end.after();
        byte[] prefix = key(UNKNOWN, listing, 0).array();
        try (Rows<String> rows = stores.getFirst().begin().scanPrefix(TEXTS, prefix)) {
            for (; last != null && rows.valid(); rows.next()) {
                ByteBuffer row = ByteBuffer.wrap(rows.key()).position(prefix.length);
                ChunkAddress address = new ChunkAddress(
                        disk,
                        new VolumeId(row.getLong()),
                        row.getLong(),
                        new ExtentId(row.getLong(), row.getLong()),
                        row.getInt());
                if (address.extent().compareTo(last) <= 0) {
                    action.run(new ChunkDescriptor(
                            address, ProtectionScheme.parse(rows.value()), row.getLong(), row.getLong()));
                }
            }
        }
    }

    /** Counts a chunk as named, for this attempt only. */
    void note(Placed placed, Holder holder) {
        GroupStore store = stores.get(indexOf(placed.volume()));
        Transaction tx = store.begin();
        known.add(tx, listOf(placed.volume()), placed, holder);
        commit(store, tx);
    }

    List<Holder> holders(Placed placed) {
        return known.of(stores.get(indexOf(placed.volume())).begin(), listOf(placed.volume()), placed);
    }

    void each(VolumeId volume, BiConsumer<Placed, List<Holder>> action) {
        known.each(stores.get(indexOf(volume)).begin(), listOf(volume), action);
    }

    /** The transactions only write, so they can be built side by side. */
    private static void commit(GroupStore store, Transaction tx) {
        synchronized (store) {
            store.commit(tx, new AppliedIndex(1, store.applied().index() + 1));
        }
    }

    private int indexOf(VolumeId volume) {
        return Math.floorMod(volume.value(), stores.size());
    }

    private static byte[] listOf(VolumeId volume) {
        return key(KNOWN, volume.value(), 0).array();
    }

    private static ByteBuffer key(byte first, long number, int more) {
        return ByteBuffer.allocate(1 + Long.BYTES + more).put(first).putLong(number);
    }

    @Override
    public void close() {
        stores.forEach(GroupStore::close);
        stores.clear();
    }
}
