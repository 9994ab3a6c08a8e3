package io.coffer.it.compare;

import io.coffer.it.ProcessUse;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/** One life of a store: its servers, and the measurements of them. Closing it kills the servers and deletes their data. */
final class Turn implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);
    private static final double NANOS_PER_SECOND = 1e9;

    final Testbed testbed;
    final Product product;
    final Duration window;

    /** Whether the first node also serves SFTP and Swift. */
    final boolean opensPorts;

    private final Table table;
    private final String column;
    private final double scale;
    private final List<Process> servers = new ArrayList<>();
    private final List<ProcessBuilder> launches = new ArrayList<>();

    /** The servers that are no nodes of the store, with their logs. */
    private final Map<Process, Path> others = new LinkedHashMap<>();

    private final Map<String, Object> prepared = new HashMap<>();
    private String label = "";
    private int buckets;

    /** The duration of a load, and the processor time of all servers during it. */
    record Cost(double seconds, double processorSeconds) {}

    @FunctionalInterface
    interface Load {
        void run() throws Exception;
    }

    @FunctionalInterface
    interface Step<T> {
        T run() throws Exception;
    }

    Turn(
            Testbed testbed,
            Table table,
            String column,
            Product product,
            Duration window,
            double scale,
            boolean opensPorts) {
        this.testbed = testbed;
        this.product = product;
        this.opensPorts = opensPorts;
        this.table = table;
        this.column = column;
        this.window = window;
        this.scale = scale;
    }

    /** These columns are the stores as installed. */
    static boolean usesTls(String column) {
        return column.equals("coffer-tls") || column.equals("minio-tls");
    }

    boolean tls() {
        return usesTls(column);
    }

    URI endpoint(int host) {
        return url(testbed.address(host), Product.S3_PORT);
    }

    URI remoteEndpoint() {
        return url(testbed.ownAddress(), Product.S3_PORT);
    }

    URI url(String address, int port) {
        return URI.create((tls() ? "https://" : "http://") + address + ":" + port);
    }

    /** The path under which every server sees its own directory. */
    Path home() {
        return testbed.work().resolve("store");
    }

    /** The directory of a server, as this process sees it. */
    Path directory(int host) throws IOException {
        return Files.createDirectories(home().resolve("node-" + host));
    }

    /** Starts the server of the next host. Its own directory is mounted over those of all hosts. */
    void launch(Map<String, String> variables, List<String> command) throws IOException {
        int host = servers.size() + 1;
        List<String> all = new ArrayList<>(testbed.on(host));
        all.addAll(List.of("unshare", "--mount", "sh", "-ec", "mount --bind \"$0\" \"${0%/*}\"; exec \"$@\""));
        all.add(directory(host).toString());
        all.addAll(command);
        launches.add(Testbed.process(all, variables)
                .redirectOutput(directory(host).resolve("log").toFile()));
        servers.add(launches.getLast().start());
    }

    /** Starts a server that is no node of the store. It runs until the turn ends, and its processor time counts. */
    void launchBeside(Map<String, String> variables, List<String> command, Path log) throws IOException {
        others.put(
                Testbed.process(command, variables).redirectOutput(log.toFile()).start(), log);
    }

    /** Stops nodes in order. */
    void stop(List<Integer> hosts) throws IOException, InterruptedException {
        hosts.forEach(host -> servers.get(host - 1).destroy());
        for (int host : hosts) {
            if (!servers.get(host - 1).waitFor(READY_TIMEOUT)) {
                throw new IOException("node " + host + " does not stop");
            }
        }
    }

    void startAgain(List<Integer> hosts) throws IOException {
        for (int host : hosts) {
            servers.set(host - 1, launches.get(host - 1).start());
        }
    }

    private Stream<Process> allServers() {
        return Stream.concat(servers.stream(), others.keySet().stream());
    }

    /** The result of a step that is taken once in this turn, and closed with it if it is a client. */
    <T> T once(String name, Class<T> type, Step<T> step) throws Exception {
        Object result = prepared.get(name);
        if (result == null) {
            result = step.run();
            prepared.put(name, result);
        }
        return type.cast(result);
    }

    Operator operator() throws Exception {
        return once("operator", Operator.class, () -> product.operator(this));
    }

    String log(int host) throws IOException {
        return Files.readString(directory(host).resolve("log"));
    }

    /** Waits for a condition, which may throw meanwhile, unless a server ends. */
    void await(String condition, Callable<Boolean> holds) throws IOException {
        Awaitility.await(condition)
                .atMost(READY_TIMEOUT)
                .pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(25))
                .ignoreExceptions()
                .until(() -> !allServers().allMatch(Process::isAlive) || holds.call());
        for (int host = 1; host <= servers.size(); host++) {
            if (!servers.get(host - 1).isAlive()) {
                throw new IOException("node " + host + " has ended: " + Testbed.tail(log(host)));
            }
        }
        for (Map.Entry<Process, Path> other : others.entrySet()) {
            if (!other.getKey().isAlive()) {
                others.remove(other.getKey());
                throw new IOException("a server has ended: " + Testbed.tail(Files.readString(other.getValue())));
            }
        }
    }

    void start() throws Exception {
        begin("Start until ready, s");
        long began = System.nanoTime();
        product.start(this);
        double seconds = (System.nanoTime() - began) / NANOS_PER_SECOND;
        product.awaitRedundancy(this);
        for (Process server : servers) {
            if (Files.exists(Path.of("/proc/" + server.pid() + "/root" + directory(1)))) {
                throw new IOException("the nodes can see each other's files");
            }
        }
        record(seconds);
        measureMemory("start");
    }

    void measureMemory(String moment) throws IOException {
        begin("Resident memory after the " + moment + ", MiB");
        record(use().residentBytes() / (double) (1 << 20));
    }

    /** The time begins when all nodes have stopped. */
    void measureRestart() throws Exception {
        begin("Restart of all nodes until the first write of 1 MiB, s");
        String bucket = freshBucket();
        byte[] body = new byte[1 << 20];
        new SplittableRandom(1).nextBytes(body);
        try (S3Client s3 = client(1)) {
            s3.createBucket(create -> create.bucket(bucket));
            stop(testbed.hosts());
            long began = System.nanoTime();
            startAgain(testbed.hosts());
            await(
                    "a write succeeds",
                    () -> s3.putObject(put -> put.bucket(bucket).key("first"), RequestBody.fromBytes(body))
                            .sdkHttpResponse()
                            .isSuccessful());
            double seconds = (System.nanoTime() - began) / NANOS_PER_SECOND;
            await(
                    "that object is read",
                    () -> Arrays.equals(
                            body,
                            s3.getObjectAsBytes(get -> get.bucket(bucket).key("first"))
                                    .asByteArrayUnsafe()));
            record(seconds);
        }
        product.awaitRedundancy(this);
    }

    /** The store gets one window to settle first. */
    void measureIdle() throws IOException, InterruptedException {
        begin("Idle: threads");
        Thread.sleep(window);
        ProcessUse before = use();
        Thread.sleep(window);
        ProcessUse after = use();
        record(after.threads().size());
        begin("Idle: thread switches/s");
        record(after.since(before).stream()
                        .mapToDouble(task -> task.wakeUps() + task.preemptions())
                        .sum()
                / window.toSeconds());
        begin("Idle: cores");
        record(after.processorTime().minus(before.processorTime()).toNanos() / (double) window.toNanos());
    }

    private ProcessUse use() throws IOException {
        return ProcessUse.of(servers.stream().map(Process::toHandle).toList());
    }

    /** Returns false if the row has failed or cannot run, which the table then shows in the line that was begun last. */
    boolean attempt(Row row) throws IOException {
        try {
            row.measure(this);
            return true;
        } catch (Unavailable e) {
            table.skip(label, column, String.valueOf(e.getMessage()));
            return false;
        } catch (Exception | AssertionError e) {
            table.fail(label, column, e.toString());
            return false;
        }
    }

    /** Names the line of the table that is measured next. */
    void begin(String line) {
        label = line;
    }

    /** Times a load. Earlier writes reach the disk first, so that they do not burden it. */
    Cost time(Load load) throws Exception {
        testbed.run(Map.of(), "sync -f", testbed.work());
        Duration before = processorTime();
        long began = System.nanoTime();
        load.run();
        double seconds = (System.nanoTime() - began) / NANOS_PER_SECOND;
        return new Cost(seconds, processorTime().minus(before).toNanos() / NANOS_PER_SECOND);
    }

    /** The mean cost of a load that changes nothing. It is repeated for a tenth of a window. */
    Cost timeRepeated(Load load) throws Exception {
        AtomicInteger runs = new AtomicInteger();
        Cost all = time(() -> {
            long end = System.nanoTime() + window.toNanos() / 10;
            do {
                load.run();
                runs.incrementAndGet();
            } while (System.nanoTime() - end < 0);
        });
        return new Cost(all.seconds() / runs.get(), all.processorSeconds() / runs.get());
    }

    private Duration processorTime() throws IOException {
        return ProcessUse.of(allServers().map(Process::toHandle).toList()).processorTime();
    }

    private void record(double value) throws IOException {
        table.add(Table.Part.RESOURCES, label, column, value);
    }

    /** Records the rate and the processor time of a checked load that has handled a number of units, such as requests or MiB. */
    void record(Cost cost, double units) throws IOException {
        table.add(Table.Part.RATES, label, column, units / cost.seconds());
        table.add(Table.Part.PROCESSOR_TIME, label, column, 1000 * cost.processorSeconds() / units);
    }

    /** Records the rate as a share of that of a row of plain S3. */
    void recordShare(String plainRow, double share) throws IOException {
        table.add(Table.Part.SHARES, label + ", against `" + plainRow + "`", column, share);
    }

    int scaled(int amount) {
        return (int) Math.max(1, Math.round(amount * scale));
    }

    /** The name of a bucket that does not exist yet. */
    String freshBucket() {
        return "compare-" + ++buckets;
    }

    S3Client client(int connections) throws IOException, GeneralSecurityException {
        return client(endpoint(1), connections);
    }

    /** A client that does not retry, and sends {@code Content-MD5} instead of the newer checksums. */
    S3Client client(URI endpoint, int connections) throws IOException, GeneralSecurityException {
        return S3Client.builder()
                .endpointOverride(endpoint)
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)))
                .serviceConfiguration(s3 -> s3.pathStyleAccessEnabled(true).chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .addPlugin(LegacyMd5Plugin.create())
                .httpClientBuilder(connections(connections))
                .overrideConfiguration(client -> client.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build();
    }

    Apache5HttpClient.Builder connections(int count) throws IOException, GeneralSecurityException {
        TrustManager[] trust = trust();
        return Apache5HttpClient.builder()
                .maxConnections(count)
                .socketTimeout(READY_TIMEOUT)
                .tlsTrustManagersProvider(() -> trust);
    }

    TrustManager[] trust() throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("JKS");
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(testbed.certificate())) {
            store.setCertificateEntry(
                    "hosts", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return factory.getTrustManagers();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        allServers().forEach(Process::destroyForcibly);
        for (Process server : allServers().toList()) {
            server.waitFor();
        }
        for (Object result : prepared.values()) {
            if (result instanceof SdkAutoCloseable client) {
                client.close();
            }
        }
        testbed.run(Map.of(), "rm -rf", home());
    }
}
