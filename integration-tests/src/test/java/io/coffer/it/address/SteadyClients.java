package io.coffer.it.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.coffer.rules.Checkout;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import javax.net.ssl.TrustManagerFactory;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.http.apache5.Apache5HttpClient;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The current AWS SDKs for Java, Python, JavaScript and Go, with no setting but the endpoint, its authority and the keys. Each has three workers, which
 * upload an object, download it and pause. Java runs here, and the others are the programs {@code clients/sdks/steady.*}, which end with their input.
 *
 * <p>A key begins with the SDK and the worker, and ends with the size. The content is the key, repeated. Each call is reported in a line: {@code put},
 * {@code got} or {@code cut} with the key and the milliseconds, or {@code error} with the key and the cause. A download is cut if its connection
 * breaks after the SDK has handed the body to the program.
 */
final class SteadyClients implements AutoCloseable {
    private static final Path PROGRAMS = Checkout.directory().resolve("integration-tests/clients/sdks");
    private static final Path INSTALLED = Path.of(
            System.getenv().getOrDefault("XDG_CACHE_HOME", System.getProperty("user.home") + "/.cache"), "coffer");
    private static final Path PYTHON = INSTALLED.resolve("python/bin/python3");
    private static final Path NODE_MODULES = INSTALLED.resolve("clients/node_modules");
    private static final Path GO_MODULE = INSTALLED.resolve("clients/go-sdk");

    private static final String BUCKET = "steady";
    private static final List<Integer> SIZES = List.of(1000, 300_000, 1_100_000);
    private static final int SDKS = 4;
    private static final int WORKERS = 3;
    private static final Duration PAUSE = Duration.ofSeconds(1);

    private final String endpoint;
    private final Path goProgram;
    private final Map<String, String> environment;

    /**
     * One for each worker. The SDK for Java spends an attempt on each pooled connection that has closed within the last two seconds, so with a shared pool no
     * server that is killed could keep it from failing.
     */
    private final List<S3Client> java = new ArrayList<>();

    private final List<Process> programs = new ArrayList<>();
    private final List<Thread> threads = new ArrayList<>();
    private final Queue<Call> calls = new ConcurrentLinkedQueue<>();
    private final Set<String> acknowledged = ConcurrentHashMap.newKeySet();
    private volatile boolean ended;

    /** One line of a client. */
    record Call(String outcome, String key, String detail) {
        String sdk() {
            return key.substring(0, key.indexOf('-'));
        }

        private String worker() {
            return key.substring(0, key.indexOf('-', key.indexOf('-') + 1));
        }

        boolean failed() {
            return outcome.equals("error");
        }
    }

    static void assumeInstalled() {
        for (Path part : List.of(PYTHON, NODE_MODULES.resolve("@aws-sdk/client-s3"), GO_MODULE)) {
            assumeTrue(Files.exists(part), part + " is missing: run .ci/install cluster");
        }
    }

