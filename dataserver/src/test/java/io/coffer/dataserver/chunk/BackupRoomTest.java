package io.coffer.dataserver.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.chunk.ChunkError;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.VolumeId;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.dataserver.disk.BackupFiles;
import io.coffer.dataserver.disk.DiskOptions;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The metadata backup on a disk that clients fill. */
final class BackupRoomTest {
    private static final int PIECE = 1 << 20;
    private static final int PIECES = 12;
    private static final int CHUNK = 200_000;
    private static final DiskOptions SHORT_SEGMENTS = new DiskOptions(2 << 20, 64 << 10, -1, PIECE, PIECE);

    private final CrashableFileSystem files = new CrashableFileSystem(4096, 96L << 20);

    private static void write(BackupFiles backups, long generation, String round) throws IOException {
        for (int i = 0; i < PIECES; i++) {
            backups.write(generation, "pieces/" + round + i, 0, ByteBuffer.allocate(PIECE), true);
        }
        backups.write(generation, "backups/" + round, 0, ByteBuffer.allocate(100), true);
    }

    @Test
    void aDiskThatClientsHaveFilledTakesAWholeNewBackupEvenAfterARestart() throws Exception {
        try (OpenStore store = OpenStore.on(files, SHORT_SEGMENTS)) {
            write(store.disk.backups(), 1, "old");
        }
        try (OpenStore store = OpenStore.on(files, SHORT_SEGMENTS)) {
            assertThatThrownBy(() -> {
                        for (int number = 0; number < 1000; number++) {
                            store.put(store.address(number, new VolumeId(1), 1), OpenStore.bytes(number, CHUNK));
                            store.settle();
                        }
                    })
                    .isInstanceOfSatisfying(
                            ChunkException.class,
                            full -> assertThat(full.error()).isEqualTo(ChunkError.DISK_FULL));

            BackupFiles backups = store.store.backups(store.disk.id(), true);
            assertThatThrownBy(() -> {
                        for (int part = 0; part < PIECES; part++) {
                            backups.append(1, "log/a", (long) part * PIECE, ByteBuffer.allocate(PIECE), true);
                        }
                    })
                    .hasMessageContaining("full");
            write(backups, 1, "new");
            assertThat(backups.list(1, "pieces")).hasSize(2 * PIECES);
        }
    }

    @Test
    void aSyncedPartOfTheLogOutlastsAPowerCutAndNoPartLeavesAHole() throws Exception {
        try (OpenStore store = OpenStore.on(files, SHORT_SEGMENTS)) {
            BackupFiles backups = store.disk.backups();
            backups.append(1, "log/a", 0, ByteBuffer.wrap(new byte[] {1, 2}), false);
            backups.append(1, "log/a", 2, ByteBuffer.wrap(new byte[] {3}), true);
            backups.append(1, "log/a", 3, ByteBuffer.wrap(new byte[] {4}), true);
            assertThatThrownBy(() -> backups.append(1, "log/b", 4, ByteBuffer.allocate(1), true))
                    .isInstanceOf(FileNotFoundException.class);
        }
        files.crashLosingAllUnsynced();
        try (OpenStore store = OpenStore.on(files, SHORT_SEGMENTS)) {
            BackupFiles backups = store.disk.backups();
            assertThat(backups.read(1, "log/a", 0, 5, true).bytes().array()).containsExactly(1, 2, 3, 4, 0);
            assertThat(backups.drop(2, 1)).isFalse();
            assertThat(backups.generations()).isEmpty();
        }
    }

    @Test
    void aFormerWriterCanNeitherChangeNorDeleteABackup() throws Exception {
        try (OpenStore store = OpenStore.on(files, SHORT_SEGMENTS)) {
            BackupFiles backups = store.disk.backups();
            write(backups, 1, "old");
            write(backups, 2, "new");

            assertThatThrownBy(() -> write(backups, 1, "late")).hasMessageContaining("later generation");
            assertThatThrownBy(() -> backups.delete(1, List.of("backups/old")))
                    .hasMessageContaining("later generation");
            assertThatThrownBy(() -> backups.drop(1, 1)).hasMessageContaining("later generation");
            assertThatThrownBy(() -> backups.drop(1, 2)).hasMessageContaining("later generation");

            assertThat(backups.list(1, "backups")).containsExactly("old");
            assertThat(backups.list(2, "backups")).containsExactly("new");
        }
    }

    @Test
    void aSeedThatIsReplacedOrDeletedAndADroppedBackupAreOverwritten() throws Exception {
        try (OpenStore store = OpenStore.on(files, SHORT_SEGMENTS)) {
            BackupFiles backups = store.disk.backups();
            List<StorageFile> written = new ArrayList<>();
            for (String name : List.of("1/seed", "1/seed", "1/pieces/a", "2/seed")) {
                backups.write(name.charAt(0) - '0', name.substring(2), 0, ByteBuffer.wrap(new byte[] {7, 7}), true);
                written.add(files.open("backup/" + name, OpenMode.READ));
            }
            assertThat(backups.drop(2, 1)).isFalse();
            assertThat(backups.read(2, "seed", 0, 9, false).bytes().array()).containsExactly(7, 7);
            backups.delete(2, List.of("seed"));

            for (StorageFile file : written) {
                ByteBuffer content = ByteBuffer.allocate(2);
                file.readFully(content, 0);
                assertThat(content.array()).containsOnly(0);
            }
            assertThat(files.list("backup/2")).isEmpty();
        }
    }
}
