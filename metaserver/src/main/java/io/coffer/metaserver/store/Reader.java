package io.coffer.metaserver.store;

import io.coffer.common.id.PartitionId;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A state of one group's rows. */
public interface Reader {
    <V> @Nullable V get(Table<V> table, byte[] key);

    /** A row of the one table in {@link Family#PARTITIONS}, whose rows a reader may keep in memory. */
    default <V> @Nullable V partition(Table<V> table, PartitionId id) {
        return get(table, Keys.partition(id));
    }

    /** Counts a request towards the load of a partition, which is kept in memory and is no part of the state. */
    default void noteRequest(PartitionId partition) {}

    /**
     * The rows from {@code from}, inclusive, to {@code to}, exclusive, standing at the first.
     *
     * @param to null for no end
     */
    <V> Rows<V> scan(View<V> view, byte[] from, byte @Nullable [] to);

    /** The same, but it stops when it has taken all steps; without them it never does. */
    default <V> Rows<V> scan(View<V> view, byte[] from, byte @Nullable [] to, @Nullable Steps steps) {
        return scan(view, from, to);
    }

    /** The rows whose keys begin with {@code prefix}. */
    default <V> Rows<V> scanPrefix(View<V> view, byte[] prefix) {
        return scan(view, prefix, Keys.successor(prefix));
    }

    /** The value of the first row in a range; null when there is none. */
    default <V> @Nullable V first(View<V> view, byte[] from, byte @Nullable [] to) {
        try (Rows<V> rows = scan(view, from, to)) {
            return rows.valid() ? rows.value() : null;
        }
    }

    /** The keys of all rows that begin with {@code prefix}. */
    default <V> List<byte[]> keys(View<V> view, byte[] prefix) {
        List<byte[]> keys = new ArrayList<>();
        try (Rows<V> rows = scanPrefix(view, prefix)) {
            for (; rows.valid(); rows.next()) {
                keys.add(rows.key());
            }
        }
        return keys;
    }

    /** The values of all rows whose keys begin with {@code prefix}. */
    default <V> List<V> all(View<V> view, byte[] prefix) {
        List<V> values = new ArrayList<>();
        try (Rows<V> rows = scanPrefix(view, prefix)) {
            for (; rows.valid(); rows.next()) {
                values.add(rows.value());
            }
        }
        return values;
    }
}
