package io.coffer.it.console;

import io.coffer.it.LoopFileSystem;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Gives each directory of a store its own file system, because the health counts those of one file system as one disk. */
final class SeparateDrives implements AutoCloseable {
    private static final int MEBIBYTES = 8192;

    private final List<LoopFileSystem> mounted = new ArrayList<>();

    /** Returns the directories, which do not exist yet. Skips the test where nothing can be mounted. */
    List<Path> mount(Path parent, int count) throws IOException {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        for (int i = 1; i <= count; i++) {
            Path directory = Files.createDirectory(parent.resolve("drive-" + i));
            mounted.add(LoopFileSystem.make(LoopFileSystem.Kind.EXT4, directory, MEBIBYTES));
        }
        return mounted.stream().map(files -> files.root().resolve("store")).toList();
    }

    @Override
    public void close() throws IOException {
        for (LoopFileSystem files : mounted) {
            files.close();
        }
    }
}
