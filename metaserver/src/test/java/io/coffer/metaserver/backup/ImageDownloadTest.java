package io.coffer.metaserver.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupOwner;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupWriter;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.WatchedTarget;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.restore.RestoreProgress;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ImageDownloadTest {
    @TempDir
    private Path temp;

    @Test
    void aSecondAttemptReadsOnlyTheFilesThatDiffer() throws Exception {
        AtomicInteger reads = new AtomicInteger();
        FileSystem files = RealFileSystem.at(temp);
        BackupRepository repository = BackupRepository.open(
                new WatchedTarget(new DirectoryTarget(files.subdirectory("backups")), reads::incrementAndGet),
                BackupKey.NONE,
                new BackupOwner(new ClusterId(new UUID(1, 2)), new UUID(3, 4)),
                WallClock.SYSTEM);
        String id;
        try (BackupWriter writer = repository.write()) {
            for (byte i = 0; i < 5; i++) {
                writer.add("groups/0/state/" + i, 1, new ByteArrayInputStream(new byte[] {i}));
            }
            id = writer.finish(new ClusterPoint("1", 1, new TreeMap<>())).id();
        }
        BackupReader backup = repository.read(id);
        FileSystem images = attempt(backup, id, 0);
        images.replace("0/state/1", new byte[] {9});
        images.rename("0/state/2", "0/state/extra");
        images.createDirectories("survey");
        images.createDirectories("listings-0");
        reads.set(0);

        attempt(backup, id, 3);
        assertThat(reads).hasValue(2);
        assertThat(images.list("0/state")).containsExactlyInAnyOrder("0", "1", "2", "3", "4");
        assertThat(temp.resolve("meta/restoring/0/state/1")).hasBinaryContent(new byte[] {1});
        assertThat(images.list("")).contains("listings-0").doesNotContain("survey");

        attempt(backup, "another", 0);
        assertThat(images.list("")).doesNotContain("listings-0");
    }

    private FileSystem attempt(BackupReader backup, String id, long keptBytes) throws IOException {
        try (MetadataRestore restore =
                MetadataRestore.begin(RealFileSystem.at(temp).subdirectory("meta"))) {
            restore.resume(id, RestoreProgress.silent());
            ImageDownload download = new ImageDownload(backup, restore.files(), RestoreProgress.silent());
            assertThat(download.keepIntactFiles()).isEqualTo(keptBytes);
            download.copyMissingFiles();
            restore.keep();
            return restore.files();
        }
    }
}
