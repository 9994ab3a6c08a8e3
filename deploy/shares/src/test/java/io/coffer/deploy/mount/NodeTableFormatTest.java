package io.coffer.deploy.mount;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Range;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksIterator;

/** docs/internals/formats/share.md. */
final class NodeTableFormatTest {
    @TempDir
    private Path directory;

    @Test
    void theRowsHaveTheBytesOfThePage() throws Exception {
        NodeTable.Row row = new NodeTable.Row(
                2, "ab", new Attributes(false, "e", 3, Instant.ofEpochSecond(4, 5), Instant.ofEpochSecond(6, 7)));
        NodeTable.Changes changes = new NodeTable.Changes("f", 5, 1, List.of(Range.closedOpen(2L, 4L)));
        NodeTable.OpenUpload upload = new NodeTable.OpenUpload("s", "i", "k k");
        try (NodeTable table = new NodeTable(directory)) {
            table.link(9, row);
            table.add(upload);
            table.addTruncation(2, "ab", "e");
            table.addChanges(9);
            table.addWaiting(9, changes);
        }

        List<String> rows = new ArrayList<>();
        try (RocksDB database = RocksDB.open(directory.toString());
                RocksIterator all = database.newIterator()) {
            for (all.seekToFirst(); all.isValid(); all.next()) {
                rows.add(HexFormat.of().formatHex(all.key()) + "="
                        + HexFormat.of().formatHex(all.value()));
            }
        }
        assertThat(rows)
                .containsExactly(
                        "6302000000000000006162=0900000000000000",
                        "6b0900000000000000=" + "0500000000000000" + "0100000000000000" + "01000000"
                                + "0200000000000000" + "0400000000000000" + "66",
                        "6e0900000000000000=0100" + "0200000000000000" + "0300000000000000" + "040000000000000005000000"
                                + "060000000000000007000000" + "0200616265",
                        "7402000000000000006162=65",
                        "75732069206b206b=",
                        "770900000000000000=");
        try (NodeTable table = new NodeTable(directory)) {
            assertThat(table.get(table.child(2, "ab"))).contains(row);
            assertThat(table.uploads()).containsExactly(upload);
            assertThat(table.waiting()).isEqualTo(Map.of(9L, changes));
        }
    }
}
