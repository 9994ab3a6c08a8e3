package io.coffer.it.compare;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.SplittableRandom;

/** The files that clients upload. They are the same in every turn. */
final class RandomFiles {
    static final int IN_FOLDER = 100;

    private RandomFiles() {}

    /** The path of a file within its directory. */
    static String path(int number) {
        return number / IN_FOLDER + "/" + number;
    }

    /** A directory of files in folders of a hundred, which is written at its first use. */
    static Path directory(Testbed testbed, String name, int count, long bytes) throws IOException {
        Path directory = testbed.work().resolve(name);
        if (Files.exists(directory)) {
            return directory;
        }
        Path unfinished = directory.resolveSibling(name + ".new");
        SplittableRandom random = new SplittableRandom(name.hashCode());
        byte[] block = new byte[(int) Math.min(bytes, 1 << 20)];
        for (int i = 0; i < count; i++) {
            Files.createDirectories(unfinished.resolve(Integer.toString(i / IN_FOLDER)));
            try (OutputStream file = Files.newOutputStream(unfinished.resolve(path(i)))) {
                for (long written = 0; written < bytes; written += block.length) {
                    random.nextBytes(block);
                    file.write(block, 0, (int) Math.min(block.length, bytes - written));
                }
            }
        }
        return Files.move(unfinished, directory);
    }
}
