package io.coffer.it.upgrade;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The program as it was at an earlier commit, built from the history of this clone when a test first asks for it. */
final class EarlierRelease {
    /** The first one with stores that have to be opened for ever. */
    static final String FIRST = "5586418717b8c6ba4edf72cf10d7c2e307fe34c6";

    private static final Duration BUILD = Duration.ofMinutes(15);

    /** Its sources are not to be judged again. */
    private static final List<String> MAVEN = List.of(
            "./mvnw",
            "-q",
            "-B",
            "-DskipTests",
            "-Dcoffer.skipTestCompile=true",
            "-Derrorprone.flags=-XepDisableAllChecks",
            "-Denforcer.skip=true",
            "-pl",
            "deploy",
            "-am",
            "package");

    private EarlierRelease() {}

    /** Where its {@code ./coffer} is. Skips the test, and says why, if the clone doesn't have the commit. */
    static synchronized Path program(String commit) throws IOException, InterruptedException {
        Path clone = Checkout.directory();
        boolean known = run(clone, List.of("git", "cat-file", "-e", commit + "^{commit}"));
        if (!known) {
            System.out.println("Skipped, because this clone has no commit " + commit
                    + ": it has no history, or only the end of it (git fetch --unshallow gets the rest)");
        }
        assumeTrue(known, "the clone has no commit " + commit);
        Path release = Files.createDirectories(clone.resolve("integration-tests/target/releases/" + commit));
        // The last file that the build writes: there, everything is.
        if (!Files.exists(release.resolve("deploy/target/tool.options"))) {
            Path sources = release.resolve("sources.tar");
            require(clone, List.of("git", "archive", "--output=" + sources, commit));
            require(release, List.of("tar", "-xf", sources.toString()));
            require(release, MAVEN);
        }
        return release.resolve("coffer");
    }

    private static void require(Path directory, List<String> command) throws IOException, InterruptedException {
        if (!run(directory, command)) {
            throw new IOException(String.join(" ", command) + " failed in " + directory);
        }
    }

    private static boolean run(Path directory, List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).inheritIO();
        // Those of the Maven that runs this test.
        builder.environment().keySet().removeIf(name -> name.startsWith("MAVEN_"));
        Process process = builder.start();
        if (!process.waitFor(BUILD.toSeconds(), TimeUnit.SECONDS)) {
            process.destroyForcibly();
            throw new IOException(String.join(" ", command) + " doesn't end");
        }
        return process.exitValue() == 0;
    }
}
