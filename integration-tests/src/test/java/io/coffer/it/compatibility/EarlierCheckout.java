package io.coffer.it.compatibility;

import io.coffer.it.CofferCommand;
import io.coffer.it.upgrade.EarlierRelease;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The built checkout of an earlier release as a directory of links, in which {@code ./coffer} is the program of this checkout. */
record EarlierCheckout(Path original, Path root) implements AutoCloseable {
    private static final String TESTS = "integration-tests";

    static EarlierCheckout of(String commit, Path directory) throws IOException, InterruptedException {
        Path original = EarlierRelease.checkout(commit);
        Path root = Files.createDirectory(directory.toRealPath().resolve("checkout"));
        Files.createSymbolicLink(root.resolve("coffer"), CofferCommand.program());
        // Tests find their checkout from their working directory, which therefore cannot be a link.
        linkEntries(original.resolve(TESTS), Files.createDirectory(root.resolve(TESTS)));
        linkEntries(original, root);
        return new EarlierCheckout(original, root);
    }

    private static void linkEntries(Path from, Path to) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.toList()) {
                if (!Files.exists(to.resolve(entry.getFileName()))) {
                    Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
                }
            }
        }
    }

    Path tests() {
        return root.resolve(TESTS);
    }

    record Ended(int code, String output) {}

    /** Runs a command among the tests. An interruption ends it. */
    Ended run(List<String> command, Map<String, String> variables) throws IOException, InterruptedException {
        Path output = Files.createTempFile(root.getParent(), "output", ".txt");
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(tests().toFile())
                .redirectErrorStream(true)
                .redirectOutput(output.toFile());
        builder.environment().putAll(variables);
        Process process = builder.start();
        try {
            return new Ended(process.waitFor(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
        } finally {
            process.descendants().forEach(ProcessHandle::destroy);
            process.destroy();
        }
    }

    /** JUnit would warn of each link that it deletes. */
    @Override
    public void close() throws IOException {
        try (Stream<Path> entries = Files.walk(root)) {
            for (Path link : entries.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }
}
