package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.KnownObjects;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One of four disks of a store of one process stalls again and again, but never for so long that it counts as hanging. */
@OwnStore
@Tag(Suite.STORAGE)
class SlowDiskIT {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final Duration STALL = Duration.ofMillis(1500);
    private static final int LENGTH = 100_000;

    @TempDir
    private Path temp;

    private volatile boolean stalling = true;

    @Test
    void theDiskIsAvoidedAndRecoversInAnIdleStore() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, 1024);
                StoreProcess process = StoreProcess.start(List.of(
                        temp.resolve("one"),
                        temp.resolve("two"),
                        temp.resolve("three"),
                        files.root().resolve("stalls")));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                ExecutorService faults = Executors.newSingleThreadExecutor()) {
            KnownObjects objects = new KnownObjects(store, store.newBucket());
            Future<?> stalls = faults.submit(() -> stall(files));
            try {
                Awaitility.await().atMost(SOON).until(() -> {
                    objects.put("key-" + UUID.randomUUID(), LENGTH);
                    return !slowDisks(process).isEmpty();
                });
            } finally {
                stalling = false;
                stalls.get();
            }
            assertThat(slowDisks(process)).singleElement().asString().contains("stalls");
            Awaitility.await().atMost(SOON).until(() -> {
                List<String> before = traffic(process);
                IntStream.range(0, 16).forEach(number -> objects.put("later-" + number, LENGTH));
                objects.checkAll();
                return traffic(process).equals(before) && !slowDisks(process).isEmpty();
            });
            Awaitility.await()
                    .atMost(SOON)
                    .pollInterval(Duration.ofSeconds(2))
                    .until(() -> slowDisks(process).isEmpty());
            assertThat(CofferCommand.admin(process.admin().toString(), "status")
                            .path("redundancy")
                            .asString())
                    .isEqualTo("WHOLE");
        }
    }

    private boolean stall(LoopFileSystem files) throws Exception {
        while (stalling) {
            try (AutoCloseable frozen = files.freeze()) {
                Thread.sleep(STALL);
            }
        }
        return true;
    }

    private static List<String> slowDisks(StoreProcess process) throws Exception {
        return CofferCommand.admin(process.admin().toString(), "health")
                .path("alarms")
                .valueStream()
                .filter(alarm -> alarm.path("kind").asString().equals("DISK_SLOW"))
                .map(alarm -> alarm.path("subject").asString())
                .toList();
    }

    /** The counters of the chunk bytes that the stalling disk has read and written. */
    private static List<String> traffic(StoreProcess process) throws IOException {
        try (InputStream metrics = process.admin().resolve("/metrics").toURL().openStream()) {
            List<String> lines = new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.matches("coffer_disk_(read|written)_bytes_total.*stalls.*"))
                    .toList();
            assertThat(lines).hasSize(2);
            return lines;
        }
    }
}
