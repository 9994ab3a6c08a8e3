package io.coffer.deploy.cli.admin.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.suite.Sources;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.client.StoreClient;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.declared.Plan;
import io.coffer.deploy.declared.StateFile;
import io.coffer.deploy.declared.Store;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.tls.TlsIdentity;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Applies files to a real store. The tests share it, and use different names. */
@Tag(Suite.FEATURES)
@SuppressWarnings("NullAway.Init")
final class ApplyCommandTest {
    private static final Map<String, String> ROOT =
            Map.of("COFFER_ROOT_ACCESS_KEY", "ROOTKEY", "COFFER_ROOT_SECRET_KEY", "root-secret");

    @TempDir
    static Path directory;

    private static CofferServer server;

    private final Map<String, String> environment = new HashMap<>(ROOT);

    private record Result(int code, String out, String err) {}

    @BeforeAll
    static void start() throws Exception {
        server = start("shared", "");
    }

    private static CofferServer start(String name, String declared) throws Exception {
        String yaml = "directories: ['" + directory.resolve(name)
                + "']\ns3.address: 127.0.0.1:0\nadmin.address: 127.0.0.1:0\n";
        return CofferServer.start(
                ConfigLoader.load(
                        ServerConfig.class,
                        new ConfigSource("c.yaml", yaml, Map.of("COFFER_DECLARED_STATE", declared), Set.of())),
                ROOT,
                AcceptedLosses.NONE);
    }

    @AfterAll
    static void stop() throws Exception {
        server.close();
    }

    @Test
    @Tag(Suite.CI)
    void theExamplesOfTheManualAreShownAppliedAndThenUnchanged() throws IOException {
        String yaml = Pattern.compile("(?s)```yaml\n(.*?)```")
                .matcher(Files.readString(Sources.root().resolve("docs/use/declared-state.md")))
                .results()
                .map(block -> block.group(1))
                .collect(Collectors.joining());
        environment.put("BACKUP_SECRET", "hush-backup");

        Result shown = apply(yaml, "--dry-run");
        assertThat(shown.out)
                .as(shown.err)
                .contains("create bucket backups", "create key BACKUP", "create tenant acme")
                .doesNotContain("hush");
        assertThat(apply(yaml).err).contains("confirm with --yes");
        assertThat(admin("tenant", "list").out).doesNotContain("acme");

        assertApplies(yaml);
        assertThat(s3("BACKUP", "hush-backup", "backups", "object-lock"))
                .contains("<Mode>GOVERNANCE</Mode>", "<Days>30</Days>");
        assertThat(s3("BACKUP", "hush-backup", "acme-assets", "cors")).contains("AccessDenied");
        assertThat(json("quota", "show", "--bucket", "backups").path("bytes").asLong())
                .isEqualTo(500L << 30);
        assertThat(json("rate-limit", "show", "--account", "acme-web")
                        .path("bytesOut")
                        .asLong())
                .isEqualTo(12_500_000);
        assertThat(json("key", "list", "--account", "acme-web"))
                .as("the key of the run")
                .isEmpty();
    }

    @Test
    void aDocumentThatHasChangedSinceTheDifferenceWasShownIsNotReplaced() throws IOException {
        String statement = "{\"Statement\":{\"Sid\":\"%s\",\"Effect\":\"Deny\",\"Action\":\"s3:GetObject\",";
        for (String item : List.of(
                "policies: [{name: raced, document: '" + statement + "\"Resource\":\"*\"}}'}]",
                "buckets: [{name: raced, policy: '" + statement
                        + "\"Principal\":\"*\",\"Resource\":\"arn:aws:s3:::raced/*\"}}'}]")) {
            String yaml = "accounts: [{name: raced, " + item + "}]";
            assertApplies(yaml.formatted("Old"));
            Path file = Files.writeString(directory.resolve("mine.yaml"), yaml.formatted("Mine"));
            try (Store store = new Store(target(server.admin(), "ROOTKEY", "root-secret"), Optional.of(server.s3()))) {
                Plan plan = StateFile.read(file.toString(), Map.of()).plan(store, false, _ -> {});
                assertApplies(yaml.formatted("Theirs"));
                assertThatThrownBy(() -> plan.apply(_ -> {})).hasMessageContaining("has changed since it was read");
            }
            assertThat(apply(yaml.formatted("Theirs")).out).contains("nothing to change");
        }
    }

