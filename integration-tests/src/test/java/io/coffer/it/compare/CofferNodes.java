package io.coffer.it.compare;

import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.it.AdminInterface;
import io.coffer.it.StoreProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;

/** The program of a checkout: {@code coffer server} on one host, or {@code coffer node} on each of several. */
record CofferNodes(Path checkout, boolean trustsNetwork) implements Product {
    static final int ADMIN_PORT = 9001;
    static final Map<String, String> ROOT_KEY = Map.of(
            "COFFER_ROOT_ACCESS_KEY", StoreProcess.ACCESS_KEY, "COFFER_ROOT_SECRET_KEY", StoreProcess.SECRET_KEY);

    private static final List<Integer> METASERVERS = List.of(1, 2, 3);

    /** The system group and three bucket groups. */
    private static final int GROUPS = 4;

    @Override
    public String describe(Testbed testbed, boolean tls) throws IOException, InterruptedException {
        Path target = checkout.resolve("deploy/target");
        boolean cached = target.resolve("server.aot").toFile().lastModified()
                > target.resolve("coffer.jar").toFile().lastModified();
        String options = System.getenv().getOrDefault("COFFER_JAVA_OPTS", "");
        return testbed.run(Map.of(), "env", program(), "--version")
                        .lines()
                        .findFirst()
                        .orElseThrow()
                + (cached ? "" : " **without its class cache**")
                + (options.isEmpty() ? "" : " with the JVM options `" + options + "`")
                + (testbed.hosts().size() == 1
                        ? ", with one directory"
                        : ", as four nodes with `ec-2+2` and TLS between them"
                                + (trustsNetwork ? " except for the bodies on lanes" : "")
                                + (tls ? ", and with the backup on the data disks" : ""));
    }

    private String program() {
        return checkout.resolve("coffer").toString();
    }

    private static Map<String, String> variables(Turn turn) {
        Map<String, String> variables = new HashMap<>(ROOT_KEY);
        if (turn.tls()) {
            variables.put("COFFER_TLS_ENABLED", "true");
            variables.put("COFFER_TLS_CERTIFICATE", turn.testbed.certificate().toString());
            variables.put("COFFER_TLS_KEY", turn.testbed.key().toString());
        }
        return variables;
    }

    /** Adds the variables that only the first node has. */
    private static Map<String, String> ofFirst(Turn turn, Map<String, String> ofAll) {
        Map<String, String> variables = new HashMap<>(ofAll);
        if (turn.opensPorts) {
            variables.put("COFFER_SFTP_ADDRESS", turn.testbed.address(1) + ":" + SFTP_PORT);
            variables.put("COFFER_SWIFT_ADDRESS", turn.testbed.address(1) + ":" + SWIFT_PORT);
        }
        return variables;
    }

    /** A single node keeps a share of its key in the directory of {@code XDG_STATE_HOME}. */
    private List<String> server(Path directory, String address) {
        return List.of(
                "env",
                "XDG_STATE_HOME=" + directory + "/state",
                program(),
                "server",
                directory + "/data",
                "--s3=" + address + ":" + S3_PORT,
                "--admin=" + address + ":" + ADMIN_PORT);
    }

    @Override
    public void startRemote(Turn turn) throws IOException {
        Path directory = Files.createDirectories(turn.home().resolve("remote"));
        turn.launchBeside(variables(turn), server(directory, turn.testbed.ownAddress()), directory.resolve("log"));
    }

    @Override
    public Operator operator(Turn turn) throws IOException {
        return CofferOperator.connect(turn, program());
    }

    @Override
    public void start(Turn turn) throws IOException {
        List<Integer> hosts = turn.testbed.hosts();
        Map<String, String> variables = variables(turn);
        if (hosts.size() == 1) {
            turn.launch(ofFirst(turn, variables), server(turn.home(), turn.testbed.address(1)));
        } else {
            if (trustsNetwork) {
                variables.put(
                        "COFFER_NODE_TRUSTED_NETWORKS",
                        hosts.stream().map(turn.testbed::address).collect(Collectors.joining(",")));
            }
            for (int host : hosts) {
                configure(turn, host);
                turn.launch(
                        host == 1 ? ofFirst(turn, variables) : variables,
                        List.of(program(), "node", "--config", turn.home() + "/config.yaml"));
                awaitLine(turn, 1, "started metaserver");
            }
        }
        for (int host : hosts) {
            awaitLine(turn, host, "ready");
        }
    }

    static void awaitLine(Turn turn, int host, String beginning) throws IOException {
        turn.await(
                "node " + host + " prints " + beginning,
                () -> turn.log(host).lines().anyMatch(line -> line.startsWith(beginning)));
    }

    private static void configure(Turn turn, int host) throws IOException {
        boolean votes = METASERVERS.contains(host);
        String text = """
                roles: [%4$sgateway, dataserver]
                disks: ["%2$s/disk"]
                s3: {address: "%3$s:%5$d"}
                admin: {address: "%3$s:%7$d"}
                chunks: {address: "%3$s:9200"}
                node:
                  name: node-%1$d
                  location: site/rack/node-%1$d
                  directory: "%2$s/data"
                  metaservers: [%6$s]
                """.formatted(
                        host,
                        turn.home(),
                        turn.testbed.address(host),
                        votes ? "metaserver, " : "",
                        S3_PORT,
                        METASERVERS.stream()
                                .map(other -> '"' + turn.testbed.address(other) + ":9100\"")
                                .collect(Collectors.joining(", ")),
                        ADMIN_PORT);
        if (host == 1) {
            text += "initialize: true\nfounding: {protection: ec-2+2}\n";
        } else {
            String token = AdminInterface.newToken(metaserverAdmin(turn, 1), votes ? "metaserver" : "gateway");
            Files.writeString(turn.directory(host).resolve("token"), token);
            text += "  token-file: \"%s/token\"\n".formatted(turn.home());
        }
        if (votes) {
            text += """
                    rpc: {address: "%1$s:9100"}
                    raft: {address: "%1$s:9101"}
                    metaserver: {admin: "%2$s"}
                    """.formatted(
                    turn.testbed.address(host), metaserverAdmin(turn, host).getAuthority());
        }
        Files.writeString(turn.directory(host).resolve("config.yaml"), text);
    }

    private static URI metaserverAdmin(Turn turn, int host) {
        return URI.create("http://" + turn.testbed.address(host) + ":9102");
    }

    @Override
    public void awaitRedundancy(Turn turn) throws Exception {
        if (turn.testbed.hosts().size() == 1) {
            return;
        }
        for (int host : METASERVERS) {
            turn.await("node " + host + " is one of three members of each group", () -> {
                try (InputStream metrics =
                        metaserverAdmin(turn, host).resolve("/metrics").toURL().openStream()) {
                    return new String(metrics.readAllBytes(), StandardCharsets.UTF_8)
                                    .lines()
                                    .filter(line -> line.startsWith("coffer_raft_members{") && line.endsWith(" 3.0"))
                                    .count()
                            >= GROUPS;
                }
            });
        }
        if (turn.tls()) {
            awaitBackup(turn);
        }
    }

    /** {@code coffer setup} ends by asking for the recovery key, which switches the backup on. */
    private static void awaitBackup(Turn turn) throws Exception {
        AdminClient admin = CofferOperator.of(turn).admin();
        JsonNode _ = turn.once("recovery key", JsonNode.class, () -> admin.post(Map.of(), "recovery-key"));
        turn.await(
                "the backup on the data disks is current",
                () -> admin.get("status").at("/diskBackup/state").asString().equals("CURRENT"));
    }

    @Override
    public boolean needsWarmUp() {
        return true;
    }
}
