package io.coffer.it.identity;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.sun.net.httpserver.HttpServer;
import io.coffer.common.config.ConfigException;
import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.suite.Suite;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.deploy.config.DataserverConfig;
import io.coffer.deploy.config.GatewayConfig;
import io.coffer.deploy.config.MetaserverConfig;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.node.DataserverProcess;
import io.coffer.deploy.node.GatewayProcess;
import io.coffer.deploy.node.MetaserverProcess;
import io.coffer.deploy.node.ProcessEnvironment;
import io.coffer.deploy.node.RemovedNodeExit;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.core.outbound.Outbound;
import io.coffer.gateway.core.outbound.Trust;
import io.coffer.gateway.core.outbound.WebClient;
import io.coffer.it.OwnCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.Pattern;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Settings that are stored with {@code coffer admin config}, against real servers. The stores run in the JVM of the test. */
@OwnCluster
@Tag(Suite.COUNTERPARTS)
class ClusterSettingsIT {
    private static final String SECRET = "hush-hush-planted";
    private static final Map<String, String> ENVIRONMENT = Map.of(
            "COFFER_ROOT_ACCESS_KEY", "ROOTKEY", "COFFER_ROOT_SECRET_KEY", "a-secret-for-tests", "HOOK_TOKEN", SECRET);

    private static final String MAIL_SERVER = """
            import asyncio, ssl, sys
            from aiosmtpd.smtp import SMTP, AuthResult
            port, pem, password, inbox = sys.argv[1:]
            tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
            tls.load_cert_chain(pem)
            class Inbox:
                async def handle_DATA(self, server, session, envelope):
                    with open(inbox, 'ab') as file:
                        file.write(envelope.content)
                    return '250 OK'
            def login(server, session, envelope, mechanism, data):
                return AuthResult(success=data.password == password.encode(), handled=False)
            async def main():
                await asyncio.get_running_loop().create_server(
                    lambda: SMTP(Inbox(), hostname='mail', tls_context=tls, auth_required=True, authenticator=login), '127.0.0.1', int(port))
                await asyncio.Event().wait()
            asyncio.run(main())
            """;

    private final Deque<AutoCloseable> running = new ArrayDeque<>();

    /** The path, the credentials and the body of each request to the web server. */
    private final List<String> requests = new CopyOnWriteArrayList<>();

    @TempDir
    Path directory;

    private String web;
    private String adminAddress;
    private Path ca;
    private Path certificate;

