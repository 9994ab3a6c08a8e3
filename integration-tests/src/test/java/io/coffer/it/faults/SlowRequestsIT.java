package io.coffer.it.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertAll;

import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.InProcessAdmin;
import io.coffer.it.AdminInterface;
import io.coffer.it.HostNetwork;
import io.coffer.it.JoinedCluster;
import io.coffer.it.LoopFileSystem;
import io.coffer.it.OwnCluster;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;

/**
 * Makes the requests of a cluster slow for each reason, and reads that reason from the health at another gateway. Each gateway judges its own last
 * minute, so the cases take turns among the gateways instead of waiting for the traces of the previous one to fade.
 */
@OwnCluster
@Isolated
@Tag(Suite.CLUSTER)
class SlowRequestsIT {
    private static final int HOSTS = 4;
    private static final int MIB = 1 << 20;
    private static final Duration SOON = Duration.ofSeconds(150);
    private static final String BUCKET = "work";
    private static final String PREFIX = "Requests are slow because ";

    private static final Map<String, String> ROOT_KEY = Map.of(
            "COFFER_ROOT_ACCESS_KEY", StoreProcess.ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", StoreProcess.SECRET_KEY);

    private final Set<String> earlier = new HashSet<>();
    private HostNetwork network;
    private JoinedCluster cluster;
    private LoopFileSystem stalling;

    private interface Step {
        void run(Store client, int worker) throws Exception;
    }

    @Test
    void healthNamesEachCauseAndNoneUnderFullLoad(@TempDir Path directory) throws Exception {
        HostNetwork.assumePossible();
        LoopFileSystem.assumePossible(LoopFileSystem.Kind.EXT4);
        Path mountPoint = Files.createDirectories(directory.resolve("node-4")).resolve("disk");
        try (HostNetwork made = HostNetwork.make(HOSTS);
                LoopFileSystem disk =
                        LoopFileSystem.make(LoopFileSystem.Kind.EXT4, directory.resolve("image"), mountPoint, 16_000);
                JoinedCluster started = JoinedCluster.startNodes(directory, made, HOSTS)) {
            network = made;
            cluster = started;
            stalling = disk;
            awaitWhole();
            try (Store client = client(0)) {
                client.s3().createBucket(create -> create.bucket(BUCKET));
                client.s3().createBucket(create -> create.bucket("limited"));
            }
            assertAll(
                    () -> underFullLoad(0),
                    () -> withSlowClient(1),
                    () -> withRateLimit(2),
                    () -> withStallingDisk(0),
                    () -> withSlowLink(1),
                    () -> withStarvedProcessors(2),
                    () -> duringRebuild(0));
        }
    }

    private void underFullLoad(int gateway) throws Exception {
        byte[] body = noise(8 * MIB);
        try (Workers _ = new Workers(gateway, 48, (client, worker) -> {
            put(client, BUCKET, worker, body);
            for (int i = 0; i < 3; i++) {
                client.s3()
                        .getObject(
                                get -> get.bucket(BUCKET).key("key-" + worker),
                                (_, in) -> in.transferTo(OutputStream.nullOutputStream()));
            }
        })) {
            await().during(Duration.ofSeconds(75))
                    .atMost(SOON)
                    .pollInterval(Duration.ofSeconds(3))
                    .failFast(() -> assertThat(causes()).isEmpty())
                    .until(() -> true);
        }
        assertThat(cluster.admin(3, "request", "list", "--kind", "slow"))
                .as("the requests that the load made slow")
                .hasSizeGreaterThan(50);
    }

    private void withSlowClient(int gateway) throws Exception {
        try (Workers _ = new Workers(
                gateway,
                2,
                (client, worker) -> client.s3()
                        .putObject(
                                put -> put.bucket(BUCKET).key("slow-" + worker),
                                RequestBody.fromContentProvider(
                                        Trickle::new, Trickle.LENGTH, "application/octet-stream")))) {
            expect("the client at " + network.ownAddress() + " sends or reads slowly.");
        }
        expectSlowIn("client");
    }

    private void withRateLimit(int gateway) throws Exception {
        cluster.admin(0, "rate-limit", "set", "--bucket", "limited", "--bytes-in", "400KiB/s");
        byte[] body = noise(MIB);
        try (Workers _ = new Workers(gateway, 2, (client, worker) -> put(client, "limited", worker, body))) {
            expect("a rate limit delays those for account root.");
        }
        expectSlowIn("rate limit");
    }

    private void withStallingDisk(int gateway) throws Exception {
        try (Workers _ = new Workers(gateway, 1, (_, _) -> {
                    try (AutoCloseable _ = stalling.freeze()) {
                        Thread.sleep(1800);
                    }
                });
                Workers _ = uploads(gateway, 4, MIB / 4)) {
            // The store may learn to avoid the disk before its requests count as slow for long.
            String disk = "node-4:" + stalling.root();
            earlier.add("they wait for the disk " + disk + ".");
            await().atMost(SOON)
                    .pollInterval(Duration.ofSeconds(3))
                    .untilAsserted(() ->
                            assertThat(admin("health")).containsAnyOf("REQUESTS_SLOW: " + disk, "DISK_SLOW: " + disk));
            assertThat(causes()).isSubsetOf(earlier);
        }
        expectSlowIn("disks (slowest node-4:");
        awaitWhole();
    }

    private void withSlowLink(int gateway) throws Exception {
        network.slowIncoming(3, 10_000);
        try (Workers _ = uploads(gateway, 4, MIB)) {
            expect("the network of the host node-3 is slow.");
        } finally {
            network.heal(3);
        }
        expectSlowIn("disks (slowest node-3:");
        awaitWhole();
    }

    private void withStarvedProcessors(int gateway) throws Exception {
        List<Process> burners = new ArrayList<>();
        try (Workers _ = uploads(gateway, 4, MIB)) {
            for (int i = 0; i < 30 * Runtime.getRuntime().availableProcessors(); i++) {
                burners.add(new ProcessBuilder("sh", "-c", "while :; do :; done").start());
            }
            expect("Coffer gets too little processor time on host node-3.");
        } finally {
            burners.forEach(Process::destroyForcibly);
        }
        awaitWhole();
    }

    /** All links are narrow, so that the rebuild and the clients compete for them. */
    private void duringRebuild(int gateway) throws Exception {
        for (int host = 1; host <= HOSTS; host++) {
            network.slow(host, 16_000);
        }
        cluster.admin(0, "node", "drain", "node-2-dataserver");
        try (Workers _ = uploads(gateway, 2, MIB)) {
            expect("the store is rebuilding or moving data.");
        }
    }

    private void expect(String cause) throws Exception {
        awaitOnly(cause);
        assertThat(admin("health")).contains(PREFIX + cause.replaceFirst("\\.$", ""));
    }

    /** Runs after the fault, during which the gateways may not reach one another in time. */
    private void expectSlowIn(String phase) {
        await().atMost(SOON)
                .ignoreException(IOException.class)
                .untilAsserted(() -> assertThat(admin("request", "list", "--kind", "slow", "--limit", "10"))
                        .contains("% " + phase));
    }

    private String admin(String... words) throws IOException {
        return InProcessAdmin.run(
                ROOT_KEY,
                Stream.concat(
                                Stream.of(
                                        "--admin",
                                        cluster.adminInterfaces().getLast().toString()),
                                Stream.of(words))
                        .toArray(String[]::new));
    }

    /** Fails at once if a wrong cause is named, other than that of an earlier case. */
    private void awaitOnly(String cause) {
        await(cause)
                .atMost(SOON)
                .pollInterval(Duration.ofSeconds(3))
                .ignoreException(IOException.class)
                .until(() -> {
                    Set<String> named = causes();
                    named.removeAll(earlier);
                    assertThat(named).isSubsetOf(cause);
                    return !named.isEmpty();
                });
        earlier.add(cause);
    }

    private Set<String> causes() throws IOException {
        JsonNode health = AdminInterface.health(cluster.adminInterfaces().getLast());
        return Stream.of("alarms", "notices")
                .flatMap(list -> health.path(list).valueStream())
                .map(alarm -> alarm.path("problem").asString())
                .filter(problem -> problem.startsWith(PREFIX))
                .map(problem -> problem.substring(PREFIX.length()))
                .collect(Collectors.toCollection(HashSet::new));
    }

    private void awaitWhole() {
        await().atMost(SOON)
                .pollInterval(Duration.ofSeconds(2))
                .ignoreException(IOException.class)
                .until(() -> {
                    JsonNode status = cluster.adminStatus(0);
                    return status.path("redundancy").asString().equals("WHOLE")
                            && status.path("openVolumes").asInt() > 0;
                });
    }

    private Workers uploads(int gateway, int workers, int length) {
        byte[] body = noise(length);
        return new Workers(gateway, workers, (client, worker) -> {
            put(client, BUCKET, 100 + worker, body);
            Thread.sleep(200);
        });
    }

    private static void put(Store client, String bucket, int worker, byte[] body) {
        client.s3().putObject(put -> put.bucket(bucket).key("key-" + worker), RequestBody.fromBytes(body));
    }

    private static byte[] noise(int length) {
        byte[] bytes = new byte[length];
        new Random(length).nextBytes(bytes);
        return bytes;
    }

    private Store client(int gateway) {
        return new Store(
                cluster.gateways().get(gateway),
                cluster.adminInterfaces().get(gateway),
                StoreProcess.ACCESS_KEY,
                StoreProcess.SECRET_KEY);
    }

    /** Repeats a step until it is closed. A request may fail under these faults. */
    private final class Workers implements AutoCloseable {
        private final ExecutorService threads = Executors.newCachedThreadPool();
        private final List<Future<?>> runs = new ArrayList<>();
        private final Store client;
        private volatile boolean stopping;

        Workers(int gateway, int count, Step step) {
            client = client(gateway);
            IntStream.range(0, count)
                    .forEach(worker -> runs.add(threads.submit(() -> {
                        while (!stopping) {
                            try {
                                step.run(client, worker);
                            } catch (SdkException e) {
                                System.out.println("a request has failed: " + e.getMessage());
                            }
                        }
                        return null;
                    })));
        }

        @Override
        public void close() throws ExecutionException, InterruptedException {
            stopping = true;
            try (client;
                    threads) {
                for (Future<?> run : runs) {
                    run.get();
                }
            }
        }
    }

    /** A body that takes three seconds. */
    private static final class Trickle extends InputStream {
        static final int LENGTH = 30 << 16;

        private int position;

        @Override
        public int read() {
            if (position % (1 << 16) == 0) {
                LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
            }
            return position++ < LENGTH ? 0 : -1;
        }
    }
}
