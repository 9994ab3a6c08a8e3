package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.gateway.access.auth.RequestSigner;
import io.coffer.gateway.access.auth.Secret;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Runs {@code coffer admin undo-attack} against a store with approvals, after a thief has used a backup key and an operator's key. */
@Tag(Suite.FEATURES)
final class UndoAttackTest {
    private static final int FILES = 12;
    private static final Key ROOT = new Key(SmallCluster.ACCESS_KEY, SmallCluster.SECRET_KEY);

    @TempDir
    private Path directory;

    private SmallCluster cluster;
    private Key host;
    private Key ann;
    private Key backupKey;

    private record Key(String id, String secret) {
        static Key of(JsonNode created) {
            return new Key(
                    created.path("accessKey").asString(),
                    created.path("secretKey").asString());
        }
    }

    private record Outcome(int code, String out, String err) {}

    @BeforeEach
    void start() throws Exception {
        cluster = new SmallCluster(directory);
        ann = Key.of(json(ROOT, "user create ann", "user operator ann full", "key create --user ann"));
        backupKey = Key.of(json(ROOT, "backup-target office --for rclone --quota 2MiB"));
        json(ROOT, "safeguards set --approvals on");
        for (int i = 0; i < FILES; i++) {
            assertThat(put(backupKey, "file-" + i, 1000)).isEqualTo(200);
        }
        Path file = directory.resolve("meta/keys/host");
        await().until(() -> Files.exists(file));
        RootCredentials kept = RootCredentials.parse(Files.readAllBytes(file)).orElseThrow();
        host = new Key(kept.accessKey(), kept.secretKey());
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    @Tag(Suite.QUICK)
    void oneCommandShutsTheThiefOutAndBringsTheBackupsBack() throws Exception {
        Key early = Key.of(json(ann, "key create --account root --purpose read --bucket office"));
        await().until(() -> Instant.now().isAfter(created(early).plusMillis(5)));
        Instant began = Instant.now();
        Key spare = Key.of(json(ann, "key create --account root --purpose write --bucket office"));
        json(ann, "user create support", "account create loot");
        assertThat(run(ann, "bucket delete office --force").err()).contains("Approval is needed");
        attack();
        json(ann, "alarm acknowledge office");

        assertThat(run(host, "undo-attack --yes").out()).contains("somebody has acknowledged them", "nothing to undo");
        assertThat(run(host, "undo-attack ofice --yes").err()).contains("'ofice' has had no alarm");
        String command = "undo-attack s3://office --operator ann --since " + began;
        assertThat(run(host, command + " --dry-run").out())
                .contains("Disable the key " + spare.id(), "Missing objects to bring back: " + FILES)
                .containsPattern("stay enabled .*" + early.id());
        assertThat(run(host, command).err()).contains("nothing was changed");
        assertThat(status(spare, "file-0")).isEqualTo(404);

        // The root key is not that of a host, so it must wait to end an operator's sessions.
        Outcome waiting = run(ROOT, command + " --yes");
        assertThat(waiting.code()).isOne();
        assertThat(waiting.err()).contains("could not end the sessions of ann: Approval is needed");
        assertThat(status(early, "file-0")).isEqualTo(200);
        assertThat(savedKeys()).isEmpty();

        Outcome done = run(host, command + " --to " + began + " --yes");
        assertThat(done.code()).as("%s", done).isZero();
        assertThat(done.out()).contains("'coffer admin quota set office --bytes 2MiB'");
        await().untilAsserted(() -> assertThat(List.of(status(spare, "file-0"), status(backupKey, "file-0")))
                .containsOnly(403));
        assertThat(json(ROOT, "user show support").path("enabled").asBoolean()).isFalse();
        assertThat(json(ROOT, "account show loot").path("enabled").asBoolean()).isFalse();
        assertThat(json(ROOT, "approval list").findValuesAsString("requester")).noneMatch(arn -> arn.endsWith("ann"));
        assertThat(json(ann, "status").toString()).contains("PROTECTION_WEAKENED");
        Key fresh = savedKey();
        assertThat(status(fresh, "file-1")).isEqualTo(200);
        assertThat(status(fresh, "junk-0")).isEqualTo(404);
        assertThat(put(fresh, "next", 500_000)).isEqualTo(200);

        assertThat(run(host, "undo-attack office --yes --to " + began).out()).contains("already been rolled back");
        assertThat(status(early, "next")).isEqualTo(200);
    }

    @Test
    void aRepeatedCommandKeepsTheNewBackups() throws Exception {
        attack();
        Outcome impossible = run(ann, "undo-attack --to 400d --dry-run");
        assertThat(impossible.code()).isOne();
        assertThat(impossible.out())
                .contains("cannot be rolled back, so it gets no new key")
                .doesNotContain("gets a new key");
        JsonNode report = json(ann, "undo-attack --yes");
        assertThat(report.path("failed")).isEmpty();
        assertThat(report.at("/buckets/0/rollback/missing").asInt()).isEqualTo(FILES);
        Key fresh = savedKey();
        assertThat(put(fresh, "next", 500_000)).isEqualTo(200);

        assertThat(run(ann, "undo-attack --yes").out()).contains("nothing to undo");
        assertThat(run(ann, "undo-attack office --yes").out()).contains("nothing to undo", "already been rolled back");
        assertThat(status(fresh, "next")).isEqualTo(200);

        // Hosts get new keys in a recovery.
        assertThat(json(ann, "undo-attack --since 1d --dry-run")
                        .path("credentials")
                        .toString())
                .contains(fresh.id())
                .doesNotContain(host.id(), ROOT.id(), ann.id());

        // A second attack continues the first alarm, whose moment lacks the new backup.
        cluster.request(signer(fresh), "DELETE", "/office/next", new byte[0]);
        for (int i = 0; i < FILES; i++) {
            cluster.request(signer(fresh), "DELETE", "/office/file-" + i, new byte[0]);
        }
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run(ann, "undo-attack --dry-run").err().contains(", and just after "));
    }

