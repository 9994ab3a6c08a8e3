package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.it.event.Webhook;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Follows docs/operate/harden.md with the command line, oathtool and zbarimg. */
@Tag(Suite.COUNTERPARTS)
@SuppressWarnings("NullAway.Init")
final class HardenIT {
    @TempDir
    Path home;

    private StoreProcess store;
    private final Map<String, String> environment = new HashMap<>();

    @BeforeEach
    void start() throws Exception {
        assumeTrue(
                Stream.of("oathtool", "zbarimg").allMatch(name -> Files.isExecutable(Path.of("/usr/bin", name))),
                "needs oathtool and zbarimg");
        environment.putAll(Map.of(
                "XDG_CACHE_HOME",
                home.resolve("cache").toString(),
                "COFFER_ROOT_ACCESS_KEY",
                StoreProcess.ACCESS_KEY,
                "COFFER_ROOT_SECRET_KEY",
                StoreProcess.SECRET_KEY));
        restart(Map.of("COFFER_CLUSTER_SETTINGS", "true"));
    }

    @AfterEach
    void stop() {
        if (store != null) {
            store.close();
        }
    }

    @Test
    void theDialogueHardensAStoreDespiteMistakesAndAnInterruption() throws Exception {
        admin("bucket create photos --s3 " + store.s3());
        assertThat(missing())
                .contains(
                        "alarms",
                        "audit-log",
                        "backups",
                        "recovery-windows",
                        "new-buckets",
                        "longest-retention",
                        "second-factor",
                        "approvals");
        try (Webhook hook = new Webhook();
                StoreProcess other = StoreProcess.start(
                        List.of(home.resolve("other")), Map.of("COFFER_ROOT_ACCESS_KEY", "OTHERSTORE"))) {
            admin("bucket create safe --access-key OTHERSTORE --admin " + other.admin() + " --s3 " + other.s3());
            try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin harden")) {
                terminal.answer("""
                        destination for alarms | y
                        webhook | %1$s
                        token | n
                        audit log | y
                        syslog | nonsense
                        again | y
                        syslog | %1$s
                        token |
                        backups | y
                        s3:// | s3://safe/meta
                        Endpoint | %2$s
                        region |
                        access key | OTHERSTORE
                        secret key | %3$s
                        passphrase |
                        """.formatted(hook.url(), other.s3(), StoreProcess.SECRET_KEY));
                terminal.expect("every unprotected bucket");
            }
            assertThat(mode(home.resolve("coffer-backup.key"))).isEqualTo("rw-------");
            String seed;
            try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin harden")) {
                terminal.answer(
                        "every unprotected bucket | y\n days | 0\n again | y\n days | 7\n new buckets | y\n days |");
                terminal.answer("long retentions | y\n Longest retention [400d] |\n app for the root | y");
                seed = terminal.expect("Seed: +(\\w+)\\s");
                assertThat(scan(terminal.screen()))
                        .startsWith("otpauth://totp/")
                        .contains("secret=" + seed);
                terminal.answer("app shows | 12345\n app shows |" + code(seed, 0));
                terminal.answer(
                        "named operator | y\n Name | ann\n New password | a long password\n Once more | a long password");
                terminal.answer("app shows |" + code(terminal.expect("Seed: +(\\w+)\\s"), 0));
                terminal.answer(
                        "a key | y\n besides ann | n\n second factor | y\n second person | y\n Waiting time |\n Switch this on | y");
                assertThat(terminal.exitCode()).isEqualTo(3);
                assertThat(terminal.screen())
                        .doesNotContain("a long password", "sessionToken", "- a mail server")
                        .containsSubsequence(
                                "- an authenticator app",
                                "every unprotected bucket",
                                "keep working",
                                "Require the second factor?",
                                "alarm acknowledge --weakened",
                                "Switch this on",
                                "lasts for an hour");
            }
            assertThat(missing()).contains("tls").isSubsetOf("tls", "operator-keys", "key-rights");
            assertThat(admin("bucket window photos").path("lengthSeconds").asLong())
                    .isEqualTo(7 * 86_400);

