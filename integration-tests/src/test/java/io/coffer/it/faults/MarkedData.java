package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.coffer.gateway.access.factor.TotpSecret;
import io.coffer.it.CofferCommand;
import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.apache.sshd.client.SshClient;
import org.apache.sshd.client.config.hosts.HostConfigEntryResolver;
import org.apache.sshd.client.session.ClientSession;
import org.apache.sshd.common.keyprovider.KeyIdentityProvider;
import org.apache.sshd.sftp.client.SftpClient;
import org.apache.sshd.sftp.client.SftpClientFactory;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Configuration;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.PutObjectRequest;
import software.amazon.awssdk.services.s3.presigner.S3Presigner;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Stores marked contents and secrets through every protocol and feature. It uses only calls that the previous release has too. */
final class MarkedData implements AutoCloseable {
    /** The names of the marks in the metadata of objects, which are not secret. */
    static final List<String> DESCRIPTIONS = List.of("name", "tag", "user metadata");

    /** The variables that the store needs. */
    static final Map<String, String> SETTINGS = Map.of(
            "COFFER_ENCRYPTION_CUSTOMER_KEYS", "always",
            "COFFER_DELIVERY_HOSTS", "{bucket}.cdn.example.test",
            "COFFER_LOGGING_INTERVAL_SECONDS", "1");

    private static final String BUCKET = "marked";
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    /** An object of these sizes is kept in the metadata, as copies, and in the code for large ones. */
    private static final int SMALL = 200;

    private static final int MEDIUM = 50_000;
    private static final int LARGE = 1_500_000;

    private final Store store;
    private final Marks marks;
    private final String password;

    /** Refuses every event, so that the store keeps the failures. */
    private final HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    private final AtomicInteger calls = new AtomicInteger();

    MarkedData(Store store, Marks marks) throws IOException {
        this.store = store;
        this.marks = marks;
        this.password = marks.secret("password of a user");
        webhook.createContext("/", call -> {
            calls.incrementAndGet();
            call.sendResponseHeaders(call.getRequestURI().getPath().startsWith("/events/") ? 500 : 200, -1);
            call.close();
        });
        webhook.start();
        await().ignoreExceptions().untilAsserted(() -> bucket(BUCKET));
    }

    void objects() {
        for (int size : List.of(SMALL, MEDIUM, LARGE)) {
            await().ignoreExceptions().untilAsserted(() -> put(BUCKET, "object of " + size, size, _ -> {}));
            put(BUCKET, "SSE-KMS of " + size, size, put -> put.serverSideEncryption("aws:kms"));
            put(BUCKET, "appended to " + size, size, put -> put.writeOffsetBytes(0L));
            store.s3()
                    .putObject(
                            put -> put.bucket(BUCKET).key("appended to " + size).writeOffsetBytes((long) size),
                            body("append to " + size, SMALL));
            accepted(store.form(BUCKET, "form-" + size)
                    .file("file", marks.content("form of " + size, size))
                    .send());
        }
        store.s3()
                .putObject(
                        put -> put.bucket(BUCKET)
                                .key(marks.secret("name"))
                                .tagging("a=" + marks.secret("tag"))
                                .metadata(Map.of("a", marks.secret("user metadata"))),
                        RequestBody.empty());
        byte[] key = marks.content("key of SSE-C", 32);
        put(
                BUCKET,
                "SSE-C",
                MEDIUM,
                put -> put.sseCustomerAlgorithm("AES256")
                        .sseCustomerKey(Base64.getEncoder().encodeToString(key))
                        .sseCustomerKeyMD5(Base64.getEncoder().encodeToString(RawRequest.digest("MD5", key))));
        uploads();
        for (String source : List.of("small", "medium")) {
            put(BUCKET, source, source.equals("small") ? SMALL : MEDIUM, _ -> {});
            store.s3()
                    .copyObject(copy -> copy.sourceBucket(BUCKET)
                            .sourceKey(source)
                            .destinationBucket(BUCKET)
                            .destinationKey("copy-" + source));
        }
        accepted(store.request("PUT", "/" + BUCKET + "/composed?compose")
                .body(
                        "<ComposeRequest><Component><Name>small</Name></Component><Component><Name>medium</Name></Component></ComposeRequest>")
                .send());
        store.s3()
                .renameObject(
                        rename -> rename.bucket(BUCKET).key("renamed").renameSource("/" + BUCKET + "/copy-small"));
        store.s3().deleteObject(delete -> delete.bucket(BUCKET).key("copy-medium"));
    }