    @Test
    void updatesKeepEverythingThatTheFileOmits() throws IOException {
        Files.writeString(directory.resolve("secret.txt"), "\ufeffhush-of-file\r\n");
        String yaml = """
                accounts:
                - name: lab
                  groups: [{name: staff, policies: [readonly]}]
                  users: [{name: Ann Lee, groups: [staff], password: hush-Password-1, rate-limit: {reads: 9}}]
                  keys:
                  - {access-key: LAB, secret-file: secret.txt}
                  - access-key: LABREAD
                    secret: hush-reader
                    policy: '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"s3:Get*","Resource":"*"}]}'
                  buckets:
                  - name: lab-data
                    protection: replica-1
                    encryption: sse-s3
                    policy: '{"Version":"2012-10-17","Statement":[{"Effect":"Allow","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::lab-data/*"}]}'
                %s
                users: [{name: watcher, operator: read-only}]
                """;
        assertApplies(yaml.formatted("""
                    quota: {objects: 7}
                    tags: [{key: a, value: b}]
                    lifecycle: [{id: kept, prefix: 'a&<b/', expire-days: 1}, {id: changed, expire-days: 2}]
                """));
        String changed = yaml.formatted("""
                    object-lock: true
                    quota: {bytes: 1GiB}
                    tags: [{key: c, value: ''}]
                    lifecycle: [{id: changed, expire-delete-markers: true, noncurrent-days: 3, keep-noncurrent: 2}]
                """);

        assertThat(apply(changed, "--dry-run").out)
                .contains("update lifecycle rule changed of bucket lab-data: Days 2, ");
        assertApplies(changed);
        assertThat(s3("LABREAD", "hush-reader", "lab-data", "lifecycle"))
                .contains("a&amp;&lt;b/", "<NoncurrentDays>3")
                .doesNotContain("<Days>2");
        assertThat(s3("LAB", "hush-of-file", "lab-data", "tagging")).contains("<Key>a<", "<Key>c<");
        assertThat(json("quota", "show", "--bucket", "lab-data").path("objects").asLong())
                .isEqualTo(7);
    }

    @Test
    void eventTargetsAreComparedWithTheirSecrets() throws IOException {
        FileSystem files = RealFileSystem.at(directory.toString());
        TlsIdentity.loadOrMake(files.subdirectory("tls"), List.of("coffer"), Instant.now());
        TlsIdentity.loadOrMake(files.subdirectory("expired"), List.of("coffer"), Instant.EPOCH);
        String yaml = """
                accounts: [{name: media}]
                event-targets:
                - {name: bus, url: 'kafkas://localhost/s3', accounts: [media], certificate-file: tls/certificate.pem, key-file: tls/key.pem}
                - {name: hook, url: 'https://localhost/hush', password: hush-1, format: minio, timeout: 45s, signing-secret: whsec_hushhushhushhushhushhushhushhush}
                """;
        assertApplies(yaml);
        assertThat(json("event", "targets").toString())
                .contains("[\"media\"]", "\"certificateExpires\":\"2", "45 s", "minio");

        String changed = yaml.replace("hush-1", "hush-2").replace("media", "press");
        assertThat(apply(changed, "--dry-run").out)
                .contains("update event target bus: accounts", "update event target hook: password");
        assertApplies(changed);
        assertThat(apply(changed.replace("[press]", "[nobody]"), "--dry-run").out)
                .contains("neither the file nor the store has the account nobody");
        assertThat(apply(changed.replace("tls/", "expired/"), "--yes").err)
                .contains("the client certificate has expired");
    }

