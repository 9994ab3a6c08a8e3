package io.coffer.it.share;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.FileGateway;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The rules of the store reach the real Samba and NFS-Ganesha, also in a session that is open, and for a file that was read before. */
@OwnStore
@Tag(Suite.COUNTERPARTS)
class ShareRightsIT {
    private static final String SECRET = "the-bytes";
    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** The caches of the store and of the share each last for two seconds. */
    private static final Duration CACHES = Duration.ofSeconds(5);

    private static final List<String> READS = List.of("SMB read", "NFS read", "NFS read by handle");
    private static final List<String> LISTS = List.of("SMB list", "NFS list");
    private static final List<String> CREATES = List.of("SMB create", "NFS create");
    private static final List<String> WRITES = join(CREATES, List.of("NFS write by handle"));
    private static final List<String> REMOVES = List.of("SMB delete", "SMB rename", "NFS delete", "NFS rename");
    private static final List<String> ALL = join(join(READS, LISTS), join(WRITES, REMOVES));

    /**
     * @param refused the ways that it closes
     * @param onlyThose whether all others must stay open
     */
    private record Rule(String name, Consumer<Customer> impose, List<String> refused, boolean onlyThose) {
        Rule(String name, Consumer<Customer> impose, List<String> refused) {
            this(name, impose, refused, true);
        }
    }

    private static final List<Rule> RULES = List.of(
            new Rule(
                    "the user's policy denies a folder",
                    c -> c.denyUser("'Action':['s3:Get*','s3:DeleteObject'],'Resource':'arn:aws:s3:::*/secret/*'"),
                    join(READS, REMOVES)),
            new Rule("the bucket's policy denies everything", c -> c.denyAll("s3:*", ""), ALL),
            new Rule(
                    "the bucket's policy denies a tag",
                    c -> c.denyAll("s3:Get*", "'StringEquals':{'s3:ExistingObjectTag/note':'confidential'}"),
                    READS),
            // Every look-up of a name needs a listing too.
            new Rule(
                    "listing is denied outside a prefix",
                    c -> c.denyUser(
                            "'Action':'s3:ListBucket','Resource':'*','Condition':{'StringNotLike':{'s3:prefix':'open/*'}}"),
                    LISTS,
                    false),
            new Rule(
                    "the address is denied",
                    c -> c.denyUser(
                            "'Action':'s3:*','Resource':'*','Condition':{'IpAddress':{'aws:SourceIp':'127.0.0.0/8'}}"),
                    ALL),
            new Rule("TLS is required", c -> c.denyAll("s3:*", "'Bool':{'aws:SecureTransport':'false'}"), ALL),
            new Rule(
                    "SSE-KMS is required",
                    c -> c.denyAll("s3:PutObject", "'StringNotEquals':{'s3:x-amz-server-side-encryption':'aws:kms'}"),
                    join(WRITES, List.of("SMB rename", "NFS rename"))),
            new Rule("a boundary allows nothing", Customer::setBoundary, ALL),
            new Rule("the key is disabled", c -> c.manage("POST", "keys/" + c.accessKey + "/disable", Map.of()), ALL),
            new Rule(
                    "the key has a new secret",
                    c -> c.manage("POST", "keys/" + c.accessKey + "/rotate", Map.of()),
                    ALL),
            new Rule("the user is disabled", c -> c.manage("POST", c.user + "/disable", Map.of()), ALL),
            new Rule("the account is suspended", c -> c.manage("POST", c.account + "/disable", Map.of()), ALL),
            new Rule("the tenant is suspended", c -> c.manage("POST", c.tenant + "/disable", Map.of()), ALL),
            new Rule(
                    "the tenant is write-only",
                    c -> c.manage(
                            "PATCH", c.tenant + "/profile", Map.of("switches", Map.of("s3.access-mode", "write-only"))),
                    READS),
            new Rule(
                    "the tenant's quota of bytes is full",
                    c -> c.manage("PUT", c.tenant + "/quota", Map.of("bytes", 1)),
                    WRITES),
            new Rule(
                    "the bucket's quota of objects is full",
                    c -> c.manage("PUT", "buckets/" + c.name + "/quota", Map.of("objects", 1)),
                    CREATES),
            new Rule("there is no rule", _ -> {}, List.of()));

    private static List<String> join(List<String> some, List<String> others) {
        return Stream.concat(some.stream(), others.stream()).toList();
    }

