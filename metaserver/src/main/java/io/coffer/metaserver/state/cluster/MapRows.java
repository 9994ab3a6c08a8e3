package io.coffer.metaserver.state.cluster;

import io.coffer.metaserver.store.Table;
import io.coffer.metaserver.store.Transaction;

/** Rows of the cluster map. Invariant: the map's revision rises with every change of one, and only then. */
public final class MapRows {
    private MapRows() {}

    /** Puts a row; a new revision unless it was the same before. */
    public static <V> void put(Transaction tx, Table<V> table, byte[] key, V value) {
        if (!value.equals(tx.get(table, key))) {
            tx.put(table, key, value);
            changed(tx);
        }
    }

    /** Deletes a row that is there. */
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