    /** Returns the compiled program. */
    static Path compileGo(Path temp) throws IOException {
        Path program = temp.resolve("steady");
        Process build = new ProcessBuilder("go", "build", "-o", "" + program, "" + PROGRAMS.resolve("steady.go"))
                .directory(GO_MODULE.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(build.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(build.onExit().join().exitValue()).as(output).isZero();
        return program;
    }

    SteadyClients(String endpoint, Path authority, PackagedHost.Key key, Path goProgram)
            throws IOException, GeneralSecurityException {
        this.endpoint = endpoint;
        this.goProgram = goProgram;
        this.environment = Map.of(
                "AWS_ACCESS_KEY_ID", key.accessKey(),
                "AWS_SECRET_ACCESS_KEY", key.secretKey(),
                "AWS_REGION", "us-east-1",
                "AWS_DEFAULT_REGION", "us-east-1",
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_CONFIG_FILE", "/dev/null",
                "AWS_CA_BUNDLE", authority.toString(),
                "NODE_EXTRA_CA_CERTS", authority.toString(),
                "NODE_PATH", NODE_MODULES.toString());
        for (int worker = 0; worker < WORKERS; worker++) {
            java.add(javaClient(endpoint, authority, key));
        }
    }

    private static S3Client javaClient(String endpoint, Path authority, PackagedHost.Key key)
            throws IOException, GeneralSecurityException {
        return S3Client.builder()
                .httpClientBuilder(
                        Apache5HttpClient.builder().tlsTrustManagersProvider(trust(authority)::getTrustManagers))
                .endpointOverride(URI.create(endpoint))
                .forcePathStyle(true)
                .region(Region.US_EAST_1)
                .credentialsProvider(
                        StaticCredentialsProvider.create(AwsBasicCredentials.create(key.accessKey(), key.secretKey())))
                .build();
    }

    private static TrustManagerFactory trust(Path authority) throws IOException, GeneralSecurityException {
        KeyStore roots = KeyStore.getInstance(KeyStore.getDefaultType());
        roots.load(null, null);
        try (InputStream pem = Files.newInputStream(authority)) {
            for (Certificate root : CertificateFactory.getInstance("X.509").generateCertificates(pem)) {
                roots.setCertificateEntry("root-" + roots.size(), root);
            }
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(roots);
        return trust;
    }

    void start() throws IOException {
        java.getFirst().createBucket(bucket -> bucket.bucket(BUCKET));
        run("" + PYTHON, "" + PROGRAMS.resolve("steady.py"), endpoint);
        run("node", "" + PROGRAMS.resolve("steady.js"), endpoint);
        run("" + goProgram, endpoint);
        for (int worker = 0; worker < WORKERS; worker++) {
            String name = "java-" + worker;
            S3Client client = java.get(worker);
            threads.add(Thread.ofPlatform().daemon().start(() -> work(client, name)));
        }
    }

    /** Begins all transfers at once, half of them uploads, and returns when they have ended. */
    void burst(int transfers) throws IOException, InterruptedException {
        run("" + goProgram, endpoint, "" + transfers);
        threads.getLast().join();
        assertThat(calls).filteredOn(call -> call.sdk().equals("burst")).hasSizeGreaterThan(transfers);
    }

    private void run(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment()
                .keySet()
                .removeIf(name ->
                        name.startsWith("AWS_") || name.toLowerCase(Locale.ROOT).endsWith("_proxy"));
        builder.environment().putAll(environment);
        Process program = builder.start();
        programs.add(program);
        threads.add(Thread.ofPlatform().daemon().start(() -> {
            try (BufferedReader lines = program.inputReader(StandardCharsets.UTF_8)) {
                lines.lines().map(line -> line.split(" ", 3)).forEach(words -> note(words[0], words[1], words[2]));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }));
    }

    private void note(String outcome, String key, String detail) {
        if (outcome.equals("put")) {
            acknowledged.add(key);
        }
        calls.add(new Call(outcome, key, detail));
    }

    private void work(S3Client client, String worker) {
        for (int number = 0; !ended; number++) {
            String key = worker + "-" + number + "-" + SIZES.get(number % SIZES.size());
            try {
                time(
                        "put",
                        key,
                        () -> client.putObject(
                                put -> put.bucket(BUCKET).key(key), RequestBody.fromBytes(content(key))));
                time("got", key, () -> read(client, key));
            } catch (RuntimeException e) {
                note("error", key, e.toString());
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                return;
            }
        }
    }

    private void time(String outcome, String key, Runnable call) {
        long begun = System.nanoTime();
        call.run();
        note(outcome, key, "" + Duration.ofNanos(System.nanoTime() - begun).toMillis());
    }

    private void read(S3Client client, String key) {
        byte[] found =
                client.getObjectAsBytes(get -> get.bucket(BUCKET).key(key)).asByteArrayUnsafe();
        if (!Arrays.equals(found, content(key))) {
            throw new IllegalStateException(key + " has wrong bytes");
        }
    }

    private static byte[] content(String key) {
        int size = Integer.parseInt(key.substring(key.lastIndexOf('-') + 1));
        return Arrays.copyOf(key.repeat(size / key.length() + 1).getBytes(StandardCharsets.US_ASCII), size);
    }

    /** Waits until every worker has ended a further call, and returns the calls since the last time. */
    List<Call> awaitProgress() {
        List<Call> all = new ArrayList<>(take());
        List<Call> further = new ArrayList<>();
        await().atMost(Duration.ofMinutes(3)).until(() -> {
            further.addAll(take());
            return further.stream().map(Call::worker).distinct().count() == SDKS * WORKERS;
        });
        all.addAll(further);
        return all;
    }

    private List<Call> take() {
        return Stream.generate(calls::poll).takeWhile(call -> call != null).toList();
    }

    /** Ends the load, reads every acknowledged object back, and returns the last calls. */
    List<Call> finish() throws IOException, InterruptedException {
        ended = true;
        for (Process program : programs) {
            program.getOutputStream().close();
        }
        for (Thread thread : threads) {
            thread.join();
        }
        acknowledged.parallelStream().forEach(key -> read(java.getFirst(), key));
        System.out.println(acknowledged.size() + " objects were read back");
        return take();
    }

    @Override
    public void close() {
        ended = true;
        programs.forEach(Process::destroyForcibly);
        java.forEach(S3Client::close);
    }
}
