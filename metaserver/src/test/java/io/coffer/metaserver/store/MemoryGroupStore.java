package io.coffer.metaserver.store;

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

    public GroupStore rows() {
        return rows;
    }

    @Override
    public void close() {
        rows.abandon();
        files.close();
    }
}
