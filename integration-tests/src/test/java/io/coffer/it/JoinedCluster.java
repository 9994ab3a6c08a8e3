package io.coffer.it;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import tools.jackson.databind.JsonNode;

/**
 * A cluster with a host for each process, set up the way docs/start/local-cluster.md tells: the first metaserver founds it, each other
 * process joins with a token. Every process that is left is killed at the end.
 */
public final class JoinedCluster implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(2);
    private static final int RPC_PORT = 9100;
    private static final int RAFT_PORT = 9101;
    private static final int CHUNKS_PORT = 9200;
    private static final int S3_PORT = 9000;
    private static final int ADMIN_PORT = 9001;
    private static final int METASERVER_ADMIN_PORT = 9102;
    private static final int DATASERVER_ADMIN_PORT = 9202;

    /** The role of a process that has all three. */
    private static final String NODE = "node";

    private final Path directory;
    private final Hosts places;
    private final List<String> seeds = new ArrayList<>();
    private final Map<String, Host> hosts = new LinkedHashMap<>();
    private final Map<String, Process> running = new LinkedHashMap<>();

    private record Host(int number, String role) {}

    private final Map<String, Map<String, String>> variables;

    /** Launches the processes that are started from now on. */
    private Launcher launcher;

    /** Starts processes of a release. */
    @FunctionalInterface
    public interface Launcher {
        /**
         * Returns at once.
         *
         * @param on begins a command that is to run on the process's host
         * @param log gets what the process says, at last a line that begins with {@code ready}
         */
        Process start(List<String> on, String role, Path config, Map<String, String> variables, Path log)
                throws IOException;

        /** @param program {@code ./coffer} */
        static Launcher of(Path program) {
            return (on, role, config, variables, log) -> {
                List<String> command = new ArrayList<>(on);
                command.addAll(List.of(program.toString(), role, "--config", config.toString()));
                ProcessBuilder builder =
                        CofferCommand.process(command).redirectErrorStream(true).redirectOutput(log.toFile());
                variables.forEach((variable, value) -> builder.environment()
                        .merge(
                                variable,
                                value,
                                (before, more) ->
                                        variable.equals(CofferCommand.JAVA_OPTS) ? before + " " + more : more));
                return builder.start();
            };
        }
    }

    private JoinedCluster(Path directory, Hosts places, Launcher launcher, Map<String, Map<String, String>> variables) {
        this.directory = directory;
        this.places = places;
        this.launcher = launcher;
        this.variables = variables;
    }

    private void add(String role, int count) {
        for (int i = 1; i <= count; i++) {
            hosts.put(role + "-" + i, new Host(hosts.size() + 1, role));
        }
    }

    /** Makes a cluster and waits until all of it is ready. */
    public static JoinedCluster start(Path directory, Hosts places, int metaservers, int dataservers, int gateways)
            throws IOException, InterruptedException {
        return start(directory, places, Map.of(), metaservers, dataservers, gateways);
    }

    /**
     * The same.
     *
     * @param variables the environment variables of these processes
     */
    public static JoinedCluster start(
            Path directory,
            Hosts places,
            Map<String, Map<String, String>> variables,
            int metaservers,
            int dataservers,
            int gateways)
            throws IOException, InterruptedException {
        return start(
                directory, places, Launcher.of(CofferCommand.program()), variables, metaservers, dataservers, gateways);
    }

    /**
     * The same.
     *
     * @param launcher launches the release that founds the cluster
     */
    public static JoinedCluster start(
            Path directory,
            Hosts places,
            Launcher launcher,
            Map<String, Map<String, String>> variables,
            int metaservers,
            int dataservers,
            int gateways)
            throws IOException, InterruptedException {
        JoinedCluster cluster = new JoinedCluster(directory, places, launcher, variables);
        cluster.add("metaserver", metaservers);
        cluster.add("dataserver", dataservers);
        cluster.add("gateway", gateways);
        return founded(cluster);
    }

    /** The same with a {@code coffer node} on each host, whose name counts for all three roles. */
    public static JoinedCluster startNodes(Path directory, Hosts places, int nodes)
            throws IOException, InterruptedException {
        JoinedCluster cluster = new JoinedCluster(directory, places, Launcher.of(CofferCommand.program()), Map.of());
        cluster.add(NODE, nodes);
        return founded(cluster);
    }

    private static JoinedCluster founded(JoinedCluster cluster) throws IOException, InterruptedException {
        boolean ready = false;
        try {
            cluster.found();
            ready = true;
            return cluster;
        } finally {
            if (!ready) {
                cluster.close();
            }
        }
    }

    private void found() throws IOException, InterruptedException {
        names("metaserver").forEach(name -> seeds.add('"' + address(name) + ":" + RPC_PORT + '"'));
        String first = hosts.keySet().iterator().next();
        configure(first, "initialize: true\n");
        launch(first);
        awaitLine(first, isNode(first) ? "started metaserver" : "ready");
        for (String name : hosts.keySet()) {
            if (!name.equals(first)) {
                String role = isNode(name) ? "metaserver" : host(name).role();
                begin(name, AdminInterface.newToken(firstRolesAdmin(first), role));
            }
        }
        for (String name : hosts.keySet()) {
            awaitReady(name);
        }
    }

    private void begin(String name, String token) throws IOException {
        Files.createDirectories(directory.resolve(name));
        Files.writeString(directory.resolve(name).resolve("token"), token);
        configure(name, "");
        launch(name);
    }

    /** One more process of a role; returns when it is ready. */
    public void join(String name, String role) throws IOException, InterruptedException {
        hosts.put(name, new Host(hosts.size() + 1, role));
        begin(
                name,
                CofferCommand.admin(admin(names("gateway").getFirst()).toString(), "token", "create", "--role", role)
                        .path("token")
                        .asString());
        awaitReady(name);
    }

    private void configure(String name, String more) throws IOException {
        Path own = Files.createDirectories(directory.resolve(name));
        String at = address(name);
        String text = """
                node:
                  name: %s
                  location: site/rack/%s
                  directory: "%s/data"
                  metaservers: [%s]
                %s
                admin:
                  address: "%s:%d"
                """.formatted(
                        name,
                        name,
                        own,
                        String.join(", ", seeds),
                        Files.exists(own.resolve("token")) ? "  token-file: \"" + own + "/token\"" : "",
                        at,
                        ADMIN_PORT);
        Files.writeString(own.resolve("config.yaml"), text + settings(host(name).role(), own, at) + more);
    }

    private static String settings(String role, Path own, String at) {
        return switch (role) {
            case NODE ->
                settings("metaserver", own, at)
                        + settings("dataserver", own, at)
                        + settings("gateway", own, at)
                        + "metaserver.admin: %s:%d\n".formatted(at, METASERVER_ADMIN_PORT)
                        + "dataserver.admin: %s:%d\n".formatted(at, DATASERVER_ADMIN_PORT)
                        + "read-files: false\n";
            case "metaserver" ->
                "rpc:\n  address: \"%s:%d\"\nraft:\n  address: \"%s:%d\"\n".formatted(at, RPC_PORT, at, RAFT_PORT);
            case "dataserver" ->
                "disks: [\"%s/disk\"]\nchunks:\n  address: \"%s:%d\"\n".formatted(own, at, CHUNKS_PORT);
            default -> "s3:\n  address: \"%s:%d\"\n".formatted(at, S3_PORT);
        };
    }

    private void launch(String name) throws IOException {
        Path own = directory.resolve(name);
        running.put(
                name,
                launcher.start(
                        places.on(host(name).number()),
                        host(name).role(),
                        own.resolve("config.yaml"),
                        variables.getOrDefault(name, Map.of()),
                        own.resolve("log")));
    }

    private void awaitReady(String name) {
        awaitLine(name, "ready");
    }

    private void awaitLine(String name, String start) {
        Path log = directory.resolve(name).resolve("log");
        Awaitility.await(name + " is ready (see " + log + ")")
                .atMost(READY_TIMEOUT)
                .failFast(name + " has ended", () -> !process(name).isAlive())
                .until(() -> Files.readString(log).lines().anyMatch(line -> line.startsWith(start)));
    }

    private Host host(String name) {
        Host host = hosts.get(name);
        if (host == null) {
            throw new IllegalArgumentException("there is no " + name);
        }
        return host;
    }

    private Process process(String name) {
        Process process = running.get(name);
        if (process == null) {
            throw new IllegalArgumentException(name + " was never started");
        }
        return process;
    }

    private String address(String name) {
        return places.address(host(name).number());
    }

    private URI admin(String name) {
        return URI.create("http://" + address(name) + ":" + ADMIN_PORT);
    }

    /** The admin address of a process, or that of its metaserver if it has all roles. */
    private URI firstRolesAdmin(String name) {
        return isNode(name) ? URI.create("http://" + address(name) + ":" + METASERVER_ADMIN_PORT) : admin(name);
    }

    private boolean isNode(String name) {
        return host(name).role().equals(NODE);
    }

    /** The processes of a role. */
    public List<String> names(String role) {
        return hosts.keySet().stream()
                .filter(name -> isNode(name) || host(name).role().equals(role))
                .toList();
    }

    /** Those of a role that run now. */
    public List<String> running(String role) {
        return names(role).stream().filter(name -> process(name).isAlive()).toList();
    }

    /** Where the gateways serve S3. */
    public List<URI> gateways() {
        return names("gateway").stream()
                .map(name -> URI.create("http://" + address(name) + ":" + S3_PORT))
                .toList();
    }

    /** {@code ./coffer admin … --json}, asked of a gateway. */
    public JsonNode admin(int gateway, String... command) throws IOException, InterruptedException {
        return CofferCommand.admin(admin(names("gateway").get(gateway)).toString(), command);
    }

    /** All gateways, in any order, as name servers give them. */
    public InetAddress[] addressesOfGateways() throws UnknownHostException {
        List<InetAddress> addresses = new ArrayList<>();
        for (URI gateway : gateways()) {
            addresses.add(InetAddress.getByName(gateway.getHost()));
        }
        Collections.shuffle(addresses);
        return addresses.toArray(InetAddress[]::new);
    }

    /** Where the gateways serve the admin interface. */
    public List<URI> adminInterfaces() {
        return names("gateway").stream().map(this::admin).toList();
    }

    /** The result of {@code coffer admin status} at a gateway. */
    public JsonNode adminStatus(int gateway) throws IOException {
        return AdminInterface.status(admin(names("gateway").get(gateway)));
    }

    /** The result of {@code coffer admin … list} at a gateway, for a collection such as {@code volumes}. */
    public JsonNode adminList(int gateway, String collection) throws IOException {
        return AdminInterface.list(admin(names("gateway").get(gateway)), collection);
    }

    /** Which host a process has. */
    public int number(String name) {
        return host(name).number();
    }

    /** The values of one metric of a process, for all its labels. */
    public List<Double> metric(String name, String metric) throws IOException {
        return metrics(name).stream()
                .filter(line -> line.startsWith(metric + "{"))
                .map(line -> Double.valueOf(line.substring(line.lastIndexOf(' ') + 1)))
                .toList();
    }

    /** The lines of a process's metrics. */
    public List<String> metrics(String name) throws IOException {
        try (InputStream in = firstRolesAdmin(name).resolve("/metrics").toURL().openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
        }
    }

    /** {@code kill -9}, at once. */
    public void kill(String name) {
        process(name).destroyForcibly();
        process(name).onExit().join();
    }

    public void freeze(String name) throws IOException, InterruptedException {
        ClusterProcesses.signal(process(name).toHandle(), "-STOP");
    }

    public void thaw(String name) throws IOException, InterruptedException {
        ClusterProcesses.signal(process(name).toHandle(), "-CONT");
    }

    /** SIGTERM, if it runs; returns when it has ended. */
    public void stop(String name) throws InterruptedException {
        process(name).destroy();
        process(name).waitFor();
    }

    /** Stops a process in good order, if it runs, and starts it again; returns when it is ready. */
    public void restart(String name) throws IOException, InterruptedException {
        stop(name);
        launch(name);
        awaitReady(name);
    }

    /** Stops processes in good order, all at once, and starts them in another release; returns when they are ready. */
    public void replace(Launcher by, List<String> names) throws IOException, InterruptedException {
        launcher = by;
        names.forEach(name -> process(name).destroy());
        for (String name : names) {
            process(name).waitFor();
            launch(name);
        }
        names.forEach(this::awaitReady);
    }

    /** Starts a process that is to end by itself; returns its exit code. */
    public int startInVain(String name) throws IOException, InterruptedException {
        launch(name);
        return awaitEnd(name);
    }

    /** Waits for a process to end by itself; returns its exit code. */
    public int awaitEnd(String name) throws InterruptedException {
        Process process = process(name);
        if (!process.waitFor(READY_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
            throw new IllegalStateException(name + " doesn't end by itself");
        }
        return process.exitValue();
    }

    /** The process's log since its last start. */
    public String log(String name) throws IOException {
        return Files.readString(directory.resolve(name).resolve("log"));
    }

    /** Stops everything in good order: what others need last. */
    public void stop() throws InterruptedException {
        for (String role : List.of("gateway", "dataserver", "metaserver")) {
            List<Process> ending = names(role).stream().map(this::process).toList();
            ending.forEach(Process::destroy);
            for (Process process : ending) {
                process.waitFor();
            }
        }
    }

    @Override
    public void close() {
        Stream.of(running.values().toArray(Process[]::new)).forEach(process -> {
            process.destroyForcibly();
            process.onExit().join();
        });
    }
}
