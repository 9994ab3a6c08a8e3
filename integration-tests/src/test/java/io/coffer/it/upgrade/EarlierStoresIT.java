package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.suite.Suite;
import io.coffer.it.AdminInterface;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Single-process stores that earlier releases have written. Each start finds all data of the earlier starts. */
@OwnStore
@Tag(Suite.UPGRADE)
class EarlierStoresIT {
    private final Map<String, String> environment = new HashMap<>(Map.of("COFFER_ENCRYPTION_CUSTOMER_KEYS", "always"));
    private final List<Path> disks = new ArrayList<>();
    private final Map<OneOfEach, SortedMap<String, String>> written = new LinkedHashMap<>();
    private final List<WrittenData> later = new ArrayList<>();

    @TempDir
    private Path directory;

    @TempDir
    private Path scratch;

    private interface Work {
        void run(StoreProcess process, Store store) throws Exception;
    }

    @BeforeEach
    void nameTwoDisks() {
        disks.addAll(List.of(directory.resolve("a"), directory.resolve("b")));
    }

    /** The fourth release comes back until the upgrade is finished. */
    @Test
    void aStoreOfTheFourthReleaseOpens() throws Exception {
        Path fourth = EarlierRelease.program(EarlierRelease.FOURTH);
        serve(fourth, (process, store) -> {
            later.add(new DataOfVersion6(store));
            later.add(new DataOfVersion7(store));
            assertThat(admin(process, "upgrade", "check").path("changes").toString())
                    .contains("changed in 0.5.0", "the quotas of target")
                    .contains("the buckets target have backup keys", "have a recovery window: ", "windowed")
                    .doesNotContain("changed in 0.4.0", "not checked", "nginx");
            write(store);
            process.kill();
        });
        serve(CofferCommand.program(), this::writeAndStop);
        serve(fourth, this::writeAndStop);
        serve(CofferCommand.program(), (process, store) -> {
            admin(process, "upgrade", "finish");
            write(store);
            process.kill();
        });
        serve(CofferCommand.program(), (_, store) -> DataOfVersion7.checkFloor(store));
    }

    /** The third release comes back in the end, which it can as long as the cluster version is its own. */
    @Test
    void aStoreOfTheThirdReleaseOpens() throws Exception {
        Path third = EarlierRelease.program(EarlierRelease.THIRD);
        disks.add(directory.resolve("c"));
        environment.put("COFFER_STORAGE_PACK_AFTER", "1s");
        try (StoreProcess other = StoreProcess.start(List.of(scratch.resolve("remote")));
                Store remote = client(other);
                Webhook webhook = new Webhook()) {
            webhook.answer(503);
            serve(third, (process, store) -> {
                DataOfVersion6 data = new DataOfVersion6(store);
                data.addPacks();
                data.addRemote(remote);
                data.addEvent(webhook.url());
                later.add(data);
                // The last of this is in its log alone.
                write(store);
                process.kill();
            });
            webhook.answer(200);
            serve(CofferCommand.program(), (process, store) -> {
                assertThat(webhook.awaitEvents(1)).containsExactly("ObjectCreated:Put announced");
                writeAndStop(process, store);
            });
            serve(
                    third,
                    (process, _) ->
                            assertThat(process.stop()).as(process.output()).isZero());
        }
    }

    @Test
    void aStoreOfTheSecondReleaseOpens() throws Exception {
        Path second = EarlierRelease.program(EarlierRelease.SECOND);
        serve(second, this::writeAndStop);
        // After the kill, these writes are only in its log.
        serve(second, (process, store) -> {
            assertThat(admin(process, "upgrade", "check").path("changes").toString())
                    .contains("changed in 0.3.0")
                    .doesNotContain("changed in 0.2.0");
            write(store);
            process.kill();
        });
        serve(CofferCommand.program(), (process, store) -> {
            writeAndStop(process, store);
            assertThat(process.output()).contains("the upgrade is unfinished: the cluster version is 5");
        });
    }