            Files.delete(keptSession());
            try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin account create team")) {
                terminal.answer("One-time code of the root | 12345\n One-time code |" + code(seed, 30));
                assertThat(terminal.exitCode()).isZero();
            }
            assertThat(mode(keptSession())).isEqualTo("rw-------");
            admin("account disable team");
            assertThat(admin("whoami").path("accessKey").asString()).isEqualTo(StoreProcess.ACCESS_KEY);
        }
    }

    @Test
    void aLoneOperatorKeepsAnswersGetsAPasswordAndAddsAColleagueLater() throws Exception {
        environment.put("HOME", home.toString());
        try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin harden")) {
            terminal.answer("""
                    destination for alarms | n
                    audit log | n
                    backups | y
                    s3:// | %s
                    passphrase | ~/missing/backup.key
                    again | y
                    s3:// |
                    passphrase | ~/backup.key
                    new buckets | y
                    days | 7 days
                    long retentions | y
                    Longest retention [400d] | 2y
                    again | y
                    Longest retention [2y] | 730
                    app for the root | n
                    named operator | n
                    password for the root | y
                    New password | a long password
                    Once more | a long password
                    second person | y
                    Waiting time | 3 days
                    Switch this on | y
                    """.formatted(home.resolve("backups")));
            assertThat(terminal.exitCode()).isEqualTo(3);
        }
        assertThat(home.resolve("backup.key")).exists();
        assertThat(missing()).doesNotContain("backups", "new-buckets", "longest-retention", "approvals");
        assertThat(admin("config show locks.longest-retention")
                        .at("/items/0/value")
                        .asString())
                .isEqualTo("730d");
        try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin harden")) {
            terminal.answer(
                    "destination for alarms | n\n audit log | n\n app for the root | n\n named operator | y\n Name | ann");
            terminal.answer("New password | a long password\n Once more | a long password");
            terminal.answer("app shows |" + code(terminal.expect("Seed: +(\\w+)\\s"), 0) + "\n a key | n");
            refused(
                    terminal.expect("repeat is 'coffer admin ([^']+)'"),
                    admin("approval list").at("/0/id").asString());
        }
    }

    @Test
    void oneCodeServesEveryProtocolAndAnEndedSessionIsReplaced() throws Exception {
        Iterator<String> codes = enrol("");
        admin("user create ann");
        admin("user create program");
        admin("user operator ann full");
        JsonNode key = admin("key create --user ann");
        Iterator<String> anns = enrol(" --user ann");
        try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin user password ann")) {
            terminal.answer("New | first password\n Once more | first password");
            assertThat(terminal.exitCode()).isZero();
        }
        admin("safeguards set --second-factor on --approvals on");

        Files.writeString(keptSession(), "{damaged");
        refused("account create team", "COFFER_CODE");
        String used = codes.next();
        admin("bucket create first --s3 " + store.s3() + " --code " + used);
        Files.delete(keptSession());
        refused("account create team --code " + used, "used before");
        environment.put("SECRET", "the-secret-of-a-program");
        String apply = "apply --yes --s3 " + store.s3() + " "
                + Files.writeString(
                        home.resolve("keys.yaml"),
                        "users: [{name: program, keys: [{access-key: PROGRAMKEY, secret-variable: SECRET}]}]");
        admin(apply + " --code " + codes.next());
        assertThat(admin("key show PROGRAMKEY").path("enabled").asBoolean()).isTrue();
        refused("account create team --secret-key wrong", "signature");
        Files.delete(keptSession());
        admin("import minio " + export() + " --s3 " + store.s3() + " --code " + codes.next());
        assertThat(admin("user show imported").path("enabled").asBoolean()).isTrue();

        environment.putAll(Map.of(
                "COFFER_ACCESS_KEY",
                key.path("accessKey").asString(),
                "COFFER_SECRET_KEY",
                key.path("secretKey").asString()));
        admin("user revoke-sessions ann --code " + anns.next());
        await().untilAsserted(() -> refused("user enable imported", "COFFER_CODE"));
        environment.put("COFFER_CODE", anns.next());
        admin("bucket create second --s3 " + store.s3());
        environment.remove("COFFER_CODE");
        refused("import minio " + export() + " --s3 " + store.s3(), "only the root imports");
        try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin user password ann --change")) {
            terminal.answer("Present | first password\n New | second password\n Once more | second password\n code |"
                    + anns.next());
            assertThat(terminal.exitCode()).as(terminal.screen()).isZero();
        }
        refused("second-factor recovery-codes", "COFFER_CODE");
        assertThat(admin("second-factor recovery-codes --code " + anns.next()).path("recoveryCodes"))
                .isNotEmpty();
        assertThat(admin("approval list --all")).isEmpty();
    }

    @Test
    void aLostDeviceIsReplacedByARecoveryCodeByWaitingAndByRootOnTheHost() throws Exception {
        Iterator<String> codes = enrol("");
        admin("user create thief");
        admin("user operator thief full");
        admin("safeguards set --second-factor on --approvals on --waiting-time 1s");
        Files.delete(keptSession());
        enrol(" --code " + codes.next());

        afterWaiting("second-factor enrol --user thief --confirm "
                + code(admin("second-factor enrol --user thief").path("seed").asString(), 30));

        Files.delete(keptSession());
        afterWaiting("second-factor remove --lost");
        refused("account create team", "has no device");
        afterWaiting("second-factor enrol --confirm "
                + code(admin("second-factor enrol").path("seed").asString(), 30));
        afterWaiting("safeguards set --waiting-time 3d");

        restart(Map.of(
                "COFFER_DECLARED_STATE",
                Files.writeString(home.resolve("state.yaml"), "buckets: [{name: declared}]")
                        .toString()));
        assertThat(store.output()).contains("SecondFactorRequired");
        assertThat(admin("bucket list")).isEmpty();

        environment.putAll(
                Map.of("COFFER_ROOT_ACCESS_KEY", "NEWROOTKEY", "COFFER_ROOT_SECRET_KEY", "a-new-secret-of-the-root"));
        restart(Map.of("COFFER_LOCKS_RESCUE_KEY", "NEWROOTKEY"));
        admin("second-factor remove --lost");
        codes = enrol("");
        admin("user disable thief");
        assertThat(missing()).as("a lone root needs a password").contains("rescue-key", "second-factor");
        try (PseudoTerminal terminal = new PseudoTerminal(home, environment, "admin account password root")) {
            terminal.answer("New password | a long password\n Once more | a long password");
            assertThat(terminal.exitCode()).as(terminal.screen()).isZero();
        }

        restart(Map.of());
        assertThat(missing()).doesNotContain("rescue-key", "second-factor", "approvals");
        refused("user enable thief --code " + codes.next(), "Approval is needed");
    }

    private void restart(Map<String, String> settings) throws Exception {
        stop();
        Map<String, String> variables = new HashMap<>(settings);
        Stream.of("COFFER_ROOT_ACCESS_KEY", "COFFER_ROOT_SECRET_KEY")
                .forEach(name -> variables.put(name, environment.get(name)));
        store = StoreProcess.start(List.of(home.resolve("store")), variables);
        environment.put("COFFER_ADMIN", store.admin().toString());
    }

    private JsonNode admin(String words) throws IOException {
        return JsonMapper.shared().readTree(InProcessAdmin.run(environment, (words + " --json").split(" ")));
    }

    private void refused(String words, String reason) {
        assertThatThrownBy(() -> admin(words)).hasMessageContaining(reason);
    }

    private void afterWaiting(String words) throws IOException {
        refused(words, "Approval is needed");
        await().atMost(Duration.ofMinutes(2))
                .until(() -> admin("approval list").at("/0/state").asString().equals("APPROVED"));
        admin(words);
    }

    private List<String> missing() throws Exception {
        CofferCommand.Ended ended = CofferCommand.end(environment, "admin", "harden", "--json");
        assertThat(ended.code()).as(ended.complaints()).isEqualTo(3);
        return JsonMapper.shared()
                .readTree(ended.output())
                .valueStream()
                .filter(check -> check.path("state").asString().equals("MISSING"))
                .map(check -> check.path("id").asString())
                .toList();
    }

    /** Returns the recovery codes, which need no wait for the next time step. */
    private Iterator<String> enrol(String options) throws IOException {
        String seed = admin("second-factor enrol" + options).path("seed").asString();
        return admin("second-factor enrol --confirm " + code(seed, 0) + options)
                .path("recoveryCodes")
                .valueStream()
                .map(JsonNode::asString)
                .iterator();
    }

    private Path export() throws IOException {
        Path file = home.resolve("iam.zip");
        try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(file))) {
            zip.putNextEntry(new ZipEntry("iam-assets/users.json"));
            zip.write("{\"imported\":{\"secretKey\":\"an-imported-secret\",\"status\":\"enabled\"}}"
                    .getBytes(StandardCharsets.UTF_8));
        }
        return file;
    }

    private Path keptSession() throws IOException {
        try (Stream<Path> files = Files.list(home.resolve("cache/coffer-sessions"))) {
            return files.findFirst().orElseThrow();
        }
    }

    private static String mode(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }

    private static String code(String seed, int secondsAhead) throws IOException {
        return output("oathtool", "--totp", "--base32", "--now=+" + secondsAhead + " seconds", seed);
    }

    /** Turns the half blocks on the screen into a picture, and reads that. */
    private String scan(String screen) throws IOException {
        List<String> rows = screen.lines()
                .filter(line -> line.contains("[30;107m"))
                .map(line -> line.replaceAll("\033\\[[\\d;]*m", ""))
                .flatMap(line -> Stream.of("[▀█]", "[▄█]")
                        .map(dark -> line.replaceAll(dark, "1111").replaceAll("[^1]", "0000") + '\n'))
                .toList();
        String picture = "P1\n%d %<d\n".formatted(rows.getFirst().length() - 1)
                + rows.stream().map(row -> row.repeat(4)).collect(Collectors.joining());
        return output(
                "zbarimg",
                "--quiet",
                "--raw",
                "--nodbus",
                Files.writeString(home.resolve("code.pbm"), picture).toString());
    }

    private static String output(String... command) throws IOException {
        return new String(new ProcessBuilder(command).start().getInputStream().readAllBytes(), StandardCharsets.UTF_8)
                .strip();
    }
}