    private void uploads() {
        for (String key : List.of("completed upload", "unfinished upload", "aborted upload")) {
            String id = store.s3()
                    .createMultipartUpload(create -> create.bucket(BUCKET).key(key))
                    .uploadId();
            String etag = store.s3()
                    .uploadPart(
                            part -> part.bucket(BUCKET).key(key).uploadId(id).partNumber(1), body(key, MEDIUM))
                    .eTag();
            if (key.startsWith("completed")) {
                store.s3()
                        .completeMultipartUpload(complete -> complete.bucket(BUCKET)
                                .key(key)
                                .uploadId(id)
                                .multipartUpload(parts -> parts.parts(CompletedPart.builder()
                                        .partNumber(1)
                                        .eTag(etag)
                                        .build())));
            } else if (key.startsWith("aborted")) {
                store.s3()
                        .abortMultipartUpload(
                                abort -> abort.bucket(BUCKET).key(key).uploadId(id));
            }
        }
    }

    void identities() {
        marks.note("secret key of the root", store.secretKey());
        marks.note("hash of a password", "$argon2id$v=19$");
        admin("POST", "accounts/-/users", Map.of("name", "ann"));
        admin("PUT", "accounts/-/users/ann/password", Map.of("password", password));
        marks.note(
                "secret key of a user",
                admin("POST", "keys", Map.of("account", "root", "user", "ann"))
                        .required("secretKey")
                        .asString());
        signIn(Map.of("account", "root", "user", "ann", "password", password), 200);
        signIn(Map.of("account", "root", "user", "ann", "password", marks.secret("mistyped password")), 403);
        try (Store owner = store.newAccount()) {
            marks.note("secret key of an account", owner.secretKey());
            admin(
                    "PUT",
                    "accounts/" + owner.accountId() + "/password",
                    Map.of("password", marks.secret("password of a root")));
            String seed = json(owner.admin("POST", "/v1/second-factor").send())
                    .required("seed")
                    .asString();
            String code = new TotpSecret(marks.note("seed of a second factor", seed))
                    .code(System.currentTimeMillis() / TotpSecret.STEP_MILLIS);
            JsonNode enabled = json(owner.admin("POST", "/v1/second-factor/enable")
                    .body("{\"code\": \"" + code + "\"}")
                    .send());
            for (JsonNode recovery : enabled.required("recoveryCodes")) {
                marks.note("recovery code", recovery.asString());
                marks.note("recovery code", recovery.asString().replace("-", "").toUpperCase(Locale.ROOT));
            }
            marks.note(
                    "secret key of a session",
                    enabled.required("session").required("secretKey").asString());
            marks.note(
                    "token of a session",
                    enabled.required("session").required("sessionToken").asString());
        }
    }

    private void signIn(Map<String, String> proof, int status) {
        RawResponse answer = store.adminRequest("POST", "/v1/session")
                .anonymous()
                .header("X-Coffer-Session", "cookie")
                .header("Origin", store.adminEndpoint().toString())
                .header("Content-Type", "application/json")
                .body(JsonMapper.shared().writeValueAsString(proof))
                .send();
        assertThat(answer.status()).as(answer.text()).isEqualTo(status);
        if (status == 200) {
            marks.note(
                    "cookie of the console",
                    Objects.requireNonNull(answer.header("Set-Cookie")).split("[=;]", -1)[1]);
        }
    }

