package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Backups in Veeam's pattern: locked blocks and checkpoints, renewals of locks, listings of single keys, and deletions in batches. One thread at a time backs up or restores. */
final class VeeamJob {
    static final String BUCKET = "veeam";
    static final String CHECKPOINT = "Veeam/Backup/checkpoint";

    private static final Duration IMMUTABLE = Duration.ofDays(20);
    private static final Duration GENERATION = Duration.ofDays(10);
    private static final int BLOCKS = 15;

    private final List<Stored> stored = new ArrayList<>();
    private int runs;

    /** @param seed determines the content */
    private record Stored(String key, String version, int seed) {}

    void backUp(S3Client s3) {
        Instant until = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(IMMUTABLE);
        String lock = "Veeam/Backup/lock";
        String held = s3.putObject(put -> put.bucket(BUCKET).key(lock), RequestBody.fromString("running"))
                .versionId();
        for (int block = 0; block < BLOCKS; block++) {
            put(s3, "Veeam/Backup/blocks/" + stored.size(), until);
        }
        Stored old = stored.get(runs);
        assertThat(s3.listObjectVersions(list -> list.bucket(BUCKET).prefix(old.key()))
                        .versions())
                .extracting(ObjectVersion::versionId)
                .contains(old.version());
        s3.putObjectRetention(put -> put.bucket(BUCKET)
                .key(old.key())
                .versionId(old.version())
                .retention(retention ->
                        retention.mode(ObjectLockRetentionMode.COMPLIANCE).retainUntilDate(until.plus(GENERATION))));
        put(s3, CHECKPOINT, until);
        assertThat(s3.deleteObjects(batch -> batch.bucket(BUCKET)
                                .delete(delete -> delete.objects(ObjectIdentifier.builder()
                                        .key(lock)
                                        .versionId(held)
                                        .build())))
                        .errors())
                .isEmpty();
        runs++;
    }

    private void put(S3Client s3, String key, Instant until) {
        int seed = stored.size();
        String version = s3.putObject(
                        put -> put.bucket(BUCKET)
                                .key(key)
                                .objectLockMode(ObjectLockMode.COMPLIANCE)
                                .objectLockRetainUntilDate(until),
                        RequestBody.fromBytes(content(seed)))
                .versionId();
        stored.add(new Stored(key, version, seed));
    }

    private static byte[] content(int seed) {
        SplittableRandom random = new SplittableRandom(seed);
        byte[] bytes = new byte[seed % 5 == 0 ? random.nextInt(200_000, 300_000) : random.nextInt(1, 20_000)];
        random.nextBytes(bytes);
        return bytes;
    }

    int runs() {
        return runs;
    }

    /** Every version has its bytes, the newest of each key is the current object, and there are no other blocks. */
    void restoreAll(S3Client s3) {
        Map<String, Stored> newest = new HashMap<>();
        for (Stored one : stored) {
            assertThat(read(s3, one.key(), one.version())).as("%s", one).isEqualTo(content(one.seed()));
            newest.put(one.key(), one);
        }
        newest.values()
                .forEach(one ->
                        assertThat(read(s3, one.key(), null)).as("%s", one).isEqualTo(content(one.seed())));
        assertThat(s3.listObjectsV2Paginator(list -> list.bucket(BUCKET)).contents().stream()
                        .map(S3Object::key)
                        .filter(key -> !key.endsWith("/lock")))
                .containsExactlyInAnyOrderElementsOf(newest.keySet());
    }

    private static byte[] read(S3Client s3, String key, String version) {
        return s3.getObjectAsBytes(get -> get.bucket(BUCKET).key(key).versionId(version))
                .asByteArray();
    }
}
