package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code .mvn/recompile} with the real JDK on a module of a few classes. */
@Tag(Suite.RELEASE)
@Tag(Suite.CI)
final class RecompileTest {
    private static final String JAVA = "m/src/main/java/p/";
    private static final String JAR = "m/target/edits/classes.jar";
    private static final Map<String, String> CLASSES = Map.of(
            "Limit", "class Limit { static final int MAX = 1; static String name() { return \"old\"; } }",
            "Derived", "class Derived { static final int TWICE = 2 * Limit.MAX; }",
            "Parent", "class Parent { int size() { return 3; } static class Inner {} }",
            "Child", "class Child extends Parent { Object inner = new Parent.Inner(); }",
            "Names", "class Names { static String get() { return Limit.name(); } }",
            "Sizes", "class Sizes { static String get() { return \"\" + new Child().size(); } }",
            "Main",
                    "public class Main implements java.util.function.Supplier<String> {"
                            + " public String get() { return Names.get() + Derived.TWICE + Sizes.get(); } }");

    @TempDir
    private Path home;

    @BeforeEach
    void build() throws IOException {
        Files.createDirectories(home.resolve(".mvn"));
        for (String script : List.of(".mvn/newer", ".mvn/recompile")) {
            Files.copy(Path.of("..", script), home.resolve(script), StandardCopyOption.COPY_ATTRIBUTES);
        }
        List<String> files = new ArrayList<>();
        for (Map.Entry<String, String> source : CLASSES.entrySet()) {
            files.add(write(JAVA + source.getKey() + ".java", "package p; " + source.getValue())
                    .toString());
        }
        write("m/target/maven-status/plugin/compile/default/inputFiles.lst", String.join("\n", files) + '\n');
        write("pom.xml", "  <version>1.2.3</version>\n");
        write("m/src/main/resources/text", "old");
        files.addAll(
                List.of("-proc:none", "-d", home.resolve("m/target/classes").toString()));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, files.toArray(String[]::new)))
                .isZero();
        FileTime built = Files.getLastModifiedTime(write("m/target/built", ""));
        await().until(() -> Files.getLastModifiedTime(write("clock", "")).compareTo(built) > 0);
    }

    @Test
    void aChangedMethodIsCompiledAloneAndChangedDeclarationsWithAllTheirUsers() throws Exception {
        Path limit = home.resolve(JAVA + "Limit.java");
        Path original = Files.copy(limit, home.resolve("Limit.java"), StandardCopyOption.COPY_ATTRIBUTES);
        edit("Limit", "\"old\"", "\"new\"");
        write("m/src/main/resources/text", "new");
        assertThat(recompile()).isZero();
        assertThat(result()).isEqualTo("new23");
        try (JarFile jar = new JarFile(home.resolve(JAR).toFile())) {
            assertThat(jar.stream().map(ZipEntry::getName).filter(name -> !name.endsWith("/")))
                    .containsOnly("META-INF/MANIFEST.MF", "p/Limit.class", "text");
            assertThat(jar.getManifest().getMainAttributes().getValue("Implementation-Version"))
                    .isEqualTo("1.2.3");
        }

        edit("Limit", "MAX = 1", "MAX = 4");
        edit("Parent", "int size() { return 3", "long size() { return 5");
        assertThat(recompile()).isZero();
        assertThat(result()).isEqualTo("new85");

        Files.move(original, limit, StandardCopyOption.REPLACE_EXISTING);
        assertThat(recompile()).isZero();
        assertThat(result()).isEqualTo("old25");
    }

    @ParameterizedTest
    @CsvSource({"Limit, name(), title()", "Parent, Inner, Other"})
    void anErrorInAnUnchangedUserIsFound(String name, String from, String to) throws Exception {
        edit(name, from, to);

        assertThat(recompile()).isEqualTo(1);
        assertThat(home.resolve(JAR)).doesNotExist();
    }

    @Test
    void aDeletedFileNeedsMaven() throws Exception {
        Files.delete(home.resolve(JAVA + "Main.java"));

        assertThat(recompile()).isEqualTo(3);
    }

    @Test
    void theRemainsOfAFailedBuildNeedMaven() throws Exception {
        Files.delete(home.resolve("m/target/classes/p/Names.class"));
        edit("Limit", "name()", "title()");

        assertThat(recompile()).isEqualTo(3);
    }

    @Test
    void aChangedPomNeedsMaven() throws Exception {
        write("pom.xml", "changed");

        assertThat(recompile()).isEqualTo(3);
    }

    private void edit(String name, String from, String to) throws IOException {
        Path file = home.resolve(JAVA + name + ".java");
        Files.writeString(file, Files.readString(file).replace(from, to));
    }

    private int recompile() throws Exception {
        ProcessBuilder builder = new ProcessBuilder(
                        home.resolve(".mvn/recompile").toString(),
                        "m/target/built",
                        "m/target/edits",
                        "m/target/classes",
                        "pom.xml",
                        "m/src/main")
                .directory(home.toFile())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        return builder.start().waitFor();
    }

    private Object result() throws Exception {
        URL[] path = {
            home.resolve(JAR).toUri().toURL(),
            home.resolve("m/target/classes").toUri().toURL()
        };
        try (URLClassLoader classes = new URLClassLoader(path, null)) {
            return ((Supplier<?>) classes.loadClass("p.Main").getConstructor().newInstance()).get();
        }
    }

    private Path write(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        return Files.writeString(file, text);
    }
}
