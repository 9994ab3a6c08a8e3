package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.INSTANT;

import com.microsoft.playwright.Download;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.metadata.encryption.SealedLayout;
import io.coffer.common.rpc.JoinLine;
import io.coffer.common.suite.Suite;
import io.coffer.it.ClusterProcesses;
import io.coffer.it.KnownObjects;
import io.coffer.it.OwnCluster;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;

/** An operator uses the console of a cluster behind nginx, under a path. */
@OwnCluster
@Tag(Suite.CONSOLE)
class ProxiedClusterIT {
    /** Too large to be kept in the metadata. */
    private static final int OBJECT_BYTES = 200_000;

    private static final String SAFE = "No data are lost";
    private static final String AT_STAKE = "This may be the last copy of some data";
    private static final Predicate<String> ONE_HOST = url -> url.contains("/v1/hosts/");

    @AutoClose
    private static final Chromium CHROMIUM = new Chromium();

    @TempDir
    private Path temp;

    @Test
    void signsInReloadsADeepPageAndLooksAfterNodesDisksAndVolumes() throws Exception {
        try (ClusterProcesses cluster = ClusterProcesses.start(temp.resolve("cluster"), 1, 3, 1);
                Store store = cluster.client();
                Nginx nginx = new Nginx(temp.resolve("nginx"), List.of(cluster.admin(0)), "");
                Console console = CHROMIUM.open(nginx.console())) {
            String bucket = store.newBucket();
            KnownObjects objects = new KnownObjects(store, bucket);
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
            maintain(console, store);
            createAndWithdrawAToken(console, store);
            console.link("Metadata groups").click();
            assertThat(console.row("System")).containsText("metaserver-1");
            console.assertAccessible();
            splitAndKeepWhole(console, bucket);

            drainADisk(console, store);
            steerRebalancing(console, store);
            replaceTheOnlyDisk(console, cluster, store);
            assertThat(cluster.adminStatus(0).get("redundancy").asString()).isEqualTo("WHOLE");
            objects.checkAll();

            planForSites(console);
            String fragile = convertToOneCopy(console, store);
            giveUpLostVolumes(console, cluster, store, fragile);
            objects.checkAll();

            console.go("/system/certificates");
            assertThat(console.row("The cluster's authority")).containsText("Valid");
            console.assertAccessible();
        }
    }

    private static void splitAndKeepWhole(Console console, String bucket) {
        console.field("Bucket").fill(bucket);
        console.field("Bucket").press("Enter");
        console.button("Split").click();
        console.field("First key of the new partition").fill("length-2");
        console.assertAccessible();
        console.button("Split").click();
        assertThat(console.find(AriaRole.TABLE, "Partitions")).containsText("Buckets 100");
        console.button("Keep whole").click();
        assertThat(console.page().getByText("This bucket is kept whole")).isVisible();
        console.button("Allow cuts").click();
        assertThat(console.page().getByText("A cut cannot be undone")).isVisible();
        console.assertAccessible();
        console.button("Allow cuts").click();
        assertThat(console.page().getByText("The bucket is cut when necessary, even if"))
                .isVisible();
    }

    private static void drainAndUndrain(Console console, Store store) {
        console.link("dataserver-2").click();
        console.page().reload();
        assertThat(console.page().url()).contains("/x/#/hardware/nodes?host=dataserver-2");
        console.button("Drain").click();
        assertThat(console.page().getByText("needs 3 disks; there are 2")).isVisible();
        assertThat(draining(store)).isEmpty();
        console.button("Force the drain").click();
        assertThat(console.button("Cancel the drain")).isVisible();
        assertThat(draining(store)).containsExactly("dataserver-2");
        console.assertAccessible();
        console.button("Cancel the drain").click();
        assertThat(console.button("Drain")).isVisible();
        assertThat(draining(store)).isEmpty();
        console.button("Close").click();
    }

    private static List<String> draining(Store store) {
        return items(store, "nodes")
                .filter(node -> node.get("draining").asBoolean())
                .map(node -> node.get("name").asString())
                .toList();
    }

