package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThatIOException;

import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Suite;
import io.coffer.it.LoopFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Unlike XFS, an ext4 without its drive still opens its directories. */
@Tag(Suite.STORAGE)
class DeadExt4IT {
    @Test
    void aListingFailsWithTheExceptionThatLetsAStartGoOn(@TempDir Path temp) throws IOException {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, 64)) {
            LoopFileSystem.run(List.of(
                    "sh",
                    "-ec",
                    "blockdev --flushbufs $0; truncate --size=0 \"$(losetup -nO BACK-FILE $0)\"; losetup --set-capacity $0",
                    Files.getFileStore(files.root()).name()));

            assertThatIOException()
                    .isThrownBy(() -> RealFileSystem.at(files.root()).list(""));
        }
    }
}
