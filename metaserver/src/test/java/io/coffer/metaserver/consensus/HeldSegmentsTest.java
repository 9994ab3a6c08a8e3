package io.coffer.metaserver.consensus;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.RealFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

@EnabledOnOs(OS.LINUX)
final class HeldSegmentsTest {
    @Test
    void whatAPurgeDeletesStaysOpenUntilItIsLetGo(@TempDir Path log) throws IOException {
        for (String name : List.of("log_0-9", "log_10-19", "log_20-29", "log_inprogress_30", "raft-meta")) {
            Files.createFile(log.resolve(name));
        }
        try (var _ = new HeldSegments(RealFileSystem.at(log), 25)) {
            assertThat(openFiles(log)).containsExactlyInAnyOrder("log_0-9", "log_10-19");
        }
        assertThat(openFiles(log)).isEmpty();
    }

    @Test
    void aLongLogDoesNotTakeAllDescriptors(@TempDir Path log) throws IOException {
        for (int index = 0; index <= HeldSegments.MAX_FILES; index++) {
            Files.createFile(log.resolve("log_" + index + "-" + index));
        }
        try (var _ = new HeldSegments(RealFileSystem.at(log), 1000)) {
            assertThat(openFiles(log)).hasSize(HeldSegments.MAX_FILES);
        }
    }

    private static List<String> openFiles(Path directory) throws IOException {
        Path real = directory.toRealPath();
        List<String> names = new ArrayList<>();
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            for (Path descriptor : descriptors.toList()) {
                try {
                    Path file = Files.readSymbolicLink(descriptor);
                    if (real.equals(file.getParent())) {
                        names.add(real.relativize(file).toString());
                    }
                } catch (NoSuchFileException e) {
                    // Another thread has closed it.
                }
            }
        }
        return names;
    }
}
