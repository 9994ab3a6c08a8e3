package io.coffer.deploy.cli.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.config.ConfigLoader;
import io.coffer.common.config.ConfigSource;
import io.coffer.common.suite.Suite;
import io.coffer.deploy.cli.admin.client.AdminClient;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.ServerConfig;
import io.coffer.deploy.single.AcceptedLosses;
import io.coffer.deploy.single.CofferServer;
import io.coffer.gateway.core.outbound.Trust;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Commands read the admin API's answers leniently, because the servers of other releases have other fields. A misspelt name would therefore print
 * nothing or zero. This test checks the names in the sources, so it also covers the branches that no test runs.
 */
@Tag(Suite.FEATURES)
@Tag(Suite.CI)
final class AnswerFieldsTest {
    private static final Path SOURCES = Path.of("src/main/java/io/coffer/deploy");

    private static final Pattern CALL = Pattern.compile("AdminClient|\\.api\\(|\\.whoAmI\\(|admin\\(.*\"--json\"");

    /** The look-ups that are right although the check cannot tell, as patterns. */
    private static final List<String> EXCUSED = List.of(
            "Namesakes.java:\\d+ '(members|secretKey)' .*", // They are in MinIO's export.
            "SetupCommand.java:\\d+ 'joinLine' .*"); // It reads the command's own output.

    private static JsonNode openApi = MissingNode.getInstance();

    @BeforeAll
    static void readTheDocument(@TempDir Path directory) throws Exception {
        String yaml = "{directories: ['%s'], s3: {address: '127.0.0.1:0'}, admin: {address: '127.0.0.1:0'}}"
                .formatted(directory);
        ServerConfig config =
                ConfigLoader.load(ServerConfig.class, new ConfigSource("c.yaml", yaml, Map.of(), Set.of()));
        try (CofferServer server = CofferServer.start(config, Map.of(), AcceptedLosses.NONE)) {
            RootCredentials root = server.madeCredentials().orElseThrow();
            try (AdminClient admin = new AdminClient(
                    server.admin(), root.accessKey(), root.secretKey(), Trust.SYSTEM, InstantSource.system())) {
                openApi = admin.get("openapi.json");
            }
        }
    }

    /** The admin commands, declared state, and every other user of the client. */
    private static List<Path> clients() throws IOException {
        List<Path> clients = new ArrayList<>();
        try (Stream<Path> files = Files.walk(SOURCES)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                if (file.startsWith(SOURCES.resolve("cli/admin"))
                        || file.startsWith(SOURCES.resolve("declared"))
                        || (!file.endsWith("StoreClient.java")
                                && CALL.matcher(Files.readString(file)).find())) {
                    clients.add(file);
                }
            }
        }
        return clients;
    }

    @Test
    void everyNameThatACommandLooksUpIsInTheAnswerOfItsRoute() throws IOException {
        Set<String> faults = new FieldCheck(clients(), openApi).faults();
        assertThat(faults)
                .filteredOn(fault -> EXCUSED.stream().noneMatch(fault::matches))
                .isEmpty();
        assertThat(EXCUSED)
                .allMatch(pattern -> faults.stream().anyMatch(fault -> fault.matches(pattern)), "is still needed");
    }

    @Test
    void wrongNamesAndLookUpsThatCannotBeFollowedAreNoticed(@TempDir Path directory) throws IOException {
        Path source = Files.writeString(directory.resolve("Sample.java"), """
                import java.util.*;
                import tools.jackson.databind.JsonNode;
                import tools.jackson.databind.node.ObjectNode;
                class Sample {
                    void run(io.coffer.deploy.client.StoreClient store, String id) throws Exception {
                        JsonNode upgrade = store.json(store.api("GET", "upgrade", Map.of(), Map.of()));
                        upgrade.path("version").equals(upgrade.path("verison"));
                        upgrade.path("nodes").forEach(node -> show(node, List.of("role", "version")));
                        ((ObjectNode) upgrade).put("newst", upgrade.path("newst").asInt() + 1);
                        store.json(store.api("GET", "upgrades", Map.of(), Map.of())).path("finished");
                        upgrade.path(id);
                    }
                    void show(JsonNode item, List<String> columns) {
                        columns.forEach(item::path);
                    }
                }
                """);
        assertThat(new FieldCheck(List.of(source), openApi).faults())
                .containsExactlyInAnyOrder(
                        "Sample.java:7 'verison' is not in [GET /v1/upgrade]",
                        "Sample.java:8 'version' is not in [GET /v1/upgrade nodes]",
                        "Sample.java:9 'newst' is not in [GET /v1/upgrade]",
                        "Sample.java:10 'finished' is looked up in a document of unknown origin at Sample.java:10",
                        "Sample.java:11 looks up a name of unknown origin");
    }
}