    /** Everything that only has a secret or a copy if it is switched on. */
    void features() {
        keptVersions();
        remotes();
        webhooks();
        delivery();
        logs();
        bucket("compressed");
        admin("PATCH", "buckets/compressed/profile", Map.of("switches", Map.of("s3.compression", "zstd")));
        byte[] compressible = Arrays.copyOf(marks.content("compressed", MEDIUM / 2), MEDIUM);
        store.s3().putObject(put -> put.bucket("compressed").key("file"), RequestBody.fromBytes(compressible));
    }

    private void keptVersions() {
        store.s3().createBucket(create -> create.bucket("locked").objectLockEnabledForBucket(true));
        put(
                "locked",
                "locked version",
                MEDIUM,
                put -> put.objectLockMode("COMPLIANCE")
                        .objectLockRetainUntilDate(Instant.now().plus(Duration.ofDays(1))));
        bucket("windowed");
        admin("PUT", "buckets/windowed/window", Map.of("length", "14d"));
        put("windowed", "rolled back", SMALL, _ -> {});
        put("windowed", "kept by a window", MEDIUM, _ -> {});
        Instant written = Instant.now();
        String moment = await().until(
                        () -> get("buckets/windowed/window").path("latest").asString(),
                        latest -> Instant.parse(latest).isAfter(written));
        for (String key : List.of("rolled back", "kept by a window")) {
            store.s3().deleteObject(delete -> delete.bucket("windowed").key(key));
        }
        admin("POST", "buckets/windowed/rollback", Map.of("to", moment, "key", "rolled back"));
        awaitObject("windowed", "rolled back");
    }

    /** The remote is the store itself. */
    private void remotes() {
        JsonNode key = admin("POST", "keys", Map.of("account", "root"));
        admin(
                "PUT",
                "remotes/far",
                Map.of(
                        "endpoint", store.endpoint().toString(),
                        "accessKey", key.required("accessKey").asString(),
                        "secretKey",
                                marks.note(
                                        "secret key of a remote",
                                        key.required("secretKey").asString())));
        for (String bucket : List.of("replicated", "replica")) {
            store.s3().createBucket(create -> create.bucket(bucket).objectLockEnabledForBucket(true));
        }
        command("replication start replicated far/replica");
        List.of("tier", "origin", "adopted").forEach(this::bucket);
        command("tier add WARM --at far/tier");
        for (int size : List.of(SMALL, MEDIUM)) {
            put("replicated", "replica of " + size, size, _ -> {});
            put("origin", "adopted of " + size, size, _ -> {});
        }
        put(BUCKET, "in a tier", LARGE, put -> put.storageClass("WARM"));
        admin("PUT", "buckets/adopted/adoption", Map.of("source", "far/origin"));
        awaitObject("replica", "replica of " + SMALL);
        awaitObject("replica", "replica of " + MEDIUM);
        await().until(() -> store.s3().listObjectsV2(list -> list.bucket("tier")).contents().stream()
                .anyMatch(object -> object.size() >= LARGE));
        await().until(() ->
                !get("buckets/adopted/adoption").required("proved").asString().isEmpty());
    }

    private void webhooks() {
        String url = "http://" + webhook.getAddress().getHostString() + ":"
                + webhook.getAddress().getPort() + "/";
        JsonNode target = admin(
                "PUT",
                "event-targets/hook",
                Map.of(
                        "url",
                        url + "events/" + marks.secret("path of a webhook"),
                        "password",
                        marks.secret("token of a webhook")));
        marks.note(
                "signing secret of a webhook", target.required("signingSecret").asString());
        bucket("notifying");
        store.s3()
                .putBucketNotificationConfiguration(put -> put.bucket("notifying")
                        .skipDestinationValidation(true)
                        .notificationConfiguration(rules -> rules.queueConfigurations(
                                rule -> rule.queueArn(target.required("arn").asString())
                                        .eventsWithStrings("s3:ObjectCreated:*"))));
        put("notifying", "announced", SMALL, _ -> {});
        await().until(() -> calls.get() > 0);
        admin(
                "POST",
                "config",
                Map.of(
                        "set",
                        Map.of(
                                "alarms.webhook.url",
                                url + marks.secret("path of a stored setting"),
                                "alarms.webhook.token",
                                marks.secret("token of a stored setting"))));
        admin(
                "PATCH",
                "profile",
                Map.of("switches", Map.of("delivery.purge-hook", url + marks.secret("path of a purge hook"))));
    }

