package io.coffer.deploy.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.AdminCommand;
import io.coffer.deploy.cli.admin.client.Terminal;
import io.coffer.gateway.access.factor.TotpSecret;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs the commands that a new store recommends, and commands that can have no effect. */
@Tag(Suite.FEATURES)
final class RemediesTest {
    private static final Pattern RECOMMENDED = Pattern.compile("'coffer admin ([^']+)'");

    @TempDir
    private Path directory;

    private SmallCluster cluster;

    private boolean atTerminal;
    private final Deque<String> recoveryCodes = new ArrayDeque<>();

    private record Outcome(int code, String out, String err) {}

    /** Confirms every question, and answers with the codes of the device that the screen shows. */
    private final class Operator implements Terminal {
        private final StringWriter screen;

        Operator(StringWriter screen) {
            this.screen = screen;
        }

        @Override
        public boolean isPresent() {
            return atTerminal;
        }

        @Override
        public String ask(String prompt) {
            Matcher seed = Pattern.compile("Seed: +(\\w+)").matcher(screen.toString());
            if (seed.find()) {
                return new TotpSecret(seed.group(1)).code(System.currentTimeMillis() / TotpSecret.STEP_MILLIS);
            }
            return prompt.contains("code") ? recoveryCodes.remove() : "y";
        }
    }

    @BeforeEach
    void start() throws Exception {
        cluster = new SmallCluster(directory);
        cluster.request("PUT", "/scans", new byte[0]);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    @Test
    @Tag(Suite.QUICK)
    void theAdviceForANewStoreWorks() throws Exception {
        List<String> commands = Stream.of("status", "health", "harden --check")
                .flatMap(review -> RECOMMENDED.matcher(run(review).out()).results())
                .map(found -> found.group(1))
                .distinct()
                .toList();
        assertThat(commands).hasSizeGreaterThan(10);

        cluster.request("PUT", "/backups", new byte[0]);
        Path passphrase = Files.writeString(directory.resolve("passphrase"), "a long passphrase for backups");
        Path policy = Files.writeString(directory.resolve("policy.json"), """
                {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Action":"s3:GetObject","Resource":"*"}]}""");
        HttpServer webhook = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        webhook.createContext("/", exchange -> {
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        InputStream input = System.in;
        try (ServerSocket syslog = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
            String url = "http://127.0.0.1:" + webhook.getAddress().getPort() + "/\n";
            System.setIn(new ByteArrayInputStream(url.getBytes(StandardCharsets.UTF_8)));
            for (String command : commands) {
                String typed = command.replace("BUCKET/PREFIX", "backups/metadata")
                        .replace("BUCKET", "scans")
                        .replace("URL", "http://" + cluster.s3Address())
                        .replace("tls://HOST:6514", "tcp://127.0.0.1:" + syslog.getLocalPort())
                        .replace("--key-file FILE", "--key-file " + passphrase)
                        .replace("--policy FILE", "--policy " + policy)
                        .replace("PLACE", directory.resolve("backups").toString());
                atTerminal = !command.startsWith("recovery-key");
                if (command.equals("alarm test")) {
                    // The gateway needs a moment to apply the destination.
                    await().pollInSameThread().untilAsserted(() -> succeed(typed));
                } else {
                    succeed(typed);
                }
            }
            cluster.stop();
        } finally {
            System.setIn(input);
            webhook.stop(0);
        }
    }

    @Test
    void hardenDividesTheFreeSpaceAmongBackupTargets() {
        succeed("backup-target one --for restic");
        succeed("backup-target two --for veeam");
        await().pollInSameThread()
                .untilAsserted(() -> assertThat(run("harden --check").out()).contains("quota", "the free space"));

        succeed("quota delete one");
        succeed("quota delete two");
        assertThat(run("harden --bound-targets --check").out()).containsPattern("met +Bounds on the space");

        succeed("backup-target three --for restic");
        assertThat(run("harden --check").out()).contains("together exceed the free space");
    }

    @Test
    void aKeyThatCanReachNothingGetsAWarning() {
        succeed("user create ann");
        Outcome useless = succeed("key create --user ann --purpose write --bucket scans --json");
        assertThat(useless.err()).contains("the user has no policy");
        assertThat(useless.out()).doesNotContain("warning");

        succeed("policy attach readwrite --user ann");
        Outcome useful = succeed("key create --user ann --purpose write --bucket scans");
        assertThat(useful.err()).isEmpty();

        String change = "key set " + useful.out().split("\\s+")[1] + " --json --purpose read --bucket ";
        assertThat(succeed(change + "scans").err()).isEmpty();
        Outcome misspelt = succeed(change + "scnas");
        assertThat(misspelt.err()).contains("no bucket or view is named scnas");
        assertThat(misspelt.out()).doesNotContain("warning");
    }

    @Test
    void aRemovalWarnsIfThereWasNothingToRemove() {
        succeed("user create ann");
        succeed("group create staff");
        Map.of(
                        "quota set --bucket scans --objects 5", "quota delete --bucket scans",
                        "rate-limit set --user ann --reads 5", "rate-limit delete --user ann",
                        "policy attach readonly --user ann", "policy detach readonly --user ann",
                        "policy attach readonly --group staff", "policy detach readonly --group staff",
                        "group add staff ann", "group remove staff ann")
                .forEach((addition, removal) -> {
                    succeed(addition);
                    assertThat(succeed(removal).err()).as(removal).isEmpty();
                    Outcome again = succeed(removal);
                    assertThat(again.err()).as(removal).contains("nothing has changed");
                    assertThat(again.out()).isEmpty();
                });
    }

    private Outcome succeed(String command) {
        Outcome outcome = run(command);
        assertThat(outcome.code()).as("%s: %s", command, outcome).isZero();
        return outcome;
    }

    private Outcome run(String command) {
        String[] words = command.split(" ");
        Map<String, String> environment = Map.of(
                "COFFER_ADMIN", "http://" + cluster.adminAddresses().getFirst(),
                "COFFER_ACCESS_KEY", SmallCluster.ACCESS_KEY,
                "COFFER_SECRET_KEY", SmallCluster.SECRET_KEY,
                "AWS_ACCESS_KEY_ID", SmallCluster.ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY", SmallCluster.SECRET_KEY);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        AdminCommand admin = new AdminCommand(environment, directory.toFile(), directory.toFile());
        admin.askAt(new Operator(out));
        int code = admin.commandLine(words)
                .setCaseInsensitiveEnumValuesAllowed(true)
                .setOut(new PrintWriter(out))
                .setErr(new PrintWriter(err))
                .execute(words);
        if (command.equals("second-factor enrol")) {
            out.toString()
                    .lines()
                    .filter(line -> line.startsWith("    "))
                    .map(String::strip)
                    .forEach(recoveryCodes::add);
        }
        return new Outcome(code, out.toString(), err.toString());
    }
}