    @Test
    void theDurationOfAnEventHoldIsToldFromTheDefaultPeriod() throws IOException {
        String yaml = """
                accounts:
                - name: archive
                  keys: [{access-key: ARCHIVE, secret: hush-archive}]
                  buckets: [{name: records, object-lock: true, default-retention: {mode: governance, %s}}]
                """;
        assertApplies(yaml.formatted("days: 30"));
        assertApplies(yaml.formatted("event-hold: {days: 30}"));
        assertThat(s3("ARCHIVE", "hush-archive", "records", "object-lock"))
                .contains("</Mode><DefaultEventHold><Days>30</Days>");
        assertApplies(yaml.formatted("days: 30, event-hold: {days: 30}"));
        assertApplies(yaml.formatted("days: 30"));
        assertThat(s3("ARCHIVE", "hush-archive", "records", "object-lock")).doesNotContain("DefaultEventHold");
        assertThat(apply(yaml.formatted("event-hold: {years: 101}")).err).contains("1 to 100 years");
    }

    @Test
    void namesOfOthersAndOtherSecretsAreConflictsThatChangeNothing() throws IOException {
        String first = "accounts: [{name: first, buckets: [{name: taken}], keys: [{access-key: TAKEN, secret: %s}]}]";
        assertApplies(first.formatted("hush-first"));

        Result theft = apply("""
                accounts:
                - {name: second, buckets: [{name: taken}], keys: [{access-key: TAKEN, secret: hush-second}], users: [{name: u, groups: [none]}]}
                - {name: first, tenant: other}
                keys: [{access-key: ROOTKEY, secret: hush-other}]
                """, "--yes", "--replace-secrets");
        assertThat(theft.code).isOne();
        assertThat(theft.out)
                .as(theft.err)
                .contains(
                        "conflict bucket taken",
                        "conflict key TAKEN",
                        "conflict group none",
                        "conflict account first",
                        "conflict key ROOTKEY");
        assertThat(admin("account", "list").out).doesNotContain("second");

        assertThat(apply(first.formatted("hush-newer"), "--yes").out)
                .contains("conflict secret of key TAKEN")
                .doesNotContain("hush");
        assertThat(s3("TAKEN", "hush-first", "taken", "versioning")).contains("VersioningConfiguration");
        assertThat(apply(first.formatted("hush-newer"), "--yes", "--replace-secrets").code)
                .isZero();
        assertThat(s3("TAKEN", "hush-newer", "taken", "versioning")).contains("VersioningConfiguration");
    }

    @Test
    void anAccountHasOnlyItsOwnRightsAndRepeatsARunThatBrokeOff() throws IOException {
        assertApplies("accounts: [{name: plain, keys: [{access-key: PLAIN, secret: hush-plain}]}]");
        environment.putAll(Map.of("COFFER_ACCESS_KEY", "PLAIN", "COFFER_SECRET_KEY", "hush-plain"));
        String yaml =
                "buckets: [{name: plain-data, versioning: true}]\nusers: [{name: bob, %s keys: [{access-key: BOB, secret: hush-of-bob}]}]";

        assertThat(apply("accounts: [{name: more}]", "--yes").err).contains("AccessDenied");
        assertThat(apply(yaml.formatted("operator: full,"), "--yes").err)
                .contains("stopped after 1 of 5 changes", "operator role of user plain/bob");
        assertApplies(yaml.formatted(""));
    }

    @Test
    void aServerHasTheDeclaredStateWhenItHasStarted() throws Exception {
        Path file = Files.writeString(directory.resolve("start.yaml"), "bukets: []");
        assertThatThrownBy(() -> start("own", file.toString()))
                .hasMessageContaining("start.yaml:1: unknown key bukets");
        assertThat(directory.resolve("own")).doesNotExist();

        Files.writeString(file, "buckets: [{name: first}]\nkeys: [{access-key: APP, secret: hush-of-app}]");
        try (CofferServer own = start("own", file.toString());
                StoreClient client = new StoreClient(target(own.s3(), "APP", "hush-of-app"))) {
            assertThat(client.bucket("GET", "first", "", new byte[0]).status()).isEqualTo(200);
        }
    }