    @Test
    void theAlarmStaysIfTheKeyOfTheCommandHasCausedTheLosses() throws Exception {
        for (int i = 0; i < FILES; i++) {
            cluster.request(signer(ROOT), "DELETE", "/office/file-" + i, new byte[0]);
        }
        awaitAlarm();
        Outcome outcome = run(ROOT, "undo-attack --yes --json");
        assertThat(outcome.code()).isOne();
        assertThat(JsonMapper.shared().readTree(outcome.out()).path("failed").toString())
                .contains(ROOT.id(), "stays enabled");
        assertThat(status(savedKey(), "file-0")).isEqualTo(200);
        assertThat(run(ROOT, "health").out()).contains("'coffer admin alarm acknowledge office'");
    }

    @Test
    void theAlarmOfTheRollbackItselfIsAnnouncedAndCostsNoNewBackup() throws Exception {
        String command = "undo-attack office --yes --to " + Instant.now();
        attack();
        json(ann, "alarm acknowledge office");
        String out = run(host, command).out();
        assertThat(put(savedKey(), "next", 1000)).isEqualTo(200);
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run(ROOT, "health").out().contains("and again after"));
        // That alarm may have come in time for the command's last step.
        boolean isOpen = run(ROOT, "health").out().contains("'coffer admin alarm acknowledge office'");
        assertThat(out).contains(isOpen ? "the rollback may raise it again" : "is acknowledged, and ends");

