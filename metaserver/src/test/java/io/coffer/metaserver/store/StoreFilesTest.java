package io.coffer.metaserver.store;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.MemoryTempDirFactory;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks know the files that RocksDB really writes. */
final class StoreFilesTest {
    private static final Table<ByteBuffer> BODIES = new Table<>(Family.INLINE, ScalarRows.BYTES);
    private static final byte[] KEY = {1};

    /** A table ends with a footer that has unused bytes. */
    private static final int TABLE_FOOTER_BYTES = 53;

    @TempDir(factory = MemoryTempDirFactory.class)
    private Path temp;

    @AutoClose
    private final StoreResources resources = new StoreResources(8 << 20, 4 << 20);

    private Path checkpoint;

    @BeforeEach
    void takeCheckpoint() {
        checkpoint = temp.resolve("checkpoint");
        try (GroupStore store = open(temp.resolve("store"))) {
            write(store, 1, 1100);
            store.checkpoint(checkpoint.toString());
        }
    }

    private GroupStore open(Path directory) {
        return GroupStore.open(directory.toString(), GroupKind.BUCKET, resources);
    }

    private static void write(GroupStore store, int index, int bytes) {
        byte[] body = new byte[bytes];
        new Random(index).nextBytes(body);
        Transaction tx = store.begin();
        tx.put(BODIES, new byte[] {(byte) index}, ByteBuffer.wrap(body));
        store.commit(tx, new AppliedIndex(1, index));
    }

    private static List<Path> files(Path directory, String part) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().contains(part))
                    .sorted()
                    .toList();
        }
    }

    private static void verify(Path directory) throws IOException {
        for (Path file : files(directory, "")) {
            StoreFiles.verifyFile(file.toString());
        }
        StoreFiles.verifyStructure(directory.toString());
    }

    private static void flip(Path file, int offset) throws IOException {
        byte[] content = Files.readAllBytes(file);
        content[offset] ^= (byte) (1 << offset % Byte.SIZE);
        Files.write(file, content);
    }

    @Test
    void intactFilesOfAnySizePassAndStayAsTheyAre() throws IOException {
        Path large = temp.resolve("large");
        try (GroupStore store = open(temp.resolve("store"))) {
            // The manifest grows beyond its first block, and the last value beyond what is read at once.
            for (int index = 2; index <= 100; index++) {
                write(store, index, index == 100 ? 600_000 : 2000);
                store.flush();
            }
            store.verifyManifest();
            store.checkpoint(large.toString());
        }
        assertThat(Files.size(files(large, "MANIFEST").getFirst())).isGreaterThan(32 << 10);
        List<Path> before = files(large, "");
        verify(large);
        assertThat(files(large, "")).isEqualTo(before);
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", ".blob", "MANIFEST", "CURRENT"})
    void aFlippedBitIsFoundAnywhere(String kind) throws IOException {
        Path file = files(checkpoint, kind).getFirst();
        long end = Files.size(file) - (kind.equals(".sst") ? TABLE_FOOTER_BYTES : 0);
        for (int offset = 0; offset < end; offset++) {
            flip(file, offset);
            assertThatThrownBy(() -> verify(checkpoint), "offset %d of %d", offset, end)
                    .isInstanceOfSatisfying(
                            DamagedFileException.class,
                            damage -> assertThat(damage.path()).isEqualTo(file.toString()));
            flip(file, offset);
        }
        verify(checkpoint);
    }

    @ParameterizedTest
    @ValueSource(strings = {".sst", ".blob", "MANIFEST", "CURRENT"})
    void aMissingFileIsDamageOfTheDirectoryOnly(String kind) throws IOException {
        Path file = files(checkpoint, kind).getFirst();
        Files.delete(file);
        assertThatThrownBy(() -> verify(checkpoint)).isInstanceOf(DamagedFileException.class);
        if (StoreFiles.holdsRows(kind)) {
            assertThatThrownBy(() -> StoreFiles.verifyFile(file.toString())).isInstanceOf(FileNotFoundException.class);
        }
    }

    @Test
    void theManifestOfAnOpenStoreIsVerified() throws IOException {
        try (GroupStore store = open(checkpoint)) {
            store.verifyManifest();
            flip(checkpoint.resolve(StoreFiles.manifestName(checkpoint.toString())), 20);
            assertThatThrownBy(store::verifyManifest).isInstanceOf(DamagedFileException.class);
        }
    }

    @Test
    void aReadThatMeetsDamageSaysSo() throws IOException {
        flip(files(checkpoint, ".blob").getFirst(), 500);
        try (GroupStore store = open(checkpoint)) {
            assertThatThrownBy(() -> store.begin().get(BODIES, KEY))
                    .isInstanceOf(StoreException.class)
                    .hasCauseInstanceOf(DamagedFileException.class);
        }
    }
}
