package io.coffer.it.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.CofferCommand;
import io.coffer.it.Hosts;
import io.coffer.it.LoopbackHosts;
import io.coffer.it.StoreProcess;
import io.coffer.it.event.Webhook;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.Reader;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * A single node or a cluster that can run from any directory, on any day. Each process has a directory with its configuration {@code ROLE.yaml},
 * which has relative paths and host names. A hosts file gives those names new loopback addresses, and the clocks of an unpacked store begin an hour
 * after it was archived, so that no certificate, lock or window has ended.
 */
final class ArchivedStore implements AutoCloseable {
    /** The address at which the store reaches itself, as its own remote. */
    static final String ENDPOINT = "http://store:9000";

    static final String WEBHOOK = "http://webhook:9300/";
    static final String FACTS = "facts.properties";
    static final String BACKUP = "backup";
    static final String PASSPHRASE = "backup.key";
    static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final List<String> ROLES = List.of("server", "node", "metaserver", "dataserver", "gateway");
    private static final int WEBHOOK_HOST = 200;

    /** As in {@code node-1/data/metaserver/meta/raft}. */
    private static final int RAFT_DEPTH = 5;

    private final Path directory;
    private final Path scratch;
    private final Properties facts = new Properties();
    private final Hosts hosts = new LoopbackHosts();
    private final Map<String, String> addresses = new HashMap<>();
    private final Map<String, String> roles = new LinkedHashMap<>();
    private final Map<String, Process> running = new LinkedHashMap<>();
    private final Map<String, Path> logs = new HashMap<>();
    private final List<Process> started = new ArrayList<>();
    private final Webhook webhook;
    private Duration clockError = Duration.ZERO;
    private UnaryOperator<String> expected = UnaryOperator.identity();

    /** @param scratch gets the hosts file and the logs */
    ArchivedStore(Path directory, Path scratch) throws IOException {
        this.directory = directory;
        this.scratch = Files.createTempDirectory(scratch, "run");
        for (String role : ROLES) {
            try (Stream<Path> all = Files.list(directory)) {
                all.filter(own -> Files.exists(own.resolve(role + ".yaml")))
                        .sorted()
                        .forEach(own -> roles.put(own.getFileName().toString(), role));
            }
        }
        if (Files.exists(directory.resolve(FACTS))) {
            try (Reader reader = Files.newBufferedReader(directory.resolve(FACTS))) {
                facts.load(reader);
            }
        }
        names().forEach(name -> addresses.put(name, hosts.address(addresses.size() + 1)));
        List<String> lines = new ArrayList<>();
        lines.add("127.0.0.1 localhost " + InetAddress.getLocalHost().getHostName());
        names().forEach(name -> lines.add(address(name) + " " + name));
        lines.add(address(gateway()) + " store");
        lines.add(hosts.address(WEBHOOK_HOST) + " webhook");
        Files.write(this.scratch.resolve("hosts"), lines);
        webhook = new Webhook(new InetSocketAddress(
                hosts.address(WEBHOOK_HOST), URI.create(WEBHOOK).getPort()));
    }

    /** @param store such as {@code 0.4.0/cluster/killed} */
    static ArchivedStore unpack(String store, Path scratch) throws IOException, InterruptedException {
        ArchivedStore unpacked = new ArchivedStore(Archives.unpack(store, scratch), scratch);
        unpacked.setAge(Duration.ofHours(1));
        return unpacked;
    }

    /** Sets the clocks of the processes that start from now on to so long after the store was archived. */
    void setAge(Duration age) {
        clockError =
                Duration.between(Instant.now(), Instant.parse(fact("archived")).plus(age));
    }

    Path directory() {
        return directory;
    }

    Properties facts() {
        return facts;
    }

    String fact(String name) {
        return Objects.requireNonNull(facts.getProperty(name), name);
    }

    Webhook webhook() {
        return webhook;
    }

    /** The processes. The first one has founded the store. */
    List<String> names() {
        return List.copyOf(roles.keySet());
    }

    /** The processes that have one of these roles. */
    List<String> names(String... wanted) {
        return names().stream()
                .filter(name -> List.of(wanted).contains(role(name)))
                .toList();
    }

    String role(String name) {
        return Objects.requireNonNull(roles.get(name), name);
    }

    boolean isCluster() {
        return roles.size() > 1;
    }

    private String gateway() {
        return names("server", "node", "gateway").getFirst();
    }

    String address(String name) {
        return Objects.requireNonNull(addresses.get(name), name);
    }

    /** Replaces a text in the configuration of every process. */
    void changeConfigurations(String text, String replacement) throws IOException {
        for (String name : names()) {
            Path file = directory.resolve(name).resolve(role(name) + ".yaml");
            assertThat(file).content().contains(text);
            Files.writeString(file, Files.readString(file).replace(text, replacement));
        }
    }

    /** Forgets a process that is not to be started. */
    void leaveOut(String name) {
        roles.remove(name);
    }

    /** The directories with the groups of each metaserver, or with each copy of a single node's. */
    List<Path> raftDirectories() throws IOException {
        try (Stream<Path> all = Files.walk(directory, RAFT_DEPTH)) {
            return all.filter(path -> path.endsWith("meta/raft")).sorted().toList();
        }
    }

