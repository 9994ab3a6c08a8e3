package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.CofferCommand;
import io.coffer.it.faults.Marks;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import software.amazon.awssdk.core.ResponseBytes;
import software.amazon.awssdk.services.s3.model.Bucket;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import tools.jackson.databind.JsonNode;

/** The encryption of the old objects of an {@link ArchivedStore}, and the checks that it has changed nothing else. */
final class Conversion {
    private static final int MARK_BYTES = 24;

    /** The store's own jobs write and delete there. */
    private static final Set<String> CHANGING_BUCKETS = Set.of("tier", "reports");

    private final ArchivedStore store;
    private final Marks marks = new Marks();
    private final Map<String, String> before;

    /** Reads every version of a store that is starting. */
    Conversion(ArchivedStore store) {
        this.store = store;
        store.awaitReady(store.names());
        before = readAll();
    }

    /** The answer for each listed version, with its checksum, date, ETag and lock. */
    private Map<String, String> readAll() {
        Map<String, String> answers = new TreeMap<>();
        try (Store once = store.client();
                Store client = once.repeating()) {
            for (Bucket bucket : client.s3().listBuckets().buckets()) {
                for (ObjectVersion version : client.s3()
                        .listObjectVersionsPaginator(list -> list.bucket(bucket.name()))
                        .versions()) {
                    ResponseBytes<GetObjectResponse> object = OneOfEach.get(client.s3(), bucket.name(), version);
                    String name = bucket.name() + "/" + version.key() + " " + version.versionId();
                    byte[] bytes = object.asByteArray();
                    CRC32 sum = new CRC32();
                    sum.update(bytes);
                    if (!CHANGING_BUCKETS.contains(bucket.name())) {
                        answers.put(name, sum.getValue() + " " + lasting(object.response()));
                    }
                    if (bytes.length >= MARK_BYTES && !marks.names().contains(name)) {
                        marks.note(name, Arrays.copyOf(bytes, MARK_BYTES));
                    }
                }
            }
        }
        return answers;
    }

    /** The retention of a version under an event hold moves with the clock. */
    private static GetObjectResponse lasting(GetObjectResponse answer) {
        return "ON".equals(answer.objectLockEventHoldAsString())
                ? answer.toBuilder().objectLockRetainUntilDate(null).build()
                : answer;
    }

    /** A store that has just started may refuse an order for a while. */
    void order(String route) {
        ask(data -> data.send("POST", route, Map.of()));
    }

    /** Orders the objects of the remote tier back, which gives them the standard storage class. */
    void recallTier() {
        order("tiers/WARM/recall");
        before.replaceAll((_, answer) -> answer.replace(", StorageClass=WARM", ""));
    }

    void awaitStatus(Consumer<JsonNode> requirement) {
        ask(data -> requirement.accept(data.get("encryption")));
    }

    void awaitStatus(String field, String value) {
        awaitStatus(status ->
                assertThat(status.path(field).asString()).as(status.toString()).isEqualTo(value));
    }

    /** The job yields to requests, so these are rare. */
    private void ask(Consumer<TestData> call) {
        try (Store client = store.client()) {
            await().atMost(ArchivedStore.PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(1))
                    .untilAsserted(() -> call.accept(new TestData(client, store.facts())));
        }
    }

    /** Restarts the store at a time when the grace of the replaced plaintext has ended, and lets no outside backup hold it. */
    void restartLater() throws IOException {
        store.stop();
        store.setAge(Duration.ofHours(2));
        store.launch(CofferCommand.program(), store.names(), Map.of("COFFER_BACKUP_KEEP_DELETED", "0s"));
        store.awaitReady(store.names());
    }

