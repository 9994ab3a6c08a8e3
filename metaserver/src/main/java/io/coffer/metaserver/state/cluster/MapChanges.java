package io.coffer.metaserver.state.cluster;

import io.coffer.common.cluster.ClusterMapDelta;
import io.coffer.common.cluster.ClusterMapDelta.Changes;
import io.coffer.metaserver.store.Keys;
import io.coffer.metaserver.store.Reader;
import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Derives the change of the cluster map from the rows that a transaction touches, without reading the other rows. */
public final class MapChanges {
    private MapChanges() {}

    /** The revision of the map in these rows. */
    public static long revision(Reader reader) {
        @Nullable Allocators ids = reader.get(ClusterRows.ALLOCATORS, ClusterRows.ALLOCATORS_ROW);
        return ids == null ? 0 : ids.clusterRevision();
    }

    /**
     * Returns the delta, or null if the map is unchanged.
     *
     * @param from the revision before the transaction
     */
    static @Nullable ClusterMapDelta of(Transaction tx, long from) {
        long revision = revision(tx);
        if (revision == from) {
            return null;
        }
        return new ClusterMapDelta(
                from,
                revision,
                changes(tx, ClusterRows.NODES, 'n', ClusterRows::nodeOf),
                changes(tx, ClusterRows.DISKS, 'd', ClusterRows::diskOf),
                changes(tx, ClusterRows.VOLUMES, 'v', ClusterRows::volumeOf),
                changes(tx, ClusterRows.GROUPS, 'g', ClusterRows::groupOf),
                changes(tx, ClusterRows.REMOVED_NODES, 'o', ClusterRows::nodeOf),
                changes(tx, ClusterRows.POLICIES, 'p', ClusterRows::policyOf));
    }

    private static <K, V> Changes<K, V> changes(Transaction tx, Table<V> table, char letter, Function<byte[], K> key) {
        Map<K, V> changed = new HashMap<>();
        Set<K> removed = new HashSet<>();
        tx.<V>changes(table, Keys.letter(letter), (row, value) -> {
            if (value == null) {
                removed.add(key.apply(row));
            } else {
                changed.put(key.apply(row), value);
            }
        });
        return new Changes<>(changed, removed);
    }
}