    @Test
    void noKeyOfTheRunExistsWhileItWaitsForConfirmation() throws IOException {
        String yaml = "accounts: [{name: waiting, buckets: [{name: waiting, versioning: %s}]}]";
        assertApplies(yaml.formatted(false));
        Path file = Files.writeString(directory.resolve("state.yaml"), yaml.formatted(true));

        try (Store store = new Store(target(server.admin(), "ROOTKEY", "root-secret"), Optional.of(server.s3()))) {
            Plan plan = StateFile.read(file.toString(), Map.of()).plan(store, false, _ -> {});
            assertThat(plan.size()).isOne();
            assertThat(json("key", "list", "--account", "waiting")).isEmpty();
            plan.apply(_ -> {});
        }
        assertThat(json("key", "list", "--account", "waiting")).isEmpty();
    }

    @Test
    void betweenTwoChangesARunHasOnlyKeysThatExpire() throws IOException {
        Path file = Files.writeString(directory.resolve("killed.yaml"), """
                accounts:
                - name: killed
                  buckets: [{name: killed-one}, {name: killed-two}]
                  keys: [{access-key: KILLED1, secret: hush-killed}, {access-key: KILLED2, secret: hush-killed}]
                """);
        List<JsonNode> seen = new ArrayList<>();
        try (Store store = new Store(target(server.admin(), "ROOTKEY", "root-secret"), Optional.of(server.s3()))) {
            StateFile.read(file.toString(), Map.of())
                    .plan(store, false, _ -> {})
                    .apply(_ -> json("key", "list", "--account", "killed").forEach(seen::add));
        }
        assertThat(seen)
                .filteredOn(key -> !key.path("accessKey").asString().startsWith("KILLED"))
                .isNotEmpty()
                .allSatisfy(key -> assertThat(key.path("expires").asString("")).matches("\\d{4}-.*"));
        assertThat(json("key", "list", "--account", "killed")).hasSize(2);
    }

    @Test
    void rulesThatCannotBeReadAreNotReplaced() throws IOException {
        assertApplies("buckets: [{name: odd-rules}]");
        String rules = """
                <?xml version="1.1"?><LifecycleConfiguration><Rule><ID>theirs</ID><Filter><Prefix>&#1;</Prefix></Filter>\
                <Status>Enabled</Status><Expiration><Days>9</Days></Expiration></Rule></LifecycleConfiguration>""";
        try (StoreClient client = new StoreClient(target(server.s3(), "ROOTKEY", "root-secret"))) {
            assertThat(client.bucket("PUT", "odd-rules", "lifecycle", rules.getBytes(StandardCharsets.UTF_8))
                            .status())
                    .isEqualTo(200);
        }

        Result result = apply("buckets: [{name: odd-rules, lifecycle: [{id: ours, expire-days: 1}]}]", "--yes");
        assertThat(s3("ROOTKEY", "root-secret", "odd-rules", "lifecycle")).contains("theirs");
        assertThat(result.err).contains("the present lifecycle document is not well-formed");
    }

    @Test
    void aBucketIsCreatedForAnyAccountAndShown() {
        String s3 = "--s3=" + server.s3();
        admin("account", "create", "studio");
        JsonNode made = json("bucket", "create", "takes", "--account", "studio", "--versioning", s3);
        assertThat(made.toString()).contains("\"owner\":\"studio\"", "\"versioning\":\"ENABLED\"", "\"bytes\":0");
        assertThat(json("bucket", "show", "takes")).isEqualTo(made);
        assertThat(json("key", "list", "--account", "studio")).isEmpty();

        assertThat(admin("bucket", "create", "takes", "--account", "studio", s3).err)
                .contains("'takes' exists already");
        assertThat(admin("bucket", "create", "takes", s3).err).contains("BucketAlreadyExists");
        assertThat(admin("bucket", "create", "takes/key", s3).code).isEqualTo(2);
        assertThat(admin("bucket", "create", "other", "--account", "nobody", s3).err)
                .contains("no account 'nobody'");
        assertThat(admin("bucket", "show", "take").err).contains("there is no bucket 'take'");
        assertThat(admin("quota", "set", "--bucket", "take", "--bytes", "1GB").err)
                .contains("there is no bucket 'take'");

        JsonNode key = json("key", "create", "--account", "studio");
        environment.put("COFFER_ACCESS_KEY", key.path("accessKey").asString());
        environment.put("COFFER_SECRET_KEY", key.path("secretKey").asString());
        assertThat(json("bucket", "create", "by-owner", s3).path("name").asString())
                .isEqualTo("by-owner");
    }

