package io.coffer.it.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.security.MessageDigest;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectIdentifier;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;

/**
 * The requests of Veeam to an immutable repository, sent by the SDK: locked blocks, renewals of their locks, and deletions in batches. Veeam
 * waits until its locks in compliance mode have expired. A measurement cannot wait, so it uses governance mode and bypasses the locks.
 */
final class VeeamPattern {
    private static final int CONNECTIONS = 64;
    private static final int BATCH = 1000;
    private static final int SAMPLES = 16;

    private final S3Client s3;
    private final String bucket;
    private final String[] versions;
    private final Instant locked = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(1));
    private final Instant renewed = locked.plus(Duration.ofDays(10));

    private VeeamPattern(S3Client s3, String bucket, int objects) {
        this.s3 = s3;
        this.bucket = bucket;
        this.versions = new String[objects];
    }

    static void measure(Turn turn) throws Exception {
        try (S3Client s3 = turn.client(CONNECTIONS)) {
            new VeeamPattern(s3, turn.freshBucket(), turn.scaled(4000)).run(turn);
        }
    }

    private void run(Turn turn) throws Exception {
        int objects = versions.length;
        turn.begin("Veeam's pattern: %,d locked PUTs of 256 KiB to 1 MiB x64, objects".formatted(objects));
        s3.createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
        Turn.Cost cost = turn.time(() -> Parallel.run(CONNECTIONS, objects, this::put));
        check(locked);
        turn.record(cost, objects);

        turn.begin("Veeam's pattern: renewals of their locks x64, objects");
        cost = turn.time(() -> Parallel.run(CONNECTIONS, objects, this::renew));
        check(renewed);
        turn.record(cost, objects);

        turn.begin("Veeam's pattern: their deletion in batches of up to 1,000, objects");
        cost = turn.time(() -> Parallel.run(CONNECTIONS, Math.ceilDiv(objects, BATCH), this::delete));
        assertThat(s3.listObjectVersions(list -> list.bucket(bucket).maxKeys(1)).versions())
                .as("versions after the deletion")
                .isEmpty();
        turn.record(cost, objects);
    }

    private void put(int number) throws Exception {
        byte[] body = body(number);
        String md5 = Base64.getEncoder()
                .encodeToString(MessageDigest.getInstance("MD5").digest(body));
        versions[number] = s3.putObject(
                        put -> put.bucket(bucket)
                                .key(key(number))
                                .contentMD5(md5)
                                .objectLockMode(ObjectLockMode.GOVERNANCE)
                                .objectLockRetainUntilDate(locked),
                        RequestBody.fromContentProvider(
                                () -> new ByteArrayInputStream(body), body.length, "application/octet-stream"))
                .versionId();
    }

    private void renew(int number) {
        s3.putObjectRetention(put -> put.bucket(bucket)
                .key(key(number))
                .versionId(versions[number])
                .retention(lock -> lock.mode(ObjectLockRetentionMode.GOVERNANCE).retainUntilDate(renewed)));
    }

    private void delete(int batch) {
        List<ObjectIdentifier> objects = IntStream.range(batch * BATCH, Math.min(versions.length, (batch + 1) * BATCH))
                .mapToObj(number -> ObjectIdentifier.builder()
                        .key(key(number))
                        .versionId(versions[number])
                        .build())
                .toList();
        var answer = s3.deleteObjects(delete -> delete.bucket(bucket)
                .bypassGovernanceRetention(true)
                .delete(list -> list.objects(objects).quiet(true)));
        assertThat(answer.errors().stream().limit(1)).as("refused deletions").isEmpty();
    }

    private void check(Instant until) {
        for (int sample = 0; sample < SAMPLES; sample++) {
            int number = (int) ((long) sample * versions.length / SAMPLES);
            var read = s3.getObjectAsBytes(get -> get.bucket(bucket).key(key(number)));
            assertThat(Arrays.equals(read.asByteArrayUnsafe(), body(number)))
                    .as("%s has the bytes that were written", key(number))
                    .isTrue();
            assertThat(read.response().objectLockRetainUntilDate()).isEqualTo(until);
        }
    }

    private static String key(int number) {
        return "Veeam/Backup/blocks/%d/%d.blk".formatted(number / 100, number);
    }

    private static byte[] body(int number) {
        SplittableRandom random = new SplittableRandom(number);
        byte[] body = new byte[random.nextInt(256 << 10, (1 << 20) + 1)];
        random.nextBytes(body);
        return body;
    }
}
