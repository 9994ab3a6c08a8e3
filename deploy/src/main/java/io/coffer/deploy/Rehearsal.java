package io.coffer.deploy;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.deploy.cli.admin.AdminClient;
import io.coffer.deploy.cli.admin.AdminFailure;
import io.coffer.deploy.cli.bench.UsualTraffic;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A small cluster and a one-process store within this one process, under a little load. A JVM that watches it learns which classes
 * servers use and how the busy methods behave. From that, {@code deploy/src/main/launcher/train} makes the cache from which they start.
 * It is never part of a server.
 */
final class Rehearsal {
    private static final String ACCESS_KEY = "training-access-key";
    private static final String SECRET_KEY = "training-secret-key-0123456789";
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final long POLL_MILLIS = 100;
    private static final Duration CLUSTER_TRAFFIC = Duration.ofSeconds(1);
    private static final Duration STORE_TRAFFIC = Duration.ofSeconds(6);

    private final FileSystem directory;
    private final String path;
    private final int metaserver;

    private Rehearsal(String path) throws IOException {
        this.directory = RealFileSystem.at(path);
        this.path = path;
        this.metaserver = freePort();
    }

    /** Needs a directory for it all, and then the command that starts {@code coffer} in another JVM, which learns what tools use. */
    public static void main(String[] args) throws Exception {
        new Rehearsal(args[0]).run(List.of(args).subList(1, args.length));
        System.exit(0);
    }

    private void run(List<String> tool) throws Exception {
        int admin = freePort();
        start(
                "metaserver",
                "metaserver-1",
                "",
                admin,
                "initialize: true\nfounding:\n  protection: replica-1\n" + listen("rpc", metaserver)
                        + listen("raft", freePort()));
        List<String> tokens = tokens(admin, "metaserver", "dataserver", "gateway");
        start(
                "metaserver",
                "metaserver-2",
                tokens.get(0),
                freePort(),
                listen("rpc", freePort()) + listen("raft", freePort()));
        start(
                "dataserver",
                "dataserver-1",
                tokens.get(1),
                freePort(),
                "disks: [\"" + path + "/disk\"]\n" + listen("chunks", freePort()));
        int s3 = freePort();
        start("gateway", "gateway-1", tokens.get(2), freePort(), listen("s3", s3));
        bench(s3);
        UsualTraffic.send("http://127.0.0.1:" + s3, ACCESS_KEY, SECRET_KEY, CLUSTER_TRAFFIC);
        int store = freePort();
        int storeAdmin = freePort();
        serve(
                storeAdmin,
                "server",
                path + "/store",
                "--s3",
                "127.0.0.1:" + store,
                "--admin",
                "127.0.0.1:" + storeAdmin);
        UsualTraffic.send("http://127.0.0.1:" + store, ACCESS_KEY, SECRET_KEY, STORE_TRAFFIC);
        List<String> command = new ArrayList<>(tool);
        command.addAll(List.of("admin", "--admin", "http://127.0.0.1:" + storeAdmin, "node", "list"));
        if (new ProcessBuilder(command).inheritIO().start().waitFor() != 0) {
            throw new IOException("the tool failed");
        }
    }

    private static String listen(String what, int port) {
        return what + ":\n  address: 127.0.0.1:" + port + "\n";
    }

    private void start(String role, String name, String token, int admin, String more) throws Exception {
        String config =
                "node:\n  name: " + name + "\n  location: site/rack/" + name + "\n  directory: \"" + path + "/" + name
                        + "\"\n  metaservers: [\"127.0.0.1:" + metaserver + "\"]\n"
                        + (token.isEmpty() ? "" : "  token: " + token + "\n")
                        + listen("admin", admin) + more;
        directory.replace(name + ".yaml", config.getBytes(StandardCharsets.UTF_8));
        serve(admin, role, "--config", path + "/" + name + ".yaml");
    }

    /** Runs a command that doesn't end; returns when it is ready. */
    private static void serve(int admin, String... command) throws Exception {
        Thread.ofPlatform().daemon().start(() -> Coffer.run(command));
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        while (!isReady(admin)) {
            if (System.nanoTime() > deadline) {
                throw new IOException(String.join(" ", command) + " isn't ready");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    private static boolean isReady(int admin) {
        try {
            URI.create("http://127.0.0.1:" + admin + "/readyz")
                    .toURL()
                    .openStream()
                    .close();
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private static List<String> tokens(int admin, String... roles) throws AdminFailure {
        List<String> tokens = new ArrayList<>();
        URI url = URI.create("http://127.0.0.1:" + admin);
        try (AdminClient client = new AdminClient(url, ACCESS_KEY, SECRET_KEY, Trust.SYSTEM, InstantSource.system())) {
            for (String role : roles) {
                tokens.add(client.post(Map.of("role", role), "tokens")
                        .path("token")
                        .asString());
            }
        }
        return tokens;
    }

    private static void bench(int s3) throws IOException {
        for (String workload : List.of("mixed", "list")) {
            int exit = Coffer.run(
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
            if (exit != 0) {
                throw new IOException("the load failed");
            }
        }
    }

    private static int freePort() throws IOException {
        try (ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            return socket.getLocalPort();
        }
    }
}
