package io.coffer.it.memory;

import static io.coffer.it.memory.Customer.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.sftp.SftpStore;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.swift.SwiftStore;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClient.OpenMode;
import org.apache.sshd.sftp.client.SftpClientFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** One tenant drives every front end to its limits at once under the smallest memory budget, while another keeps working. */
@OwnStore
@Tag(Suite.FEATURES)
class SmallestBudgetIT {
    /** The flags that the launcher derives from the budget, because a test may start the classes without it. */
    private static final String SMALLEST = " -Dcoffer.memory=536870912 -Xmx170m -XX:MaxDirectMemorySize=512m";

    private static final int AT_ONCE = 12;
    private static final int UNREAD_LISTINGS = 100;
    private static final int WATCHES = 32;
    private static final int WEBHOOKS = 16;
    private static final int USERS = 12;
    private static final int ARCHIVES = 24;
    private static final int HANDLES = 64;

    /** With their three connections, they leave the other tenant a few of the 36 places. */
    private static final int SESSIONS = 27;

    private final byte[] file = new byte[2_200_000];
    private final SshClient ssh = SshClient.setUpDefaultClient();
    private final CompletableFuture<Void> released = new CompletableFuture<>();

    /** Virtual threads are not preempted, so floods on them would hold up each other and the requests of other test classes. */
    private final ExecutorService threads = Executors.newCachedThreadPool();

    private final List<Store> users = new ArrayList<>();
    private StoreProcess process;
    private Store root;
    private Customer greedy;
    private Customer modest;

    /** @param status the status of the response while the store is otherwise idle */
    private record Load(String name, int status, Supplier<RawRequest> request) {}

    @BeforeEach
    void start(@TempDir Path directory) throws Exception {
        Map<String, String> settings = new HashMap<>(Map.of(
                "COFFER_MEMORY", "512MiB",
                "COFFER_S3_DOMAINS", "example.test",
                "COFFER_DELIVERY_HOSTS", "{bucket}.cdn.{domain}",
                "COFFER_WEBSITE_HOSTS", "{bucket}.web.{domain}",
                "COFFER_OUTBOUND_ALLOWED_FOR_TENANTS", "127.0.0.1"));
        settings.put("COFFER_JAVA_OPTS", CofferCommand.SHORT_LIVED + SMALLEST);
        settings.putAll(SwiftStore.ON);
        settings.putAll(SftpStore.ON);
        process = StoreProcess.start(List.of(directory), settings);
        root = new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
        URI swift = URI.create(SwiftStore.urlOf(process));
        greedy = new Customer(root, swift, "greedy");
        modest = new Customer(root, swift, "modest");
        new Random(1).nextBytes(file);
        ssh.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
        ssh.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
        ssh.setServerKeyVerifier((_, _, _) -> true);
        ssh.start();
    }

    @AfterEach
    void stop() {
        released.complete(null);
        ssh.stop();
        List.of(greedy, modest).forEach(Customer::close);
        users.forEach(Store::close);
        root.close();
        process.close();
        threads.shutdownNow();
    }

