package io.coffer.common.io;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.extension.AnnotatedElementContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDirFactory;

/**
 * Makes the temporary directories of tests in memory, where this machine has room there: a test that opens a database a
 * hundred times would otherwise wait for the disk most of its time. Power cuts are tested with simulated disks, and
 * with real ones in the integration tests.
 */
@NullMarked
public final class MemoryTempDirFactory implements TempDirFactory {
    private static final Path MEMORY = Path.of("/dev/shm");

    /** Containers often have a few megabytes there. */
    private static final long ENOUGH_BYTES = 4L << 30;

    @Override
    public Path createTempDirectory(AnnotatedElementContext element, ExtensionContext context) throws IOException {
        boolean isUsable =
                Files.isWritable(MEMORY) && Files.getFileStore(MEMORY).getUsableSpace() >= ENOUGH_BYTES;
        return isUsable ? Files.createTempDirectory(MEMORY, "junit-") : Files.createTempDirectory("junit-");
    }
}