    private static void maintain(Console console, Store store) {
        console.link("metaserver-1").click();
        console.button("Begin maintenance").click();
        console.field("Duration").press("Enter");
        assertThat(console.text("without metaserver-1")).isVisible();
        console.assertAccessible();
        console.button("Cancel").click();
        console.button("Close").click();

        console.link("dataserver-2").click();
        console.button("Begin maintenance").click();
        console.field("Duration").press("Enter");
        console.button("Change the end").click();
        console.field("Duration").fill("3d");
        console.field("Duration").press("Enter");
        assertThat(console.field("Duration")).isHidden();
        assertThat(endsOfMaintenance(store))
                .singleElement(INSTANT)
                .isAfter(Instant.now().plus(Duration.ofDays(2)));
        assertThat(console.row("dataserver-2")).containsText("In maintenance");
        console.assertAccessible();
        console.button("End the maintenance").click();
        assertThat(console.button("Begin maintenance")).isFocused();
        assertThat(endsOfMaintenance(store)).isEmpty();
        console.button("Close").click();
    }

    private static List<Instant> endsOfMaintenance(Store store) {
        return items(store, "nodes")
                .map(node -> node.get("maintenanceUntil").asString())
                .filter(end -> !end.isEmpty())
                .map(Instant::parse)
                .toList();
    }

    private static void drainADisk(Console console, Store store) {
        String disk =
                items(store, "disks").findFirst().orElseThrow().get("diskId").asString();
        console.go("/hardware?disk=" + disk).button("Drain").click();
        assertThat(console.text("needs 3 disks; there are 2")).isVisible();
        console.assertAccessible();
        console.button("Force the drain").click();
        assertThat(console.text("The drain is blocked")).isVisible();
        assertThat(console.page().locator(".floor")).containsText("Drain blocked");
        assertThat(items(store, "drains").map(drain -> drain.get("diskId").asString()))
                .containsExactly(disk);
        console.assertAccessible();
        console.button("Cancel the drain").click();
        assertThat(console.button("Drain")).isVisible();
        assertThat(items(store, "drains")).isEmpty();
        console.button("Close").click();
    }

    private static void steerRebalancing(Console console, Store store) {
        console.button("Pause rebalancing").click();
        assertThat(console.text("Rebalancing is paused")).isVisible();
        assertThat(get(store, "rebalance").get("state").asString()).isEqualTo("PAUSED");
        console.button("Show the plan").click();
        assertThat(console.row("dataserver-3")).containsText("%");
        console.find(AriaRole.RADIO, "Space").check();
        console.assertAccessible();
        console.button("Save").click();
        console.button("Resume rebalancing").click();
        assertThat(console.text("The disks are evenly filled")).isVisible();
        assertThat(get(store, "rebalance").get("prefer").asString()).isEqualTo("space");
    }

    private static void planForSites(Console console) {
        console.link("Data protection").click();
        console.text("Per site").click();
        console.field("Scheme of each site").fill("");
        console.field("Scheme of each site").pressSequentially("UK2US1");
        assertThat(console.text("uk:2,us:1: no dataserver is in site 'uk'")).isVisible();
        console.assertAccessible();
    }

    /** Returns the bucket. */
    private static String convertToOneCopy(Console console, Store store) {
        String bucket = store.newBucket();
        KnownObjects objects = new KnownObjects(store, bucket);
        objects.put("old", OBJECT_BYTES);
        console.text("Copies").click();
        console.field("Number of copies").selectOption("1");
        console.button("Save as a policy").click();
        console.field("Name").fill("fragile");
        console.button("Create").click();
        assertThat(console.row("fragile")).containsText("No redundancy");

        console.button("Convert a bucket").click();
        console.field("Bucket").fill(bucket);
        console.field("New policy").selectOption("fragile");
        console.assertAccessible();
        console.button("Convert").click();
        assertThat(console.row(bucket)).containsText("Done");
        assertThat(items(store, "protection/conversions")
                        .map(one -> one.get("rewrittenBytes").asLong()))
                .containsExactly(SealedLayout.sealedLength(OBJECT_BYTES));
        console.assertAccessible();
        objects.checkAll();
        return bucket;
    }

