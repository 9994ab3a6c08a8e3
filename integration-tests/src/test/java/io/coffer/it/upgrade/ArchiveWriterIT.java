package io.coffer.it.upgrade;

import static io.coffer.it.upgrade.DataKind.DISK_BACKUP;
import static io.coffer.it.upgrade.DataKind.PACKS;
import static io.coffer.it.upgrade.DataKind.REMOTES;
import static io.coffer.it.upgrade.DataKind.SECOND_ADOPTIONS;
import static io.coffer.it.upgrade.DataKind.SPLIT;
import static io.coffer.it.upgrade.DataKind.VERSION_5;
import static io.coffer.it.upgrade.DataKind.VERSION_6;
import static io.coffer.it.upgrade.DataKind.VERSION_7;
import static io.coffer.it.upgrade.DataKind.VERSION_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.OwnCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requires the archives of each release. {@code -Dcoffer.stores=write} lets the releases write those that are missing. */
@OwnCluster
@Tag(Suite.UPGRADE)
class ArchiveWriterIT {
    private static final String FIFTH = "aa512ceb624275c7c1d8c52eb061aec955269e5f";

    @ParameterizedTest
    @CsvSource({
        "0.1.0/node, 1, " + EarlierRelease.FIRST,
        "0.1.0/cluster, 1, " + EarlierRelease.FIRST,
        "0.2.0/node, 5, " + EarlierRelease.SECOND,
        "0.2.0/cluster, 5, " + EarlierRelease.SECOND,
        "0.3.0/node, 6, " + EarlierRelease.THIRD,
        "0.3.0/cluster, 6, " + EarlierRelease.THIRD,
        "0.4.0/node, 7, " + EarlierRelease.FOURTH,
        "0.4.0/cluster, 7, " + EarlierRelease.FOURTH,
        "0.5.0/node, 8, " + FIFTH,
        "0.5.0/cluster, 8, " + FIFTH,
        "0.5.0/unfinished-node, 7, " + FIFTH
    })
    void theArchiveExists(
            String archive, int version, String commit, @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path scratch)
            throws Exception {
        if (!archive.matches(System.getProperty("coffer.archives", ".*"))) {
            return;
        }
        if (!Files.exists(Archives.file(archive)) && "write".equals(System.getProperty("coffer.stores"))) {
            ArchiveWriter writer = new ArchiveWriter(EarlierRelease.program(commit), version, scratch);
            boolean cluster = archive.endsWith("cluster");
            List<DataKind> kinds = new ArrayList<>();
            if (version >= 5) {
                kinds.add(VERSION_5);
            }
            if (version >= 6) {
                kinds.addAll(List.of(VERSION_6, cluster ? SPLIT : PACKS, REMOTES));
            }
            if (version == 6 && !cluster) {
                kinds.add(SECOND_ADOPTIONS);
            }
            if (version >= 7) {
                kinds.add(VERSION_7);
            }
            if (version >= 8) {
                kinds.addAll(cluster ? List.of(VERSION_8, DISK_BACKUP) : List.of(VERSION_8));
            }
            if (archive.contains("unfinished")) {
                writer.writeUnfinished(archive, "0.4.0/node");
            } else if (cluster) {
                writer.writeCluster(archive, kinds);
            } else {
                writer.writeSingleNode(archive, kinds);
            }
        }
        assertThat(Archives.file(archive)).exists();
    }
}
