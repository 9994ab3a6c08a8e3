package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.store.Store;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/** A real MinIO as a child process, and the real {@code mc}. Both come from the PATH. */
public final class Minio implements AutoCloseable {
    private final Daemon daemon;
    private final Store store;

    /** Skips the test if MinIO is missing. */
    public Minio(Path directory) throws IOException {
        this(directory, "minio");
    }

    /** @param program its name on the PATH, or its absolute path */
    public Minio(Path directory, String program) throws IOException {
        this(directory, program, "");
    }

    /** A MinIO with its KMS, which encrypts the objects that ask for it. */
    public static Minio withKms(Path directory, String program) throws IOException {
        return new Minio(directory, program, "", true);
    }

    /** @param webhook the URL of its event target {@code arn:minio:sqs::HOOK:webhook}; empty for none */
    public Minio(Path directory, String program, String webhook) throws IOException {
        this(directory, program, webhook, false);
    }

    private Minio(Path directory, String program, String webhook, boolean kms) throws IOException {
        Daemon.assumeOnPath(program.startsWith("/") ? "mc" : program);
        int port = Daemon.freePort();
        daemon = new Daemon(
                directory.resolve("minio.log"),
                port,
                "env",
                "MINIO_ROOT_USER=minioadmin",
                "MINIO_ROOT_PASSWORD=the-secret",
                "MINIO_UPDATE=off",
                kms ? "MINIO_KMS_SECRET_KEY=test:" + "A".repeat(43) + "=" : "MINIO_KMS_AUTO_ENCRYPTION=off",
                "MINIO_BROWSER=off",
                "MINIO_CALLHOME_ENABLE=off",
                "MINIO_NOTIFY_WEBHOOK_ENABLE_HOOK=" + (webhook.isEmpty() ? "off" : "on"),
                "MINIO_NOTIFY_WEBHOOK_ENDPOINT_HOOK=" + webhook,
                program,
                "server",
                directory.resolve("minio").toString(),
                "--address=127.0.0.1:" + port,
                "--certs-dir=" + directory.resolve("certs"));
        URI address = URI.create("http://127.0.0.1:" + port);
        store = new Store(address, address, "minioadmin", "the-secret");
        try {
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> store.request("GET", "/minio/health/cluster")
                                    .anonymous()
                                    .send()
                                    .status()
                            == 200);
        } catch (RuntimeException e) {
            close();
            throw e;
        }
    }

    /** The client of its root user. */
    public Store store() {
        return store;
    }

    /** The endpoint with the keys, as {@code mc} takes it. */
    public static String url(Store store) {
        return store.endpoint().toString().replace("://", "://" + store.accessKey() + ":" + store.secretKey() + "@");
    }

    /** Runs {@code mc} with some aliases, and returns its output. */
    public static String mc(Path directory, Map<String, Store> aliases, String words)
            throws IOException, InterruptedException {
        Daemon.assumeOnPath("mc");
        Path log = directory.resolve("mc.log");
        ProcessBuilder builder = new ProcessBuilder(("mc " + words).split(" ", -1))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        aliases.forEach((name, store) -> builder.environment().put("MC_HOST_" + name, url(store)));
        builder.environment()
                .putAll(Map.of("MC_CONFIG_DIR", directory.resolve("mc").toString(), "MINIO_UPDATE", "off"));
        Process process = builder.start();
        try {
            assertThat(process.waitFor(2, TimeUnit.MINUTES)).as(words).isTrue();
            assertThat(process.exitValue())
                    .as(words + ": " + Files.readString(log))
                    .isZero();
            return Files.readString(log);
        } finally {
            process.destroyForcibly();
        }
    }

    @Override
    public void close() {
        try (daemon) {
            store.close();
        }
    }
}
