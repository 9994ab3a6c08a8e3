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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The archives in {@code integration-tests/src/test/stores}. Each has the same store twice: in {@code stopped} after a clean stop, and in
 * {@code killed} after further writes and a kill, so that those are only in its logs.
 */
final class Archives {
    static final Path DIRECTORY = Checkout.directory().resolve("integration-tests/src/test/stores");
    static final String STOPPED = "stopped";
    static final String KILLED = "killed";

    private static final String SUFFIX = ".tar.zst";
    private static final String ONE_DISK = "one-disk";

    private static final Map<String, Integer> ONE_DISK_VERSIONS =
            Map.of("0.1.0", 1, "0.2.0", 5, "0.3.0", 6, "0.4.0", 7);

    private static final int LEVEL = 19;

    /** A window of 128 MiB, in which all copies of a chunk or a log fit. */
    private static final int WINDOW_BITS = 27;

    private Archives() {}

    /** @param name such as {@code 0.4.0/cluster} */
    static Path file(String name) {
        return DIRECTORY.resolve(name + SUFFIX);
    }

    /** The stores whose names match a pattern, and the one in {@code -Dcoffer.archives} if that is set. */
    static Stream<String> stores(String pattern) throws IOException {
        List<String> stores = new ArrayList<>();
        try (Stream<Path> all = Files.walk(DIRECTORY)) {
            for (String file : all.map(path -> DIRECTORY.relativize(path).toString())
                    .sorted()
                    .toList()) {
                if (file.endsWith(SUFFIX)) {
                    Stream.of(STOPPED, KILLED).forEach(state -> stores.add(file.replace(SUFFIX, "/" + state)));
                } else if (file.endsWith(ONE_DISK + ".tar.gz")) {
                    stores.add(file.replace(".tar.gz", "/" + KILLED));
                }
            }
        }
        String chosen = System.getProperty("coffer.archives", ".*");
        return stores.stream().filter(store -> store.matches(pattern) && store.matches(chosen));
    }

    /** @param store such as {@code 0.4.0/cluster/killed} */
    static Path unpack(String store, Path directory) throws IOException, InterruptedException {
        int slash = store.lastIndexOf('/');
        if (store.contains(ONE_DISK)) {
            return unpackOneDisk(
                    DIRECTORY.resolve(store.substring(0, slash) + ".tar.gz"),
                    Files.createDirectory(directory.resolve(KILLED)));
        }
        Path tar = directory.resolve("archive.tar");
        try (InputStream in = new ZstdInputStream(Files.newInputStream(file(store.substring(0, slash))))) {
            Files.copy(in, tar);
        }
        String state = store.substring(slash + 1);
        run(directory, "tar", "-xf", tar.toString(), state);
        Files.delete(tar);
        return directory.resolve(state);
    }

    /** Such an archive has only the killed store of a single node in {@code disk}, and its answers. This adds what the others have. */
    private static Path unpackOneDisk(Path archive, Path directory) throws IOException, InterruptedException {
        Path own = Files.createDirectory(directory.resolve("store"));
        run(own, "tar", "-xzf", archive.toString());
        Files.writeString(own.resolve("server.yaml"), ArchiveWriter.SERVER.replaceFirst("\\[.*]", "[disk]"));
        Files.writeString(
                directory.resolve(ArchivedStore.FACTS),
                "archived=%s%nanswers=%s %s%nversion=%s%n"
                        .formatted(
                                Files.getLastModifiedTime(own.resolve(KILLED)),
                                STOPPED,
                                KILLED,
                                ONE_DISK_VERSIONS.get(
                                        archive.getParent().getFileName().toString())));
        for (String answers : List.of(STOPPED, KILLED)) {
            Files.move(own.resolve(answers), directory.resolve(answers + ".answers"));
        }
        return directory;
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