    @Test
    void aBucketIsCreatedWithObjectLock() throws IOException {
        assertThat(admin("bucket", "create", "vaulted", "--object-lock", "--s3=" + server.s3()).code)
                .isZero();
        assertThat(s3("ROOTKEY", "root-secret", "vaulted", "object-lock")).contains(">Enabled<");
        assertThat(admin("bucket", "show", "vaulted").out)
                .containsPattern("objectLock +true")
                .doesNotContain("brokenRule");
        assertThat(admin("bucket", "create", "unaddressed").err)
                .contains("--s3; the store itself names " + server.s3());
    }

    @Test
    void aPlanShowsSizesAsPeopleWriteThem() throws IOException {
        assertThat(apply("tenants: [{name: sized, quota: {bytes: 1.5TB}}]", "--dry-run").out)
                .contains("bytes 1.5 TB");
        assertThat(apply("tenants: [{name: sized, quota: {bytes: 1.5GiB}}]", "--dry-run").out)
                .contains("bytes 1.5 GiB");
        assertThat(apply("tenants: [{name: sized, quota: {bytes: 1.5GiB}}]", "--dry-run", "--json").out)
                .contains("\"to\":\"bytes 1536 MiB\"");
    }

    @Test
    void limitsTakeTheWordsOfTheirCommands() throws IOException {
        apply("tenants: [{name: worded, quota: {bytes: 1GB, objects: 5, entries: 9, soft-percent: 80%}}]", "--yes");
        String loosened = "tenants: [{name: worded, quota: {objects: none, entries: auto, soft-percent: none}}]";

        assertThat(apply(loosened, "--yes").out).contains("entries auto, objects none, softPercent none");

        assertThat(admin("quota", "show", "--tenant", "worded", "--json").out.replaceAll("\\s", ""))
                .contains("\"bytes\":1000000000", "\"objects\":null", "\"automaticEntries\":true", "\"softPercent\":0");
        assertThat(apply(loosened, "--dry-run").out).doesNotContain("none", "auto");
    }

    @Test
    void anEmptyFileGetsAWarning() throws IOException {
        Result result = apply("# Generated.\n\n", "--json");
        assertThat(result.code).isZero();
        assertThat(result.err).contains("state.yaml is empty");
    }

    private void assertApplies(String yaml) throws IOException {
        Result first = apply(yaml, "--yes");
        assertThat(first.code).as(first.err + first.out).isZero();
        assertThat(first.out).contains("Made ").doesNotContain("hush");
        assertThat(apply(yaml, "--json")).isEqualTo(new Result(0, "{\"changes\":[],\"applied\":true}\n", ""));
    }

    private Result apply(String yaml, String... options) throws IOException {
        Path file = Files.writeString(directory.resolve("state.yaml"), yaml);
        return admin(Stream.concat(
                        Stream.of("apply", file.toString(), "--s3", server.s3().toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    private JsonNode json(String... words) {
        return JsonMapper.shared()
                .readTree(admin(Stream.concat(Stream.of(words), Stream.of("--json"))
                                .toArray(String[]::new))
                        .out);
    }

    private Result admin(String... words) {
        environment.put("COFFER_ADMIN", server.admin().toString());
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new AdminCommand(environment, directory.toFile(), directory.toFile())
                .commandLine(words)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .setExecutionExceptionHandler((failure, _, _) -> {
                    err.write(failure.toString());
                    return 1;
                })
                .execute(words);
        return new Result(code, out.toString(), err.toString());
    }

    private static String s3(String key, String secret, String bucket, String subresource) throws IOException {
        try (StoreClient client = new StoreClient(target(server.s3(), key, secret))) {
            return new String(
                    client.bucket("GET", bucket, subresource, new byte[0]).body(), StandardCharsets.UTF_8);
        }
    }

    private static StoreClient.Target target(URI address, String key, String secret) {
        return new StoreClient.Target(address, "us-east-1", key, secret, "", Trust.SYSTEM, InstantSource.system());
    }
}
