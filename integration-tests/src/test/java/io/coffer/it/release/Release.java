package io.coffer.it.release;

import static org.junit.jupiter.api.Assumptions.abort;

import io.coffer.rules.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A release archive unpacked in a directory, and a {@code PATH} with the few tools that its launcher needs: there is no Java in it. */
public record Release(Path home, Path path) {
    private static final List<String> TOOLS = List.of("dirname", "readlink");

    /** Unpacks the archive; skips the test, and says why, where none was made. */
    static Release unpack(Path directory) throws IOException, InterruptedException {
        Path archive = assumeArchive();
        run(directory, Map.of(), "tar", "-xzf", archive.toString());
        Path path = Files.createDirectory(directory.resolve("path"));
        for (String tool : TOOLS) {
            Path link = Files.writeString(path.resolve(tool), "#!/bin/sh\nexec /usr/bin/" + tool + " \"$@\"\n");
            Files.setPosixFilePermissions(link, PosixFilePermissions.fromString("rwxr-xr-x"));
        }
        return new Release(directory.resolve("coffer"), path);
    }

    static Path assumeArchive() throws IOException {
        return assumeBuilt("coffer-release.tar.gz");
    }

    public static Path assumeDeb() throws IOException {
        return assumeBuilt("coffer_*.deb");
    }

    /** The file of the release build with such a name; skips the test, and says why, where there is none. */
    static Path assumeBuilt(String glob) throws IOException {
        try (DirectoryStream<Path> files =
                Files.newDirectoryStream(Checkout.directory().resolve("deploy/target"), glob)) {
            for (Path file : files) {
                return file;
            }
        }
        System.out.println("Skipped, because there is no " + glob + " (.ci/image makes it)");
        return abort("there is no " + glob);
    }

    /** A command with {@code bin/coffer}, in an environment of its own. */
    ProcessBuilder coffer(Map<String, String> environment, String... arguments) {
        ProcessBuilder builder = new ProcessBuilder(home.resolve("bin/coffer").toString());
        builder.command().addAll(List.of(arguments));
        builder.environment().clear();
        builder.environment().put("PATH", path.toString());
        builder.environment().putAll(environment);
        return builder.directory(home.toFile()).redirectErrorStream(true);
    }

    String output(Map<String, String> environment, String... arguments) throws IOException, InterruptedException {
        return output(coffer(environment, arguments));
    }

    static String run(Path directory, Map<String, String> environment, String... command)
            throws IOException, InterruptedException {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true);
        builder.environment().putAll(environment);
        return output(builder);
    }

    private static String output(ProcessBuilder builder) throws IOException, InterruptedException {
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        if (!process.waitFor(Duration.ofMinutes(1).toSeconds(), TimeUnit.SECONDS) || process.exitValue() != 0) {
            throw new IOException(String.join(" ", builder.command()) + " failed: " + output);
        }
        return output;
    }
}
