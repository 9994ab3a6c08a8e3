package io.coffer.it.event;

import static io.coffer.it.event.EventSetup.bucketFor;
import static io.coffer.it.event.EventSetup.client;
import static io.coffer.it.event.EventSetup.put;
import static io.coffer.it.event.EventSetup.target;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Events that wait or are set aside outlast the faults of the disk whose metadata are in use. The model test damages no disk, and its webhook is never down. */
@OwnStore
@Tag(Suite.STORAGE)
class EventDisksIT {
    private final List<String> expected = new ArrayList<>();

    @TempDir
    private Path temp;

    @Test
    void everyAcknowledgedWriteHasItsEvent() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, temp, 512);
                Webhook hook = new Webhook()) {
            List<Path> directories =
                    List.of(files.root().resolve("first"), temp.resolve("second"), temp.resolve("third"));
            String name;
            String bucket;
            try (StoreProcess process = StoreProcess.start(directories);
                    Store store = client(process)) {
                JsonNode target = target(store, Map.of("url", hook.url(), "setAside", true));
                name = target.path("name").asString();
                bucket = bucketFor(store, target);
                hook.refuseNextEvent();
                write(store, bucket, "refused");
                awaitBacklog(store, "status 422");
                write(store, bucket, "accepted");
                awaitBacklog(store, "\"setAside\":1");
                hook.answer(503);
                write(store, bucket, "waiting");
                assertThat(process.stop()).isZero();
            }
            damageMetadata(directories.getFirst());
            try (StoreProcess process = StoreProcess.start(directories);
                    Store store = client(process)) {
                write(store, bucket, "damaged");
                Path ballast = files.fill();
                hook.answer(200);
                for (int i = 0; i < 20; i++) {
                    tryToWrite(store, bucket, "full-" + i);
                }
                awaitEventsBehindTheRefusedOne(hook);
                Files.delete(ballast);
                await().atMost(Webhook.PATIENCE).until(() -> tryToWrite(store, bucket, "roomy"));
                try (AutoCloseable _ = files.freeze()) {
                    await().atMost(Webhook.PATIENCE)
                            .ignoreExceptions()
                            .until(() -> tryToWrite(store, bucket, "hanging"));
                    awaitEventsBehindTheRefusedOne(hook);
                }
                hook.refuseNone();
                assertThat(CofferCommand.admin(process.admin().toString(), "event", "resend", name)
                                .path("delivered")
                                .asInt())
                        .isOne();
                assertThat(hook.events()).containsAll(expected);
                assertThat(store.admin("GET", "/metrics").send().text()).contains("coffer_events_lost_total 0");
            }
        }
    }

    private void write(Store store, String bucket, String key) {
        put(store, bucket, key);
        expected.add("ObjectCreated:Put " + key);
    }

    private boolean tryToWrite(Store store, String bucket, String key) {
        return store.request("PUT", "/" + bucket + "/" + key)
                                .body("content")
                                .send()
                                .status()
                        == 200
                && expected.add("ObjectCreated:Put " + key);
    }

    private void awaitEventsBehindTheRefusedOne(Webhook hook) {
        await().atMost(Webhook.PATIENCE)
                .untilAsserted(() -> assertThat(hook.events()).containsAll(expected.subList(1, expected.size())));
    }

    private static void awaitBacklog(Store store, String text) {
        await().atMost(Webhook.PATIENCE)
                .untilAsserted(
                        () -> assertThat(store.admin("GET", "/v1/events").send().text())
                                .contains(text));
    }

    /** Flips a bit in each table file, which is replaced because a checkpoint may share it. */
    private static void damageMetadata(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory.resolve("meta"))) {
            List<Path> tables =
                    all.filter(file -> file.toString().endsWith(".sst")).toList();
            assertThat(tables).isNotEmpty();
            for (Path table : tables) {
                byte[] bytes = Files.readAllBytes(table);
                bytes[10] ^= 1;
                Files.delete(table);
                Files.write(table, bytes);
            }
        }
    }
}
