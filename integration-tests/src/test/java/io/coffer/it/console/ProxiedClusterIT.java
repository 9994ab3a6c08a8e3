package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.KnownObjects;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** An operator uses the console of a cluster behind nginx, under a path. */
@OwnCluster
@Tag(Suite.CONSOLE)
class ProxiedClusterIT {
    @AutoClose
    private static final Chromium CHROMIUM = new Chromium();

    @TempDir
    private Path temp;

    @Test
    void signsInReloadsADeepPageDrainsANodeAndReplacesADisk() throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(temp.resolve("cluster"), 1, 3, 1);
                Store store = cluster.client();
                Nginx nginx = new Nginx(temp.resolve("nginx"), List.of(cluster.admin(0)), "");
                Console console = CHROMIUM.open(nginx.console())) {
            KnownObjects objects = new KnownObjects(store, store.newBucket());
            objects.putAroundAStripe(2);

            console.go("/hardware/nodes");
            console.field("Access key").fill(store.accessKey());
            console.field("Secret key").fill(store.secretKey());
            console.button("Sign in").click();
            for (String node : List.of("metaserver-1", "dataserver-1", "dataserver-2", "dataserver-3", "gateway-1")) {
                assertThat(console.row(node)).containsText("Healthy");
            }
            console.assertAccessible();

            drainAndUndrain(console, store);
            createAndWithdrawAToken(console, store);
            console.link("Metadata groups").click();
            assertThat(console.row("System")).containsText("metaserver-1");
            console.assertAccessible();

            replaceTheOnlyDisk(console, cluster, store);
            assertThat(cluster.adminStatus(0).get("redundancy").asString()).isEqualTo("WHOLE");
            objects.checkAll();

            console.go("/system/certificates");
            assertThat(console.row("The cluster's authority")).containsText("Valid");
            console.assertAccessible();
        }
    }

    private static void drainAndUndrain(Console console, Store store) {
        console.link("dataserver-2").click();
        console.page().reload();
        assertThat(console.page().url()).contains("/x/#/hardware/nodes?node=");
        console.button("Drain").click();
        assertThat(console.page().getByText("needs 3 disks; there are 2")).isVisible();
        assertThat(draining(store)).isEmpty();
        console.button("Force the drain").click();
        assertThat(console.button("End the drain")).isVisible();
        assertThat(draining(store)).containsExactly("dataserver-2");
        console.assertAccessible();
        console.button("End the drain").click();
        assertThat(console.button("Drain")).isVisible();
        assertThat(draining(store)).isEmpty();
        console.button("Close").click();
    }

    private static List<String> draining(Store store) {
        return JsonMapper.shared()
                .readTree(store.admin("GET", "/v1/nodes").send().text())
                .get("items")
                .valueStream()
                .filter(node -> node.get("draining").asBoolean())
                .map(node -> node.get("name").asString())
                .toList();
    }

    private static void createAndWithdrawAToken(Console console, Store store) {
        console.button("Add a node").click();
        console.field("Location").fill("bonn/rack-1/store-4");
        console.field("Host name").fill("store-4.example.org");
        console.field("Disks").fill("/disks/1, /disks/2");
        console.button("Create a join token").click();
        String token = console.find(AriaRole.FIGURE, "Join token").innerText();
        String id = token.substring(0, token.indexOf('.'));
        assertThat(console.text("name: \"dataserver-4\"")).isVisible();
        console.assertAccessible();
        console.button("Close").click();

        console.choose(id, "Withdraw");
        console.button("Withdraw").click();
        assertThat(console.text("No token is pending")).isVisible();
        assertThat(store.admin("GET", "/v1/tokens").send().text()).doesNotContain(id);
    }

    /** A dataserver does not run without a disk, so it is started after the declaration. */
    private void replaceTheOnlyDisk(Console console, ClusterProcesses cluster, Store store)
            throws IOException, InterruptedException {
        var disk = JsonMapper.shared()
                .readTree(store.admin("GET", "/v1/disks").send().text())
                .get("items")
                .get(0);
        String node = disk.get("node").asString();
        Path path = Path.of(disk.get("path").asString());
        cluster.kill(node);
        Files.move(path, temp.resolve("dead"));
        Files.createDirectory(path);

        console.link("Disks").click();
        console.link("What to do").click();
        console.button("Mark as lost").click();
        assertThat(console.text("No data are lost")).isVisible();
        console.button("Mark as lost").click();
        console.page().getByTitle(node + ": Lost").click();
        console.page().locator("[role=dialog] a").first().click();
        console.button("Replace").click();
        console.button("Declare the old disk lost").click();
        assertThat(console.text("The old disk was declared lost")).isVisible();
        cluster.restart(node);

        assertThat(console.text("Redundancy is back")).isVisible();
        assertThat(console.text("Needs attention")).isHidden();
        console.assertAccessible();
    }
}
