package io.coffer.metaserver.restore;

import io.coffer.common.chunk.ChunkAddress;
import io.coffer.common.cluster.Member;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.metaserver.restore.DiskSurvey.Holder;
import io.coffer.metaserver.state.content.ContentRows;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Rows;
import io.coffer.metaserver.store.Tables;
import io.coffer.metaserver.store.Transaction;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/**
 * Lists of chunks and the disks that have them, as rows of a scratch store. A list is named by the prefix of its keys. Thread-safe.
 *
 * <p>A key is the prefix, the extent, the volume, the slot, and a number that stands for the disk. Rows with an unknown number are ignored.
 */
final class FoundChunks {
    private static final int EXTENT_BYTES = 2 * Long.BYTES;
    private static final int PLACED_BYTES = EXTENT_BYTES + Long.BYTES;

    private final Map<Long, Member.Location> places = new ConcurrentHashMap<>();
    private final Map<Member.Location, Long> numbers = new ConcurrentHashMap<>();

    /** An extent in a volume. A write that was tried again may have left chunks of one extent in two volumes. */
    record Placed(ExtentId extent, VolumeId volume) {
        static Placed of(ChunkAddress chunk) {
            return new Placed(chunk.extent(), chunk.volume());
        }
    }

    /** Makes the rows with this number count for a disk. */
    void admit(long number, Member.Location location) {
        places.put(number, location);
    }

    static void add(Transaction tx, byte[] list, Placed placed, int slot, long number) {
        tx.put(
                Tables.NUMBERS,
                prefix(list, placed, Integer.BYTES + Long.BYTES)
                        .putInt(slot)
                        .putLong(number)
                        .array(),
                1L);
    }

    /** Adds a row that only this instance sees. */
    void add(Transaction tx, byte[] list, Placed placed, Holder holder) {
        add(tx, list, placed, holder.slot(), numbers.computeIfAbsent(holder.location(), this::number));
    }

    /** Goes through the extents of a list in the order of their ids, each with all disks that have a chunk of it. */
    void each(Reader reader, byte[] list, BiConsumer<Placed, List<Holder>> action) {
        try (Rows<Long> rows = reader.scanPrefix(Tables.NUMBERS, list)) {
            while (rows.valid()) {
                byte[] group = Arrays.copyOf(rows.key(), list.length + PLACED_BYTES);
                List<Holder> holders = new ArrayList<>();
                for (; rows.valid() && Keys.startsWith(rows.key(), group); rows.next()) {
                    collect(rows.key(), group.length, holders);
                }
                ByteBuffer ids = ByteBuffer.wrap(group).position(list.length);
                if (!holders.isEmpty()) {
                    action.accept(
                            new Placed(new ExtentId(ids.getLong(), ids.getLong()), new VolumeId(ids.getLong())),
                            holders);
                }
            }
        }
    }

    /** The disks that have chunks of one extent of a list. */
    List<Holder> of(Reader reader, byte[] list, Placed placed) {
        byte[] prefix = prefix(list, placed, 0).array();
        List<Holder> holders = new ArrayList<>();
        try (Rows<Long> rows = reader.scanPrefix(Tables.NUMBERS, prefix)) {
            for (; rows.valid(); rows.next()) {
                collect(rows.key(), prefix.length, holders);
            }
        }
        return holders;
    }

    private void collect(byte[] row, int at, List<Holder> holders) {
        ByteBuffer rest = ByteBuffer.wrap(row).position(at);
        int slot = rest.getInt();
        Member.Location place = places.get(rest.getLong());
        if (place != null) {
            holders.add(new Holder(slot, place));
        }
    }

    private static ByteBuffer prefix(byte[] list, Placed placed, int more) {
        return ByteBuffer.allocate(list.length + PLACED_BYTES + more)
                .put(list)
                .put(ContentRows.extent(placed.extent()))
                .putLong(placed.volume().value());
    }

    /** How many different chunks of an extent these disks have. */
    static int slots(List<Holder> holders) {
        return (int) holders.stream().mapToInt(Holder::slot).distinct().count();
    }

    private long number(Member.Location location) {
        long number = UUID.randomUUID().getLeastSignificantBits();
        admit(number, location);
        return number;
    }
}
