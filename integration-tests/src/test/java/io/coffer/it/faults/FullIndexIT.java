package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.dataserver.index.ChunkIndex;
import io.coffer.dataserver.index.IndexBatch;
import io.coffer.dataserver.index.IndexException;
import io.coffer.dataserver.index.IndexMemory;
import io.coffer.it.LoopFileSystem;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The index of a disk that another program fills to the last block. */
@Tag(Suite.STORAGE)
class FullIndexIT {
    @Test
    void repeatedFlushesDoNotKeepTheIndexFromRecovering(@TempDir Path directory) throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, directory, 64);
                IndexMemory memory = new IndexMemory(4 << 20)) {
            RealFileSystem disk = RealFileSystem.at(files.root());
            try (ChunkIndex index = ChunkIndex.open(disk, memory)) {
                Path other = files.fill();
                // The file system gives a few blocks back when it writes the file out.
                await().untilAsserted(() -> {
                    LoopFileSystem.grow(other);
                    index.apply(new IndexBatch().doubt(7, true));
                    assertHasNoSpace(index);
                });
                assertHasNoSpace(index);

                Files.delete(other);
                await().ignoreException(IndexException.class).untilAsserted(index::flush);
            }
            try (ChunkIndex index = ChunkIndex.open(disk, memory)) {
                assertThat(index.doubts()).containsExactly(7L);
            }
        }
    }

    private static void assertHasNoSpace(ChunkIndex index) {
        assertThatThrownBy(index::flush)
                .isInstanceOfSatisfying(
                        IndexException.class, e -> assertThat(e.reason()).isEqualTo(IndexException.Reason.NO_SPACE));
    }
}
