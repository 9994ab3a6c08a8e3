package io.coffer.it.swift;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A store of its own that serves Swift's API, and a shell for its clients. */
public final class SwiftStore implements AutoCloseable {
    /** The variable that switches Swift's API on. */
    public static final Map<String, String> ON = Map.of("COFFER_SWIFT_ADDRESS", "127.0.0.1:0");

    private static final Pattern ADDRESS = Pattern.compile("Swift on (\\S+)");

    final StoreProcess process;
    final Store root;
    final String url;

    private final Path directory;
    private final Map<String, String> ofClients = new HashMap<>();

    /** The store encrypts everything. */
    SwiftStore(Path directory, Map<String, String> settings) throws IOException, InterruptedException {
        Map<String, String> all = new HashMap<>(settings);
        all.putAll(ON);
        all.put(
                "COFFER_ENCRYPTION_ROOT_KEY",
                Base64.getEncoder()
                        .encodeToString("the root key of a test, 32 bytes".getBytes(StandardCharsets.US_ASCII)));
        this.directory = directory;
        this.process = StoreProcess.start(List.of(directory.resolve("data")), all);
        this.root = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        this.url = urlOf(process);
        ofClients.putAll(Map.of(
                "PATH",
                "/usr/bin:/bin",
                "HOME",
                directory.toString(),
                "LC_ALL",
                "C.UTF-8",
                "SWIFT",
                url,
                "S3",
                process.s3().toString()));
        ofClients.putAll(Map.of("AWS_EC2_METADATA_DISABLED", "true", "AWS_DEFAULT_REGION", "us-east-1"));
    }

    public static String urlOf(StoreProcess process) {
        Matcher found = ADDRESS.matcher(process.output());
        assertThat(found.find()).as(process.output()).isTrue();
        return found.group(1);
    }

    static boolean has(String... programs) {
        return Stream.of(programs).allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name)));
    }

    /** Runs a script that must succeed, and returns its output. */
    String shell(Map<String, String> environment, String script) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder("timeout", "900", "bash", "-exo", "pipefail", "-c", script)
                .directory(directory.toFile())
                .redirectErrorStream(true);
        builder.environment().clear();
        builder.environment().putAll(ofClients);
        builder.environment().putAll(environment);
        Process shell = builder.start();
        String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(shell.waitFor()).as(output).isZero();
        return output;
    }

    @Override
    public void close() {
        root.close();
        process.close();
    }
}
