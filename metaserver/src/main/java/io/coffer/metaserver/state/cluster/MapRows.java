package io.coffer.metaserver.state.cluster;

import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;

/** Writes the rows of the cluster map. Invariant: the map's revision rises exactly when a row changes. */
public final class MapRows {
    private MapRows() {}

    /** Stores a row, and raises the revision unless the value is unchanged. */
    public static <V> void put(Transaction tx, Table<V> table, byte[] key, V value) {
        if (!value.equals(tx.get(table, key))) {
            tx.put(table, key, value);
            changed(tx);
        }
    }

    /** Deletes an existing row. */
    public static void delete(Transaction tx, Table<?> table, byte[] key) {
        tx.delete(table, key);
        changed(tx);
    }

    private static void changed(Transaction tx) {
        tx.put(
                ClusterRows.ALLOCATORS,
                ClusterRows.ALLOCATORS_ROW,
                Allocators.read(tx).nextRevision());
    }
}