    /** A store of the first release is upgraded, taken back, upgraded again, repaired, and finished. */
    @Test
    void eachReleaseOpensWhatTheOtherHasWrittenUntilTheUpgradeIsFinished() throws Exception {
        Path first = EarlierRelease.program(EarlierRelease.FIRST);
        Path current = CofferCommand.program();

        serve(first, (process, store) -> {
            assertThat(admin(process, "upgrade", "check").path("changes").toString())
                    .contains("changed in 0.2.0");
            writeAndStop(process, store);
        });
        assertThat(ReplayedLogs.requireSameRows(directory.resolve("a/meta/raft"), scratch))
                .contains(
                        "CreateBucket",
                        "PutObject",
                        "AppendObject",
                        "ComposeObject",
                        "RenameObject",
                        "CompleteUpload",
                        "AbortUpload",
                        "ChangeVersion",
                        "DeleteObjects");
        serve(current, this::writeAndStop);
        // After the kill, these writes are only in its log.
        serve(first, (process, store) -> {
            write(store);
            process.kill();
        });

        Files.move(directory.resolve("b/disk"), directory.resolve("lost-b"));
        serve(current, (process, store) -> {
            replaceTheLostDisk(process);
            assertThat(admin(process, "upgrade", "finish").path("finished").asBoolean())
                    .isTrue();
            write(store);
            assertThat(process.stop()).as(process.output()).isZero();
        });

        Map<Path, Integer> before = contents();
        assertThatThrownBy(() -> serve(first, this::writeAndStop))
                .hasMessageContaining("is of format " + KnownVersions.OWN.newest());
        assertThat(contents()).as("after the refused start").containsExactlyInAnyOrderEntriesOf(before);

        // The chunks that the first release wrote now survive only in the copies that the repair has made.
        Files.move(directory.resolve("a/disk"), directory.resolve("lost-a"));
        serve(current, (process, store) -> {
            assertThat(process.stop()).isZero();
            assertThat(process.output()).doesNotContain("the upgrade is unfinished");
        });
    }

    /** Starts a release, and reads everything back before the work begins. */
    private void serve(Path program, Work work) throws Exception {
        try (StoreProcess process = StoreProcess.start(program, disks, environment);
                Store store = client(process)) {
            written.forEach(
                    (made, expected) -> assertThat(made.read(List.of(store))).isEqualTo(expected));
            for (WrittenData data : later) {
                data.check(store);
            }
            work.run(process, store);
            assertThat(process.output().lines())
                    .filteredOn(line -> line.contains(" ERROR "))
                    .isEmpty();
        }
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private void write(Store store) {
        OneOfEach more = OneOfEach.write(List.of(store), "start-" + written.size());
        written.put(more, more.read(List.of(store)));
    }

    private void writeAndStop(StoreProcess process, Store store) {
        write(store);
        assertThat(process.stop()).as(process.output()).isZero();
    }

    private static void replaceTheLostDisk(StoreProcess process) throws Exception {
        JsonNode troubled = AdminInterface.status(process.admin()).path("troubledDisks");
        assertThat(troubled).hasSize(1);
        admin(process, "disk", "replace", troubled.get(0).path("diskId").asString());
        Awaitility.await("the new disk has everything")
                .atMost(Duration.ofMinutes(2))
                .untilAsserted(() -> assertThat(AdminInterface.status(process.admin())
                                .path("redundancy")
                                .asString())
                        .isEqualTo("WHOLE"));
    }

    private static JsonNode admin(StoreProcess process, String... command) throws Exception {
        return CofferCommand.admin(process.admin().toString(), command);
    }

    /** A hash of each file. The first release opens a group's database to read its version, and RocksDB may compact it then: there the rows count. */
    private Map<Path, Integer> contents() throws IOException {
        Map<Path, Integer> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.toList()) {
                if (path.endsWith("a/meta/raft")) {
                    contents.put(path, ReplayedLogs.storedRows(path, scratch).hashCode());
                } else if (Files.isRegularFile(path)
                        && !path.getParent().endsWith("store")
                        && !path.endsWith("in_use.lock")) {
                    contents.put(path, Arrays.hashCode(Files.readAllBytes(path)));
                }
            }
        }
        return contents;
    }
}
