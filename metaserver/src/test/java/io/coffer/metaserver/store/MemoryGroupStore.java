package io.coffer.metaserver.store;

import java.nio.ByteBuffer;
import org.rocksdb.Env;
import org.rocksdb.RocksMemEnv;

/** A group's store whose files are in memory, and are gone when it is closed. */
public final class MemoryGroupStore implements AutoCloseable {
    /** Shared by all such stores for as long as the JVM runs. */
    private static final StoreResources RESOURCES = new StoreResources(256 << 20, 128 << 20);

    private final Env files = new RocksMemEnv(Env.getDefault());
    private final GroupStore rows;

    public MemoryGroupStore(GroupKind kind) {
        rows = GroupStore.open(files, "/in-memory", kind, RESOURCES);
    }

    /** A store with the same rows, as a checkpoint has them. */
    public MemoryGroupStore copy() {
        MemoryGroupStore copy = new MemoryGroupStore(rows.kind());
        Transaction tx = copy.rows.begin();
        for (Family family : GroupStore.families(rows.kind())) {
            Table<ByteBuffer> raw = new Table<>(family, ScalarRows.BYTES);
            try (Rows<ByteBuffer> found = rows.begin().scan(raw, new byte[0], null)) {
                for (; found.valid(); found.next()) {
                    tx.put(raw, found.key(), found.value());
                }
            }
        }
        copy.rows.commit(tx, rows.applied());
        return copy;
    }

    public GroupStore rows() {
        return rows;
    }

    @Override
    public void close() {
        rows.abandon();
        files.close();
    }
}
