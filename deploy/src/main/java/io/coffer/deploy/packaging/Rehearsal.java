package io.coffer.deploy.packaging;

import io.coffer.common.concurrent.CarrierWatch;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.cli.bench.UsualTraffic;
import io.coffer.deploy.cli.cluster.LoopbackPorts;
import io.coffer.deploy.cli.tree.CommandTree;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BooleanSupplier;

/**
 * A small cluster and two one-process stores within this one process, under a little load. A JVM that watches it learns which classes
 * servers use and how the busy methods behave. From that, {@code deploy/src/main/launcher/train} makes the cache from which they start.
 * It is never part of a server.
 */
final class Rehearsal {
    private static final String ACCESS_KEY = "training-access-key";
    private static final String SECRET_KEY = "training-secret-key-0123456789";
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 100;
    private static final int NODES = 4;
    private static final Duration STORE_TRAFFIC = Duration.ofSeconds(6);

    private final FileSystem directory;
    private final String path;
    private final Set<Integer> ports = new HashSet<>();
    private final int metaserver;
    private volatile boolean failed;

    private Rehearsal(String path) throws IOException {
        this.directory = RealFileSystem.at(path);
        this.path = path;
        this.metaserver = freePort();
    }

    /**
     * Runs the rehearsal. The arguments are a working directory, the seconds of traffic for the cluster, and the
     * command that starts {@code coffer} in another JVM, which records the classes that tools use.
     */
    public static void main(String[] args) {
        CarrierWatch.start();
        try {
            new Rehearsal(args[0])
                    .run(
                            Duration.ofSeconds(Long.parseLong(args[1])),
                            List.of(args).subList(2, args.length));
        } catch (Exception e) {
            System.err.println("the rehearsal failed: " + e);
            // The servers would keep the process alive, and their shutdown hooks would report success.
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }

    private void run(Duration clusterTraffic, List<String> tool) throws Exception {
        int store = freePort();
        int storeAdmin = freePort();
        serve("server", path + "/store", "--s3", "127.0.0.1:" + store, "--admin", "127.0.0.1:" + storeAdmin);
        awaitReady(storeAdmin);
        bench(store);
        UsualTraffic.READS.send(url(store), "usual-traffic", ACCESS_KEY, SECRET_KEY, STORE_TRAFFIC);
        askOverTls(tool);
        cluster(clusterTraffic);
    }

    /**
     * Runs a tool over TLS, as the hosts of {@code coffer setup} require. The classes of TLS take a tool longer to load
     * than all others.
     */
    private void askOverTls(List<String> tool) throws IOException, InterruptedException {
        int admin = freePort();
        String config = "tls.enabled: true\n" + address("s3.address", freePort()) + address("admin.address", admin);
        directory.replace("tls.yaml", config.getBytes(StandardCharsets.UTF_8));
        serve("server", path + "/tls", "--config", path + "/tls.yaml");
        String[] status = {
            "admin", "--admin", "https://127.0.0.1:" + admin, "--ca", path + "/tls/keys/certificate.pem", "status"
        };
        await("the store with TLS answers", () -> CommandTree.run(status) == 0);
        List<String> command = new ArrayList<>(tool);
        command.addAll(List.of(status));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("the tool failed");
        }
    }

    /** Starts four nodes, and sends coded and replicated objects through all their gateways. All but the first serve TLS, as installed hosts do. */
    private void cluster(Duration traffic) throws Exception {
        int admin = freePort();
        List<Integer> gateways = new ArrayList<>();
        for (int i = 0; i < NODES; i++) {
            gateways.add(freePort());
        }
        startNode(
                0,
                gateways.getFirst(),
                freePort(),
                "initialize: true\nfounding.protection: ec-2+2\n" + metaserver(metaserver, admin));
        awaitReady(admin);
        try (AdminClient client =
                new AdminClient(URI.create(url(admin)), ACCESS_KEY, SECRET_KEY, Trust.SYSTEM, InstantSource.system())) {
            for (int i = 1; i < NODES; i++) {
                boolean votes = i < NODES - 1;
                String token = client.post(Map.of("role", votes ? "metaserver" : "gateway"), "tokens")
                        .path("token")
                        .asString();
                startNode(
                        i,
                        gateways.get(i),
                        freePort(),
                        "node.token: " + token + "\n"
                                + (votes ? metaserver(freePort(), freePort()) : "roles: [gateway, dataserver]\n")
                                + "tls.enabled: true\n");
            }
            for (int gateway : gateways) {
                await("port " + gateway + " is open", () -> isOpen(gateway));
            }
            await(
                    "both metadata groups have followers",
                    () -> get(admin, "/metrics")
                                    .orElse("")
                                    .lines()
                                    .filter(line -> line.matches("coffer_raft_members.* 3.0"))
                                    .count()
                            == 2);
        }

        send(gateways, "coded", traffic);
        await(
                "new buckets are replicated",
                () -> CommandTree.run("admin", "--admin", url(admin), "protection", "default", "replica-3") == 0);
        send(gateways, "replicated", traffic.dividedBy(2));
    }

