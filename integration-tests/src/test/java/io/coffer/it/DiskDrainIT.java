package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import tools.jackson.databind.JsonNode;

/** Drains a disk of a single-node deployment, under clients that never retry. {@code LostDirectoryIT} drains that of the metadata in use. */
@OwnStore
@Tag(Suite.STORAGE)
class DiskDrainIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final int OBJECTS = 16;
    private static final int LENGTH = 100_000;
    private static final int INSIDE_FIRST_CHUNK = 8192 + LENGTH / 2;

    @TempDir
    private Path temp;

    @Test
    void aDrainSurvivesAnOpenUploadAnUnreadableChunkAndACancellation() throws Exception {
        List<Path> directories =
                Stream.of("a", "b", "c", "d").map(temp::resolve).toList();
        Map<String, String> environment = new HashMap<>(MixedLoad.rootKey(temp));
        environment.put("COFFER_STORAGE_PROTECTION", "replica-3");
        String bucket;
        String upload;
        String disk;
        List<CompletedPart> parts = new ArrayList<>();
        try (StoreProcess process = StoreProcess.start(directories, environment);
                Store store = connect(process)) {
            bucket = store.newBucket();
            for (int i = 0; i < OBJECTS; i++) {
                String key = "object-" + i;
                store.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.fromBytes(content(key)));
            }
            upload = store.s3()
                    .createMultipartUpload(create -> create.bucket(bucket).key("open"))
                    .uploadId();
            String tag = store.s3()
                    .uploadPart(
                            part -> part.bucket(bucket)
                                    .key("open")
                                    .uploadId(upload)
                                    .partNumber(1),
                            RequestBody.fromBytes(content("open")))
                    .eTag();
            parts.add(CompletedPart.builder().partNumber(1).eTag(tag).build());
            damageAChunk(directories.getLast().resolve("disk"));
            JsonNode disks = admin(process, "disk", "list");
            disk = disks.at("/3/diskId").asString();

            try (MixedLoad load = new MixedLoad(store, store.newBucket())) {
                admin(process, "disk", "drain", disk);
                int all = disks.at("/3/volumes").asInt();
                awaitDrain(process, drain -> drain.get("volumes").asInt() < all);
                admin(process, "disk", "undrain", disk);
                assertThat(admin(process, "disk", "drains")).isEmpty();
                load.awaitRound();
                assertThat(admin(process, "volume", "list").findValuesAsString("state"))
                        .containsOnly("OPEN");

                admin(process, "disk", "drain", disk);
                assertThatThrownBy(() -> admin(
                                process, "disk", "drain", disks.at("/1/diskId").asString()))
                        .hasMessageContaining("replica-3 needs 3 disks; there are 2");
                awaitDrain(process, drain -> drain.get("state").asString().equals("EMPTY"));
                load.awaitRound();
                load.stop().checkAll();
            }
            assertThat(admin(process, "disk", "drains").at("/0/state").asString())
                    .isEqualTo("EMPTY");
            assertThat(directories.getLast().resolve("keys")).isEmptyDirectory();
            assertThat(directories.getLast().resolve("meta")).isEmptyDirectory();
            assertThat(process.stop()).isZero();
        }

        try (StoreProcess process = StoreProcess.start(directories.subList(0, 3), environment);
                Store store = connect(process)) {
            admin(process, "disk", "remove", disk);
            store.s3()
                    .completeMultipartUpload(complete -> complete.bucket(bucket)
                            .key("open")
                            .uploadId(upload)
                            .multipartUpload(all -> all.parts(parts)));
            Stream.concat(Stream.of("open"), IntStream.range(0, OBJECTS).mapToObj(i -> "object-" + i))
                    .forEach(key -> assertThat(store.s3()
                                    .getObjectAsBytes(get -> get.bucket(bucket).key(key))
                                    .asByteArray())
                            .isEqualTo(content(key)));
            Awaitility.await()
                    .atMost(PATIENCE)
                    .until(() -> admin(process, "status")
                            .get("redundancy")
                            .asString()
                            .equals("WHOLE"));
            // It fails if any copy of any object is missing or damaged.
            admin(process, "verify");
        }
    }

    private static Store connect(StoreProcess process) {
        return new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
    }

    private static JsonNode admin(StoreProcess process, String... arguments) throws IOException, InterruptedException {
        return CofferCommand.admin(process.admin().toString(), arguments);
    }

    private static void awaitDrain(StoreProcess process, Predicate<JsonNode> condition) {
        Awaitility.await()
                .atMost(PATIENCE)
                .until(() -> AdminInterface.list(process.admin(), "drains").get(0), condition);
    }

    private static byte[] content(String key) {
        byte[] bytes = new byte[LENGTH];
        new Random(key.hashCode()).nextBytes(bytes);
        return bytes;
    }

    /** Flips a bit in the middle of the first chunk of a data segment. All chunks so far are in use. */
    private static void damageAChunk(Path disk) throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.list(disk.resolve("segments"))) {
            files = all.filter(file -> file.toString().endsWith(".seg")).toList();
        }
        for (Path file : files) {
            try (RandomAccessFile segment = new RandomAccessFile(file.toFile(), "rw")) {
                segment.seek(INSIDE_FIRST_CHUNK);
                long stored = segment.readLong();
                if (stored != 0) {
                    segment.seek(INSIDE_FIRST_CHUNK);
                    segment.writeLong(stored ^ 1);
                    return;
                }
            }
        }
        throw new AssertionError("there is no chunk in " + disk);
    }
}
