package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * The archives in {@code integration-tests/src/test/stores}. Each has the same store twice: in {@code stopped} after a clean stop, and in
 * {@code killed} after further writes and a kill, so that those are only in its logs.
 */
final class Archives {
    static final Path DIRECTORY = Checkout.directory().resolve("integration-tests/src/test/stores");
    static final String STOPPED = "stopped";
    static final String KILLED = "killed";

    private static final int LEVEL = 19;

    /** A window of 128 MiB, in which all copies of a chunk or a log fit. */
    private static final int WINDOW_BITS = 27;

    private Archives() {}

    /** @param name such as {@code 0.4.0/cluster} */
    static Path file(String name) {
        return DIRECTORY.resolve(name + ".tar.zst");
    }

    /** @param store such as {@code 0.4.0/cluster/killed} */
    static Path unpack(String store, Path directory) throws IOException, InterruptedException {
        int slash = store.lastIndexOf('/');
        Path tar = directory.resolve("archive.tar");
        try (InputStream in = new ZstdInputStream(Files.newInputStream(file(store.substring(0, slash))))) {
            Files.copy(in, tar);
        }
        String state = store.substring(slash + 1);
        run(directory, "tar", "-xf", tar.toString(), state);
        Files.delete(tar);
        return directory.resolve(state);
    }

    /** Copies a store that does not run, without RocksDB's text logs, and with holes in place of the zeros of its preallocated files. */
    static void copy(Path store, Path copy) throws IOException, InterruptedException {
        run(store, "cp", "-a", "--sparse=always", ".", copy.toString());
        run(copy, "find", ".", "(", "-name", "LOG", "-o", "-name", "LOG.old.*", ")", "-delete");
    }

    static void pack(Path directory, String name) throws IOException, InterruptedException {
        run(directory, "tar", "-cSf", "archive.tar", "--sort=name", STOPPED, KILLED);
        Files.createDirectories(file(name).getParent());
        try (OutputStream out = new ZstdOutputStream(Files.newOutputStream(file(name)), LEVEL).setLong(WINDOW_BITS)) {
            Files.copy(directory.resolve("archive.tar"), out);
        }
    }

    static void run(Path directory, String... command) throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
        List<String> output = process.inputReader().lines().toList();
        assertThat(process.waitFor()).as("%s said %s", command[0], output).isZero();
    }
}
