package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.FlushOptions;
import org.rocksdb.Options;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

@NullMarked
class StoredRowsTest {
    private static final int DELETED = 5000;

    @TempDir
    Path directory;

    private static StoredRows<byte[]> scan(RocksDB db, @Nullable Steps steps) {
        return new StoredRows<>(
                db, db.getDefaultColumnFamily(), bytes -> bytes, new byte[0], null, null, steps, new LongAdder());
    }

    private static void flush(RocksDB db, long number) throws RocksDBException {
        db.put(Keys.number(number), new byte[100]);
        try (FlushOptions options = new FlushOptions()) {
            db.flush(options);
        }
    }

    private void damageTables() throws IOException {
        try (var files = Files.list(directory)) {
            for (Path file :
                    files.filter(name -> name.toString().endsWith(".sst")).toList()) {
                byte[] bytes = Files.readAllBytes(file);
                Arrays.fill(bytes, 0, 50, (byte) 7);
                Files.write(file, bytes);
            }
        }
    }

    /** RocksDB keeps the tables that an open scan reads. */
    @Test
    void aScanThatFailsAtItsFirstRowKeepsNothingOpen() throws Exception {
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB db = RocksDB.open(options, directory.toString())) {
            flush(db, 1);
            damageTables();
            assertThatThrownBy(() -> scan(db, null)).isInstanceOf(StoreException.class);
            flush(db, 2);
            assertThat(db.getLongProperty("rocksdb.num-live-versions")).isEqualTo(1);
        }
    }

    /** It isn't promised by RocksDB that a scan which gave up knows how far it came. */
    @Test
    void aScanStopsAmongDeletedRowsAndGoesOnFromThere() throws Exception {
        try (Options options = new Options().setCreateIfMissing(true);
                RocksDB db = RocksDB.open(options, directory.toString())) {
            for (boolean stored : List.of(false, true)) {
                for (long i = 0; i < DELETED; i++) {
                    db.delete(Keys.number(i));
                }
                db.put(Keys.number(DELETED), new byte[1]);
                if (stored) {
                    flush(db, DELETED + 1);
                }
                long passed;
                try (Rows<byte[]> rows = scan(db, new Steps(DELETED / 2))) {
                    assertThat(rows.valid()).isFalse();
                    byte[] stop = rows.stoppedAt();
                    assertThat(stop).isNotNull();
                    passed = Keys.numberOf(stop);
                    assertThat(passed).isBetween(DELETED / 2L, DELETED - 1L);
                    rows.seek(stop);
                    assertThat(Keys.numberOf(rows.stoppedAt())).isGreaterThan(passed);
                }
                try (Rows<byte[]> rows = scan(db, new Steps(2 * DELETED))) {
                    assertThat(rows.valid()).isTrue();
                    assertThat(rows.key()).isEqualTo(Keys.number(DELETED));
                }
            }
        }
    }
}