    private void delivery() {
        bucket("films");
        put("films", "delivered", LARGE, _ -> {});
        admin("PUT", "buckets/films/policy/signed", Map.of());
        marks.note(
                "signing key of links",
                admin("POST", "buckets/films/delivery/keys", Map.of())
                        .required("secret")
                        .asString());
        admin(
                "POST",
                "buckets/films/delivery/links",
                Map.of("key", "delivered", "password", marks.secret("password of a link")));
        URI link = URI.create(admin("POST", "buckets/films/delivery/links", Map.of("key", "delivered"))
                .required("url")
                .asString());
        marks.note("secret of a link", link.toString().replaceFirst(".*l[0-9a-f]{16}-([0-9a-f]+).*", "$1"));
        await().untilAsserted(() -> accepted(store.request("GET", target(link))
                .anonymous()
                .header("Host", link.getHost())
                .send()));
    }

    private void logs() {
        List.of("logged", "logs").forEach(this::bucket);
        store.s3()
                .putBucketLogging(put -> put.bucket("logged")
                        .bucketLoggingStatus(status -> status.loggingEnabled(
                                to -> to.targetBucket("logs").targetPrefix("log/"))));
        marks.note("line of an access log", "REST.PUT.OBJECT");
        try (S3Presigner presigner = S3Presigner.builder()
                .endpointOverride(store.endpoint())
                .region(Region.US_EAST_1)
                .credentialsProvider(store.credentials())
                .serviceConfiguration(
                        S3Configuration.builder().pathStyleAccessEnabled(true).build())
                .build()) {
            String target = target(URI.create(presigner
                    .presignPutObject(sign -> sign.signatureDuration(Duration.ofHours(1))
                            .putObjectRequest(put -> put.bucket("logged").key("presigned")))
                    .url()
                    .toString()));
            marks.note("signature of a presigned URL", target.replaceFirst(".*X-Amz-Signature=([0-9a-f]+).*", "$1"));
            byte[] content = marks.content("presigned upload", SMALL);
            // The refusal is recorded in the audit log.
            assertThat(store.request("DELETE", target).anonymous().send().status())
                    .isEqualTo(403);
            await().until(() -> {
                accepted(store.request("PUT", target).anonymous().body(content).send());
                return store.s3().listObjectsV2(list -> list.bucket("logs")).keyCount() > 0;
            });
        }
    }

    void swift(String url) {
        try (Store swift = new Store(URI.create(url), store.adminEndpoint(), store.accessKey(), store.secretKey())) {
            RawResponse signedIn = accepted(swift.request("GET", "/auth/v1.0")
                    .anonymous()
                    .header("X-Auth-User", store.accessKey())
                    .header("X-Auth-Key", store.secretKey())
                    .send());
            String token = marks.note("token of Swift", Objects.requireNonNull(signedIn.header("X-Auth-Token")));
            String account = URI.create(Objects.requireNonNull(signedIn.header("X-Storage-Url")))
                    .getPath();
            accepted(swift.request("POST", account)
                    .anonymous()
                    .header("X-Auth-Token", token)
                    .header("X-Account-Meta-Temp-URL-Key", marks.secret("Swift's key of an account"))
                    .send());
            accepted(swift.request("PUT", account + "/container")
                    .anonymous()
                    .header("X-Auth-Token", token)
                    .header("X-Container-Meta-Temp-URL-Key", marks.secret("Swift's key of a container"))
                    .send());
            for (int size : List.of(SMALL, MEDIUM)) {
                accepted(swift.request("PUT", account + "/container/" + size)
                        .anonymous()
                        .header("X-Auth-Token", token)
                        .body(marks.content("Swift of " + size, size))
                        .send());
            }
        }
    }