    /** A client with the root's key. */
    Store client() {
        return client(gateway());
    }

    /** The same for the ports of one process. */
    Store client(String name) {
        String host = "http://" + address(name);
        try (Store store = new Store(
                URI.create(host + ":9000"),
                URI.create(host + ":9001"),
                StoreProcess.ACCESS_KEY,
                StoreProcess.SECRET_KEY)) {
            return store.withClockError(clockError);
        }
    }

    /** Starts processes, and returns at once. */
    void launch(Path program, List<String> names, Map<String, String> variables) throws IOException {
        for (String name : names) {
            Path log = Files.createTempFile(scratch, name + "-", ".log");
            logs.put(name, log);
            running.put(
                    name, start(program, List.of(role(name), "--config", role(name) + ".yaml"), name, variables, log));
        }
    }

    /** Starts all processes, and returns at once. */
    void launch(Path program) throws IOException {
        launch(program, names(), Map.of());
    }

    /** Starts a command of this release in the directory of the first process, and returns at once. */
    Process begin(List<String> words, Path output) throws IOException {
        return start(CofferCommand.program(), words, names().getFirst(), Map.of(), output);
    }

    /** Runs such a command, which must succeed, and returns its output. */
    String run(List<String> words) throws IOException {
        return run(names().getFirst(), words);
    }

    /** The same in the directory of any process. */
    String run(String name, List<String> words) throws IOException {
        Path output = Files.createTempFile(scratch, words.getFirst() + "-", ".log");
        assertThat(awaitEnd(start(CofferCommand.program(), words, name, Map.of(), output)))
                .as(Files.readString(output))
                .isZero();
        return Files.readString(output);
    }

    /** Returns the exit code. */
    int awaitEnd(Process process) {
        await("the end of a process").atMost(PATIENCE).until(() -> !process.isAlive());
        return process.exitValue();
    }

    private Process start(Path program, List<String> words, String name, Map<String, String> variables, Path log)
            throws IOException {
        List<String> command = new ArrayList<>(List.of(program.toString()));
        command.addAll(words);
        ProcessBuilder builder = CofferCommand.process(command)
                .directory(directory.resolve(name).toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().putAll(variables);
        builder.environment()
                .put(
                        "COFFER_JAVA_OPTS",
                        "%s -Djdk.net.hosts.file=%s -Dcoffer.clock-error-millis=%d"
                                .formatted(CofferCommand.SHORT_LIVED, scratch.resolve("hosts"), clockError.toMillis()));
        Process process = builder.start();
        started.add(process);
        return process;
    }

    Process process(String name) {
        return Objects.requireNonNull(running.get(name), name);
    }

    /** The output of a process since its last start. */
    String log(String name) {
        try {
            return Files.readString(Objects.requireNonNull(logs.get(name), name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Waits until the output of a running process has a match. */
    void awaitOutput(String name, String pattern) {
        await().atMost(PATIENCE)
                .failFast(() -> assertThat(process(name).isAlive())
                        .as("%s runs; it said:%n%s", name, log(name))
                        .isTrue())
                .untilAsserted(() -> assertThat(log(name)).as(name).containsPattern(pattern));
    }

    void awaitReady(List<String> names) {
        names.forEach(name -> awaitOutput(name, "(?m)^ready"));
    }

    /** Stops all processes in good order: those that others need come last. */
    void stop() {
        ROLES.reversed().forEach(role -> stop(names(role)));
    }

    void stop(List<String> names) {
        names.forEach(name -> process(name).destroy());
        names.forEach(name -> assertThat(awaitEnd(process(name))).as(log(name)).isZero());
    }

    /** Sends SIGKILL to all processes and commands. */
    void kill() {
        started.forEach(Process::destroyForcibly);
        started.forEach(process -> process.onExit().join());
    }

    /** The output of all processes and commands so far. */
    List<String> output() throws IOException {
        List<String> lines = new ArrayList<>();
        try (Stream<Path> files = Files.list(scratch)) {
            for (Path file : files.filter(one -> one.toString().endsWith(".log"))
                    .sorted()
                    .toList()) {
                Files.readAllLines(file).forEach(line -> lines.add(file.getFileName() + ": " + line));
            }
        }
        return lines;
    }

    /** From now on, objects that the archived release stored as plaintext must answer with SSE-S3. */
    void expectEncryption() {
        expected = OneOfEach::encrypted;
    }

    /** Requires the answers that the archived release gave. */
    void requireAnswers(Store client) throws IOException {
        for (String name : words("answers")) {
            assertThat(OneOfEach.answers(client, name))
                    .containsExactlyElementsOf(Files.readAllLines(directory.resolve(name + ".answers")).stream()
                            .map(expected)
                            .toList());
        }
    }

    /** Requires those answers, and every kind of data that the release wrote. */
    void requireWhole(Store client) throws Exception {
        requireAnswers(client);
        for (String kind : words("kinds")) {
            DataKind.valueOf(kind).check(client, facts);
        }
        if (facts.containsKey("event")) {
            assertThat(webhook.awaitEvents(1)).containsExactly(fact("event"));
        }
    }

    private List<String> words(String name) {
        return facts.containsKey(name) ? List.of(fact(name).split(" ")) : List.of();
    }

    @Override
    public void close() {
        kill();
        webhook.close();
    }
}
