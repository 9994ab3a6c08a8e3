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
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.LegacyMd5Plugin;
import software.amazon.awssdk.services.s3.S3Client;

/** One life of a store: its servers, and the measurements of them. Closing it kills the servers and deletes their data. */
final class Turn implements AutoCloseable {
    private static final Duration READY_TIMEOUT = Duration.ofMinutes(5);
    private static final double NANOS_PER_SECOND = 1e9;

    final Testbed testbed;
    final Duration window;

    private final Table table;
    private final String column;
    private final double scale;
    private final List<Process> servers = new ArrayList<>();
    private String label = "";
    private int buckets;

    /** The duration of a load, and the processor time of all servers during it. */
    record Cost(double seconds, double processorSeconds) {}

    @FunctionalInterface
    interface Load {
        void run() throws Exception;
    }

    Turn(Testbed testbed, Table table, String column, Duration window, double scale) {
        this.testbed = testbed;
        this.table = table;
        this.column = column;
        this.window = window;
        this.scale = scale;
    }

    static boolean usesTls(String column) {
        return column.equals("coffer-tls") || column.equals("minio-tls");
    }

    boolean tls() {
        return usesTls(column);
    }

    URI endpoint(int host) {
        return URI.create((tls() ? "https://" : "http://") + testbed.address(host) + ":" + Product.S3_PORT);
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
        servers.add(Testbed.process(all, variables)
                .redirectOutput(directory(host).resolve("log").toFile())
                .start());
    }

    String log(int host) throws IOException {
        return Files.readString(directory(host).resolve("log"));
    }

    /** Waits for a condition, which may throw meanwhile, unless a server ends. */
    void await(String condition, Callable<Boolean> holds) throws IOException {
        Awaitility.await(condition)
                .atMost(READY_TIMEOUT)
                .pollInterval(Duration.ofMillis(100))
                .ignoreExceptions()
                .until(() -> !servers.stream().allMatch(Process::isAlive) || holds.call());
        for (int host = 1; host <= servers.size(); host++) {
            if (!servers.get(host - 1).isAlive()) {
                throw new IOException("node " + host + " has ended: " + Testbed.tail(log(host)));
            }
        }
    }

    void start(Product product) throws Exception {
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
        begin("Resident memory after the start, MiB");
        record(use().residentBytes() / (double) (1 << 20));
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

    /** Returns false if the row has failed, which the table then shows in the line that was begun last. */
    boolean attempt(Row row) throws IOException {
        try {
            row.measure(this);
            return true;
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
        Duration before = use().processorTime();
        long began = System.nanoTime();
        load.run();
        double seconds = (System.nanoTime() - began) / NANOS_PER_SECOND;
        return new Cost(seconds, use().processorTime().minus(before).toNanos() / NANOS_PER_SECOND);
    }

    private void record(double value) throws IOException {
        table.add(Table.Part.RESOURCES, label, column, value);
    }

    /** Records the rate and the processor time of a checked load that has handled a number of units, such as requests or MiB. */
    void record(Cost cost, double units) throws IOException {
        table.add(Table.Part.RATES, label, column, units / cost.seconds());
        table.add(Table.Part.PROCESSOR_TIME, label, column, 1000 * cost.processorSeconds() / units);
    }

    int scaled(int amount) {
        return (int) Math.max(1, Math.round(amount * scale));
    }

    /** The name of a bucket that does not exist yet. */
    String freshBucket() {
        return "compare-" + ++buckets;
    }

    /** A client that does not retry, and sends {@code Content-MD5} instead of the newer checksums. */
    S3Client client(int connections) throws IOException, GeneralSecurityException {
        TrustManager[] trust = trust();
        return S3Client.builder()
                .endpointOverride(endpoint(1))
                .region(Region.US_EAST_1)
                .credentialsProvider(StaticCredentialsProvider.create(
                        AwsBasicCredentials.create(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)))
                .serviceConfiguration(s3 -> s3.pathStyleAccessEnabled(true).chunkedEncodingEnabled(false))
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .addPlugin(LegacyMd5Plugin.create())
                .httpClientBuilder(Apache5HttpClient.builder()
                        .maxConnections(connections)
                        .socketTimeout(READY_TIMEOUT)
                        .tlsTrustManagersProvider(() -> trust))
                .overrideConfiguration(client -> client.retryStrategy(AwsRetryStrategy.doNotRetry()))
                .build();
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
        servers.forEach(Process::destroyForcibly);
        for (Process server : servers) {
            server.waitFor();
        }
        testbed.run(Map.of(), "rm -rf", home());
    }
}
