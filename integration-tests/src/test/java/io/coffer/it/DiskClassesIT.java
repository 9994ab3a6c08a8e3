package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.it.model.SteppedClock;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;

/** A cluster with hard disks and a little flash loses disks, fills its flash and changes a class, under clients that never retry. */
@OwnCluster
@Tag(Suite.CLUSTER)
final class DiskClassesIT {
    private static final int FLASH_MEBIBYTES = 64;
    private static final int SMALL = 200_000;
    private static final int FILLING = (FLASH_MEBIBYTES << 20) / SMALL + 1;
    private static final int MORE_THAN_FIT = 2000;

    @TempDir
    private Path temp;

    private final Map<String, LoopFileSystem> mounts = new HashMap<>();
    private final Map<String, String> paths = new HashMap<>();

    @AfterEach
    void unmount() throws IOException {
        for (LoopFileSystem files : mounts.values()) {
            files.close();
        }
    }

    @Test
    void eachClassIsRepairedAndFullFlashFailsOnlyThePolicyThatHasNoOtherDisks() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        // The clock will pass the grace period of replaced copies, and must stay within the tolerance of signatures.
        SteppedClock clock = new SteppedClock(temp.resolve("clock"));
        clock.advance(Duration.ofMinutes(-10));
        try (JoinedCluster cluster = start(clock);
                Store store = new Store(
                        cluster.gateways().getFirst(),
                        cluster.adminInterfaces().getFirst(),
                        StoreProcess.ACCESS_KEY,
                        StoreProcess.SECRET_KEY)) {
            for (String name : List.of("flash-1", "flash-2", "flash-3", "flash-doomed")) {
                makeFlash(cluster, name);
            }
            awaitSettled(cluster);
            assertThat(cluster.adminStatus(0).get("notices").findValuesAsString("kind"))
                    .contains("CLASS_UNUSED");
            admin(cluster, "job", "pause", "packing");
            admin(cluster, "protection", "create", "fast", "--large=replica-3", "--large-class=flash");
            admin(cluster, "protection", "default", "fast");
            KnownObjects fast = new KnownObjects(store, store.newBucket());
            admin(cluster, "protection", "create", "mixed", "--large=ec-4+2", "--across=disk", "--small-class=flash");
            admin(cluster, "protection", "default", "mixed");
            KnownObjects mixed = new KnownObjects(store, store.newBucket());
            fast.putAroundAStripe(4);
            mixed.putAroundAStripe(4);

            KnownObjects earlier;
            try (MixedLoad load = new MixedLoad(store, store.newBucket())) {
                loseADiskOfEachClass(cluster);
                fillTheFlash(cluster, mixed, fast);
                backupSoftwareSeesTheRoomOfItsClass(cluster, store);
                load.awaitRound();
                earlier = load.stop();
            }
            pack(cluster, clock);
            fast.put("again", SMALL);

            try (MixedLoad load = new MixedLoad(store, store.newBucket())) {
                assertThat(disk(cluster, "hard-spare").get("volumes").asInt()).isPositive();
                makeFlash(cluster, "hard-spare");
                awaitSettled(cluster);
                load.awaitRound();
                load.stop().checkAll();
            }
            List.of(fast, mixed, earlier).forEach(KnownObjects::checkAll);
            awaitCauses(cluster);
            // It fails if any copy of any object is missing or damaged.
            admin(cluster, "verify");
        }
    }

    private void loseADiskOfEachClass(JoinedCluster cluster) throws Exception {
        List<String> ids = new ArrayList<>();
        for (String name : List.of("hard-doomed", "flash-doomed")) {
            assertThat(disk(cluster, name).get("volumes").asInt()).isPositive();
            ids.add(disk(cluster, name).get("diskId").asString());
            mounts.get(name).cut();
        }
        awaitCauses(cluster, "WARNING DISK_FAILED", "WARNING DISK_FAILED");
        awaitSettled(cluster);
        for (String id : ids) {
            admin(cluster, "disk", "lost", id, "--yes");
        }
        awaitCauses(cluster);
    }

    private static void fillTheFlash(JoinedCluster cluster, KnownObjects mixed, KnownObjects fast) throws IOException {
        // These objects are larger than the flash, so some of them must overflow.
        for (int i = 0; i < FILLING; i++) {
            mixed.put("small-" + i, SMALL);
        }
        awaitCauses(cluster, "WARNING CLASS_OVERFLOWS");

        assertThat(cluster.adminStatus(0).get("summary").asString()).contains("class flash is full");

        assertThatThrownBy(() -> IntStream.range(0, MORE_THAN_FIT).forEach(i -> fast.put("small-" + i, SMALL)))
                .isInstanceOfSatisfying(
                        S3Exception.class, e -> assertThat(e.statusCode()).isEqualTo(507));
        awaitCauses(cluster, "CRITICAL CLASS_FULL");
    }

    private static void backupSoftwareSeesTheRoomOfItsClass(JoinedCluster cluster, Store store) {
        String bucket = "/" + store.newBucket();
        LongSupplier available = () -> Long.parseLong(
                store.request("GET", bucket + "/.system-d26a9498-cb7c-4a87-a44a-8ae204f5ba6c/capacity.xml")
                        .send()
                        .element("Available"));
        assertThat(available.getAsLong()).isGreaterThan(1L << 30);
        admin(cluster, "tier", "add", "FAST", "--policy=fast");
        store.request("PUT", bucket + "?default-storage-class")
                .document(
                        "<DefaultStorageClassConfiguration><DefaultStorageClass>FAST</DefaultStorageClass></DefaultStorageClassConfiguration>")
                .send();
        assertThat(available.getAsLong()).isLessThan(8 << 20);
    }

    /** The backup names the copies on flash, which must not keep it full. */
    private void pack(JoinedCluster cluster, SteppedClock clock) throws Exception {
        admin(cluster, "backup", "create", temp.resolve("backup").toString(), "--unencrypted");
        admin(cluster, "job", "resume", "packing");
        // On three hosts small objects stay copies, so those that have overflowed are in their place.
        double onFlash = FILLING - metric(cluster, "coffer_writes_overflowed_total");
        assertThat(onFlash).isStrictlyBetween(0.0, (double) FILLING);
        soon().until(() -> metric(cluster, "coffer_packing_rewritten_bytes_total") >= onFlash * SMALL);
        clock.advance(Duration.ofMinutes(20));
        awaitCauses(cluster);
    }

    private static double metric(JoinedCluster cluster, String name) throws Exception {
        return cluster.metrics("gateway-1").stream()
                .filter(line -> line.startsWith(name))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' '))))
                .sum();
    }

    private JoinedCluster start(SteppedClock clock) throws Exception {
        Map<String, Map<String, String>> variables = new HashMap<>();
        variables.put("metaserver-1", new HashMap<>());
        variables.put("dataserver-1", disks("hard-1a", "hard-1b", "hard-doomed", "flash-1"));
        variables.put("dataserver-2", disks("hard-2a", "hard-2b", "flash-2", "flash-doomed"));
        variables.put("dataserver-3", disks("hard-3a", "hard-3b", "hard-spare", "flash-3"));
        variables.put("gateway-1", new HashMap<>(MixedLoad.rootKey(temp)));
        variables.get("gateway-1").put("COFFER_PACK_AFTER", "1s");
        variables.get("gateway-1").put("COFFER_S3_SOSAPI", "true");
        variables.values().forEach(own -> own.put(CofferCommand.JAVA_OPTS, clock.option()));
        return JoinedCluster.start(temp.resolve("cluster"), new LoopbackHosts(), variables, 1, 3, 1);
    }

    private Map<String, String> disks(String... names) throws IOException {
        for (String name : names) {
            LoopFileSystem files = LoopFileSystem.make(
                    LoopFileSystem.Kind.EXT4,
                    Files.createDirectory(temp.resolve(name)),
                    name.startsWith("flash") ? FLASH_MEBIBYTES : 2048);
            mounts.put(name, files);
            paths.put(name, files.root().resolve("disk").toString());
        }
        return new HashMap<>(
                Map.of("COFFER_DISKS", Stream.of(names).map(paths::get).collect(Collectors.joining(","))));
    }

    private JsonNode disk(JoinedCluster cluster, String name) throws IOException {
        return cluster.adminList(0, "disks")
                .valueStream()
                .filter(disk -> disk.get("path").asString().equals(paths.get(name)))
                .findFirst()
                .orElseThrow();
    }

    private void makeFlash(JoinedCluster cluster, String name) throws Exception {
        admin(cluster, "disk", "class", disk(cluster, name).get("diskId").asString(), "flash");
    }

    /** Waits until every member is complete. The drains would list a disk with a member of another class. */
    private static void awaitSettled(JoinedCluster cluster) {
        soon().untilAsserted(() -> {
            assertThat(cluster.adminList(0, "drains")).isEmpty();
            JsonNode status = cluster.adminStatus(0);
            assertThat(status.get("redundancy").asString()).as("%s", status).isEqualTo("WHOLE");
        });
    }

    private static void awaitCauses(JoinedCluster cluster, String... causes) {
        soon().untilAsserted(() -> {
            JsonNode status = cluster.adminStatus(0);
            assertThat(status.get("causes")
                            .valueStream()
                            .map(cause -> cause.get("severity").asString() + " "
                                    + cause.get("kind").asString()))
                    .as("%s", status)
                    .containsExactly(causes);
        });
    }

    /** Runs the command in this process, which saves the start of a JVM. */
    private static void admin(JoinedCluster cluster, String... words) {
        Stream<String> access = Stream.of(
                "--admin=" + cluster.adminInterfaces().getFirst(),
                "--access-key=" + StoreProcess.ACCESS_KEY,
                "--secret-key=" + StoreProcess.SECRET_KEY);
        StringWriter out = new StringWriter();
        int code = new AdminCommand()
                .commandLine(words[0])
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(out))
                .execute(Stream.concat(Stream.of(words), access).toArray(String[]::new));
        assertThat(code).as("%s: %s", List.of(words), out).isZero();
    }

    private static ConditionFactory soon() {
        return Awaitility.await().atMost(Duration.ofMinutes(5)).pollInterval(Duration.ofSeconds(1));
    }
}
