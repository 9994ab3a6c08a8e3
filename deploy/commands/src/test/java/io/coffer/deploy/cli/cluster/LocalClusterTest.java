package io.coffer.deploy.cli.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.node.RemovedNodeExit;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that exists already, with a script in the place of {@code coffer}: it does what the file {@code fate} beside a configuration says. */
final class LocalClusterTest {
    private static final Map<String, String> ROOT =
            Map.of(RootCredentials.ACCESS_VARIABLE, "AKIAROOT", RootCredentials.SECRET_VARIABLE, "0123456789abcdef");
    private static final String READY = "echo 'ready: here'; exec sleep 600";
    private static final ClusterLayout.Size SIZE = new ClusterLayout.Size(1, 2, 1, 20_000);

    @TempDir
    private Path directory;

    private Path launcher;
    private HttpServer admin;
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());

    @BeforeEach
    void found() throws Exception {
        launcher = directory.resolve("coffer");
        Files.writeString(launcher, """
                #!/bin/sh
                fate=$(dirname "$3")/fate
                [ -e "$fate" ] || { echo 'ready: here'; exec sleep 600; }
                . "$fate"
                """);
        Files.setPosixFilePermissions(launcher, PosixFilePermissions.fromString("rwx------"));
        admin = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        admin.createContext("/", this::answer);
        admin.start();
        int[] port = {20_100};
        // The third is that of the metaserver's admin interface.
        ClusterLayout layout = ClusterLayout.of(
                SIZE, () -> port[0]++ == 20_102 ? admin.getAddress().getPort() : port[0]);
        FileSystem files = RealFileSystem.at(directory.toString());
        layout.write(files);
        for (ClusterNode node : layout.nodes()) {
            new NodeFiles(files, directory.toString(), layout).write(node, "token", "replica-2");
            fate(node.name(), READY);
        }
    }

    private void fate(String node, String commands) throws Exception {
        Files.writeString(directory.resolve(node).resolve("fate"), commands + "\n");
    }

    @AfterEach
    void stop() throws Exception {
        try (LocalCluster cluster = open()) {
            cluster.stop();
        }
        admin.stop(0);
    }

    /** A cluster with a volume on the first two dataservers; the first one can be removed when that was asked for twice. */
    private void answer(HttpExchange exchange) throws IOException {
        String request =
                exchange.getRequestMethod() + " " + exchange.getRequestURI().getPath();
        asked.add(request);
        String answer = switch (request) {
            case "POST /v1/tokens" -> "{\"token\":\"made\"}";
            case "GET /v1/nodes" ->
                IntStream.rangeClosed(1, 3)
                        .mapToObj("{\"name\":\"dataserver-%d\",\"role\":\"dataserver\",\"state\":\"UP\"}"::formatted)
                        .collect(Collectors.joining(",", "{\"items\":[", "]}"));
            case "GET /v1/volumes" ->
                "{\"items\":[{\"members\":[{\"node\":\"dataserver-1\"},{\"node\":\"dataserver-2\"}]}]}";
            case "DELETE /v1/nodes/dataserver-1" ->
                Collections.frequency(asked, request) > 1
                        ? ""
                        : "{\"error\":{\"code\":\"InUse\",\"message\":\"it is still used by volume 1\"}}";
            default -> "";
        };
        byte[] bytes = answer.getBytes(StandardCharsets.UTF_8);
        int status = bytes.length == 0 ? 204 : answer.contains("error") ? 409 : 200;
        exchange.sendResponseHeaders(status, bytes.length == 0 ? -1 : bytes.length);
        exchange.getResponseBody().write(bytes);
        exchange.close();
    }

    private static List<String> names(LocalCluster cluster) throws Exception {
        return cluster.status().stream().map(line -> line.node().name()).toList();
    }

    @Test
    void aNodeIsAddedAndAnotherOneRemoved() throws Exception {
        try (LocalCluster cluster = open()) {
            cluster.start(SIZE, "replica-2", ROOT);
            assertThat(cluster.add(Node.Role.DATASERVER, ROOT).name()).isEqualTo("dataserver-3");
            assertThat(directory.resolve("dataserver-3/token")).hasContent("made");
            assertThat(cluster.status())
                    .allSatisfy(line -> assertThat(line.state()).isEqualTo(NodeProcess.State.READY));

            cluster.remove("dataserver-1", ROOT);
            assertThat(asked)
                    .containsSubsequence(
                            "POST /v1/tokens",
                            "POST /v1/nodes/dataserver-1/drain",
                            "DELETE /v1/nodes/dataserver-1",
                            "DELETE /v1/nodes/dataserver-1");
            assertThat(names(cluster)).containsExactly("metaserver-1", "dataserver-2", "gateway-1", "dataserver-3");
            assertThat(cluster.start(SIZE, "replica-2", ROOT).removed()).isEmpty();
            assertThat(names(cluster)).doesNotContain("dataserver-1");
        }
    }

    @Test
    void aDataserverWhoseDirectoryWasDeletedStaysStoppedAndIsReplacedUnderAnotherName() throws Exception {
        FileSystem files = RealFileSystem.at(directory.toString());
        for (String joined : List.of("metaserver-1", "gateway-1")) {
            files.createDirectories(joined + "/data/keys/" + NodeIdentity.FILE);
        }
        files.deleteRecursively("dataserver-1");
        try (LocalCluster cluster = open()) {
            assertThat(cluster.start(SIZE, "replica-2", ROOT).deleted()).containsExactly("dataserver-1");
            assertThat(asked).isEmpty();
            assertThatThrownBy(() -> cluster.restart("dataserver-1", ROOT)).hasMessageContaining("lost its directory");
            assertThat(cluster.add(Node.Role.DATASERVER, ROOT).name()).isEqualTo("dataserver-3");
            assertThat(cluster.remove("dataserver-1", ROOT)).isFalse();
            assertThat(names(cluster)).containsExactly("metaserver-1", "dataserver-2", "gateway-1", "dataserver-3");
        }
    }

    @Test
    void aRestoreStartsTheDataserversThatStillHaveTheirDirectories() throws Exception {
        RealFileSystem.at(directory.toString()).deleteRecursively("dataserver-1");
        try (LocalCluster cluster = open()) {
            cluster.startDataservers();
            assertThat(cluster.status())
                    .filteredOn(line -> line.pid().isPresent())
                    .extracting(line -> line.node().name())
                    .containsExactly("dataserver-2");
        }
    }

    @Test
    void whatOthersNeedIsNotRemoved() throws Exception {
        try (LocalCluster cluster = open()) {
            cluster.start(SIZE, "replica-2", ROOT);
            assertThatThrownBy(() -> cluster.remove("gateway-1", ROOT)).hasMessageContaining("the only gateway");
            assertThatThrownBy(() -> cluster.remove("dataserver-9", ROOT)).hasMessageContaining("no process");
            assertThat(asked).isEmpty();
        }
    }

    @Test
    void anotherMetaserverIsNamedToAllForTheirNextStart() throws Exception {
        Files.writeString(
                directory.resolve("dataserver-2/config.yaml"), "node:\n  metaservers: [\"elsewhere:9100\"]\n");
        try (LocalCluster cluster = open()) {
            cluster.start(SIZE, "replica-2", ROOT);
            String address = cluster.add(Node.Role.METASERVER, ROOT).address();
            assertThat(directory.resolve("gateway-1/config.yaml")).content().contains(", \"" + address + "\"]");
            assertThat(directory.resolve("dataserver-2/config.yaml")).content().contains("[\"elsewhere:9100\"]");
            assertThat(asked).containsExactly("POST /v1/tokens", "POST /v1/metaservers/metaserver-2");
        }
    }

    private LocalCluster open() throws Exception {
        return LocalCluster.open(directory.toString(), launcher.toString());
    }

    @Test
    void aNodeThatWasRemovedDoesNotKeepTheOthersFromStarting() throws Exception {
        fate(
                "dataserver-1",
                "echo 'node 1 was removed from the cluster: this process ends'; exit " + RemovedNodeExit.EXIT_CODE);
        try (LocalCluster cluster = open()) {
            assertThat(cluster.start(SIZE, "replica-2", ROOT).removed()).containsExactly("dataserver-1");
            assertThat(cluster.status())
                    .filteredOn(line -> line.state() == NodeProcess.State.READY)
                    .extracting(line -> line.node().name())
                    .isEqualTo(List.of("metaserver-1", "dataserver-2", "gateway-1"));
        }
    }

    @Test
    void aProcessThatEndsForAnotherReasonIsAFailure() throws Exception {
        fate("dataserver-1", "echo 'coffer: no such disk'; exit 1");
        try (LocalCluster cluster = open()) {
            assertThatThrownBy(() -> cluster.start(SIZE, "replica-2", ROOT))
                    .isInstanceOf(StartException.class)
                    .hasMessageContaining("dataserver-1 has ended: coffer: no such disk");
        }
    }
}
