package io.coffer.metaserver.store;

import io.coffer.common.id.PartitionId;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ReadOptions;
import org.rocksdb.ReadTier;
import org.rocksdb.RocksDB;

/** The rows of a group at one moment. Not thread-safe. */
public final class Snapshot implements Reader, AutoCloseable {
    private final GroupStore store;
    private final RocksDB db;
    private final ReadTier tier;
    private final org.rocksdb.Snapshot snapshot;
    private final ReadOptions options;

    /** Null when partitions were being changed. */
    private final @Nullable KnownPartitions partitions;

    /** @param tier that may be read */
    Snapshot(GroupStore store, RocksDB db, ReadTier tier) {
        this.store = store;
        this.db = db;
        this.tier = tier;
        KnownPartitions known = store.partitions();
        snapshot = db.getSnapshot();
        partitions = known == store.partitions() ? known : null;
        options = new ReadOptions().setSnapshot(snapshot).setReadTier(tier);
    }

    @Override
    public <V> @Nullable V get(Table<V> table, byte[] key) {
        byte[] row = store.get(table.family(), key, options);
        return row == null ? null : table.codec().decode(row);
    }

    @Override
    public void noteRequest(PartitionId partition) {
        store.requests().add(partition);
    }

    @Override
    public <V> @Nullable V partition(Table<V> table, PartitionId id) {
        return partitions == null
                ? Reader.super.partition(table, id)
                : partitions.get(id, missing -> Reader.super.partition(table, missing));
    }

    @Override
    public <V> Rows<V> scan(View<V> view, byte[] from, byte @Nullable [] to) {
        return scan(view, from, to, null);
    }

    @Override
    public <V> Rows<V> scan(View<V> view, byte[] from, byte @Nullable [] to, @Nullable Steps steps) {
        if (tier != ReadTier.READ_ALL_TIER) {
            throw new NotInMemoryException();
        }
        return store.scan(view, from, to, snapshot, steps);
    }

    @Override
    public void close() {
        options.close();
        db.releaseSnapshot(snapshot);
        snapshot.close();
    }
}