    private void giveUpLostVolumes(Console console, ClusterProcesses cluster, Store store, String bucket)
            throws IOException, InterruptedException {
        // New objects spread over the volumes, so the disk with the most volumes gets some.
        KnownObjects objects = new KnownObjects(store, bucket);
        IntStream.range(0, 24).forEach(number -> objects.put("new-" + number, OBJECT_BYTES));
        JsonNode disk = items(store, "disks")
                .max(Comparator.comparingInt(one -> one.get("volumes").asInt()))
                .orElseThrow();
        returnWhileTheDialogIsOpen(console, cluster, disk.get("node").asString());
        loseAndOpenReplacement(console, cluster, store, disk, AT_STAKE);
        console.page().getByLabel("to confirm").fill(disk.get("path").asString());
        console.button("Declare the old disk lost").click();
        assertThat(console.button("Give up")).isDisabled();
        cluster.restart(disk.get("node").asString());

        Download list = console.page().waitForDownload(console.button("Save the list of objects")::click);
        List<JsonNode> lost = Files.readAllLines(list.path()).stream()
                .map(line -> JsonMapper.shared().readTree(line).get("object"))
                .toList();
        assertThat(lost).isNotEmpty();
        for (String volume : lost.stream()
                .map(one -> one.get("volumeId").asString())
                .distinct()
                .toList()) {
            Locator line = console.page()
                    .locator(
                            ".hardware-action",
                            new Page.LocatorOptions().setHasText("Objects in volume " + volume + ":"));
            assertThat(line).isVisible();
            console.assertAccessible();
            line.getByRole(AriaRole.BUTTON).click();
            console.page().getByLabel("to confirm").fill(volume);
            console.assertAccessible();
            console.button("Give up").click();
            assertThat(line).isHidden();
        }
        assertThat(console.text("Data without redundancy")).isVisible();
        String key = lost.getFirst().get("key").asString();
        assertThat(store.request("GET", "/" + bucket + "/" + key).send().status())
                .isEqualTo(410);
    }

    private static void returnWhileTheDialogIsOpen(Console console, ClusterProcesses cluster, String node)
            throws IOException, InterruptedException {
        cluster.kill(node);
        openMarkAsLost(console, node);
        assertThat(console.text(AT_STAKE)).isVisible();
        cluster.restart(node);
        assertThat(console.text("It answers again")).isVisible();
        assertThat(console.button("Mark as lost")).isDisabled();
        console.assertAccessible();
        console.button("Cancel").click();
        console.button("Close").click();
    }

    private static void openMarkAsLost(Console console, String node) {
        console.link("Hardware").click();
        console.link("Details of " + node).click();
        console.page().locator(".hardware-process > summary").click();
        console.button("Mark as lost").click();
    }

    /** A dialog takes its verdict back, and cannot be submitted, while its request about the host fails or hangs. */
    private static void interruptVerdict(Console console, String effect, String submit, Consumer<Route> fault) {
        console.page().route(ONE_HOST, fault);
        assertThat(console.text(effect)).isHidden();
        assertThat(console.button(submit)).isDisabled();
        console.page().unroute(ONE_HOST);
    }

    /** The store also gives up the failed disks that were at the same path, so their data count too. */
    private static void pretendALastCopyAtTheSamePath(Console console, Store store, String node) {
        JsonNode host = get(store, "hosts/" + node);
        ArrayNode disks = host.get("disks").asArray();
        disks.add(disks.get(0)
                .deepCopy()
                .asObject()
                .put("diskId", "earlier")
                .put("state", "FAILED")
                .put("unreadableVolumes", 1));
        console.page().route(ONE_HOST, answer(host));
        assertThat(console.page().getByLabel("to confirm")).isVisible();
        console.page().unroute(ONE_HOST);
    }