    /** Requires that every listed version is readable, and that the old ones are as they were. The verification adds kept versions and parts. */
    Map<String, String> requireUnchanged() {
        Map<String, String> now = readAll();
        before.forEach((name, answer) -> assertThat(OneOfEach.encrypted(now.getOrDefault(name, "missing")))
                .as(name)
                .isEqualTo(OneOfEach.encrypted(answer)));
        ask(data -> {
            String after = "";
            do {
                JsonNode page = data.send("POST", "verify", Map.of("after", after));
                assertThat(page.path("objects")).isEmpty();
                after = page.path("next").asString("");
            } while (!after.isEmpty());
        });
        return now;
    }

    /** Waits for the end of the job. Only a remote tier may have plaintext then. */
    void requireEncrypted() {
        awaitStatus("objects", "ENCRYPTED");
        store.expectEncryption();
        assertThat(requireUnchanged().entrySet())
                .filteredOn(answer -> !answer.getValue().contains("StorageClass=WARM"))
                .isNotEmpty()
                .noneMatch(answer -> OneOfEach.isOfPlaintext(answer.getValue()));
    }

    /** The versions whose first bytes are in a file below the directory of that name, on any host. */
    Set<String> contentIn(String directory) throws IOException {
        List<Path> files = new ArrayList<>();
        for (String name : store.names()) {
            try (Stream<Path> all = Files.walk(store.directory().resolve(name).resolve(directory))) {
                all.filter(Files::isRegularFile).forEach(files::add);
            }
        }
        return marks.foundIn(files);
    }

    /** Gives each host of a cluster a new disk, and drains the old ones. */
    void replaceDisks(String old, String fresh) throws IOException {
        store.stop();
        store.changeConfigurations("disks: [" + old + "]", "disks: [" + old + ", " + fresh + "]");
        for (String name : store.names()) {
            Files.createDirectory(store.directory().resolve(name).resolve(fresh));
        }
        store.launch(CofferCommand.program());
        store.awaitReady(store.names());
        List<String> drained = new ArrayList<>();
        ask(data -> {
            JsonNode disks = data.get("disks").path("items");
            assertThat(disks).hasSize(2 * store.names().size());
            disks.valueStream()
                    .filter(disk -> Path.of(disk.required("path").asString()).endsWith(old))
                    .forEach(disk -> drained.add(disk.required("diskId").asString()));
        });
        drained.forEach(disk -> order("disks/" + disk + "/drain"));
        ask(data -> assertThat(data.get("drains").findValuesAsString("state"))
                .as(data.get("drains").toString())
                .hasSameSizeAs(store.names())
                .containsOnly("EMPTY"));
    }

    /** Destroys the system disks of all hosts, and follows docs/operate/recover-cluster.md. */
    void recoverFromDataDisks() throws IOException, InterruptedException {
        store.kill();
        for (String name : store.names()) {
            Archives.run(store.directory().resolve(name), "rm", "-r", "data");
        }
        Path key =
                Files.writeString(store.directory().resolve("recovery.key"), store.fact(DataOfVersion8.RECOVERY_KEY));
        Path line = store.directory().resolve("line");
        Path report = store.directory().resolve("report");
        List<String> options = List.of("--yes", "--line-file=" + line, "--config=node.yaml");
        Process recovery = store.begin(words(options, "recover", "--key-file=" + key), report);
        await().atMost(ArchivedStore.PATIENCE).until(() -> Files.exists(line) || !recovery.isAlive());
        assertThat(line).as(Files.readString(report)).exists();
        for (String name : store.names().subList(1, store.names().size())) {
            store.run(name, words(options, "join"));
            store.launch(CofferCommand.program(), List.of(name), Map.of());
        }
        assertThat(store.awaitEnd(recovery)).as(Files.readString(report)).isZero();
        assertThat(report).content().containsPattern(ArchivedBackupsIT.COMPLETE);
        store.launch(CofferCommand.program(), store.names().subList(0, 1), Map.of());
        store.awaitReady(store.names());
    }

    private static List<String> words(List<String> options, String... command) {
        return Stream.concat(Stream.of(command), options.stream()).toList();
    }

    void awaitDiskBackup() {
        try (Store client = store.client()) {
            DataOfVersion8.checkDiskBackup(new TestData(client, store.facts()));
        }
    }
}
