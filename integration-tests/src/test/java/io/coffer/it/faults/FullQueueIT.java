package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.ProcessUse;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;

/**
 * One of three drives of a single node answers nothing, and its queue is full, so that even the start of a read blocks. It is a loop device whose
 * file lies on a frozen file system. A frozen file system alone would go on serving reads.
 */
@OwnStore
@Tag(Suite.STORAGE)
class FullQueueIT {
    private static final Duration SOON = Duration.ofMinutes(1);
    private static final int CARRIERS = 2;

    /** The copies take turns, so many more than {@link #CARRIERS} of them go to the drive. */
    private static final int READS = 32;

    @TempDir
    private Path temp;

    private final byte[] content = new byte[2 << 20];

    @Test
    void requestsAndProbesAreAnsweredWhileTheDriveHangs() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        new Random(1).nextBytes(content);
        try (LoopFileSystem outer = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, 2048);
                LoopFileSystem drive = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, outer.root(), 1024);
                StoreProcess process = start(drive);
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                ExecutorService threads = Executors.newCachedThreadPool()) {
            String bucket = store.newBucket();
            put(store, bucket, "old");
            // A read from the page cache needs an open segment.
            List<String> unread = bytesRead(process);
            Awaitility.await().until(() -> {
                check(store, bucket, "old", 0);
                return !bytesRead(process).equals(unread);
            });
            Files.write(drive.root().resolve("filler"), new byte[8 << 20]);
            LoopFileSystem.run(List.of("sync", "--file-system", drive.root().toString()));
            dropCaches(drive.root());

            List<Future<?>> requests = new ArrayList<>();
            Future<?> filling;
            try (AutoCloseable _ = outer.freeze()) {
                filling = fillQueue(drive, threads);
                for (int number = 0; number < READS; number++) {
                    int from = number * (content.length / READS);
                    requests.add(threads.submit(() -> check(store, bucket, "old", from)));
                }
                requests.add(threads.submit(() -> put(store, bucket, "new")));
                Awaitility.await().atMost(SOON).until(() -> {
                    assertThat(status(process.admin().resolve("/readyz"))).isEqualTo(200);
                    return process.output().contains("is left out");
                });
                for (Future<?> request : requests) {
                    request.get(SOON.toSeconds(), TimeUnit.SECONDS);
                }
                ProcessHandle server = ProcessHandle.of(process.pid()).orElseThrow();
                assertThat(ProcessUse.of(List.of(server)).threads().values())
                        .as("spare carriers, which would hide calls that block a carrier")
                        .noneMatch(thread -> thread.name().equals("spare-carrier"));
                assertThat(filling).as("the wait for room in the queue").isNotDone();
            }
            filling.get();
            Awaitility.await().atMost(SOON).until(() -> process.output().contains("answers again"));
            check(store, bucket, "new", 0);
        }
    }

    private StoreProcess start(LoopFileSystem drive) throws IOException, InterruptedException {
        return StoreProcess.start(
                List.of(temp.resolve("one"), temp.resolve("two"), drive.root().resolve("hangs")),
                Map.of(
                        "COFFER_JAVA_OPTS",
                        CofferCommand.SHORT_LIVED + " -Djdk.virtualThreadScheduler.parallelism=" + CARRIERS));
    }

    private static List<String> bytesRead(StoreProcess process) throws IOException {
        try (InputStream metrics = process.admin().resolve("/metrics").toURL().openStream()) {
            return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches("coffer_disk_read_bytes_total.*hangs.*"))
                    .toList();
        }
    }

    /** The device serves its requests in turn, so all wait behind one write. The reads have gaps, so that they cannot be merged. */
    private static Future<?> fillQueue(LoopFileSystem drive, ExecutorService threads) throws IOException {
        Path device = Path.of("/sys/block")
                .resolve(Path.of(Files.getFileStore(drive.root()).name()).getFileName());
        Future<?> writing = threads.submit(() -> {
            LoopFileSystem.run(List.of(
                    "dd",
                    "if=/dev/zero",
                    "of=" + drive.root() + "/filler",
                    "bs=4K",
                    "count=1",
                    "oflag=direct",
                    "conv=notrunc"));
            return true;
        });
        Awaitility.await().until(() -> inFlight(device) > 0);
        Future<?> reading = threads.submit(() -> {
            try (StorageFile filler = RealFileSystem.at(drive.root()).open("filler", OpenMode.READ)) {
                for (long page = 2; page < 2048; page += 2) {
                    filler.prefetch(page << 12, 1);
                }
            }
            return writing.get();
        });
        int room = Integer.parseInt(
                Files.readString(device.resolve("queue/nr_requests")).strip());
        Awaitility.await().until(() -> inFlight(device) >= room / 2);
        return reading;
    }

    private static int inFlight(Path device) throws IOException {
        return Stream.of(Files.readString(device.resolve("inflight")).strip().split(" +"))
                .mapToInt(Integer::parseInt)
                .sum();
    }

    /** A real store has far more data than memory. */
    private static void dropCaches(Path root) throws IOException {
        try (Stream<Path> paths = Files.walk(root)) {
            for (Path path : paths.filter(Files::isRegularFile).toList()) {
                try (StorageFile file =
                        RealFileSystem.at(root).open(root.relativize(path).toString(), OpenMode.READ)) {
                    file.dropCache();
                }
            }
        }
    }

    private void put(Store store, String bucket, String key) {
        store.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(content));
    }

    private void check(Store store, String bucket, String key, int from) {
        assertThat(store.s3()
                        .getObjectAsBytes(get -> get.bucket(bucket).key(key).range("bytes=" + from + "-"))
                        .asByteArray())
                .isEqualTo(Arrays.copyOfRange(content, from, content.length));
    }

    private static int status(URI uri) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(uri).timeout(SOON).build(), HttpResponse.BodyHandlers.discarding())
                    .statusCode();
        }
    }
}
