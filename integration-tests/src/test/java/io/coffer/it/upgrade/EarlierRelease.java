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

/** The program as it was at an earlier commit, built from the history of this clone when a test first asks for it, and kept in the user's cache directory. */
public final class EarlierRelease {
    /** The first one with stores that have to be opened for ever. */
    static final String FIRST = "5586418717b8c6ba4edf72cf10d7c2e307fe34c6";

    /** Cluster version 5. */
    static final String SECOND = "873e989003f9c87ba9e49e34259b3633ddaf30d2";

    /** Cluster version 6. */
    public static final String THIRD = "334e1ea969071c3ea3eca656e294419af0d36872";

    /** Cluster version 7. */
    public static final String FOURTH = "074459ebcb43d4e8ee1d3d5d60e1aee58d2e251b";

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

    private static final String LIBRARIES = "target/libraries";

    private EarlierRelease() {}

    /** Where its {@code ./coffer} is. Skips the test, and says why, if the clone doesn't have the commit. */
    static synchronized Path program(String commit) throws IOException, InterruptedException {
        Path release = cache().resolve(commit);
        if (!Files.exists(release.resolve("deploy/target/coffer.jar"))) {
            build(commit, release);
        }
        return release.resolve("coffer");
    }

    /** The root of its sources. */
    public static Path checkout(String commit) throws IOException, InterruptedException {
        return program(commit).getParent();
    }

    /** Its Debian package, which lacks the console. */
    public static synchronized Path deb(String commit) throws IOException, InterruptedException {
        Path target = checkout(commit).resolve("deploy/target");
        if (!Files.exists(target.resolve("packaged"))) {
            require(checkout(commit), maven("-Prelease", "-pl", "deploy"));
            Files.createFile(target.resolve("packaged"));
        }
        try (Stream<Path> files = Files.list(target)) {
            return files.filter(file -> file.toString().endsWith(".deb"))
                    .findFirst()
                    .orElseThrow(() -> new IOException("the build has left no package in " + target));
        }
    }

    /** The class path of its integration tests, without the classes of the tests themselves. */
    public static synchronized String testLibraries(String commit) throws IOException, InterruptedException {
        Path list = checkout(commit).resolve("integration-tests").resolve(LIBRARIES);
        if (!Files.exists(list)) {
            require(
                    checkout(commit),
                    maven("-pl", "integration-tests", "dependency:build-classpath", "-Dmdep.outputFile=" + LIBRARIES));
        }
        return Files.readString(list).strip();
    }

    private static List<String> maven(String... more) {
        return Stream.concat(MAVEN.stream(), Stream.of(more)).toList();
    }

    private static Path cache() throws IOException {
        String caches = System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache");
        return Files.createDirectories(Path.of(caches, "coffer", "releases"));
    }

    private static void build(String commit, Path release) throws IOException, InterruptedException {
        Path clone = Checkout.directory();
        boolean known = run(clone, List.of("git", "cat-file", "-e", commit + "^{commit}"));
        if (!known) {
            System.out.println("Skipped, because this clone has no commit " + commit
                    + ": it has no history, or only the end of it (git fetch --unshallow gets the rest)");
        }
        assumeTrue(known, "the clone has no commit " + commit);
        // Only a complete build gets the name of the commit.
        Path work = Files.createTempDirectory(cache(), "building");
        try {
            require(clone, List.of("git", "archive", "--output=" + work.resolve("sources.tar"), commit));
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
