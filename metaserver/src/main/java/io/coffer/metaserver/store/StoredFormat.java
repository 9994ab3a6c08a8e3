package io.coffer.metaserver.store;

import java.io.File;
import java.util.Optional;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Reads what stores say of themselves without opening them, so that a program can leave alone what it doesn't know: nothing is changed. */
public final class StoredFormat {
    /** Reading one row needs only a few tables open. */
    private static final int MAX_OPEN_FILES = 16;

    private StoredFormat() {}

    /**
     * Reads the format of the store in a directory; empty if there is no readable store, in which case opening it
     * reports the reason.
     */
    public static Optional<GroupFormat> read(String directory) {
        if (!new File(directory, "CURRENT").exists()) {
            return Optional.empty();
        }
        try (Options options = new Options().setMaxOpenFiles(MAX_OPEN_FILES);
                RocksDB db = RocksDB.openReadOnly(options, directory)) {
            return Optional.ofNullable(db.get(Tables.FORMAT_ROW)).map(GroupFormat.CODEC::decode);
        } catch (RocksDBException | IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
