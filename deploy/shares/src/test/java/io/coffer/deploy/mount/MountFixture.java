package io.coffer.deploy.mount;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.share.ShareConfig;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.api.files.FileEntry;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.api.files.Folders;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.outbound.S3Clients;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.function.Predicate;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.ExecutableHttpRequest;
import software.amazon.awssdk.http.HttpExecuteRequest;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpResponse;
import software.amazon.awssdk.services.s3.DelegatingS3Client;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.HeadObjectRequest;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Request;

/** The mount without the kernel, over a bucket of a real store. It records the S3 calls, can fail them, and has a clock that the test moves. */
final class MountFixture implements AutoCloseable {
    private static final AtomicInteger BUCKETS = new AtomicInteger();
    private static final String ACCESS_KEY = "AKIACOFFERTEST000000";
    private static final String SECRET_KEY = "a-secret-for-tests";

    final String bucket = "bucket-" + BUCKETS.incrementAndGet();

    /** Another client of the bucket. */
    final S3Client s3;

    final List<S3Request> calls = new CopyOnWriteArrayList<>();
    volatile Predicate<S3Request> failing = _ -> false;

    /** Whether HEAD refuses every object as a large object of Swift. */
    volatile boolean segmented;

    Tree tree;
    Contents contents;
    Names names;
    Inode top;

    final Path directory;
    private final Export export;
    private final AtomicLong nanos = new AtomicLong();
    private final Views views = new Views(Map.of("team", user -> Optional.of(view(user))));
    private NodeTable table;

    static CofferServer startStore(Path directory) throws Exception {
        String yaml =
                "directories: ['" + directory + "']\ns3:\n  address: 127.0.0.1:0\nadmin:\n  address: 127.0.0.1:0\n";
        return CofferServer.start(
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of())),
                Map.of("COFFER_ROOT_ACCESS_KEY", ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", SECRET_KEY),
                AcceptedLosses.NONE);
    }

    MountFixture(CofferServer store, Path directory) throws IOException {
        this.directory = directory;
        s3 = new ShareConfig(
                        store.s3().toString(),
                        "us-east-1",
                        "",
                        bucket,
                        "",
                        ACCESS_KEY,
                        SECRET_KEY,
                        false,
                        List.of("alice"),
                        List.of(),
                        1,
                        Optional.empty())
                .export("files")
                .folders()
                .s3();
        s3.createBucket(create -> create.bucket(bucket));
        S3Client watched = new DelegatingS3Client(s3) {
            @Override
            protected <T extends S3Request, R> R invokeOperation(T request, Function<T, R> operation) {
                calls.add(request);
                if (failing.test(request)) {
                    throw SdkClientException.create("the store is down");
                }
                R response = operation.apply(request);
                if (segmented && request instanceof HeadObjectRequest) {
                    SdkHttpResponse refusal = SdkHttpResponse.builder()
                            .putHeader(ContentHeaders.SEGMENTED, "true")
                            .build();
                    throw S3Exception.builder()
                            .statusCode(403)
                            .awsErrorDetails(AwsErrorDetails.builder()
                                    .sdkHttpResponse(refusal)
                                    .build())
                            .build();
                }
                return response;
            }
        };
        export = new Export("files", "first", new Folders(watched, bucket), "top", false, Export.EVERYBODY);
        open(export);
    }

    private void open(Export shared) throws IOException {
        table = new NodeTable(directory.resolve("handles"));
        tree = new Tree(
                List.of(shared), views, table, nanos::get, () -> Instant.ofEpochSecond(1_800_000_000, nanos.get()));
        contents = new Contents(tree, table, directory);
        names = new Names(tree, contents);
        top = tree.tops().get("files");
        Mount.leftUploads(tree, table).forEach(PartUpload::abort);
    }

    /** The share {@code team} has the same files, with a client for each user. */
    private Export view(int user) {
        S3Client own = new DelegatingS3Client(export.folders().s3()) {};
        return new Export("team", "first", new Folders(own, bucket), export.prefix(), false, user);
    }

    /** Forgets everything that is in memory, as a kill does. */
    void restart() throws IOException {
        restart(export.identity(), false);
    }

    void restart(String identity, boolean readOnly) throws IOException {
        table.close();
        open(new Export(export.name(), identity, export.folders(), export.prefix(), readOnly, Export.EVERYBODY));
    }

    /** Starts again with a client that behaves as it does over HTTPS, where it signs no bodies. */
    void restartWithoutSignedBodies(CofferServer store) throws IOException {
        SdkHttpClient plain = S3Clients.unguardedConnections(Trust.ofFile("")).build();
        SdkHttpClient withoutTls = new SdkHttpClient() {
            @Override
            public ExecutableHttpRequest prepareRequest(HttpExecuteRequest request) {
                return plain.prepareRequest(HttpExecuteRequest.builder()
                        .request(request.httpRequest().toBuilder()
                                .protocol("http")
                                .build())
                        .contentStreamProvider(request.contentStreamProvider().orElse(null))
                        .build());
            }

            @Override
            public void close() {
                plain.close();
            }
        };
        S3Client client = S3Clients.builder(
                        withoutTls,
                        URI.create(store.s3().toString().replace("http:", "https:")),
                        "us-east-1",
                        AwsBasicCredentials.create(ACCESS_KEY, SECRET_KEY))
                .forcePathStyle(true)
                .build();
        table.close();
        open(new Export(
                export.name(),
                export.identity(),
                new Folders(client, bucket),
                export.prefix(),
                false,
                Export.EVERYBODY));
    }

    void pass(Duration time) {
        nanos.addAndGet(time.toNanos());
    }

    Inode find(String path) throws IOException {
        Inode node = top;
        for (String name : path.split("/")) {
            node = tree.lookUp(node, name);
        }
        return node;
    }

    List<String> list(Inode folder) throws IOException {
        return tree.listing(folder).after(0).values().stream()
                .map(FileEntry::name)
                .sorted()
                .toList();
    }

    void write(Inode file, long offset, String text) throws IOException {
        contents.write(file, offset, StandardCharsets.UTF_8.encode(text), false);
    }

    String read(Inode file) throws IOException {
        return StandardCharsets.UTF_8.decode(contents.read(file, 0, 1000)).toString();
    }

    void put(String path, String text) {
        put(path, text.getBytes(StandardCharsets.UTF_8));
    }

    void put(String path, byte[] bytes) {
        s3.putObject(put -> put.bucket(bucket).key("top/" + path), RequestBody.fromBytes(bytes));
    }

    byte[] bytes(String path) {
        return s3.getObjectAsBytes(get -> get.bucket(bucket).key("top/" + path)).asByteArrayUnsafe();
    }

    String get(String path) {
        return new String(bytes(path), StandardCharsets.UTF_8);
    }

    List<String> keys() {
        return s3.listObjectsV2(list -> list.bucket(bucket)).contents().stream()
                .map(object -> object.key().substring("top/".length()))
                .toList();
    }

    int openUploads() {
        return s3.listMultipartUploads(list -> list.bucket(bucket)).uploads().size();
    }

    List<String> callNames() {
        return calls.stream()
                .map(call -> call.getClass().getSimpleName().replace("Request", ""))
                .toList();
    }

    static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new SplittableRandom(length).nextBytes(bytes);
        return bytes;
    }

    static void refused(Reason reason, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        FileException.class, e -> assertThat(e.reason()).isEqualTo(reason));
    }

    @Override
    public void close() {
        table.close();
        s3.close();
    }
}