    @Test
    void everyRuleReachesSharesThatAreOpen(@TempDir Path temp) throws Exception {
        FileGateway.assumePossible();
        List<Customer> customers = new ArrayList<>();
        try (StoreProcess server = StoreProcess.start(List.of(temp.resolve("store")));
                Store root = new Store(server.s3(), server.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                FileGateway gateway = new FileGateway(server.s3())) {
            for (int i = 0; i <= RULES.size(); i++) {
                customers.add(new Customer(root, gateway, temp, i == RULES.size()));
            }
            Customer locked = customers.getLast();
            List<String> lockedVersions =
                    locked.versions().stream().map(ObjectVersion::versionId).toList();
            gateway.start();
            for (Customer customer : customers) {
                customer.open();
            }

            for (int i = 0; i < RULES.size(); i++) {
                RULES.get(i).impose().accept(customers.get(i));
            }
            Thread.sleep(CACHES);
            for (Customer customer : customers) {
                customer.tryAllWays();
            }

            SoftAssertions all = new SoftAssertions();
            for (int i = 0; i < RULES.size(); i++) {
                Rule rule = RULES.get(i);
                all.assertThat(customers.get(i).refusedWays())
                        .filteredOn(way -> rule.onlyThose() || rule.refused().contains(way))
                        .as(rule.name())
                        .containsExactlyInAnyOrderElementsOf(rule.refused());
            }
            all.assertThat(locked.refusedWays()).doesNotContainAnyElementsOf(join(WRITES, List.of("SMB delete")));
            all.assertThat(locked.versions())
                    .allMatch(locked::isLocked, "has the default retention")
                    .extracting(ObjectVersion::versionId)
                    .containsAll(lockedVersions);
            all.assertAll();
        } finally {
            customers.forEach(Customer::close);
        }
    }

    /** A tenant with an account, a bucket, and a share with the key of a user. All four have the same name. */
    private static final class Customer {
        final String name;
        final String tenant;
        final String account;
        final String user;
        final String accessKey;
        private final Store root;
        private final Store owner;
        private final FileGateway gateway;
        private final NfsCalls nfs;
        private final Path local;
        private final Map<String, byte[]> handles = new LinkedHashMap<>();
        private final Set<String> worked = new TreeSet<>();
        private @Nullable Process session;

        Customer(Store root, FileGateway gateway, Path temp, boolean locks) throws Exception {
            this.root = root;
            this.gateway = gateway;
            nfs = new NfsCalls(gateway.address());
            name = root.freshName();
            tenant = "tenants/" + name;
            account = "accounts/" + name;
            user = account + "/users/ann";
            local = Files.createDirectory(temp.resolve(name));
            Files.writeString(local.resolve("new"), "new bytes");
            manage("POST", "tenants", Map.of("name", name));
            manage("POST", "accounts", Map.of("name", name, "tenant", name));
            manage("POST", account + "/users", Map.of("name", "ann"));
            manage("PUT", user + "/inline-policies/all", document("'Effect':'Allow','Action':'s3:*','Resource':'*'"));
            owner = newKey(Map.of("account", name));
            owner.s3().createBucket(create -> create.bucket(name).objectLockEnabledForBucket(locks));
            if (locks) {
                owner.s3()
                        .putObjectLockConfiguration(put -> put.bucket(name)
                                .objectLockConfiguration(lock -> lock.objectLockEnabled("Enabled")
                                        .rule(rule -> rule.defaultRetention(
                                                keep -> keep.mode("COMPLIANCE").days(1)))));
            }
            owner.s3()
                    .putObject(
                            put -> put.bucket(name).key("secret/plans").tagging("note=confidential"),
                            RequestBody.fromString(SECRET));
            for (String key : List.of("secret/1", "secret/2", "secret/3", "secret/4", "log")) {
                owner.s3().putObject(put -> put.bucket(name).key(key), RequestBody.fromString("x"));
            }
            try (Store ann = newKey(Map.of("account", name, "user", "ann"))) {
                accessKey = ann.accessKey();
                gateway.define(name, ann, name);
            }
        }

        private Store newKey(Map<String, ?> holder) {
            JsonNode key = manage("POST", "keys", holder);
            return new Store(
                    root.endpoint(),
                    root.adminEndpoint(),
                    key.path("accessKey").asString(),
                    key.path("secretKey").asString());
        }

        JsonNode manage(String method, String route, Map<String, ?> body) {
            RawResponse response = root.admin(method, "/v1/" + route)
                    .header("Content-Type", "application/json")
                    .body(JsonMapper.shared().writeValueAsString(body))
                    .send();
            assertThat(response.status()).as(response.text()).isBetween(200, 299);
            return JsonMapper.shared().readTree(response.text());
        }

        private static String policy(String statement) {
            return ("{'Version':'2012-10-17','Statement':[{" + statement + "}]}").replace('\'', '"');
        }

        private static Map<String, String> document(String statement) {
            return Map.of("document", policy(statement));
        }

        void denyUser(String statement) {
            manage("PUT", user + "/inline-policies/more", document("'Effect':'Deny'," + statement));
        }

        void denyAll(String action, String condition) {
            String statement =
                    "'Effect':'Deny','Principal':'*','Action':'%s','Resource':['arn:aws:s3:::%s','arn:aws:s3:::%s/*']%s"
                            .formatted(
                                    action, name, name, condition.isEmpty() ? "" : ",'Condition':{" + condition + "}");
            owner.s3().putBucketPolicy(put -> put.bucket(name).policy(policy(statement)));
        }

        void setBoundary() {
            String nothing = policy("'Effect':'Allow','Action':'s3:GetBucketLocation','Resource':'*'");
            manage("POST", account + "/policies", Map.of("name", "limit", "document", nothing));
            manage("PUT", user + "/boundary/limit", Map.of());
        }

        /** Both servers read the secret, so every cache has it. */
        void open() throws IOException {
            Process started = gateway.smbSession(name, local.resolve("output"));
            session = started;
            Writer commands = started.outputWriter(StandardCharsets.UTF_8);
            commands.write("get secret/plans " + local + "/before\n");
            commands.flush();
            await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> has("before", SECRET));
            for (String path : List.of("secret", "secret/plans", "log")) {
                handles.put(path, nfs.handle(name + "/" + path));
            }
            assertThat(nfs.read(handle("secret/plans"))).isEqualTo(SECRET);
        }

        private byte[] handle(String path) {
            return Objects.requireNonNull(handles.get(path));
        }

        private boolean has(String file, String text) throws IOException {
            return Files.exists(local.resolve(file))
                    && Files.readString(local.resolve(file)).contains(text);
        }

        void tryAllWays() throws Exception {
            Process smb = Objects.requireNonNull(session);
            try (Writer commands = smb.outputWriter(StandardCharsets.UTF_8)) {
                commands.write(String.join(
                        "\n",
                        "lcd " + local,
                        "get secret/plans after",
                        "ls secret/*",
                        "put new by-smb",
                        "del secret/1",
                        "rename secret/2 secret/smb",
                        ""));
            }
            assertThat(smb.waitFor(PATIENCE)).isTrue();
            note("SMB read", has("after", SECRET));
            note("SMB list", has("output", "  plans  "));

            String top = name + "/";
            note("NFS read by handle", nfs.tryRead(handle("secret/plans")).status() == 0);
            note(
                    "NFS read",
                    gateway.nfs("nfs-cat", gateway.nfsUrl(top + "secret/plans"))
                            .output()
                            .contains(SECRET));
            note(
                    "NFS list",
                    gateway.nfs("nfs-ls", gateway.nfsUrl(top + "secret"))
                            .output()
                            .contains("plans"));
            gateway.nfs("nfs-cp", local + "/new", gateway.nfsUrl(top + "by-nfs"));
            note(
                    "NFS write by handle",
                    nfs.tryWrite(handle("log"), 0, "longer", true).status() == 0);
            nfs.tryRemove(handle("secret"), "3");
            nfs.tryRename(handle("secret"), "4", "nfs");
        }

        private void note(String way, boolean works) {
            if (works) {
                worked.add(way);
            }
        }

        /** Some clients ignore a refusal, so the bucket decides about changes. Its owner gets access to it again for that. */
        List<String> refusedWays() {
            manage("POST", tenant + "/enable", Map.of());
            manage("POST", account + "/enable", Map.of());
            List<String> keys = await().atMost(PATIENCE)
                    .pollDelay(Duration.ZERO)
                    .ignoreExceptions()
                    .until(this::keysWithContent, Objects::nonNull);
            note("SMB create", keys.contains("by-smb"));
            note("NFS create", keys.contains("by-nfs"));
            note("SMB delete", !keys.contains("secret/1"));
            note("SMB rename", !keys.contains("secret/2") || keys.contains("secret/smb"));
            note("NFS delete", !keys.contains("secret/3"));
            note("NFS rename", !keys.contains("secret/4") || keys.contains("secret/nfs"));
            return ALL.stream().filter(way -> !worked.contains(way)).toList();
        }

        private List<String> keysWithContent() {
            owner.s3().deleteBucketPolicy(delete -> delete.bucket(name));
            return owner.s3().listObjectsV2(list -> list.bucket(name)).contents().stream()
                    .filter(object -> object.size() > 0)
                    .map(S3Object::key)
                    .toList();
        }

        List<ObjectVersion> versions() {
            return owner.s3().listObjectVersions(list -> list.bucket(name)).versions();
        }

        boolean isLocked(ObjectVersion version) {
            return owner.s3()
                            .headObject(
                                    head -> head.bucket(name).key(version.key()).versionId(version.versionId()))
                            .objectLockMode()
                    != null;
        }

        void close() {
            if (session != null) {
                session.destroyForcibly();
            }
            owner.close();
        }
    }
}
