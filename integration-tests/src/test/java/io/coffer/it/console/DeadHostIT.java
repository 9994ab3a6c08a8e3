package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.KnownObjects;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Three hosts, of which first one dies and then another. */
@OwnCluster
@Tag(Suite.CONSOLE)
final class DeadHostIT {
    @AutoClose
    private static final Chromium CHROMIUM = new Chromium();

    @Test
    void aDeadHostIsOneAlarmEverywhere(@TempDir Path temp) throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.startNodes(temp, 3, "replica-3");
                Store store = cluster.client()) {
            List.of("node-1", "node-2", "node-3").forEach(cluster::awaitMember);
            new KnownObjects(store, store.newBucket()).putAroundAStripe(2);
            await().untilAsserted(() -> assertThat(
                            cluster.adminStatus(0).path("summary").asString())
                    .isEqualTo("All is well. The data stay readable if any one host fails."));

            assertThat(cluster.admin(0, "config", "show", "--differences").findValuesAsString("key"))
                    .contains("s3.address")
                    .doesNotContain("node.name");

            cluster.kill("node-3");
            await().atMost(Duration.ofMinutes(2))
                    .pollInterval(Duration.ofSeconds(1))
                    .ignoreExceptions()
                    .untilAsserted(() -> {
                        JsonNode causes = cluster.adminStatus(0).path("causes");
                        assertThat(causes.findValuesAsString("id")).containsExactly("HOST_DOWN node-3");
                        assertThat(cluster.adminStatus(1).at("/causes/0/since")).isEqualTo(causes.at("/0/since"));
                    });

            assertThat(store.adminRequest("GET", "/metrics").send().text())
                    .contains("coffer_alarm_causes{kind=\"host_down\",severity=\"warning\",subject=\"node-3\"} 1");

            try (Console console = CHROMIUM.signedIn(store);
                    Console german = CHROMIUM.open(store.adminEndpoint(), options -> options.setLocale("de-DE"))) {
                console.go("/overview");
                Locator alarms = console.find(AriaRole.REGION, "Alarms");
                assertThat(alarms).containsText("The host node-3 has been down since");
                assertThat(alarms).containsText("No metadata backup");
                assertThat(console.page().getByLabel("Cluster: 1 warning")).isVisible();
                assertThat(console.find(AriaRole.REGION, "State of the store"))
                        .containsText("One more failure can stop the store");
                alarms.getByText("consequences").click();
                console.assertAccessible();
                assertThat(console.find(AriaRole.REGION, "Hosts")).containsText("2 of 3 running");
                console.go("/hardware");
                assertThat(console.find(AriaRole.REGION, "State of the store"))
                        .containsText("One more failure can stop the store");
                assertThat(console.find(AriaRole.REGION, "State of the store")).hasAttribute("data-tone", "warning");
                assertThat(console.find(AriaRole.REGION, "node-3")).containsText("Down since");
                assertThat(console.find(AriaRole.REGION, "node-1"))
                        .containsText(Pattern.compile("Healthy.*[KM]iB of data"));

                assertThat(console.go("/system/certificates").text("have not answered: node-3"))
                        .isVisible();
                console.go("/hardware").link("Replace the host").click();
                assertThat(console.button("Create a join line")).isVisible();
                console.button("Cancel").click();
                console.button("Close").click();

                readInGerman(german.signIn(store.accessKey(), store.secretKey()));
                endAMaintenance(console);
                replaceAndCancel(console, cluster);

                cluster.kill("node-2");
                String silent = "There is no answer from node-2-metaserver and node-3-metaserver.";
                await().untilAsserted(() ->
                        assertThatThrownBy(() -> cluster.admin(0, "status")).hasMessageContaining(silent));
                assertThat(console.text(silent)).isVisible();
                assertThat(german.text("Von node-2-metaserver und node-3-metaserver kommt keine Antwort."))
                        .isVisible();
            }
        }
    }

    private static void endAMaintenance(Console console) {
        console.link("Details of node-3").press("Enter");
        console.button("Begin maintenance").click();
        console.field("Duration").press("Enter");
        console.button("End the maintenance").click();
        assertThat(console.text("The maintenance has ended, but node-3 is down"))
                .isVisible();
        assertThat(console.text("The maintenance has ended")).isHidden();
        console.button("Close").click();
    }

    private static void replaceAndCancel(Console console, ClusterProcesses cluster) throws Exception {
        console.link("Details of node-3").press("Enter");
        assertThat(console.find(AriaRole.HEADING, "Processes")).isVisible();
        assertThat(console.page().url()).endsWith("#/hardware?host=node-3");
        console.assertAccessible();
        console.button("Replace").click();
        console.button("Create a join line").click();
        assertThat(console.find(AriaRole.FIGURE, "Join line")).containsText("coffer join ");
        console.button("Close").click();
        assertThat(console.text("The host awaits its successor")).isVisible();
        assertThat(task(cluster)).isEqualTo("AWAITING_SUCCESSOR");
        console.button("Keep the host").click();
        assertThat(console.button("Drain")).isVisible();
        assertThat(task(cluster)).isEmpty();
        console.button("Close").click();
    }

    private static void readInGerman(Console german) {
        Locator alarms = german.go("/overview").find(AriaRole.REGION, "Alarme");
        assertThat(alarms).containsText("Der Host node-3 ist seit");
        assertThat(alarms).containsText("weil die anderen Platten keinen Platz dafür bieten");
        assertThat(german.link("Host öffnen")).hasAttribute("href", "#/hardware?host=node-3");
    }

    private static String task(ClusterProcesses cluster) throws Exception {
        return cluster.admin(0, "host", "show", "node-3").at("/host/task").asString();
    }
}
