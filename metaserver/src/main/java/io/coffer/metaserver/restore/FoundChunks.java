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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Lists of chunks and the disks that have them, as rows of a scratch store. A list is named by the prefix of its keys. Used by one thread.
 *
 * <p>A key is the prefix, the extent, the volume, the slot, and a number that stands for the disk.
 */
final class FoundChunks {
    private static final int EXTENT_BYTES = 2 * Long.BYTES;
    private static final int PLACED_BYTES = EXTENT_BYTES + Long.BYTES;

    private final List<Member.Location> places = new ArrayList<>();
    private final Map<Member.Location, Integer> numbers = new HashMap<>();

    /** An extent in a volume. A write that was tried again may have left chunks of one extent in two volumes. */
    record Placed(ExtentId extent, VolumeId volume) {
        static Placed of(ChunkAddress chunk) {
            return new Placed(chunk.extent(), chunk.volume());
        }
    }

    void add(Transaction tx, byte[] list, Placed placed, Holder holder) {
        tx.put(Tables.NUMBERS, row(list, placed, holder), 1L);
    }

    boolean has(Reader reader, byte[] list, Placed placed, Holder holder) {
        return reader.get(Tables.NUMBERS, row(list, placed, holder)) != null;
    }

    /** Goes through the extents of a list in the order of their ids, each with all disks that have a chunk of it. */
    void each(Reader reader, byte[] list, BiConsumer<Placed, List<Holder>> action) {
        try (Rows<Long> rows = reader.scanPrefix(Tables.NUMBERS, list)) {
            while (rows.valid()) {
                byte[] group = Arrays.copyOf(rows.key(), list.length + PLACED_BYTES);
                List<Holder> holders = new ArrayList<>();
                for (; rows.valid() && Keys.startsWith(rows.key(), group); rows.next()) {
                    holders.add(holder(rows.key(), group.length));
                }
                ByteBuffer ids = ByteBuffer.wrap(group).position(list.length);
                action.accept(
                        new Placed(new ExtentId(ids.getLong(), ids.getLong()), new VolumeId(ids.getLong())), holders);
            }
        }
    }

    /** The disks that have chunks of one extent of a list. */
    List<Holder> of(Reader reader, byte[] list, Placed placed) {
        byte[] prefix = prefix(list, placed, 0).array();
        List<Holder> holders = new ArrayList<>();
        try (Rows<Long> rows = reader.scanPrefix(Tables.NUMBERS, prefix)) {
            for (; rows.valid(); rows.next()) {
                holders.add(holder(rows.key(), prefix.length));
            }
        }
        return holders;
    }

    private Holder holder(byte[] row, int at) {
        ByteBuffer rest = ByteBuffer.wrap(row).position(at);
        return new Holder(rest.getInt(), places.get(rest.getInt()));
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

    private byte[] row(byte[] list, Placed placed, Holder holder) {
        return prefix(list, placed, 2 * Integer.BYTES)
                .putInt(holder.slot())
                .putInt(numbers.computeIfAbsent(holder.location(), this::number))
                .array();
    }

    private int number(Member.Location location) {
        places.add(location);
        return places.size() - 1;
    }
}
