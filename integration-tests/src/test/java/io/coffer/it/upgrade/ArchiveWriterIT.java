package io.coffer.it.upgrade;

import static io.coffer.it.upgrade.DataKind.DISK_BACKUP;
import static io.coffer.it.upgrade.DataKind.PACKS;
import static io.coffer.it.upgrade.DataKind.REMOTES;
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
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Requires the archives of the {@link EarlierRelease}. {@code -Dcoffer.stores=write} lets that release write those that are missing. */
@OwnCluster
@Tag(Suite.UPGRADE)
class ArchiveWriterIT {
    private static final boolean WRITES = "write".equals(System.getProperty("coffer.stores"));

    @TempDir
    private Path scratch;

    @Test
    void aSingleNodeIsArchived() throws Exception {
        String archive = EarlierRelease.NAME + "/node";
        if (WRITES && !Files.exists(Archives.file(archive))) {
            new ArchiveWriter(scratch)
                    .writeSingleNode(archive, List.of(VERSION_5, VERSION_6, PACKS, REMOTES, VERSION_7, VERSION_8));
        }
        assertThat(Archives.file(archive)).exists();
    }

    @Test
    void aClusterIsArchived() throws Exception {
        String archive = EarlierRelease.NAME + "/cluster";
        if (WRITES && !Files.exists(Archives.file(archive))) {
            new ArchiveWriter(scratch)
                    .writeCluster(
                            archive, List.of(VERSION_5, VERSION_6, SPLIT, REMOTES, VERSION_7, VERSION_8, DISK_BACKUP));
        }
        assertThat(Archives.file(archive)).exists();
    }

    @Test
    void itsConfigurationsAreArchived() {
        assertThat(Archives.DIRECTORY.resolve(EarlierRelease.NAME + "/configurations"))
                .isNotEmptyDirectory();
    }
}
