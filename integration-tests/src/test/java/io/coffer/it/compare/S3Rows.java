package io.coffer.it.compare;

import static io.coffer.it.compare.Input.Kind.DATA;
import static io.coffer.it.compare.Input.Kind.KEYS;
import static io.coffer.it.compare.Workload.key;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectLockRetentionMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;

/** The features of S3, and the plain requests with which all features are compared. */
final class S3Rows {
    static final Feature WRITE = new Feature("write", "PUT x16", DATA, null, load -> write(load, Workload.CONNECTIONS));
    static final Feature READ = new Feature("read", "GET x16", DATA, null, load -> read(load, Workload.CONNECTIONS));
    static final Feature WRITE_ALONE = new Feature("write-alone", "PUT x1", DATA, null, load -> write(load, 1));
    static final Feature READ_ALONE = new Feature("read-alone", "GET x1", DATA, null, load -> read(load, 1));
    static final Feature LIST = new Feature("list-flat", "Flat listing", KEYS, null, S3Rows::listFlat);

    static final List<Feature> ALL = List.of(
            WRITE,
            READ,
            WRITE_ALONE,
            READ_ALONE,
            LIST,
            new Feature("list-folders", "Listing of each folder", KEYS, LIST, S3Rows::listFolders),
            new Feature("list-versions", "Listing of versions", KEYS, LIST, S3Rows::listVersions),
            new Feature("copy", "CopyObject x16", DATA, WRITE, S3Rows::copy),
            new Feature("versions", "PUT of second versions x16", DATA, WRITE, S3Rows::addVersions),
            new Feature("locks", "PUT and PutObjectRetention x16", DATA, WRITE, S3Rows::lock),
            new Feature("multipart", "Multipart uploads x16", DATA, WRITE, S3Rows::uploadParts));

    private static final long PART_BYTES = 7_000_000;

    private S3Rows() {}

    private static Turn.Cost write(Workload load, int connections) throws Exception {
        String bucket = load.newBucket();
        Turn.Cost cost = load.turn.time(
                () -> Parallel.run(connections, load.input.count(), number -> load.put(bucket, number, _ -> {})));
        load.check(bucket);
        return cost;
    }

    private static Turn.Cost read(Workload load, int connections) throws Exception {
        String bucket = load.filledBucket();
        return load.turn.timeRepeated(() -> Parallel.run(
                connections,
                load.input.count(),
                number -> load.check(
                        number, load.s3.getObject(get -> get.bucket(bucket).key(key(number))))));
    }

    private static Turn.Cost listFlat(Workload load) throws Exception {
        String bucket = load.filledBucket();
        List<String> keys = load.keys();
        return load.turn.timeRepeated(() -> requireKeys(
                load.s3.listObjectsV2Paginator(list -> list.bucket(bucket)).contents().stream()
                        .map(S3Object::key)
                        .toList(),
                keys));
    }

    private static Turn.Cost listFolders(Workload load) throws Exception {
        String bucket = load.filledBucket();
        List<String> keys = load.keys();
        return load.turn.timeRepeated(() -> {
            List<String> listed = new ArrayList<>();
            for (CommonPrefix folder : load.s3
                    .listObjectsV2Paginator(list -> list.bucket(bucket).delimiter("/"))
                    .commonPrefixes()) {
                load.s3
                        .listObjectsV2Paginator(
                                list -> list.bucket(bucket).delimiter("/").prefix(folder.prefix()))
                        .contents()
                        .forEach(object -> listed.add(object.key()));
            }
            requireKeys(listed, keys);
        });
    }

    /** Each key has ten versions, so the listing is as long as the flat one. */
    private static Turn.Cost listVersions(Workload load) throws Exception {
        String bucket = load.once("versions", () -> {
            String versioned = load.newVersionedBucket();
            load.each(number -> load.put(versioned, number / 10, _ -> {}));
            return versioned;
        });
        return load.turn.timeRepeated(
                () -> assertThat(versions(load, bucket).size()).as("versions").isEqualTo(load.input.count()));
    }