    private static void send(List<Integer> gateways, String bucket, Duration duration) throws Exception {
        List<Callable<Boolean>> clients = new ArrayList<>();
        for (int port : gateways) {
            String url = port == gateways.getFirst() ? url(port) : "https://127.0.0.1:" + port;
            for (UsualTraffic traffic : List.of(UsualTraffic.WRITES, UsualTraffic.BACKUPS)) {
                String own = bucket + clients.size();
                clients.add(() -> {
                    traffic.send(url, own, ACCESS_KEY, SECRET_KEY, duration);
                    return true;
                });
            }
        }
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            for (Future<Boolean> client : threads.invokeAll(clients)) {
                client.get();
            }
        }
    }

    /**
     * The settings of a metaserver. Each gets the same number of groups, because any may become leader and add groups
     * up to its own setting.
     */
    private String metaserver(int rpc, int admin) throws IOException {
        return "founding.bucket-groups: 1\n" + address("rpc.address", rpc) + address("raft.address", freePort())
                + address("metaserver.admin", admin);
    }

    private static String address(String key, int port) {
        return key + ": 127.0.0.1:" + port + "\n";
    }

    private static String url(int port) {
        return "http://127.0.0.1:" + port;
    }

    /** Starts one node. Its gateway does not read the files of the other nodes, which are on other hosts in a real cluster. */
    private void startNode(int number, int s3, int admin, String more) throws IOException {
        String name = "node-" + number;
        String config = """
        node.name: %1$s
        node.location: site/rack/%1$s
        node.directory: "%2$s/%1$s"
        node.metaservers: ["127.0.0.1:%3$d"]
        disks: ["%2$s/%1$s-disk"]
        read-files: false
        """.formatted(name, path, metaserver)
                + address("s3.address", s3)
                + address("admin.address", admin)
                + address("chunks.address", freePort())
                + address("dataserver.admin", freePort())
                + more;
        directory.replace(name + ".yaml", config.getBytes(StandardCharsets.UTF_8));
        serve("node", "--config", path + "/" + name + ".yaml");
    }

    /** Starts a command that ends only if it fails. */
    private void serve(String... command) {
        Thread.ofPlatform().daemon().start(() -> {
            CommandTree.run(command);
            failed = true;
        });
    }

    private void awaitReady(int admin) throws IOException, InterruptedException {
        await(url(admin) + " is ready", () -> get(admin, "/readyz").isPresent());
    }

    private void await(String event, BooleanSupplier happened) throws IOException, InterruptedException {
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!happened.getAsBoolean()) {
            if (failed || System.nanoTime() > deadline) {
                throw new IOException("gave up waiting until " + event);
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean isOpen(int port) {
        try (Socket _ = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static Optional<String> get(int admin, String resource) {
        try (InputStream body = URI.create(url(admin) + resource).toURL().openStream()) {
            return Optional.of(new String(body.readAllBytes(), StandardCharsets.UTF_8));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    private static void require(String... command) throws IOException {
        if (CommandTree.run(command) != 0) {
            throw new IOException("coffer " + command[0] + " failed");
        }
    }

    private static void bench(int s3) throws IOException {
        for (String workload : List.of("mixed", "list")) {
            require(
                    "bench",
                    workload,
                    "--endpoint",
                    "http://127.0.0.1:" + s3,
                    "--access-key",
                    ACCESS_KEY,
                    "--secret-key",
                    SECRET_KEY,
                    "--size",
                    "20KiB",
                    "--objects",
                    "20",
                    "--concurrency",
                    "2",
                    "--warmup",
                    "0s",
                    "--operations",
                    "20");
        }
    }

    private int freePort() throws IOException {
        return LoopbackPorts.free(ports);
    }
}
