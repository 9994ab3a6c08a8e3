package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.deploy.share.ShareConfig;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A file gateway host: {@code coffer share run} with the real Samba and NFS-Ganesha, in a network namespace and with its own {@code /run}, so that
 * they meet no service of this machine. It reaches its store through a relay. Call {@link #add} for each share, and then {@link #start}.
 */
public final class FileGateway implements AutoCloseable {
    /** Both exist on every Linux system, and get an SMB password only in this gateway's directory. */
    public static final String USER = "daemon";

    public static final String OTHER_USER = "bin";

    public static final String PASSWORD = "smb-password-for-tests";

    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final String DOMAIN_NAME = "files.example.test";
    private static final int TEST_HOST = 254;
    private static final int METRICS_PORT = 9302;

    /** The exit code of a command, and what it wrote to both outputs. */
    public record Result(int code, String output) {
        public String require() {
            assertThat(code).as(output).isZero();
            return output;
        }
    }

    private final HostNetwork network = HostNetwork.make(2);
    private final Path directory = Files.createTempDirectory(Path.of("/tmp"), "share");
    private final ServerSocket relay = new ServerSocket(0, 100, InetAddress.ofLiteral(clientAddress()));
    private final Set<Socket> relayed = ConcurrentHashMap.newKeySet();
    private volatile boolean storeReachable = true;
    private @Nullable Process process;
    private int starts;
    private int graceSeconds = 2;

    /** Skips the test without root, FUSE or the packages. */
    public static void assumePossible() throws IOException {
        HostNetwork.assumePossible();
        for (String file : List.of(
                "/dev/fuse", "/usr/sbin/smbd", "/usr/bin/smbclient", "/usr/bin/ganesha.nfsd", "/usr/bin/nfs-cp")) {
            assumeTrue(Files.exists(Path.of(file)), file + " is missing");
        }
    }

    /** @param endpoint the plain HTTP address of a store on this machine */
    public FileGateway(URI endpoint) throws IOException {
        Files.setPosixFilePermissions(directory, PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.writeString(
                directory.resolve("client.conf"),
                Stream.of("private dir", "lock directory", "cache directory", "state directory")
                        .map(setting -> setting + " = " + directory + "\n")
                        .collect(Collectors.joining("", "[global]\n", "")));
        Thread.startVirtualThread(() -> relay(endpoint));
    }

    public String address() {
        return network.address(1);
    }

    HostNetwork network() {
        return network;
    }

    /** Sets the time that NFS clients get to reclaim their files after the next start. */
    public void setGraceSeconds(int seconds) {
        graceSeconds = seconds;
    }

    /** The address from which the test and its clients come. */
    public String clientAddress() {
        return network.address(TEST_HOST);
    }

    /** Shares a bucket with {@link #USER} by SMB and with the test by NFS, under the key of {@code owner}. */
    public void add(String name, Store owner, String bucket, String... options) throws Exception {
        addFor(
                        name,
                        owner,
                        bucket,
                        HostNetwork.join(List.of("--smb-user", USER, "--nfs-client", clientAddress()), options))
                .require();
    }

    /** Runs {@code coffer share add} with the users and clients that the options name. */
    public Result addFor(String name, Store owner, String bucket, List<String> options) throws Exception {
        List<String> command = new ArrayList<>(coffer("add", name, "--bucket", bucket, "--endpoint", relayUrl()));
        command.addAll(options);
        return run(command, Map.of("COFFER_ACCESS_KEY", owner.accessKey(), "COFFER_SECRET_KEY", owner.secretKey()));
    }

    /** Has the effect of {@link #add} without its process and its checks, for tests with many shares. */
    public void define(String name, Store owner, String bucket) throws Exception {
        Path configs = Files.createDirectories(directory.resolve("etc"));
        ShareConfig share = new ShareConfig(
                relayUrl(),
                "us-east-1",
                "",
                bucket,
                "",
                owner.accessKey(),
                owner.secretKey(),
                false,
                List.of(USER),
                List.of(clientAddress(), LinuxGuest.address(this)),
                ShareConfig.loadAll(configs).size() + 1,
                Optional.empty());
        Files.writeString(ShareConfig.file(configs, name), share.yaml());
    }

    private String relayUrl() {
        return "http://" + clientAddress() + ":" + relay.getLocalPort();
    }

    /** Starts a domain controller beside the gateway, which becomes its name server. The gateway's name is {@code files}. */
    public DomainController startDomain() throws Exception {
        DomainController controller = new DomainController(network, 2, directory.resolve("dc"));
        Files.writeString(directory.resolve("resolv.conf"), "nameserver " + network.address(2) + "\n");
        Files.writeString(
                directory.resolve("hosts"), "127.0.0.1 localhost\n" + address() + " " + DOMAIN_NAME + " files\n");
        Files.writeString(
                directory.resolve("krb5.conf"),
                "[libdefaults]\ndefault_realm = " + DomainController.REALM + "\ndns_lookup_kdc = true\n");
        return controller;
    }

    /** Starts SSSD as a further source of the domain's users, which the host asks before winbind. */
    public void startSssd(DomainController controller) throws IOException {
        Files.writeString(
                directory.resolve("nsswitch.conf"),
                "passwd: files sss winbind\ngroup: files sss winbind\nhosts: files dns\n");
        for (String name : List.of("db", "mc", "pubconf", "pipes/private")) {
            Files.createDirectories(directory.resolve("sss/" + name));
        }
        Path configuration = Files.writeString(directory.resolve("sss/sssd.conf"), """
                [sssd]
                services = nss
                domains = EXAMPLE
                [domain/EXAMPLE]
                re_expression = ^((?P<domain>[^\\\\]+)\\\\)?(?P<name>[^\\\\]+)$
                full_name_format = %%2$s\\%%1$s
                use_fully_qualified_names = true
                case_sensitive = false
                id_provider = ldap
                ldap_schema = ad
                ldap_id_mapping = true
                ldap_referrals = false
                ldap_uri = ldaps://%s
                ldap_tls_cacert = %s
                ldap_default_bind_dn = Administrator@%s
                ldap_default_authtok = %s
                """.formatted(
                DomainController.HOST_NAME, controller.authority(), DomainController.REALM, DomainController.PASSWORD));
        Files.setPosixFilePermissions(configuration, PosixFilePermissions.fromString("rw-------"));
        Path log = directory.resolve("sss/log");
        builder(inside(List.of("/usr/sbin/sssd", "--interactive", "--config", configuration.toString())), Map.of())
                .redirectOutput(log.toFile())
                .start();
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofSeconds(1))
                .untilAsserted(() -> assertThat(userId("Administrator").code())
                        .as(Files.readString(log))
                        .isZero());
    }

    /** The id of a domain user for the host's own programs. */
    public Result userId(String user) throws Exception {
        return run(inside(List.of("id", "-u", "EXAMPLE\\" + user)), Map.of());
    }

    /** Runs {@code coffer share} with a command that has the option {@code --state}. */
    public Result command(Map<String, String> environment, String... words) throws Exception {
        return run(HostNetwork.join(coffer(words), "--state", directory + "/state"), environment);
    }

    public Result remove(String share) throws Exception {
        return run(coffer("remove", share), Map.of());
    }

    /** Connects {@code smbclient} on the gateway as a user of the domain. It takes a command from each line of its input. */
    public Process domainSession(String user, boolean kerberos, String password, String share, Path output)
            throws IOException {
        List<String> command = List.of(
                "smbclient",
                "//" + DOMAIN_NAME + "/" + share,
                "--configfile=" + directory + "/client.conf",
                "--use-kerberos=" + (kerberos ? "required" : "off"),
                "--user=" + (kerberos ? user + "@" + DomainController.REALM : "EXAMPLE\\" + user));
        return builder(
                        inside(HostNetwork.join(List.of("stdbuf", "-i0", "-oL"), command.toArray(String[]::new))),
                        Map.of("PASSWD", password, "KRB5_CONFIG", directory + "/krb5.conf", "KRB5CCNAME", "MEMORY:"))
                .redirectOutput(output.toFile())
                .start();
    }

    public Result check() throws Exception {
        return run(coffer("check", "--state", directory + "/state"), Map.of());
    }

    /** Starts the service, and waits until it is ready. Each start has one more mount before it, so its own gets another device number. */
    public void start() throws Exception {
        Path log = directory.resolve("log");
        List<String> command = new ArrayList<>(List.of(
                "unshare",
                "--mount",
                "sh",
                "-ec",
                ("mount -t tmpfs tmpfs " + directory + "/spare; ").repeat(starts * 8) + "exec \"$@\"",
                "sh"));
        command.addAll(coffer(
                "run",
                "--state",
                directory + "/state",
                "--nfs-grace",
                Integer.toString(graceSeconds),
                "--metrics",
                address() + ":" + METRICS_PORT));
        Files.createDirectories(directory.resolve("spare"));
        Process started =
                builder(command, Map.of()).redirectOutput(log.toFile()).start();
        process = started;
        await().atMost(TIMEOUT).until(() -> log().contains("ready: shares") || !started.isAlive());
        assertThat(started.isAlive()).as(log()).isTrue();
        if (starts++ == 0) {
            for (String user : List.of(USER, OTHER_USER)) {
                String script =
                        "printf '%s\\n' $PASSWD $PASSWD | smbpasswd -s -c " + directory + "/state/smb.conf -a " + user;
                run(inside(List.of("sh", "-c", script)), Map.of("PASSWD", PASSWORD))
                        .require();
            }
        }
    }

    /** The value of one series of the service's metrics. */
    public double metric(String series) throws IOException {
        URI page = URI.create("http://" + address() + ":" + METRICS_PORT + "/metrics");
        try (InputStream text = page.toURL().openConnection(Proxy.NO_PROXY).getInputStream()) {
            return new String(text.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> line.startsWith(series + " "))
                    .mapToDouble(line -> Double.parseDouble(line.substring(series.length())))
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** The service's output since its last start. */
    public String log() throws IOException {
        return Files.readString(directory.resolve("log"), StandardCharsets.ISO_8859_1);
    }

    /** {@code kill -9} of the one process that the service manager starts. Fails if a server outlives it. */
    public void kill() {
        end(ProcessHandle::destroyForcibly);
    }

    /** SIGTERM; returns the exit code. */
    public int stop() {
        return end(ProcessHandle::destroy);
    }

    /** {@code kill -9} of a server; returns the exit code of the service. */
    public int killServer(String program) {
        return end(service -> service.children()
                .filter(child -> child.info().command().orElse("").endsWith(program))
                .forEach(ProcessHandle::destroyForcibly));
    }

    private int end(Consumer<ProcessHandle> signal) {
        Process ending = Objects.requireNonNull(process);
        List<ProcessHandle> all = Stream.concat(Stream.of(ending.toHandle()), ending.descendants())
                .toList();
        signal.accept(ending.toHandle());
        try {
            await().atMost(TIMEOUT)
                    .until(() -> !ending.isAlive()
                            && all.stream()
                                    .noneMatch(one -> one.info().command().isPresent()));
        } finally {
            all.forEach(ProcessHandle::destroyForcibly);
            process = null;
        }
        return ending.exitValue();
    }

    /** Runs commands of {@code smbclient}, separated by semicolons. Its exit code is that of the last one. */
    public Result smb(String share, String commands) throws Exception {
        return smbAs(USER, share, commands);
    }

    /** @param user {@code %} for a guest */
    public Result smbAs(String user, String share, String commands) throws Exception {
        return run(HostNetwork.join(smbClient(user, share), "-c", commands), Map.of("PASSWD", PASSWORD));
    }

    /** Connects {@code smbclient}, which takes a command from each line of its input, and ends with that input. */
    public Process smbSession(String share, Path output) throws IOException {
        return builder(smbClient(USER, share), Map.of("PASSWD", PASSWORD))
                .redirectOutput(output.toFile())
                .start();
    }

    private List<String> smbClient(String user, String share) {
        return List.of(
                "smbclient",
                "//" + address() + "/" + share,
                "-s",
                directory + "/client.conf",
                "-p",
                "445",
                "--use-kerberos=off",
                "-t",
                "120",
                "-U",
                user);
    }

    /** The address of {@code SHARE/PATH} for {@link #nfs}. */
    public String nfsUrl(String path) {
        return "nfs://" + address() + "/" + path + "?version=4";
    }

    /** Runs {@code nfs-cp}, {@code nfs-cat} or {@code nfs-ls} of libnfs, and repeats it during the grace period. Version 4.0 writes at most about 4 kB. */
    public Result nfs(String... command) {
        return await().pollDelay(Duration.ZERO)
                .atMost(TIMEOUT)
                .until(
                        () -> run(List.of(command), Map.of()),
                        result -> !result.output().contains("NFS4ERR_GRACE"));
    }

    /** Lets all connections to the store fail, or work again. */
    public void setStoreReachable(boolean reachable) throws IOException {
        storeReachable = reachable;
        for (Socket socket : relayed) {
            socket.close();
        }
    }

    private List<String> coffer(String... words) throws IOException {
        List<String> command = new ArrayList<>(StoreProcess.program(CofferCommand.SHORT_LIVED));
        command.add("share");
        command.addAll(List.of(words));
        return inside(HostNetwork.join(command, "--config", directory + "/etc"));
    }

    private List<String> inside(List<String> command) {
        // All commands share Samba's sockets. /etc/resolv.conf may be a link into /run.
        String mounts = """
                mount -t tmpfs tmpfs /run
                mkdir -p /run/samba DIR/sockets
                mount --bind DIR/sockets /run/samba
                for name in resolv.conf hosts nsswitch.conf; do
                    [ -e DIR/$name ] || continue
                    [ -e /etc/$name ] || install -D /dev/null "$(readlink -m /etc/$name)"
                    mount --bind DIR/$name /etc/$name
                done
                [ ! -d DIR/sss ] || mount --bind DIR/sss /var/lib/sss
                exec "$@"
                """.replace("DIR", directory.toString());
        return HostNetwork.join(
                HostNetwork.join(network.on(1), "sh", "-ec", mounts, "sh"), command.toArray(String[]::new));
    }

    private static ProcessBuilder builder(List<String> command, Map<String, String> environment) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().putAll(Map.of(CofferCommand.JAVA_OPTS, CofferCommand.SHORT_LIVED, "LC_ALL", "C.UTF-8"));
        builder.environment().putAll(environment);
        return builder;
    }

    private Result run(List<String> command, Map<String, String> environment) throws Exception {
        Path output = Files.createTempFile(directory, "output", "");
        Process running =
                builder(command, environment).redirectOutput(output.toFile()).start();
        running.getOutputStream().close();
        if (!running.waitFor(TIMEOUT)) {
            running.destroyForcibly();
            throw new AssertionError(command + " does not end: " + Files.readString(output));
        }
        return new Result(running.exitValue(), new String(Files.readAllBytes(output), StandardCharsets.UTF_8));
    }

    private void relay(URI endpoint) {
        while (!relay.isClosed()) {
            try {
                Socket client = relay.accept();
                if (storeReachable) {
                    Socket server = new Socket(endpoint.getHost(), endpoint.getPort());
                    Thread.startVirtualThread(() -> pump(client, server));
                    Thread.startVirtualThread(() -> pump(server, client));
                } else {
                    client.close();
                }
            } catch (IOException e) {
                // The relay is closed, or the store is down.
            }
        }
    }

    private void pump(Socket from, Socket to) {
        relayed.add(from);
        try (from;
                to) {
            to.setTcpNoDelay(true);
            from.getInputStream().transferTo(to.getOutputStream());
        } catch (IOException e) {
            // Either side has ended the connection.
        } finally {
            relayed.remove(from);
        }
    }

    @Override
    public void close() throws IOException {
        try (network;
                relay) {
            if (process != null) {
                kill();
            }
            setStoreReachable(false);
            network.endProcesses(1);
        }
        HostNetwork.run(List.of("rm", "-rf", "--one-file-system", directory.toString()));
    }
}
