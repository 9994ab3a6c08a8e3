package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code ./coffer} in a built checkout in which scripts stand for Maven and for the JVM. */
final class LauncherBuildTest {
    private static final String SOURCE = "gateway/s3/src/main/java/Source.java";
    private static final String BUILD = "sleep 0.2; echo new > deploy/target/coffer.jar; touch deploy/target/built";
    private static final String TRAINING = "-Dcoffer.training=";
    private static final Map<String, String> MEMORY = Map.of("COFFER_MEMORY", "8GiB");

    @TempDir
    private Path home;

    @BeforeEach
    void makeCheckout() throws IOException {
        for (String name : List.of("coffer", ".mvn/newer", "deploy/src/main/launcher/memory.sh")) {
            write(name, Files.readString(Path.of("..", name)));
        }
        for (String module :
                List.of(".", "proto", "common/model", "metaserver", "dataserver", "gateway/s3", "deploy")) {
            write(module + "/pom.xml", "");
            write(module + "/src/main/java/Source.java", "");
        }
        write("gateway/console/package.json", "");
        write(".mvn/find-jdk", "#!/bin/sh\necho '" + home.resolve("jdk") + "'\n");
        write("jdk/bin/java", "#!/bin/sh\ncat deploy/target/coffer.jar\n");
        write("deploy/target/coffer.jar", "old\n");
        write("deploy/target/train", "echo trained >&2; touch deploy/target/trained-at");
        write("deploy/target/built", "");
        write("builds", "");
        write(".mvn/recompile", "#!/bin/sh\nexit 3\n");
        maven(BUILD);
        FileTime earlier = FileTime.from(Instant.now().minusSeconds(60));
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.toList()) {
                Files.setLastModifiedTime(file, earlier);
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {SOURCE, "pom.xml", "proto/src/main/proto/new.proto", "gateway/console/package.json"})
    void aChangedSourceIsBuiltOnce(String source) throws Exception {
        write(source, "changed");

        assertThat(output(start(Map.of()))).isEqualTo("new\n");
        assertThat(output(start(Map.of()))).isEqualTo("new\n");
        assertThat(builds()).isEqualTo(1);
    }

    @Test
    void aDeletedSourceIsNoticed() throws Exception {
        Files.delete(home.resolve(SOURCE));

        assertThat(output(start(Map.of()))).isEqualTo("new\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "README.md",
                "gateway/s3/src/test/java/ATest.java",
                "gateway/console/node_modules/a",
                "gateway/console/target/a"
            })
    void otherFilesCauseNoBuild(String file) throws Exception {
        write(file, "changed");

        assertThat(output(start(Map.of()))).isEqualTo("old\n");
    }

    @Test
    void theBuildCanBeKept() throws Exception {
        write(SOURCE, "changed");

        assertThat(output(start(Map.of("KEEP_COFFER_BUILD", "yes")))).isEqualTo("old\n");
    }

    @Test
    void theProcessesThatTheProgramStartsKeepTheBuild() throws Exception {
        write("jdk/bin/java", "#!/bin/sh\n[ -z \"$CHILD\" ] || exit 0\ntouch " + SOURCE + "\nCHILD=yes ./coffer\n");

        assertThat(output(start(Map.of()))).isEmpty();
        assertThat(builds()).isZero();
    }

    @Test
    void commandsThatStartTogetherShareOneBuild() throws Exception {
        write(SOURCE, "changed");
        List<Process> processes = new ArrayList<>();
        for (int i = 0; i < 4; i++) {
            processes.add(start(Map.of()));
        }

        for (Process process : processes) {
            assertThat(output(process)).isEqualTo("new\n");
        }
        assertThat(builds()).isEqualTo(1);
    }

    @Test
    void aRunningServerKeepsItsJar() throws Exception {
        write(SOURCE, "changed");
        try (var jar = Files.newInputStream(home.resolve("deploy/target/coffer.jar"))) {
            assertThat(output(start(Map.of()))).isEqualTo("new\n");

            assertThat(jar).hasContent("old\n");
        }
    }

    @Test
    void afterAFailedBuildTheOldProgramRunsOnlyOnRequest() throws Exception {
        write(SOURCE, "changed");
        maven("exit 1");
        Process failing = start(Map.of());
        assertThat(failing.getInputStream()).isEmpty();
        assertThat(failing.waitFor()).isEqualTo(1);
        assertThat(output(start(Map.of("KEEP_COFFER_BUILD", "yes")))).isEqualTo("old\n");

        maven(BUILD);
        assertThat(output(start(Map.of()))).isEqualTo("new\n");
    }

    @Test
    void anEditComesFirstOnTheClassPathWithoutMaven() throws Exception {
        write("jdk/bin/java", "#!/bin/sh\necho \"$@\"\n");
        write(".mvn/recompile", "#!/bin/sh\necho >> edits; sleep 0.1; mkdir $2; touch $2/classes.jar\n");
        write(SOURCE, "changed");

        for (int i = 0; i < 2; i++) {
            assertThat(output(start(MEMORY, "server")))
                    .containsPattern("-cp \\S+/edits/classes.jar:\\S+/coffer.jar ")
                    .doesNotContain(TRAINING);
        }
        assertThat(Files.readAllLines(home.resolve("edits"))).hasSize(1);
        assertThat(builds()).isZero();
    }

    @Test
    void onlyABenchmarkWaitsForTheClassCache() throws Exception {
        write("jdk/bin/java", "#!/bin/sh\necho \"$@\"\n");
        write("pom.xml", "changed");

        assertThat(output(start(MEMORY, "server"))).contains(TRAINING);
        assertThat(output(start(Map.of("COFFER_MEMORY", "2GiB"), "server"))).doesNotContain(TRAINING);
        assertThat(output(start(MEMORY, "admin"))).doesNotContain(TRAINING);
        assertThat(home.resolve("deploy/target/trained-at")).doesNotExist();

        output(start(MEMORY, "bench"));
        assertThat(home.resolve("deploy/target/trained-at")).exists();
        write("pom.xml", "changed again");
        assertThat(output(start(MEMORY, "server"))).doesNotContain(TRAINING);
    }

    @Test
    void theTrainingBesideAServerEndsWithItsInput() throws Exception {
        write("deploy/target/train", Files.readString(Path.of("src/main/launcher/train")));
        write("jdk/bin/java", "#!/bin/sh\ntouch '" + home.resolve("began") + "'\nexec sleep 600\n");
        Process training =
                new ProcessBuilder(home.resolve("deploy/target/train").toString(), "--beside").start();
        await().until(() -> Files.exists(home.resolve("began")));
        List<ProcessHandle> children = training.descendants().toList();

        training.getOutputStream().close();

        assertThat(training.waitFor()).isEqualTo(1);
        await().until(() ->
                children.stream().allMatch(child -> child.info().command().isEmpty()));
        assertThat(home.resolve("deploy/target")).isDirectoryNotContaining("glob:**/train.*");
    }

    private void maven(String commands) throws IOException {
        write("mvnw", "#!/bin/sh\necho >> builds\n" + commands + "\n");
    }

    private int builds() throws IOException {
        return Files.readAllLines(home.resolve("builds")).size();
    }

    private Process start(Map<String, String> variables, String... arguments) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(
                        Stream.concat(Stream.of(home.resolve("coffer").toString()), Stream.of(arguments))
                                .toList())
                .directory(home.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeIf(name -> !name.equals("PATH"));
        builder.environment().putAll(variables);
        return builder.start();
    }

    private static String output(Process process) throws Exception {
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).isZero();
        return output;
    }

    private void write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
