package io.coffer.common.io;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Makes named pipes. */
public final class Fifo {
    private Fifo() {}

    /** Returns the name of a new pipe that gives the content to its first reader. */
    public static String with(Path path, byte[] content) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("mkfifo", path.toString()).start().waitFor())
                .isZero();
        Thread.ofPlatform().daemon().start(() -> {
            try {
                Files.write(path, content);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        return path.toString();
    }
}
