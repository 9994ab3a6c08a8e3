package io.coffer.common.io;

import java.io.IOException;

/** Files that are only read and replaced whole, such as keys. Paths, durability and failures are those of {@link FileSystem}. Thread-safe. */
public interface SmallFiles {
    /** @throws IOException if existence cannot be determined; only a result of false means that the path is absent */
    boolean exists(String path) throws IOException;

    /** The whole file, which must not be longer than {@code maxBytes}. */
    byte[] readSmall(String path, int maxBytes) throws IOException;

    /**
     * Puts {@code content} in the place of whatever the path held: after a crash it holds the old bytes or the new ones,
     * and the new ones once this returned. One writer per path at a time.
     */
    void replace(String path, byte[] content) throws IOException;

    /** Deletes a file or an empty directory, which must exist. */
    void delete(String path) throws IOException;

    /** Creates the directory and its parents where missing; they are durable when this returns. */
    void createDirectories(String path) throws IOException;
}
