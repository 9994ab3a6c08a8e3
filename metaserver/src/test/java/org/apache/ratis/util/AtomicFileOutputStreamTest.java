package org.apache.ratis.util;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AtomicFileOutputStreamTest {
    @TempDir
    private Path directory;

    @Test
    void theFileKeepsItsContentUntilTheNewOneIsWhole() throws IOException {
        Path file = Files.writeString(directory.resolve("raft-meta"), "old");
        Path temporary = AtomicFileOutputStream.getTemporaryFile(file.toFile()).toPath();
        Files.createDirectories(temporary.resolve("obstacle"));
        assertThatIOException().isThrownBy(() -> write(file, "lost"));
        assertThat(file).hasContent("old");

        Files.delete(temporary.resolve("obstacle"));
        Files.delete(temporary);
        write(file, "new");
        assertThat(file).hasContent("new");
    }

    private static void write(Path file, String text) throws IOException {
        try (OutputStream out = new AtomicFileOutputStream(file.toFile())) {
            out.write(text.getBytes(StandardCharsets.UTF_8));
            assertThat(file).hasContent("old");
        }
    }
}
