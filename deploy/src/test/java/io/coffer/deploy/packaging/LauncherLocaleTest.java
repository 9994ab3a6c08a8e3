package io.coffer.deploy.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs both launchers with a script in the place of the JVM, which prints the encoding of its locale, its umask or its arguments. */
final class LauncherLocaleTest {
    @TempDir
    private Path home;

    @ParameterizedTest
    @CsvSource({
        "../coffer, coffer, TZ, UTC",
        "../coffer, coffer, LANG, xx_XX.UTF-8",
        "src/main/package/bin/coffer, bin/coffer, TZ, UTC",
        "src/main/package/bin/coffer, bin/coffer, LC_ALL, POSIX",
        "src/main/package/bin/coffer, bin/coffer, LANG, xx_XX.UTF-8"
    })
    void withoutAUsableLocaleFileNamesAreUtf8(String source, String name, String variable, String value)
            throws Exception {
        Path launcher = launcher(source, name, "locale charmap");
        ProcessBuilder builder = new ProcessBuilder(launcher.toString()).redirectErrorStream(true);
        builder.environment().keySet().removeIf(key -> !key.equals("PATH"));
        builder.environment().put(variable, value);
        Process process = builder.start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("UTF-8\n");
        assertThat(process.waitFor()).isZero();
    }

    /** The C library ignores {@code LANGUAGE} only in the locale C. A variable that {@code LC_ALL} has hidden must not spoil the locale. */
    @ParameterizedTest
    @EnabledOnOs(OS.LINUX)
    @CsvSource({
        "../coffer, coffer, LANG=C.UTF-8 LANGUAGE=de",
        "../coffer, coffer, LC_ALL=C.UTF-8 LC_TIME=xx_XX",
        "../coffer, coffer, LC_MESSAGES=de_DE.UTF-8",
        "src/main/package/bin/coffer, bin/coffer, LANG=de_DE.UTF-8",
        "src/main/package/bin/coffer, bin/coffer, LC_ALL=de_DE.UTF-8",
        "src/main/package/bin/coffer, bin/coffer, LC_CTYPE=C.UTF-8 LC_MESSAGES=C.UTF-8"
    })
    void errorsAreEnglishOnEveryHost(String source, String name, String variables) throws Exception {
        Path launcher = launcher(source, name, "locale charmap; locale | tr -d '\"' | grep MESSAGES");
        ProcessBuilder builder = new ProcessBuilder("sh", "-c", "env " + variables + " \"$0\"", launcher.toString())
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().keySet().removeIf(key -> !key.equals("PATH"));

        assertThat(new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo("UTF-8\nLC_MESSAGES=C\n");
    }

    @ParameterizedTest
    @CsvSource({
        "../coffer, coffer, server, 022, 0027",
        "src/main/package/bin/coffer, bin/coffer, node, 022, 0027",
        "src/main/package/bin/coffer, bin/coffer, restore, 077, 0077",
        "src/main/package/bin/coffer, bin/coffer, admin, 022, 0022"
    })
    void otherUsersCannotReadWhatAServerWrites(String source, String name, String command, String before, String after)
            throws Exception {
        Path launcher = launcher(source, name, "umask");
        Process process = new ProcessBuilder(
                        "sh", "-c", "umask $1; exec \"$0\" $2", launcher.toString(), before, command)
                .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .isEqualTo(after + "\n");
    }

    private Path launcher(String source, String name, String java) throws IOException {
        script("runtime/bin/java", "#!/bin/sh\n" + java + "\n");
        script(".mvn/find-jdk", "#!/bin/sh\necho '" + home.resolve("runtime") + "'\n");
        script(".mvn/newer", "#!/bin/sh\n");
        script("deploy/target/built", "");
        for (String directory : List.of("conf", "deploy/src/main/launcher")) {
            script(directory + "/memory.sh", Files.readString(Path.of("src/main/launcher/memory.sh")));
        }
        return script(name, Files.readString(Path.of(source)));
    }

    @Test
    void theLauncherOfAReleaseNeedsOnlyDirname() throws Exception {
        Path launcher = script("bin/coffer", Files.readString(Path.of("src/main/package/bin/coffer")));
        script("conf/memory.sh", Files.readString(Path.of("src/main/launcher/memory.sh")));
        script("runtime/bin/java", "#!/bin/sh\necho java \"$@\"\n");
        script("runtime/release", "IMPLEMENTOR=\"Any\"\nJAVA_VERSION=\"25.0.3\"\n");
        Path dirname = script("path/dirname", "#!/bin/sh\nexec /usr/bin/dirname \"$@\"\n");
        ProcessBuilder builder = new ProcessBuilder(launcher.toString()).redirectErrorStream(true);
        builder.environment().put("PATH", dirname.getParent().toString());

        assertThat(new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .startsWith("java ")
                .contains("-XX:Tier0ProfileDelayFactor=1");
    }

    private Path script(String name, String text) throws IOException {
        Path file = home.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }
}