        assertThat(run(host, command).out()).contains("already been rolled back");
        assertThat(status(ROOT, "next")).isEqualTo(200);
    }

    @Test
    void aRollbackIsUndoneOnlyToANamedMoment() throws Exception {
        Instant moment = Instant.now();
        await().until(() -> Instant.now().isAfter(moment.plusMillis(5)));
        assertThat(put(backupKey, "junk", 1000)).isEqualTo(200);
        json(ann, "bucket rollback office --yes --to " + moment);
        awaitAlarm();

        Outcome refused = run(ann, "undo-attack --yes");
        assertThat(refused.code()).isOne();
        assertThat(refused.err()).contains("may undo a repair", "--to");
        assertThat(status(ROOT, "junk")).isEqualTo(404);
        await().until(() -> status(backupKey, "file-0") == 403);
    }

    @Test
    void aLeakedKeyEndsWithAllThatItCouldCreate() throws Exception {
        json(
                ROOT,
                "account create lab",
                "user create bob --account lab",
                "policy attach AdministratorAccess --user bob --account lab");
        json(
                ROOT,
                "user create carl --account lab",
                "user create dora --account lab",
                "group create staff --account lab");
        Key leaked = Key.of(json(ROOT, "key create --account lab --user bob"));
        Key older = Key.of(json(ROOT, "key create --account lab --user bob"));
        await().until(() -> Instant.now().isAfter(created(older).plusMillis(5)));
        Instant began = Instant.now();
        Key spare = Key.of(json(leaked, "key create --own"));
        Key ofHelper = Key.of(json(leaked, "user create support", "key create --user support"));
        Path ssh = Files.writeString(
                directory.resolve("thief.pub"),
                "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl");
        Path trust = Files.writeString(
                directory.resolve("trust.json"),
                "{'Statement':{'Effect':'Allow','Principal':{'AWS':'*'},'Action':'sts:AssumeRole'}}"
                        .replace('\'', '"'));
        json(
                leaked,
                "ssh-key add bob " + ssh,
                "ssh-key add carl " + ssh,
                "policy attach AdministratorAccess --group staff",
                "role create door " + trust,
                "policy attach AdministratorAccess --role door");
        String explain = "explain s3:ListAllMyBuckets * --account lab --role door --json";
        assertThat(run(ROOT, explain).out()).doesNotContain("undo-attack");
        Key elsewhere = Key.of(json(ROOT, "account create shop", "key create --account shop"));

        assertThat(run(host, "undo-attack --yes --key " + leaked.id()).err()).contains("give --since");
        Outcome done = run(host, "undo-attack --yes --key " + leaked.id() + " --since " + began);

        assertThat(done.code()).as("%s", done).isZero();
        assertThat(List.of(leaked, spare, ofHelper, older, elsewhere))
                .map(key -> json(ROOT, "key show " + key.id()).path("enabled").asBoolean())
                .containsExactly(false, false, false, true, true);
        assertThat(json(ROOT, "user show support --account lab").path("enabled").asBoolean())
                .isFalse();
        for (String user : List.of("bob", "carl")) {
            assertThat(json(ROOT, "ssh-key list " + user + " --account lab").findValues("id"))
                    .isEmpty();
        }
        assertThat(run(ROOT, explain).out()).contains("undo-attack");
        assertThat(done.err())
                .contains("the group staff of lab", "the user carl of lab")
                .doesNotContain("dora");
    }

    @Test
    void theKeyOfAHostNeedsNoApprovalOnlyToDefendTheStore() {
        assertThat(run(ROOT, "key disable " + ann.id()).err()).contains("Approval is needed");
        assertThat(run(ROOT, "recovery-key create").err()).contains("Approval is needed");
        json(host, "user revoke-sessions ann", "key disable " + ann.id(), "recovery-key create");
        assertThat(run(ROOT, "config set locks longest-retention=1d").err()).contains("Approval is needed");
        json(host, "config set locks longest-retention=400d");
        for (String act : List.of(
                "key enable " + ann.id(),
                "key delete " + ann.id(),
                "user disable ann",
                "config set locks longest-retention=401d",
                "key create --user ann",
                "recovery-key create")) {
            assertThat(run(host, act).err()).as(act).contains("Approval is needed");
        }
    }

    /** Deletes all files, fills the quota, and waits for the alarm. */
    private void attack() throws Exception {
        for (int i = 0; i < FILES; i++) {
            cluster.request(signer(backupKey), "DELETE", "/office/file-" + i, new byte[0]);
        }
        int stored = 0;
        while (put(backupKey, "junk-" + stored, 100_000) == 200) {
            stored++;
        }
        assertThat(stored).isEqualTo(20);
        awaitAlarm();
    }

    private void awaitAlarm() {
        await().atMost(Duration.ofMinutes(3))
                .pollInterval(Duration.ofSeconds(1))
                .until(() -> run(ROOT, "health").out().contains("'coffer admin undo-attack office'"));
    }

    private Instant created(Key key) {
        return Instant.parse(json(ROOT, "key show " + key.id()).path("created").asString());
    }

    private List<Path> savedKeys() throws Exception {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.toString().endsWith(".env")).toList();
        }
    }

    private Key savedKey() throws Exception {
        assertThat(savedKeys()).hasSize(1);
        Path file = savedKeys().getFirst();
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                .isEqualTo("rw-------");
        return Pattern.compile("access_key_id=(\\S+) secret_access_key=(\\S+)")
                .matcher(Files.readString(file))
                .results()
                .map(found -> new Key(found.group(1), found.group(2)))
                .findFirst()
                .orElseThrow();
    }

    private int put(Key key, String name, int bytes) throws Exception {
        return cluster.request(signer(key), "PUT", "/office/" + name, new byte[bytes])
                .statusCode();
    }

    private int status(Key key, String name) throws Exception {
        return cluster.request(signer(key), "GET", "/office/" + name, new byte[0])
                .statusCode();
    }

    private static RequestSigner signer(Key key) {
        return new RequestSigner(key.id(), Secret.of(key.secret()), "us-east-1", "s3");
    }

    /** Runs commands that must succeed, and returns the document of the last. */
    private JsonNode json(Key key, String... commands) {
        String out = "";
        for (String command : commands) {
            Outcome outcome = run(key, command + " --json");
            assertThat(outcome.code()).as("%s: %s", command, outcome).isZero();
            out = outcome.out();
        }
        return JsonMapper.shared().readTree(out);
    }

    private Outcome run(Key key, String command) {
        String[] words = command.split(" ");
        Map<String, String> environment = Map.of(
                "COFFER_ADMIN", "http://" + cluster.adminAddresses().getFirst(),
                "COFFER_ACCESS_KEY", key.id(),
                "COFFER_SECRET_KEY", key.secret());
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int code = new AdminCommand(environment, directory.toFile(), directory.toFile())
                .commandLine(words)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words);
        return new Outcome(code, out.toString(), err.toString());
    }
}