    /** The web server is every webhook, an OpenID provider and a Keystone. It refuses the paths below /refusing. */
    @BeforeEach
    void prepare() throws Exception {
        TestAuthority authority = new TestAuthority();
        ca = authority.write(directory.resolve("authority.pem"));
        certificate = authority.server("127.0.0.1").write(directory.resolve("server.pem"));
        HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        web = "http://127.0.0.1:" + server.getAddress().getPort();
        byte[] answer = "{\"issuer\":\"%1$s/realm\",\"jwks_uri\":\"%1$s/keys\",\"keys\":[]}"
                .formatted(web)
                .getBytes(StandardCharsets.UTF_8);
        server.createContext("/", exchange -> {
            try (exchange) {
                String path = exchange.getRequestURI().getPath();
                requests.add(path + " " + exchange.getRequestHeaders().getFirst("Authorization") + " "
                        + new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8));
                exchange.getResponseHeaders().add("X-Subject-Token", "token");
                exchange.sendResponseHeaders(path.startsWith("/refusing") ? 401 : 200, answer.length);
                exchange.getResponseBody().write(answer);
            }
        });
        server.start();
        running.push(() -> server.stop(0));
    }

    @AfterEach
    void stop() throws Exception {
        while (!running.isEmpty()) {
            running.pop().close();
        }
    }

    @Test
    void theLongestRetentionIsStoredUnlessTheHostHasItsOwn() throws Exception {
        String s3 = "s3.address: 127.0.0.1:" + Daemon.freePort();
        String target = "backup-target veeam --accept --longest-lock ";
        startServer(s3 + "\nlocks: {longest-window: 30d, allow-holds: false}");
        admin("backup-target veeam --for veeam");
        refused("config set locks rescue-key=ROOTKEY", "cannot store locks.rescue-key");
        refused("config set locks longest-retention=", "longest-retention");
        refused("config set locks longest-retention=0d", "such as 400d");
        admin("config set locks longest-retention=500d");
        admin(target + "500d");
        refused(target + "501d", "locks.longest-retention of the cluster");

        stop();
        startServer(s3);
        refused(target + "501d", "at most 500 d");
        admin("config unset locks --yes");
        admin(target + "501d");
        admin("config set locks longest-retention=501d");

        stop();
        startServer(s3 + "\nlocks.longest-retention: 600d");
        admin(target + "600d");
        refused(target + "601d", "in the configuration of this host");
        refused("config set locks longest-retention=700d", "fixed by the file");
    }

    @Test
    void loginsAndCertificatesAreSetAndRemovedWithoutARestart() throws Exception {
        Daemon.assumeInstalled("/usr/bin/pebble", "pebble");
        int s3 = Daemon.freePort();
        int https = Daemon.freePort();
        startServer("s3: {address: '127.0.0.1:%d', listen: {https: '127.0.0.1:%d'}}".formatted(s3, https));
        Slapd slapd = keep(new Slapd(directory.resolve("slapd")));
        String url = "ldap://127.0.0.1:" + Daemon.freePort();
        slapd.start(url, certificate);
        slapd.addPerson("ann", "ann-password");
        String ldap = "config set federation.ldap account=root urls=%s bind-dn=%s user-base=%s group-base=%s "
                .formatted(url, Slapd.ADMIN, Slapd.PEOPLE, Slapd.GROUPS);
        String trusting = ldap + "--file ca=" + ca + " bind-password=";
        refused(ldap + "bind-password=" + Slapd.ADMIN_PASSWORD, "certification path");
        refused(trusting + "wrong", "invalid credentials");
        refused(trusting.replace("=root", "=nobody") + "wrong", "the account nobody");
        refused(ldap + "bind-password-file=" + ca, "belong in the hosts' files");
        assertThat(logIn(s3)).isEqualTo(403);
        assertThat(admin(trusting + Slapd.ADMIN_PASSWORD + " look=200ms")).doesNotContain(Slapd.ADMIN_PASSWORD);
        assertThat(logIn(s3)).isEqualTo(200);
        slapd.addGroup("editors", "ann");
        await().until(() -> admin("group list").contains("editors"));
        refused("config set federation.ldap urls=" + url + "/", "give federation.ldap.bind-password again");

        String provider =
                "config set federation.openid.company client-ids=coffer account=root console.client-id=coffer issuer=";
        refused(provider + web + "/refusing", "status 401");
        admin(provider + web + "/realm console.client-secret=" + SECRET);
        assertThat(admin("config show federation.openid"))
                .contains("company.name-claim", "[hidden]")
                .doesNotContain(SECRET);
        refused("config set federation.keystone password=" + SECRET + " url=" + web + "/refusing/v3", "status 401");
        admin("config set federation.keystone password=" + SECRET + " url=" + web + "/v3");
        assertThat(admin("config test federation")).contains("federation.ldap:", "federation.keystone:", "company:");
        admin("config unset federation");
        assertThat(logIn(s3)).isEqualTo(403);

        Pebble pebble = keep(new Pebble(directory));
        pebble.challenges.to(List.of(s3));
        Trust root = pebble.start(Duration.ofDays(90));
        String acme = "config set tls.acme agree-to-terms=true names=s3.coffer.test directory=" + pebble.directoryUrl();
        refused(acme, "certification path");
        acme += " --file ca=" + directory.resolve("ca.pem");
        refused(acme, "requires eab-key-id");
        admin(acme + " eab-key-id=test eab-secret=" + Pebble.SECRET);
        await().until(() -> presents(https, root));
        admin("config unset tls.acme");
        await().until(() -> !presents(https, root));
    }

    @Test
    void destinationsAreDeclaredTestedAndReplaced() throws Exception {
        Daemon.assumeInstalled("/usr/sbin/rsyslogd", "rsyslog");
        Daemon.assumeInstalled("/usr/lib/python3/dist-packages/aiosmtpd", "python3-aiosmtpd");
        Path declared = Files.writeString(directory.resolve("state.yaml"), """
                settings:
                  - {key: audit.webhook.url, value: "%1$s/first"}
                  - {key: audit.webhook.token, variable: HOOK_TOKEN}
                  - {key: alarms.webhook.url, value: "%1$s/refusing"}
                """.formatted(web));
        String own = "s3.address: 127.0.0.1:0\noutbound.forbidden: [127.0.0.9]\n";
        CofferServer server = startServer(own + "declared-state: " + declared);
        assertThat(admin("config show"))
                .containsPattern("audit.webhook.token +\\[hidden] +cluster")
                .doesNotContain("alarms.");
        refused("apply --yes " + declared, "status 401");
        Files.writeString(declared, Files.readString(declared).replace("/refusing", "/alarms"));
        assertThat(admin("apply --yes " + declared))
                .contains("settings alarms.webhook")
                .doesNotContain("settings audit");
        assertThat(admin("alarm test")).contains("webhook");

        Path inbox = directory.resolve("inbox");
        String email = startMailServer(inbox);
        refused(email + "wrong", "535");
        admin(email + SECRET);
        assertThat(inbox).content().contains("b@example.org");

        int syslog = Daemon.freePort();
        refused("config set audit.syslog address=tcp://127.0.0.1:" + syslog, "refused");
        ServerSocket forbidden = keep(new ServerSocket(0, 1, InetAddress.getByName("127.0.0.9")));
        refused("config set audit.syslog address=tcp://127.0.0.9:" + forbidden.getLocalPort(), "forbidden");
        Path received = Files.createFile(directory.resolve("received"));
        Path rules = Files.writeString(directory.resolve("rsyslog.conf"), """
                module(load="imtcp")
                input(type="imtcp" address="127.0.0.1" port="%d")
                if $app-name == "coffer" then action(type="omfile" file="%s")
                """.formatted(syslog, received));
        keep(new Daemon(
                directory.resolve("rsyslog.log"),
                syslog,
                "/usr/sbin/rsyslogd",
                "-n",
                "-f",
                "" + rules,
                "-i",
                directory + "/pid"));
        admin("config set audit.syslog address=tcp://127.0.0.1:" + syslog);
        await().until(() -> Files.readString(received).contains("ChangeConfig"));

        refused("config set audit.webhook url=" + web + "/second", "give audit.webhook.token again");
        requests.clear();
        admin("config set audit.webhook url=" + web + "/second --unset token");
        await().until(() -> received("/first Bearer " + SECRET, "ReplaceAuditDestination")
                && received("/second null", "ChangeConfig"));
        assertThat(admin("--json audit search")).contains("alarms.email.server").doesNotContain(SECRET, "/second");

        admin("config set alarms.webhook url=" + web + "/successor");
        await().until(() -> {
            // Each change restarts the job, which must not keep it from sending.
            admin("config set alarms name=" + UUID.randomUUID());
            return received("/alarms", "This destination was changed or removed by arn:");
        });

        end(server);
        startServer(own);
        admin("tenant create later");
        await().until(() -> received("/second", "CreateTenant"));
    }

    @Test
    void anAlarmArrivesByMail() throws Exception {
        Daemon.assumeInstalled("/usr/lib/python3/dist-packages/aiosmtpd", "python3-aiosmtpd");
        startServer("s3.address: 127.0.0.1:0");
        Path inbox = directory.resolve("inbox");
        admin(startMailServer(inbox) + SECRET);
        admin("config set alarms name=Archive warning-after=0s");
        Files.writeString(inbox, "");
        assertThat(admin("alarm test")).contains("email");
        assertThat(inbox).content().contains("Subject: [Archive] Test message").doesNotContain("BACKUP_FAILED");

        Path backups = directory.resolve("backups");
        admin("backup schedule --unencrypted --every 1d --last 1 " + backups);
        Files.move(backups, directory.resolve("unmounted"));
        Files.createFile(backups);
        refused("backup now", "is a file");
        await().untilAsserted(() -> assertThat(inbox)
                .content()
                .contains("WARNING BACKUP_FAILED: metadata backup", "Check the backup location."));
    }

    @Test
    void allNodesFollowExceptWhereTheirHostsDecide() throws Exception {
        int rpc = Daemon.freePort();
        adminAddress = "127.0.0.1:" + Daemon.freePort();
        keep(MetaserverProcess.start(
                load(
                        MetaserverConfig.class,
                        node("meta", rpc, "") + """
                initialize: true
                founding: {protection: replica-1, bucket-groups: 1}
                rpc.address: 127.0.0.1:%d
                raft.address: 127.0.0.1:%d
                admin.address: %s
                """.formatted(rpc, Daemon.freePort(), adminAddress),
                        Map.of()),
                environment()));
        keep(DataserverProcess.start(
                load(
                        DataserverConfig.class,
                        node("data", rpc, token("dataserver"))
                                + """
                disks: ["%s"]
                chunks.address: 127.0.0.1:%d
                admin.address: 127.0.0.1:0
                """.formatted(directory.resolve("disk"), Daemon.freePort()),
                        Map.of()),
                environment()));
        String one = "127.0.0.1:" + Daemon.freePort();
        String two = "127.0.0.1:" + Daemon.freePort();
        startGateway(node("one", rpc, token("gateway")) + "tls.acme.dns-hook: /bin/true\n", one, Map.of());
        String second = node("two", rpc, token("gateway"));
        GatewayProcess gateway = startGateway(second, two, Map.of("COFFER_AUDIT_SYSLOG_ADDRESS", ""));
        await().ignoreExceptions().until(() -> admin("config show").contains("variable"));
        assertThat(admin("config show audit")).containsPattern("audit.webhook.url +- +default, fixed +gateway +two");

        String hook = "config set audit.webhook url=" + web + "/audit";
        refused(hook, "fixed by the file or variables of two");
        assertThat(requests).isEmpty();
        assertThat(admin(hook + " --force")).contains("two: its own configuration");
        admin("config set alarms.webhook url=" + web + "/alarms");
        assertThat(admin("alarm destinations")).contains("one", "two");
        for (String address : List.of(two, adminAddress, one)) {
            adminAddress = address;
            admin("tenant create at-" + address.replace(':', '-'));
        }
        await().until(() ->
                received("\"node\":\"meta\"", "CreateTenant") && received("\"node\":\"one\"", "CreateTenant"));
        assertThat(received("/audit", "\"node\":\"two\"")).isFalse();
        await().ignoreExceptions()
                .until(() -> admin("config show --differences").contains("audit.webhook.url"));

        // Only the first gateway has the program that a wildcard needs.
        Daemon.assumeInstalled("/usr/bin/pebble", "pebble");
        Pebble pebble = keep(new Pebble(directory));
        pebble.start(Duration.ofDays(90));
        refused(
                "config set tls.acme agree-to-terms=true names=*.coffer.test directory=%s --file ca=%s eab-key-id=test eab-secret=%s"
                        .formatted(pebble.directoryUrl(), directory.resolve("ca.pem"), Pebble.SECRET),
                "stored, but not every host uses them");
        end(gateway);
        refused("config show", "two on two");
        startGateway(second, two, Map.of());
        await().ignoreExceptions()
                .until(() -> admin("config show").contains("two: the stored settings of tls.acme are not applied"));
        await().until(() -> admin("--json health").contains("cluster-settings on"));
        assertThat(admin("config show --differences")).doesNotContain("audit.");
    }

    /** Returns the command that makes the server a destination of alarms, up to the value of its password. */
    private String startMailServer(Path inbox) throws IOException {
        int port = Daemon.freePort();
        keep(new Daemon(
                directory.resolve("mail.log"),
                port,
                "/usr/bin/python3",
                "-c",
                MAIL_SERVER,
                "" + port,
                "" + certificate,
                SECRET,
                "" + inbox));
        return "config set alarms.email from=a@example.org to=b@example.org user=coffer server=127.0.0.1:%d --file ca=%s password="
                .formatted(port, ca);
    }

    private CofferServer startServer(String yaml) throws Exception {
        adminAddress = "127.0.0.1:" + Daemon.freePort();
        String all =
                yaml + "\ndirectories: ['%s']\nadmin.address: %s\n".formatted(directory.resolve("data"), adminAddress);
        return keep(CofferServer.start(load(ServerConfig.class, all, Map.of()), ENVIRONMENT, AcceptedLosses.NONE));
    }

    private GatewayProcess startGateway(String yaml, String admin, Map<String, String> variables) throws Exception {
        String all = yaml
                + "s3.address: 127.0.0.1:%d\nadmin.address: %s\nshutdown.drain: 0s\n"
                        .formatted(Daemon.freePort(), admin);
        return keep(GatewayProcess.start(load(GatewayConfig.class, all, variables), environment()));
    }

    private String node(String name, int rpc, String token) {
        return "node: {name: %s, location: site/rack/%s, directory: '%s', metaservers: ['127.0.0.1:%d'], token: '%s'}\n"
                .formatted(name, name, directory.resolve("node-" + name), rpc, token);
    }

    private static <R extends Record> R load(Class<R> type, String yaml, Map<String, String> variables)
            throws ConfigException {
        return ConfigLoader.load(type, new ConfigSource("test", yaml, variables, Set.of()));
    }

    private static ProcessEnvironment environment() {
        return new ProcessEnvironment(ENVIRONMENT, WallClock.SYSTEM, new RemovedNodeExit(() -> {}));
    }

    private <T extends AutoCloseable> T keep(T started) {
        running.push(started);
        return started;
    }

    private void end(AutoCloseable started) throws Exception {
        running.remove(started);
        started.close();
    }

    private String token(String role) throws IOException {
        return JsonMapper.shared()
                .readTree(admin("--json token create --role " + role))
                .path("token")
                .asString();
    }

    private String admin(String line) throws IOException {
        return InProcessAdmin.run(ENVIRONMENT, ("--admin http://" + adminAddress + " " + line).split(" ", -1));
    }

    private void refused(String line, String cause) {
        assertThatThrownBy(() -> admin(line)).message().containsPattern("(?s) ended with 1: .*" + Pattern.quote(cause));
    }

    private boolean received(String one, String other) {
        return requests.stream().anyMatch(request -> request.contains(one) && request.contains(other));
    }

    private static int logIn(int port) throws IOException {
        String form = "Action=AssumeRoleWithLDAPIdentity&Version=2011-06-15&LDAPUsername=ann&LDAPPassword=ann-password";
        return new WebClient(Outbound.DEFAULT.configured(), Trust.SYSTEM, Duration.ofMinutes(1), 1 << 16)
                .post(
                        URI.create("http://127.0.0.1:" + port + "/"),
                        Map.of("Content-Type", "application/x-www-form-urlencoded"),
                        form.getBytes(StandardCharsets.US_ASCII))
                .status();
    }

    private static boolean presents(int port, Trust root) {
        try (SSLSocket socket = root.secure(new Socket("127.0.0.1", port), "s3.coffer.test")) {
            socket.getSession().invalidate();
            return true;
        } catch (IOException e) {
            return false;
        }
    }
}
