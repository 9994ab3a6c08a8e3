package io.coffer.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** One gateway shows the audit records and requests of another, and says so when it cannot. */
@OwnCluster
@Tag(Suite.CLUSTER)
class InspectionIT {
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    @Test
    void oneGatewayAnswersForAll(@TempDir Path directory) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(directory, 1, 1, 2);
                Store first = cluster.client();
                Store second = new Store(
                        cluster.gateways().get(1),
                        cluster.admin(1),
                        StoreProcess.ACCESS_KEY,
                        StoreProcess.SECRET_KEY)) {
            List<String> names = cluster.names("gateway");
            first.request("PUT", "/older").send();
            second.request("PUT", "/newer").send();
            String refused =
                    second.request("GET", "/newer/k").anonymous().send().header("x-amz-request-id");

            await().atMost(PATIENCE).untilAsserted(() -> {
                JsonNode page = get(first, "audit?operation=CreateBucket");
                assertThat(page.get("omissions")).isEmpty();
                assertThat(page.get("items").findValuesAsString("node")).isEqualTo(names.reversed());
            });
            assertThat(cluster.admin(
                                    0,
                                    "audit",
                                    "search",
                                    "--series",
                                    "changes",
                                    "--operation",
                                    "CreateBucket",
                                    "--since",
                                    "1h")
                            .findValuesAsString("target"))
                    .containsExactly("/newer", "/older");
            assertThat(cluster.admin(0, "request", "list", "--kind", "refused"))
                    .singleElement()
                    .satisfies(request -> {
                        assertThat(request.get("request").asString()).isEqualTo(refused);
                        assertThat(request.get("node").asString()).isEqualTo(names.get(1));
                        assertThat(request.get("why").asString()).isNotEmpty();
                    });

            cluster.freeze(names.get(1));
            JsonNode partial = get(first, "audit?operation=CreateBucket");
            assertThat(partial.get("items").findValuesAsString("target")).containsExactly("/older");
            assertThat(partial.get("omissions").findValuesAsString("node")).containsExactly(names.get(1));
            assertThatThrownBy(() -> cluster.admin(0, "request", "list"))
                    .hasMessageContaining("the result is incomplete: " + names.get(1));

            cluster.thaw(names.get(1));
            await().atMost(PATIENCE)
                    .untilAsserted(() ->
                            assertThat(get(first, "requests").get("omissions")).isEmpty());
        }
    }

    private static JsonNode get(Store gateway, String path) {
        return JsonMapper.shared()
                .readTree(gateway.admin("GET", "/v1/" + path).send().text());
    }
}
