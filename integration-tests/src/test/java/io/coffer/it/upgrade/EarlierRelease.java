package io.coffer.it.upgrade;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The release before this one, built from the history of this clone when a test first asks for it, and kept in the user's cache directory. */
public final class EarlierRelease {
    public static final String NAME = "0.5.0";
    static final int CLUSTER_VERSION = 8;

    private static final String COMMIT = "aa512ceb624275c7c1d8c52eb061aec955269e5f";
    private static final Duration BUILD = Duration.ofMinutes(15);

    /** Its sources are not to be judged again, and no test needs the console, which Ant would build. */
    private static final List<String> MAVEN = List.of(
            "./mvnw",
            "-q",
            "-B",
            "-DskipTests",
            "-Dcoffer.skipTestCompile=true",
            "-Derrorprone.flags=-XepDisableAllChecks",
            "-Denforcer.skip=true",
            "-Dmaven.antrun.skip=true",
            "-am",
            "package");

    private EarlierRelease() {}

    /** Where its {@code ./coffer} is. Skips the test, and says why, if the clone doesn't have the commit. */
    public static synchronized Path program() throws IOException, InterruptedException {
        Path release = cache().resolve(COMMIT);
        if (!Files.exists(release.resolve("deploy/target/coffer.jar"))) {
            build(release);
        }
        return release.resolve("coffer");
    }

    /** Its Debian package, which lacks the console. */
    public static synchronized Path deb() throws IOException, InterruptedException {
        Path checkout = program().getParent();
        Path target = checkout.resolve("deploy/target");
        if (!Files.exists(target.resolve("packaged"))) {
            require(checkout, maven("-Prelease", "-pl", "deploy"));
            Files.createFile(target.resolve("packaged"));
        }
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the build has left no package in " + target));
        }
    }

    private static List<String> maven(String... more) {
        return Stream.concat(MAVEN.stream(), Stream.of(more)).toList();
    }

    private static Path cache() throws IOException {
        String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        return Files.createDirectories(Path.of(caches, "coffer", "releases"));
    }

    private static void build(Path release) throws IOException, InterruptedException {
        Path clone = Checkout.directory();
        boolean known = run(clone, List.of("git", "cat-file", "-e", COMMIT + "^{commit}"));
        if (!known) {
            System.out.println("Skipped, because this clone has no commit " + COMMIT
                    + ": it has no history, or only the end of it (git fetch --unshallow gets the rest)");
        }
        assumeTrue(known, "the clone has no commit " + COMMIT);
        // Only a complete build gets the name of the commit.
        Path work = Files.createTempDirectory(cache(), "building");
        try {
            require(clone, List.of("git", "archive", "--output=" + work.resolve("sources.tar"), COMMIT));
            require(work, List.of("tar", "-xf", "sources.tar"));
            require(work, maven("-pl", "deploy"));
            if (!Files.exists(release)) {
                Files.move(work, release);
            }
        } finally {
            run(clone, List.of("rm", "-rf", work.toString()));
        }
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