    private static List<ObjectVersion> versions(Workload load, String bucket) {
        return load.s3.listObjectVersionsPaginator(list -> list.bucket(bucket)).versions().stream()
                .toList();
    }

    /** A failure does not print the lists, which are long. */
    static void requireKeys(List<String> listed, List<String> keys) {
        assertThat(listed.equals(keys))
                .as("the %d listed keys are the %d expected ones", listed.size(), keys.size())
                .isTrue();
    }

    private static Turn.Cost copy(Workload load) throws Exception {
        String source = load.filledBucket();
        String bucket = load.newBucket();
        Turn.Cost cost = load.turn.time(() -> load.each(number -> load.s3.copyObject(copy -> copy.sourceBucket(source)
                .sourceKey(key(number))
                .destinationBucket(bucket)
                .destinationKey(key(number)))));
        load.check(bucket);
        return cost;
    }

    private static Turn.Cost addVersions(Workload load) throws Exception {
        String bucket = load.newVersionedBucket();
        load.each(number -> load.s3.putObject(put -> put.bucket(bucket).key(key(number)), RequestBody.empty()));
        Turn.Cost cost = load.turn.time(() -> load.write(bucket));
        load.check(bucket);
        assertThat(versions(load, bucket).size()).as("versions").isEqualTo(2 * load.input.count());
        return cost;
    }

    private static Turn.Cost lock(Workload load) throws Exception {
        String bucket = load.turn.freshBucket();
        load.s3.createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
        Instant until = Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(Duration.ofDays(1));
        Turn.Cost cost = load.turn.time(() -> load.each(number -> {
            load.put(bucket, number, _ -> {});
            load.s3.putObjectRetention(put -> put.bucket(bucket)
                    .key(key(number))
                    .retention(lock ->
                            lock.mode(ObjectLockRetentionMode.COMPLIANCE).retainUntilDate(until)));
        }));
        load.each(number -> {
            var read = load.s3.getObject(get -> get.bucket(bucket).key(key(number)));
            load.check(number, read);
            assertThat(read.response().objectLockMode()).isEqualTo(ObjectLockMode.COMPLIANCE);
            assertThat(read.response().objectLockRetainUntilDate()).isEqualTo(until);
        });
        ObjectVersion first = versions(load, bucket).getFirst();
        assertThatThrownBy(() -> load.s3.deleteObject(
                        delete -> delete.bucket(bucket).key(first.key()).versionId(first.versionId())))
                .isInstanceOf(S3Exception.class);
        return cost;
    }

    private static Turn.Cost uploadParts(Workload load) throws Exception {
        String bucket = load.newBucket();
        int parts = (int) Math.ceilDiv(load.input.bytes(), PART_BYTES);
        String[] uploads = new String[load.input.count()];
        CompletedPart[][] sent = new CompletedPart[uploads.length][parts];
        Turn.Cost cost = load.turn.time(() -> {
            load.each(number -> uploads[number] = load.s3
                    .createMultipartUpload(create -> create.bucket(bucket).key(key(number)))
                    .uploadId());
            Parallel.run(Workload.CONNECTIONS, uploads.length * parts, index -> {
                int number = index / parts;
                sent[number][index % parts] = uploadPart(load, bucket, number, uploads[number], index % parts);
            });
            load.each(number -> load.s3.completeMultipartUpload(complete -> complete.bucket(bucket)
                    .key(key(number))
                    .uploadId(uploads[number])
                    .multipartUpload(all -> all.parts(sent[number]))));
        });
        load.check(bucket);
        return cost;
    }

    private static CompletedPart uploadPart(Workload load, String bucket, int number, String upload, int part)
            throws IOException {
        long offset = part * PART_BYTES;
        try (InputStream file = Files.newInputStream(load.file(number))) {
            file.skipNBytes(offset);
            String etag = load.s3
                    .uploadPart(
                            put -> put.bucket(bucket)
                                    .key(key(number))
                                    .uploadId(upload)
                                    .partNumber(part + 1),
                            RequestBody.fromInputStream(file, Math.min(PART_BYTES, load.input.bytes() - offset)))
                    .eTag();
            return CompletedPart.builder().partNumber(part + 1).eTag(etag).build();
        }
    }
}
