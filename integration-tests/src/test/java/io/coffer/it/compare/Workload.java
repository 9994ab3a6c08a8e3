package io.coffer.it.compare;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import java.util.zip.CheckedOutputStream;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.BucketVersioningStatus;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** One input in one turn: its files, and the S3 calls that write and check them. An object's key is the path of its file. */
final class Workload implements SdkAutoCloseable {
    static final int CONNECTIONS = 16;

    final Turn turn;
    final Input input;
    final S3Client s3;
    final Path directory;

    private final long[] checksums;

    Workload(Turn turn, Input input) throws Exception {
        this.turn = turn;
        this.input = input;
        directory =
                RandomFiles.directory(turn.testbed, input.count() + "x" + input.bytes(), input.count(), input.bytes());
        checksums = new long[input.count()];
        for (int number = 0; number < checksums.length; number++) {
            checksums[number] = checksum(Files.newInputStream(file(number)));
        }
        s3 = turn.client(CONNECTIONS);
    }

    static String key(int number) {
        return RandomFiles.path(number);
    }

    /** In the order of a listing. */
    List<String> keys() {
        return IntStream.range(0, input.count())
                .mapToObj(Workload::key)
                .sorted()
                .toList();
    }

    Path file(int number) {
        return directory.resolve(key(number));
    }

    /** Sends a request for each object. */
    void each(Parallel.Request request) throws Exception {
        Parallel.run(CONNECTIONS, input.count(), request);
    }

    /** The result of a preparation that all passes with this input share. */
    String once(String name, Turn.Step<String> preparation) throws Exception {
        return turn.once(name + " for " + input, String.class, preparation);
    }

    String newBucket() {
        String bucket = turn.freshBucket();
        s3.createBucket(create -> create.bucket(bucket));
        return bucket;
    }

    String newVersionedBucket() {
        String bucket = newBucket();
        enableVersioning(s3, bucket);
        return bucket;
    }

    static void enableVersioning(S3Client store, String bucket) {
        store.putBucketVersioning(put -> put.bucket(bucket)
                .versioningConfiguration(versioning -> versioning.status(BucketVersioningStatus.ENABLED)));
    }

    /** A bucket with all objects, which no row may change. */
    String filledBucket() throws Exception {
        return once("filled bucket", () -> {
            String bucket = newBucket();
            write(bucket);
            return bucket;
        });
    }

    void write(String bucket) throws Exception {
        each(number -> put(bucket, number, _ -> {}));
    }

    void put(String bucket, int number, Consumer<PutObjectRequest.Builder> options) {
        s3.putObject(put -> options.accept(put.bucket(bucket).key(key(number))), RequestBody.fromFile(file(number)));
    }

    /** Reads all objects of a bucket, and compares them with their files. */
    void check(String bucket) throws Exception {
        check(s3, bucket, "");
    }

    void check(S3Client store, String bucket, String prefix) throws Exception {
        each(number -> check(number, store.getObject(get -> get.bucket(bucket).key(prefix + key(number)))));
    }

    /** Compares a stream with a file, and closes it. */
    void check(int number, InputStream content) throws IOException {
        assertThat(checksum(content)).as("the checksum of %s", key(number)).isEqualTo(checksums[number]);
    }

    private static long checksum(InputStream content) throws IOException {
        try (content;
                CheckedOutputStream sum = new CheckedOutputStream(OutputStream.nullOutputStream(), new CRC32C())) {
            content.transferTo(sum);
            return sum.getChecksum().getValue();
        }
    }

    @Override
    public void close() {
        s3.close();
    }
}
