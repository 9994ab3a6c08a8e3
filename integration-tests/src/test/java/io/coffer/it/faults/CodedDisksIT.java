package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.it.AdminInterface;
import io.coffer.it.KnownObjects;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.StoredChunk;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Disks that go wrong under a running store of one process with six directories and {@code ec-4+2}. */
@OwnStore
@Tag(Suite.STORAGE)
class CodedDisksIT {
    private static final int DISKS = 6;
    private static final Duration SOON = Duration.ofSeconds(90);
    private static final Map<String, String> CODED = Map.of("COFFER_STORAGE_PROTECTION", "ec-4+2");
    private static final String STRIPE = "length-" + (1 << 20);

    @TempDir
    private Path directory;

    private static List<Path> disks(Path parent) {
        return IntStream.range(0, DISKS)
                .mapToObj(disk -> parent.resolve("disk-" + disk))
                .toList();
    }

    private static Store client(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    @Test
    void anyTwoDisksMayGiveWrongBytesAndAThirdIsAnErrorThatVerifyNames() throws Exception {
        List<Path> disks = disks(directory);
        try (StoreProcess process = StoreProcess.start(disks, CODED);
                Store store = client(process)) {
            KnownObjects objects = new KnownObjects(store, store.newBucket());
            objects.putAroundAStripe(4);
            awaitAllWhole(store, process);
            for (int first = 0; first < DISKS; first++) {
                for (int second = first + 1; second < DISKS; second++) {
                    flipAByteOfEachChunk(disks.get(first));
                    flipAByteOfEachChunk(disks.get(second));
                    objects.checkAll();
                    // Reads do not touch parity while the data are good.
                    awaitAllWhole(store, process);
                }
            }

            for (Path disk : disks.subList(0, 3)) {
                flipAByteOfEachChunk(disk);
            }
            assertThatThrownBy(() -> objects.check(STRIPE)).isInstanceOf(SdkException.class);
            assertThat(verify(store).path("objects"))
                    .hasSize(4)
                    .allSatisfy(object ->
                            assertThat(object.path("verdict").asString()).isEqualTo("LOST"));
        }
    }

    @Test
    void twoDisksMayGiveShortReads() throws Exception {
        List<Path> disks = disks(directory);
        try (StoreProcess process = StoreProcess.start(disks, CODED);
                Store store = client(process)) {
            KnownObjects objects = new KnownObjects(store, store.newBucket());
            objects.putAroundAStripe(4);
            awaitAllWhole(store, process);
            for (Path disk : disks.subList(4, DISKS)) {
                damageEachChunk(disk, (file, data) -> file.setLength(Math.min(file.length(), data + 4096)));
            }
            objects.checkAll();
            objects.put("later", 3_000_000);
            objects.checkAll();
            assertThat(verify(store).path("counts").path("lost").asInt(-1)).isZero();
        }
    }

    @Test
    void whenAllDisksAreFullWritesAreRefusedUntilThereIsRoom() throws Exception {
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        try (LoopFileSystem files = LoopFileSystem.make(LoopFileSystem.Kind.EXT4, directory, 8192);
                StoreProcess process = StoreProcess.start(disks(files.root()), CODED);
                Store store = client(process)) {
            KnownObjects objects = new KnownObjects(store, store.newBucket());
            objects.putAroundAStripe(4);
            Path other = files.fill();
            Awaitility.await()
                    .atMost(SOON)
                    .until(() -> AdminInterface.status(process.admin())
                                    .path("healthyDisks")
                                    .asInt()
                            == 0);
            assertThatThrownBy(() -> objects.put("refused", 2_000_000))
                    .isInstanceOfSatisfying(
                            S3Exception.class, e -> assertThat(e.statusCode()).isEqualTo(507));
            objects.checkAll();

            Files.delete(other);
            Awaitility.await()
                    .atMost(SOON)
                    .ignoreException(S3Exception.class)
                    .untilAsserted(() -> objects.put("taken", 2_000_000));
            objects.checkAll();
            awaitAllWhole(store, process);
        }
    }

    /** A verification queues what it finds for repair. */
    private static void awaitAllWhole(Store store, StoreProcess process) {
        Awaitility.await()
                .atMost(SOON)
                .untilAsserted(() -> assertThat(verify(store).path("objects"))
                        .as(process::output)
                        .isEmpty());
    }

    /** The first page of a verification that has reached the end of the only bucket. */
    private static JsonNode verify(Store store) {
        String bucket = store.s3().listBuckets().buckets().getFirst().name();
        return Awaitility.await()
                .atMost(SOON)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> JsonMapper.shared()
                                .readTree(store.admin("POST", "/v1/verify")
                                        .body("{\"bucket\":\"" + bucket + "\"}")
                                        .send()
                                        .text()),
                        page -> page.has("counts")
                                && page.path("next").asString("").isEmpty());
    }

    private static void flipAByteOfEachChunk(Path disk) throws IOException {
        damageEachChunk(disk, (file, data) -> {
            file.seek(data);
            int before = file.read();
            file.seek(data);
            file.write(before + 1);
        });
    }

    @FunctionalInterface
    private interface Damage {
        /** @param data where the chunk's bytes begin in the segment */
        void apply(RandomAccessFile segment, long data) throws IOException;
    }

    private static void damageEachChunk(Path disk, Damage damage) throws IOException {
        List<StoredChunk> chunks = StoredChunk.below(disk);
        assertThat(chunks).as("chunks on %s", disk).isNotEmpty();
        for (StoredChunk chunk : chunks) {
            try (RandomAccessFile file = new RandomAccessFile(chunk.segment().toFile(), "rw")) {
                damage.apply(file, chunk.data());
            }
        }
    }
}
