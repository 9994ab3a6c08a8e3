package io.coffer.dataserver.index;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;

/** A table whose index and filter are not in memory, as in the lower levels of a large disk. */
final class RocksTableTest {
    private static final int KEYS = 200_000;

    private static byte[] key(long number) {
        return ByteBuffer.allocate(Long.BYTES).putLong(number).array();
    }

    @Test
    void aColdLookupLoadsAFewBlocksAndNeverMistakesThemForAMissingKey(@TempDir Path directory) throws Exception {
        try (IndexMemory memory = new IndexMemory(64 << 20)) {
            RocksTable table = RocksTable.open(directory.toString(), memory, IndexTable.Mode.WRITE);
            table.write(LongStream.range(0, KEYS)
                    .mapToObj(number -> new IndexTable.Change(key(number), key(number)))
                    .toList());
            table.flush();
            table.close();
        }
        try (RocksDB database = RocksDB.open(directory.toString())) {
            // This moves the file out of the first level, whose indexes stay in memory.
            database.compactRange();
        }

        try (IndexMemory memory = new IndexMemory(64 << 20)) {
            RocksTable table = RocksTable.open(directory.toString(), memory, IndexTable.Mode.READ);
            try {
                long before = memory.usedBytes();
                assertThat(table.get(key(7))).isEqualTo(key(7));
                assertThat(memory.usedBytes() - before).isBetween(1L, 32L << 10);
                assertThat(table.getCached(key(7))).isEqualTo(key(7));
                for (int number = 1000; number < KEYS; number += 1000) {
                    assertThat(table.getCached(key(number))).isEmpty();
                }
            } finally {
                table.close();
            }
        }
    }
}
