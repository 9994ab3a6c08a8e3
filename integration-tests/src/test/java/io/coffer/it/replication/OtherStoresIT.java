package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.allowingUnencrypted;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.client;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.multipart;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.status;
import static io.coffer.it.replication.ReplicationSetup.tag;
import static io.coffer.it.replication.ReplicationSetup.tags;
import static io.coffer.it.replication.ReplicationSetup.text;
import static io.coffer.it.replication.ReplicationSetup.texts;
import static io.coffer.it.replication.ReplicationSetup.user;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.identity.Daemon;
import io.coffer.it.identity.Minio;
import io.coffer.it.store.Store;
import io.coffer.rules.Checkout;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Other stores are replicas and tiers, with the keys that {@code docs/use/other-stores.md} prescribes. Those at 127.0.0.1 are reached through a real tinyproxy,
 * and those at localhost directly.
 */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class OtherStoresIT {
    private static final String REPLICA = "A replica's policy";
    private static final String TIER = "A tier's policy";

    /** In UTF-8, it has bytes between 0x80 and 0x9f, and a space that is not ASCII. */
    private static final String DOWNLOAD = "attachment; filename=\"Übersicht €\u202fé 보고서.pdf\"";

    private static final String ODD_KEY = "a b+c/ü=1&%41";

    @TempDir
    private static Path directory;

    private static String manual;
    private static Daemon proxy;
    private static Minio minio;
    private static StoreProcess process;
    private static Store store;

    @BeforeAll
    static void start() throws Exception {
        manual = Files.readString(Checkout.directory().resolve("docs/use/other-stores.md"));
        Daemon.assumeOnPath("tinyproxy");
        int port = Daemon.freePort();
        Path configuration = Files.writeString(
                directory.resolve("tinyproxy.conf"),
                "Port %d\nListen 127.0.0.1\nMaxClients 200\nLogLevel Connect\nBasicAuth coffer proxy-secret\n"
                        .formatted(port));
        proxy = new Daemon(directory.resolve("proxy.log"), port, "tinyproxy", "-d", "-c", configuration.toString());
        minio = Minio.withKms(folder(), "minio");
        process = StoreProcess.start(
                List.of(directory.resolve("coffer")),
                Map.of(
                        "COFFER_OUTBOUND_PROXY_URL", "http://127.0.0.1:" + port,
                        "COFFER_OUTBOUND_PROXY_USER", "coffer",
                        "COFFER_OUTBOUND_PROXY_PASSWORD", "proxy-secret",
                        "COFFER_OUTBOUND_PROXY_EXCEPT", "localhost"));
        store = client(process);
    }

    @AfterAll
    static void stop() throws Exception {
        for (AutoCloseable one : Arrays.asList(store, process, minio, proxy)) {
            if (one != null) {
                one.close();
            }
        }
    }

    private static Path folder() throws IOException {
        return Files.createTempDirectory(directory, "s");
    }

    private static String policy(String heading, String bucket) {
        return manual.split("## " + heading + "\n\n", -1)[1].split("\n\n", -1)[0].replace("my-bucket", bucket);
    }

    private static Set<String> actions(String heading, String... without) {
        return JsonMapper.shared()
                .readTree(policy(heading, "b"))
                .path("Statement")
                .valueStream()
                .filter(statement -> statement.path("Effect").asString().equals("Allow"))
                .flatMap(statement -> statement.path("Action").valueStream())
                .map(JsonNode::asString)
                .filter(action -> !List.of(without).contains(action))
                .collect(Collectors.toSet());
    }

    /** The quoted words of the column "Key". */
    private static List<String> keyOf(String name) {
        String cell = manual.split("\n\\| " + name + " \\|", -1)[1].split("\\|", -1)[0];
        return Pattern.compile("`([^`]+)`")
                .matcher(cell)
                .results()
                .map(word -> word.group(1))
                .toList();
    }

    private static Store minioKey(Store root, String policy) throws Exception {
        String name = root.freshName();
        Path folder = folder();
        Files.writeString(folder.resolve("policy.json"), policy);
        for (String words : List.of(
                "policy create m %s policy.json", "user add m %s limited-secret", "policy attach m %1$s --user %1$s")) {
            Minio.mc(folder, Map.of("m", root), "admin " + words.formatted(name));
        }
        return new Store(root.endpoint(), root.endpoint(), name, "limited-secret");
    }

    private static String direct(Store key, int port) {
        return remote(store, key, URI.create("http://localhost:" + port));
    }

    private static String direct(Store key) {
        return direct(key, key.endpoint().getPort());
    }

    private static String behind(CloudStandIn cloud) {
        return direct(minio.store(), cloud.start());
    }

    @Test
    void aMinioBehindTheProxy() throws Exception {
        Store root = minio.store();
        String replica = lockable(root);
        Store key = minioKey(root, policy(REPLICA, replica));
        assertThat(replicates(remote(store, key), root, replica, true)).doesNotContain("Warning");
        assertThat(root.request("HEAD", "/" + replica + "/named").send().header("x-amz-server-side-encryption"))
                .isEqualTo("AES256");
        String version = put(root, replica, "kept", "1");
        assertThat(key.request("DELETE", "/" + replica + "/kept?versionId=" + version)
                        .send()
                        .status())
                .isEqualTo(403);

        String tier = root.newBucket();
        tiers(remote(store, minioKey(root, policy(TIER, tier))), root, tier);

        String adopting = store.newBucket();
        String reader = remote(store, minioKey(root, policy("An adoption's policy", replica)));
        assertThat(command(store, 0, "adopt start --one-way " + reader + "/" + replica + " " + adopting))
                .doesNotContain("Warning", "Not checked");
        command(store, 0, "adopt finish " + adopting);
        assertThat(disposition(store, adopting)).isEqualTo(disposition(root, replica));
        assertThat(Files.readString(directory.resolve("proxy.log")))
                .contains("PUT " + root.endpoint() + "/" + replica + "/", "PUT " + root.endpoint() + "/" + tier + "/")
                .doesNotContain("http://localhost");
    }

    @Test
    void aMinioIsRefusedWithoutVersioning() throws Exception {
        Store root = minio.store();
        String source = versioned(store);
        String start = "replication start " + source + " " + direct(root) + "/";
        assertThat(command(store, 1, start + root.newBucket())).contains("must have versioning enabled");
        for (String exclusion : List.of("--excluded-prefixes tmp/*", "--exclude-folders")) {
            String partly = root.newBucket();
            Minio.mc(folder(), Map.of("m", root), "version enable m/" + partly + " " + exclusion);
            assertThat(command(store, 1, start + partly)).contains("excludes prefixes or folders");
        }
    }

    @Test
    void aMinioWithoutItsKmsNeedsTheAllowanceOfUnencryptedCopies() throws Exception {
        try (Minio plain = new Minio(folder())) {
            Store root = plain.store();
            String copy = lockable(root);
            String remote = direct(root);
            assertThat(command(store, 1, "replication start " + versioned(store) + " " + remote + "/" + copy))
                    .contains("does not encrypt", "remote set " + remote + " --allow-unencrypted");

            assertThat(replicates(allowingUnencrypted(store, remote), root, copy, true))
                    .contains("copies are unencrypted");
        }
    }

    @Test
    void aMinioOf2023() throws Exception {
        Path program = Path.of(
                System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"),
                "coffer/counterparts-old-minio/bin/minio");
        assumeTrue(Files.isExecutable(program), "the old MinIO is not installed");
        try (Minio old = Minio.withKms(folder(), program.toString())) {
            Store root = old.store();
            String replica = lockable(root);
            assertThat(replicates(direct(minioKey(root, policy(REPLICA, replica))), root, replica, true))
                    .doesNotContain("Warning");
            String tier = versioned(root);
            tiers(direct(minioKey(root, policy(TIER, tier))), root, tier);
        }
    }

    @Test
    void aGarage() throws Exception {
        try (Garage garage = new Garage(folder())) {
            Store root = garage.store();
            String flags = keyOf("Garage").getFirst().replace("garage bucket allow ", "");
            String replica = garage.newBucket();
            String tier = garage.newBucket();
            String remote = allowingUnencrypted(store, direct(garage.key(replica, flags)));
            assertThat(replicates(remote, root, replica, false, false, "attachment"))
                    .contains("no tags", "no versioning", "copies are unencrypted");
            assertThat(command(store, 0, "replication start " + lockable(store) + " " + remote + "/" + replica))
                    .contains("no Object Lock");
            String source = versioned(store);
            ok(store.request("PUT", "/" + source + "/accent")
                    .header("Content-Disposition", DOWNLOAD)
                    .body("1")
                    .send());
            command(store, 0, "replication start " + source + " " + remote + "/" + replica);
            awaitState(store, source, "failing");
            assertThat(command(store, 0, "replication status " + source)).contains("InvalidHeaderValue");
            command(store, 0, "replication stop " + source);
            assertThat(command(store, 1, "tier add NONE --at " + direct(garage.key(tier, "--read")) + "/" + tier))
                    .contains("The key lacks s3:PutObject, s3:DeleteObject.");
            tiers(direct(garage.key(tier, flags)), root, tier);
        }
    }

    @Test
    void aGarageLosesNoCopyAndNoVersionWithoutAWholeCopyCounts() throws Exception {
        try (Garage garage = new Garage(folder())) {
            Store root = garage.store();
            String copy = garage.newBucket();
            String source = lockable(store);
            replicate(store, source, allowingUnencrypted(store, direct(root)) + "/" + copy);
            put(store, source, "deleted", "good");
            put(store, source, "overwritten", "good");
            awaitState(store, source, "current");

            store.s3().deleteObject(delete -> delete.bucket(source).key("deleted"));
            put(store, source, "overwritten", "ransom");
            store.s3()
                    .putObject(
                            put -> put.bucket(source).key("held").objectLockLegalHoldStatus("ON"),
                            RequestBody.fromString("1"));
            awaitState(store, source, "failing");

            assertThat(List.of(text(root, copy, "deleted"), text(root, copy, "overwritten")))
                    .containsOnly("good");
            assertThat(findings(store, source))
                    .containsExactly(
                            "different deleted it is missing",
                            "different held its lock is weaker",
                            "different overwritten it is missing");
            command(store, 0, "replication stop " + source);
        }
    }

    @Test
    void aSeaweedFsBehindTheProxy() throws Exception {
        List<String> actions = keyOf("SeaweedFS").stream()
                .flatMap(action -> Stream.of(action + ":replica", action + ":tier"))
                .toList();
        try (SeaweedFs seaweed = new SeaweedFs(folder(), actions)) {
            Store root = seaweed.store();
            lockable(root, "replica");
            root.s3().createBucket(create -> create.bucket("tier"));
            String remote = allowingUnencrypted(store, remote(store, seaweed.limited()));
            assertThat(replicates(remote, root, "replica", true))
                    .doesNotContain("lacks", "The store has", "The bucket there");
            tiers(remote, root, "tier");
        }
    }

    @Test
    void amazon() throws Exception {
        Store root = minio.store();
        try (CloudStandIn forReplica = new CloudStandIn.Amazon(root, actions(REPLICA));
                CloudStandIn forTier = new CloudStandIn.Amazon(root, actions(TIER))) {
            assertThat(replicates(behind(forReplica), root, lockable(root), true))
                    .doesNotContain("Warning")
                    .contains("Not checked: s3:DeleteObject (");
            tiers(behind(forTier), root, versioned(root));
        }
    }

    @Test
    void backblaze() throws Exception {
        Store root = minio.store();
        try (CloudStandIn forReplica = new CloudStandIn.Backblaze(root, false);
                CloudStandIn forTier = new CloudStandIn.Backblaze(root, true)) {
            String remote = behind(forReplica);
            assertThat(replicates(remote, root, lockable(root), false))
                    .contains("no tags")
                    .doesNotContain("lacks");
            String tier = versioned(root);
            assertThat(command(store, 1, "tier add NONE --at " + remote + "/" + tier))
                    .contains("The key lacks s3:DeleteObjectVersion.");
            assertThat(versions(root, tier)).isEmpty();
            tiers(behind(forTier), root, tier);
        }
    }

    @Test
    void wasabi() throws Exception {
        Store root = minio.store();
        try (CloudStandIn.Wasabi forReplica = new CloudStandIn.Wasabi(root, actions(REPLICA));
                CloudStandIn forTier = new CloudStandIn.Wasabi(root, actions(TIER))) {
            String remote = behind(forReplica);
            assertThat(replicates(remote, root, lockable(root), true)).doesNotContain("Warning");
            tiers(behind(forTier), root, root.newBucket());

            String source = versioned(store);
            String copy = versioned(root);
            forReplica.throttled.set(Integer.MAX_VALUE);
            assertThat(command(store, 0, "replication start " + source + " " + remote + "/" + copy))
                    .contains("RequestRateLimitExceeded")
                    .doesNotContain("lacks");
            put(store, source, "key", "1");
            awaitState(store, source, "interrupted");
            forReplica.throttled.set(0);
            awaitState(store, source, "current");
            assertThat(texts(root, copy)).containsExactly("key 1");
        }
    }

    @Test
    void aRuleWhoseTrialHasNotFoundTheLackOfTagsLearnsIt() throws Exception {
        Store root = minio.store();
        try (CloudStandIn.Backblaze cloud = new CloudStandIn.Backblaze(root, false)) {
            String source = versioned(store);
            String copy = versioned(root);
            String start = "replication start " + source + " " + behind(cloud) + "/" + copy;
            cloud.refusesTags = false;
            assertThat(command(store, 0, start)).doesNotContain("Warning");
            cloud.refusesTags = true;
            ok(store.request("PUT", "/" + source + "/key")
                    .header("x-amz-tagging", "t=1")
                    .body("1")
                    .send());
            awaitState(store, source, "current");
            assertThat(texts(root, copy)).containsExactly("key 1");
            assertThat(command(store, 0, "replication status " + source)).contains("no tags");

            cloud.refusesTags = false;
            assertThat(command(store, 0, start)).doesNotContain("Warning");
            command(store, 0, "replication resync " + source);
            awaitState(store, source, "current");
            assertThat(findings(store, source)).isEmpty();
            assertThat(versions(root, copy)).hasSize(1);
        }
    }

    @Test
    void aTrialNamesAllMissingPermissionsAndLeavesNothing() throws Exception {
        Store root = minio.store();
        String bucket = lockable(root);
        String source = lockable(store);
        put(store, source, "key", "1");
        String[] ofReplica = {
            "s3:GetBucketVersioning", "s3:GetObjectVersion", "s3:ListMultipartUploadParts", "s3:PutObjectTagging",
            "s3:PutObjectVersionTagging", "s3:GetObjectVersionTagging", "s3:PutObjectRetention", "s3:GetObjectLegalHold"
        };
        String[] ofTier = {"s3:ListBucket", "s3:PutObject", "s3:ListBucketVersions", "s3:DeleteObjectVersion"};
        try (CloudStandIn replica = new CloudStandIn.Amazon(root, actions(REPLICA, ofReplica));
                CloudStandIn reader = new CloudStandIn.Amazon(root, actions(REPLICA, "s3:PutObject"));
                CloudStandIn tier = new CloudStandIn.Amazon(root, actions(TIER, ofTier))) {
            String start = "replication start " + source + " ";
            assertThat(lacking(command(store, 1, start + behind(replica) + "/" + bucket)))
                    .containsExactlyInAnyOrder(ofReplica);
            String reading = behind(reader) + "/" + bucket;
            assertThat(lacking(command(store, 1, start + reading))).containsExactly("s3:PutObject");
            assertThat(lacking(command(store, 1, "adopt start " + reading + " " + store.newBucket())))
                    .containsExactlyInAnyOrder("s3:GetBucketObjectLockConfiguration", "s3:PutObject");
            assertThat(lacking(command(store, 1, "tier add NONE --at " + behind(tier) + "/" + bucket)))
                    .contains(ofTier);
        }
        root.s3()
                .putObjectLockConfiguration(put -> put.bucket(bucket)
                        .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                .rule(rule -> rule.defaultRetention(retention ->
                                        retention.mode("COMPLIANCE").days(1)))));
        assertThat(command(store, 1, "tier add NONE --at " + direct(root) + "/" + bucket))
                .contains("default retention");

        assertThat(status(store, source).isMissingNode()).isTrue();
        assertThat(versions(root, bucket)).isEmpty();
        assertThat(root.s3().listMultipartUploads(list -> list.bucket(bucket)).uploads())
                .isEmpty();
    }

    @Test
    void aKeyThatServesTheVersionsIsAcceptedWithWarnings() throws Exception {
        Store root = minio.store();
        String source = versioned(store);
        put(store, source, "docs/key", "1");
        String narrow = versioned(root);
        Store key = minioKey(root, policy(REPLICA, narrow).replace("/*", "/docs/*"));
        String blind = versioned(root);
        try (CloudStandIn cloud = new CloudStandIn.Amazon(root, actions(REPLICA, "s3:ListBucket"))) {
            assertThat(command(store, 0, "replication start " + source + " " + behind(cloud) + "/" + blind))
                    .contains("Warning: The key lacks s3:ListBucket");
            command(store, 0, "replication start " + source + " " + direct(key) + "/" + narrow);
            await().atMost(PATIENCE)
                    .untilAsserted(() -> assertThat(List.of(texts(root, narrow), texts(root, blind)))
                            .containsOnly(List.of("docs/key 1")));
        }
    }

    @Test
    void anotherCofferNamesThePermissionsThatItDenies() {
        String source = versioned(store);
        put(store, source, "key", "1");
        String statement =
                "{'Effect':'Allow','Action':'s3:*','Resource':'*'},{'Effect':'Deny','Action':[%s],'Resource':'*'}";
        try (Store writer = user(store, statement.formatted("'s3:ReplicateDelete','s3:ListBucketVersions'"));
                Store reader = user(store, statement.formatted("'s3:ReplicateObject','s3:PutObjectTagging'"))) {
            String start = "replication start " + source + " %s/" + versioned(store);
            assertThat(lacking(command(store, 1, start.formatted(direct(reader)))))
                    .containsExactly("s3:ReplicateObject", "s3:PutObjectTagging");
            assertThat(lacking(command(store, 0, start.formatted(remote(store, writer)))))
                    .containsExactly("s3:ReplicateDelete", "s3:ListBucketVersions");
        }
        awaitState(store, source, "current");
    }

    private static List<String> lacking(String output) {
        assertThat(output).contains("The key lacks ");
        return List.of(output.split("The key lacks ", -1)[1].split("\\.", -1)[0].split(", ", -1));
    }

    private static @Nullable String disposition(Store at, String bucket) {
        return ok(at.request("HEAD", "/" + bucket + "/named").send()).header("Content-Disposition");
    }

    private static String replicates(String remote, Store root, String copy, boolean hasTags) {
        return replicates(remote, root, copy, hasTags, true, DOWNLOAD);
    }

    /** Replicates objects of each kind and their later changes, and returns the output of the start. A store without locks has no versions either. */
    private static String replicates(
            String remote, Store root, String copy, boolean hasTags, boolean hasLocks, String download) {
        String source = hasLocks ? lockable(store) : versioned(store);
        String output = command(store, 0, "replication start " + source + " " + remote + "/" + copy);
        String odd = put(store, source, ODD_KEY, "odd");
        if (hasLocks) {
            put(store, source, "gone", "1");
        }
        String named = ok(store.request("PUT", "/" + source + "/named")
                        .header("Content-Disposition", download)
                        .header("x-amz-tagging", "t=first")
                        .body("named")
                        .send())
                .header("x-amz-version-id");
        multipart(store, source, "parts", Map.of("Content-Disposition", download), 1, 5 << 20, 1000);
        awaitState(store, source, "current");
        assertThat(findings(store, source)).isEmpty();
        assertThat(disposition(root, copy)).isNotNull().isEqualTo(disposition(store, source));

        tag(store, source, ODD_KEY, odd, "later");
        store.s3()
                .deleteObjectTagging(
                        delete -> delete.bucket(source).key("named").versionId(named));
        if (hasLocks) {
            store.s3().deleteObject(delete -> delete.bucket(source).key("gone"));
        }
        Instant until = Instant.parse("2099-01-01T00:00:00Z");
        if (hasLocks) {
            store.s3()
                    .putObjectRetention(put -> put.bucket(source)
                            .key("named")
                            .retention(retention -> retention.mode("COMPLIANCE").retainUntilDate(until)));
            store.s3().putObjectLegalHold(put -> put.bucket(source).key("named").legalHold(hold -> hold.status("ON")));
        }
        awaitState(store, source, "current");

        assertThat(findings(store, source)).isEmpty();
        assertThat(root.request("GET", "/" + copy).send().elements("Key")).containsExactly(ODD_KEY, "named", "parts");
        assertThat(status(store, source).path("warnings").toString().contains("no tags"))
                .isEqualTo(!hasTags);
        if (hasTags) {
            assertThat(tags(root, copy, ODD_KEY, null)).isNotEmpty().isEqualTo(tags(store, source, ODD_KEY, odd));
            assertThat(tags(root, copy, "named", null)).isEmpty();
        }
        if (hasLocks) {
            var head = root.s3().headObject(get -> get.bucket(copy).key("named"));
            assertThat(head.objectLockRetainUntilDate()).isEqualTo(until);
            assertThat(head.objectLockLegalHoldStatusAsString()).isEqualTo("ON");
            assertThat(versions(root, copy)).hasSameSizeAs(versions(store, source));
        }
        assertThat(root.s3().listMultipartUploads(list -> list.bucket(copy)).uploads())
                .isEmpty();
        command(store, 0, "replication stop " + source);
        return output;
    }

    /** Moves an object to a tier, and reads it from there. The trial and the test for versioning must have deleted their objects. */
    private static void tiers(String remote, Store root, String bucket) {
        String name = ("T" + remote).toUpperCase(Locale.ROOT);
        assertThat(command(store, 0, "tier add " + name + " --json --at " + remote + "/" + bucket + "/warm"))
                .contains("\"warnings\":[]");
        byte[] bytes = ReplicationSetup.bytes(1 << 20);
        String source = store.newBucket();
        ok(store.request("PUT", "/" + source + "/film")
                .header("x-amz-storage-class", name)
                .body(bytes)
                .send());
        await().atMost(PATIENCE)
                .until(() -> command(store, 0, "tier backlog --json").contains("\"queuedKeys\":0"));
        List<String> remotely = root.request("GET", "/" + bucket).send().elements("Key");
        assertThat(remotely).hasSize(2).contains("warm/coffer-tier.json");
        assertThat(store.request("GET", "/" + source + "/film").send().body()).isEqualTo(bytes);
        assertThat(command(store, 0, "tier list --json"))
                .contains("\"storedBytes\":" + SealedLayout.sealedLength(bytes.length));
        if (root.request("GET", "/" + bucket + "?versioning").send().text().contains("Enabled")) {
            assertThat(versions(root, bucket)).hasSize(2);
        }
    }
}