    @Test
    void oneTenantAtAllLimitsNeitherEndsTheStoreNorStopsAnother() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 1024, InetAddress.getLoopbackAddress())) {
            prepare();
            List<Load> loads = loads();
            for (Load load : loads) {
                RawResponse answer = load.request().get().send();
                assertThat(answer.status())
                        .as("%s alone: %s", load.name(), head(answer))
                        .isEqualTo(load.status());
            }

            List<ClientSession> connections = holdSftpHandles();
            holdUnread(WATCHES, () -> greedy.s3("GET", "?events=s3%3AObjectCreated%3A%2A"));
            notifySilentWebhooks(silent.getLocalPort());
            for (Store user : users) {
                holdUnread(1, () -> user.request("GET", "/" + greedy.bucket + "/large"));
            }
            assertThat(metric("coffer_request_memory_refused_total", "policies"))
                    .isPositive();
            holdUnread(ARCHIVES, () -> greedy.store.admin("GET", "/v1/buckets/" + greedy.bucket + "/archive"));
            holdUnread(UNREAD_LISTINGS, () -> greedy.s3("GET", "?list-type=2&prefix=long"));
            assertThat(metric("coffer_request_memory_refused_total", "answers")).isPositive();
            List<Future<?>> floods = new ArrayList<>();
            for (Load load : loads) {
                for (int i = 0; i < AT_ONCE; i++) {
                    floods.add(threads.submit(() -> assertServedOrSlowedDown(load)));
                }
            }
            do {
                work(modest);
            } while (!floods.stream().allMatch(Future::isDone));
            for (Future<?> flood : floods) {
                flood.get();
            }

            released.complete(null);
            for (ClientSession connection : connections) {
                connection.close();
            }
            await().untilAsserted(() -> assertThat(
                            List.of("answers", "policies", "documents", "call_bodies", "sftp_buffers"))
                    .allSatisfy(pool -> assertThat(metric("coffer_request_memory_bytes", pool))
                            .as(pool)
                            .isZero()));
            work(greedy);
        } catch (Exception | AssertionError e) {
            throw new AssertionError("the store has said:\n" + process.output(), e);
        }
    }

    /** The tenant's uploads get 25 MiB here, which the fifth file exceeds before its first part is full. */
    @Test
    void anUploadWhoseMemoryCanNeverComeSendsAShorterPart() throws Exception {
        byte[] bytes = new byte[7_000_000];
        new Random(2).nextBytes(bytes);
        List<Integer> lengths = List.of(5_160_000, 5_160_000, 5_160_000, 5_160_000, 6_990_000);
        try (ClientSession connection = greedy.logIn(ssh, SftpStore.portOf(process));
                SftpClient sftp = SftpClientFactory.instance().createSftpClient(connection)) {
            List<SftpClient.Handle> files = new ArrayList<>();
            for (int length : lengths) {
                files.add(sftp.open("/" + greedy.bucket + "/" + files.size(), OpenMode.Create, OpenMode.Write));
                for (int at = 0; at < length; at += 30_000) {
                    sftp.write(files.getLast(), at, bytes, at, 30_000);
                }
            }
            for (SftpClient.Handle open : files) {
                sftp.close(open);
            }
        }
        assertThat(greedy.s3("GET", "/4").send().body()).isEqualTo(Arrays.copyOf(bytes, lengths.getLast()));
        assertThat(greedy.s3("GET", "/4?partNumber=1").send().body().length).isBetween(5 << 20, (6 << 20) - 1);
    }

    private void prepare() throws Exception {
        greedy.putLongKeys(1000);
        modest.putLongKeys(20);
        expect(200, greedy.s3("PUT", "/file").body(file));
        expect(200, greedy.s3("PUT", "/a").body("x"));
        greedy.store
                .s3()
                .putBucketPolicy(put -> put.bucket(greedy.bucket)
                        .policy(
                                "{'Statement':[{'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::%s/*'}]}"
                                        .formatted(greedy.bucket)
                                        .replace('\'', '"')));
        greedy.store
                .s3()
                .putBucketWebsite(put -> put.bucket(greedy.bucket)
                        .websiteConfiguration(site -> site.indexDocument(index -> index.suffix("index.html"))));
        Customer.admin(root, "PUT", "buckets/" + greedy.bucket + "/policy/public", "");
        expect(200, greedy.s3("PUT", "/large").body(new byte[20 << 20]));
        Customer.admin(
                root, "PATCH", "buckets/" + greedy.bucket + "/profile", "{'switches':{'s3.compression':'zstd'}}");
        for (int i = 0; i < USERS; i++) {
            users.add(greedy.newUserWithLongPolicies("u" + i));
        }
    }

    private List<Load> loads() {
        String bucket = "/" + greedy.bucket;
        byte[] deletions = padded(
                "<Delete>" + joined(1000, "", i -> "<Object><Key>%04d%s</Key></Object>".formatted(i, "k".repeat(1020))),
                "</Delete>",
                8 << 20);
        String rules = "<LifecycleConfiguration>"
                + joined(
                        1000,
                        "",
                        i -> "<Rule><ID>%d</ID><Filter><Prefix>%04d%s</Prefix></Filter>"
                                        .formatted(i, i, "p".repeat(800))
                                + "<Status>Enabled</Status><Expiration><Days>9</Days></Expiration></Rule>")
                + "</LifecycleConfiguration>";
        String segment = "{\"path\":\"" + bucket + "/a\"";
        byte[] manifest = padded("[" + joined(1000, ",", _ -> segment + "}"), "]", 2 << 20);
        byte[] tree = padded("[" + segment + ",\"etag\":[" + "{},".repeat(690_000), "{}]}]", 2 << 20);
        byte[] names = padded(joined(10_000, "\n", i -> "missing/" + i + "n".repeat(400)), "", 4 << 20);
        byte[] form = padded(
                "Action=GetCallerIdentity&Version=2011-06-15&" + joined(1900, "&", i -> "p" + i + "=v"), "", 256 << 10);
        return List.of(
                new Load("an upload", 200, () -> greedy.s3("PUT", "/upload").body(file)),
                new Load(
                        "a compressed upload",
                        200,
                        () -> greedy.s3("PUT", "/text").body(names)),
                new Load("a compressed download", 200, () -> greedy.s3("GET", "/text")),
                new Load(
                        "the console",
                        200,
                        () -> greedy.store.admin("GET", "/").anonymous().header("Accept", "text/html")),
                new Load("a listing of versions", 200, () -> greedy.s3("GET", "?versions=")),
                new Load(
                        "DeleteObjects",
                        200,
                        () -> greedy.s3("POST", "?delete=").document(new String(deletions, StandardCharsets.UTF_8))),
                new Load(
                        "lifecycle rules",
                        200,
                        () -> greedy.s3("PUT", "?lifecycle=").document(rules)),
                new Load(
                        "a form of STS",
                        403,
                        () -> greedy.store
                                .request("POST", "/")
                                .anonymous()
                                .header("Content-Type", "application/x-www-form-urlencoded")
                                .body(form)),
                new Load(
                        "a call of MinIO",
                        400,
                        () -> greedy.store
                                .request("PUT", "/minio/admin/v3/update-group-members")
                                .body(emptyObjects(192 << 10))),
                new Load(
                        "a key derivation of MinIO",
                        400,
                        () -> greedy.store
                                .request("PUT", "/minio/admin/v3/add-user?accessKey=ann")
                                .body(new byte[100])),
                new Load(
                        "a login at Keystone",
                        400,
                        () -> greedy.store
                                .admin("POST", "/v3/auth/tokens")
                                .anonymous()
                                .body(emptyObjects(16 << 10))),
                new Load(
                        "an admin call",
                        400,
                        () -> greedy.store.admin("POST", "/v1/keys").body(emptyObjects(64 << 10))),
                new Load(
                        "an archive",
                        200,
                        () -> greedy.store.admin("GET", "/v1/buckets" + bucket + "/archive?name=file")),
                new Load(
                        "a manifest",
                        201,
                        () -> greedy.swift("PUT", bucket + "/joined?multipart-manifest=put")
                                .body(manifest)),
                new Load(
                        "a tree as a manifest",
                        413,
                        () -> greedy.swift("PUT", bucket + "/m?multipart-manifest=put")
                                .body(tree)),
                new Load(
                        "a stored manifest", 200, () -> greedy.swift("GET", bucket + "/joined?multipart-manifest=get")),
                new Load("a listing of Swift", 200, () -> greedy.swift("GET", bucket + "?format=xml")),
                new Load(
                        "a bulk deletion",
                        200,
                        () -> greedy.swift("POST", "?bulk-delete").body(names)),
                new Load("a website", 200, () -> visit("web")),
                new Load("a delivery host", 200, () -> visit("cdn")));
    }

    private RawRequest visit(String host) {
        return root.request("GET", "/file").anonymous().header("Host", greedy.bucket + "." + host + ".example.test");
    }

    private static String joined(int count, String separator, IntFunction<String> item) {
        return IntStream.range(0, count).mapToObj(item).collect(Collectors.joining(separator));
    }

    private static byte[] padded(String start, String end, int length) {
        return (start + " ".repeat(length - start.length() - end.length()) + end).getBytes(StandardCharsets.UTF_8);
    }

    /** The JSON with the largest tree for its length. */
    private static byte[] emptyObjects(int length) {
        return padded("{\"a\":[" + "{},".repeat(length / 3 - 4), "{}]}", length);
    }

    private static void assertServedOrSlowedDown(Load load) {
        RawResponse answer = load.request().get().send();
        if (!answer.code().equals("Throttling")) {
            assertThat(answer.status()).as("%s: %s", load.name(), head(answer)).isIn(load.status(), 503);
        }
    }

    private static String head(RawResponse answer) {
        return new String(answer.body(), 0, Math.min(400, answer.body().length), StandardCharsets.UTF_8);
    }

    /** Every session has begun to read files and a folder, and has an unfinished upload. The first ones have all their handles open. */
    private List<ClientSession> holdSftpHandles() throws Exception {
        List<ClientSession> connections = new ArrayList<>();
        List<Future<?>> sessions = new ArrayList<>();
        for (int i = 0; i < SESSIONS; i++) {
            if (i % 10 == 0) {
                connections.add(greedy.logIn(ssh, SftpStore.portOf(process)));
            }
            SftpClient sftp = SftpClientFactory.instance().createSftpClient(connections.getLast());
            String folder = "/" + greedy.bucket + "/";
            int handles = i < 3 ? HANDLES : 10;
            int written = i < 3 ? file.length : 30_000;
            sessions.add(threads.submit(() -> {
                SftpClient.Handle upload = sftp.open(folder + "unfinished", OpenMode.Create, OpenMode.Write);
                for (int at = 0; at + 30_000 <= written; at += 30_000) {
                    sftp.write(upload, at, file, at, 30_000);
                }
                assertThat(sftp.readDir(sftp.openDir(folder + "long"))).isNotEmpty();
                for (int handle = 2; handle < handles; handle++) {
                    if (handle < 8) {
                        byte[] read = new byte[100];
                        sftp.read(sftp.open(folder + "file", OpenMode.Read), handle, read);
                        assertThat(read).isEqualTo(Arrays.copyOfRange(file, handle, handle + 100));
                    } else {
                        sftp.openDir(folder + "long");
                    }
                }
                return null;
            }));
        }
        for (Future<?> session : sessions) {
            session.get();
        }
        return connections;
    }

    /** Returns when every answer has begun. Its client then reads no more until the end of the test. */
    private void holdUnread(int count, Supplier<RawRequest> request) throws InterruptedException {
        CountDownLatch begun = new CountDownLatch(count);
        for (int i = 0; i < count; i++) {
            threads.execute(() -> request.get().send(answer -> {
                try {
                    return answer.read();
                } finally {
                    begun.countDown();
                    released.join();
                }
            }));
        }
        await().atMost(PATIENCE).until(() -> begun.getCount() == 0);
    }

    private void notifySilentWebhooks(int port) {
        for (int i = 0; i < WEBHOOKS; i++) {
            Customer.admin(
                    greedy.store,
                    "PUT",
                    "accounts/-/event-targets/hook" + i,
                    "{'url':'http://127.0.0.1:" + port + "/'}");
        }
        expect(
                200,
                greedy.s3("PUT", "?notification=")
                        .header("x-amz-skip-destination-validation", "true")
                        .document("<NotificationConfiguration>"
                                + joined(
                                        WEBHOOKS,
                                        "",
                                        i -> "<QueueConfiguration><Queue>arn:aws:sqs:us-east-1:000000000000:hook" + i
                                                + "</Queue><Event>s3:ObjectCreated:*</Event></QueueConfiguration>")
                                + "</NotificationConfiguration>"));
        expect(200, greedy.s3("PUT", "/event").body("x"));
        await().until(() -> metric("coffer_admission_waiting", "webhooks") > 0);
        assertThat(metric("coffer_admission_running", "webhooks")).isLessThanOrEqualTo(8);
    }

    /** Needs a part of every pool, and repeats nothing. */
    private void work(Customer customer) throws IOException {
        String bucket = "/" + customer.bucket;
        expect(200, customer.s3("PUT", "/work").body(file));
        assertThat(expect(200, customer.s3("GET", "/work")).body()).isEqualTo(file);
        assertThat(expect(200, customer.s3("GET", "?list-type=2")).body()).hasSizeGreaterThan(64 << 10);
        expect(
                201,
                customer.swift("PUT", bucket + "/whole?multipart-manifest=put")
                        .body(padded("[{\"path\":\"" + bucket + "/work\"}", "]", 100_000)));
        assertThat(expect(200, customer.swift("GET", bucket + "/whole")).body()).isEqualTo(file);
        expect(200, customer.store.admin("GET", "/v1/whoami"));
        // The store frees the places of the last round a moment after their client has closed them.
        await().ignoreExceptions().until(() -> metric("coffer_sftp_connections", "") <= 3);
        try (ClientSession connection = customer.logIn(ssh, SftpStore.portOf(process));
                SftpClient sftp = SftpClientFactory.instance().createSftpClient(connection)) {
            try (OutputStream out = sftp.write(bucket + "/by-sftp")) {
                out.write(file);
            }
            try (InputStream in = sftp.read(bucket + "/by-sftp")) {
                assertThat(in.readAllBytes()).isEqualTo(file);
            }
        }
    }

    private static RawResponse expect(int status, RawRequest request) {
        RawResponse answer = request.send();
        assertThat(answer.status()).as(head(answer)).isEqualTo(status);
        return answer;
    }

    /** @param label the value of one of its labels; empty for a metric without labels */
    private double metric(String name, String label) {
        return expect(200, root.admin("GET", "/metrics").anonymous())
                .text()
                .lines()
                .filter(line -> label.isEmpty()
                        ? line.startsWith(name)
                        : line.startsWith(name + "{") && line.contains('"' + label + '"'))
                .mapToDouble(line -> Double.parseDouble(line.substring(line.lastIndexOf(' ') + 1)))
                .findFirst()
                .orElseThrow();
    }
}