    private static Consumer<Route> answer(JsonNode document) {
        return route -> route.fulfill(
                new Route.FulfillOptions().setContentType("application/json").setBody(document.toString()));
    }

    private static JsonNode get(Store store, String path) {
        return JsonMapper.shared()
                .readTree(store.admin("GET", "/v1/" + path).send().text());
    }

    private static Stream<JsonNode> items(Store store, String path) {
        return get(store, path).get("items").valueStream();
    }

    private static void createAndWithdrawAToken(Console console, Store store) {
        console.button("Add a host").click();
        console.field("Processes").selectOption("dataserver");
        console.field("Location").fill("bonn/rack-1/store-4");
        console.field("Host name").fill("store-4.example.org");
        console.field("Disks").fill("/disks/1, /disks/2");
        console.button("Create a join token").click();
        String token = console.find(AriaRole.FIGURE, "Join token").innerText();
        String id = token.substring(0, token.indexOf('.'));
        assertThat(console.text("name: \"dataserver-4\"")).isVisible();
        console.assertAccessible();
        console.button("Close").click();

        withdraw(console, store, id);

        console.button("Add a host").click();
        console.button("Create a join line").click();
        JoinLine line =
                JoinLine.parse(console.find(AriaRole.FIGURE, "Join line").innerText());
        console.assertAccessible();
        console.button("Close").click();
        withdraw(console, store, line.token().id());
    }

    private static void withdraw(Console console, Store store, String id) {
        console.choose(id, "Withdraw");
        console.button("Withdraw").click();
        assertThat(console.text("Pending join tokens")).isHidden();
        assertThat(store.admin("GET", "/v1/tokens").send().text()).doesNotContain(id);
    }

    /** A dataserver does not run without a disk, so it is started after the declaration. */
    private void replaceTheOnlyDisk(Console console, ClusterProcesses cluster, Store store)
            throws IOException, InterruptedException {
        JsonNode disk = items(store, "disks").findFirst().orElseThrow();
        loseAndOpenReplacement(console, cluster, store, disk, SAFE);
        pretendALastCopyAtTheSamePath(console, store, disk.get("node").asString());
        console.button("Declare the old disk lost").click();
        assertThat(console.text("The old disk was declared lost")).isVisible();
        cluster.restart(disk.get("node").asString());

        // The volumes are whole again, but the only metaserver cannot be spared.
        assertThat(console.text("The store cannot spare a host")).isVisible();
        assertThat(console.link("Open the host")).isHidden();
        console.assertAccessible();
    }

    private void loseAndOpenReplacement(
            Console console, ClusterProcesses cluster, Store store, JsonNode disk, String effect)
            throws IOException, InterruptedException {
        String node = disk.get("node").asString();
        Path path = Path.of(disk.get("path").asString());
        // The list of disks arrives later than that of nodes, so the page knows of the outage before its effect.
        Predicate<String> listOfDisks = url -> url.endsWith("/v1/disks?data=true");
        console.page().route(listOfDisks, answer(get(store, "disks?data=true")));
        cluster.kill(node);
        Files.move(path, temp.resolve(disk.get("diskId").asString()));
        Files.createDirectory(path);

        openMarkAsLost(console, node);
        assertThat(console.text(effect)).isVisible();
        interruptVerdict(console, effect, "Mark as lost", Route::abort);
        console.button("Mark as lost").click();
        console.link("Details of " + node).click();
        console.page().locator("[role=dialog] a").first().click();
        assertThat(console.text(effect)).isVisible();
        console.button("Replace").click();
        assertThat(console.page().locator("form").getByText(effect)).isVisible();
        List<Route> held = new ArrayList<>();
        interruptVerdict(console, effect, "Declare the old disk lost", held::add);
        held.forEach(Route::abort);
        assertThat(console.page().locator("form").getByText(effect)).isVisible();
        assertThat(console.page().getByLabel("to confirm")).hasCount(effect.equals(AT_STAKE) ? 1 : 0);
        console.page().unroute(listOfDisks);
    }
}