    /** Needs the user of {@link #identities}. */
    void sftp(int port) throws IOException {
        command("policy attach readwrite --user ann");
        try (SshClient ssh = SshClient.setUpDefaultClient()) {
            ssh.setHostConfigEntryResolver(HostConfigEntryResolver.EMPTY);
            ssh.setKeyIdentityProvider(KeyIdentityProvider.EMPTY_KEYS_PROVIDER);
            ssh.setServerKeyVerifier((_, _, _) -> true);
            ssh.start();
            ClientSession session =
                    ssh.connect("ann", "127.0.0.1", port).verify(PATIENCE).getSession();
            session.addPasswordIdentity(password);
            session.auth().verify(PATIENCE);
            try (SftpClient sftp = SftpClientFactory.instance().createSftpClient(session)) {
                String path = "/" + BUCKET + "/by-sftp";
                try (SftpClient.CloseableHandle file = sftp.open(
                        path, SftpClient.OpenMode.Write, SftpClient.OpenMode.Create, SftpClient.OpenMode.Truncate)) {
                    sftp.write(file, 20_000, marks.content("SFTP out of order", 20_000));
                    sftp.write(file, 0, marks.content("SFTP", 20_000));
                }
                try (SftpClient.CloseableHandle file = sftp.open(path, SftpClient.OpenMode.Write)) {
                    sftp.write(file, 1000, marks.content("SFTP in place", SMALL));
                }
                // This file is never closed, so its draft has parts.
                SftpClient.Handle draft =
                        sftp.open(path + "-draft", SftpClient.OpenMode.Write, SftpClient.OpenMode.Create);
                byte[] packet = marks.content("SFTP draft", 30_000);
                for (long at = 0; at < 12 << 20; at += packet.length) {
                    sftp.write(draft, at, packet);
                }
            }
        }
    }

    /** Adds the secrets that only a cluster has, and waits until the backup on the data disks has everything. */
    void cluster() {
        String token = admin("POST", "tokens", Map.of("role", "dataserver"))
                .required("token")
                .asString();
        marks.note("join token", token.split("\\.", -1)[1]);
        String key = marks.note(
                "recovery key",
                admin("POST", "recovery-key", Map.of()).required("key").asString());
        admin("POST", "recovery-key/confirm", Map.of("key", key));
        Instant written = Instant.now();
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> Instant.parse(
                                get("health").at("/diskBackup/completeUntil").asString(Instant.EPOCH.toString()))
                        .isAfter(written));
    }

    private void bucket(String name) {
        store.s3().createBucket(create -> create.bucket(name));
    }

    /** The key of the object is the name of its mark. */
    private void put(String bucket, String key, int length, Consumer<PutObjectRequest.Builder> more) {
        store.s3().putObject(put -> more.accept(put.bucket(bucket).key(key)), body(key, length));
    }

    private RequestBody body(String name, int length) {
        return RequestBody.fromBytes(marks.content(name, length));
    }

    private void awaitObject(String bucket, String key) {
        await().ignoreExceptions()
                .untilAsserted(
                        () -> store.s3().headObject(head -> head.bucket(bucket).key(key)));
    }

    private static String target(URI url) {
        return url.getRawPath() + (url.getRawQuery() == null ? "" : "?" + url.getRawQuery());
    }

    private void command(String line) {
        try {
            CofferCommand.admin(store.adminEndpoint().toString(), line.split(" "));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(line, e);
        }
    }

    private JsonNode get(String route) {
        return json(store.admin("GET", "/v1/" + route).send());
    }

    private JsonNode admin(String method, String route, Map<String, ?> body) {
        return json(store.admin(method, "/v1/" + route)
                .body(JsonMapper.shared().writeValueAsString(body))
                .send());
    }

    private static JsonNode json(RawResponse answer) {
        return JsonMapper.shared().readTree(accepted(answer).text());
    }

    private static RawResponse accepted(RawResponse answer) {
        assertThat(answer.status()).as(answer::text).isBetween(200, 299);
        return answer;
    }

    @Override
    public void close() {
        webhook.stop(0);
    }
}
