package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.CofferCommand;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator of a server with two disks gives one a class, and sends the objects of a bucket there. */
@OwnStore
@Tag(Suite.CONSOLE)
final class DiskClassesConsoleIT {
    private static final String WARNING = "Put disks of class flash into more hosts.";

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aDiskGetsAClassThatAPolicyAndABucketUse(@TempDir Path directory) throws Exception {
        try (StoreProcess process = StoreProcess.start(
                        List.of(directory.resolve("hard"), directory.resolve("nvme")),
                        Map.of("COFFER_STORAGE_PROTECTION", "replica-1"));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.open(process.admin())) {
            console.signIn(StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
            plan(console, "nvme", "no class");
            assertThat(console.text("is not the name of a disk class")).isVisible();
            assertThat(console.button("Change class")).isDisabled();
            console.field("Disk class").fill("flash");
            assertThat(console.text("Volume members that have to move")).isVisible();
            console.button("Change class").click();
            assertThat(tile(console, "nvme")).containsText("flash");
            plan(console, "hard", "flash");
            assertThat(console.text("would lack disks")).isVisible();
            assertThat(console.button("Change anyway")).isEnabled();
            console.assertAccessible();

            console.go("/overview");
            assertThat(console.find(AriaRole.REGION, "Capacity"))
                    .containsText(Pattern.compile("Class default.*Class flash"));
            assertThat(console.text("No protection policy uses the disk class flash"))
                    .isVisible();
            console.assertAccessible();

            assertThat(console.go("/audit").row("SetDiskClass (dry run)").first())
                    .containsText("/hard");

            console.go("/protection");
            console.field("Disk class of small objects").selectOption("flash");
            console.button("Create a policy").click();
            console.field("Name").fill("mixed");
            console.page()
                    .route(
                            "**/v1/protection/policies",
                            DiskClassesConsoleIT::addWarning,
                            new Page.RouteOptions().setTimes(1));
            console.button("Create").click();
            assertThat(console.text("mixed was created, but has drawbacks")).isVisible();
            assertThat(console.text(WARNING)).isVisible();
            console.button("Close").click();
            assertThat(console.row("mixed")).containsText("No redundancy");
            assertThat(console.row("mixed"))
                    .containsText(Pattern.compile("on class default.*on class flash", Pattern.DOTALL));
            console.assertAccessible();

            CofferCommand.admin(process.admin().toString(), "tier", "add", "QUICK", "--policy", "mixed");
            console.go("/buckets/" + store.newBucket() + "/settings");
            assertThat(console.find(AriaRole.REGION, "Default storage class")).containsText("STANDARD");
            console.find(AriaRole.REGION, "Default storage class")
                    .getByRole(AriaRole.BUTTON)
                    .click();
            console.field("Storage class").fill("QUICK");
            console.button("Save").click();
            assertThat(console.find(AriaRole.REGION, "Default storage class")).containsText("QUICK");
            console.assertAccessible();
        }
    }

    /** The server finds drawbacks only with more hardware than this store has. */
    private static void addWarning(Route route) {
        APIResponse created = route.fetch();
        route.fulfill(new Route.FulfillOptions()
                .setResponse(created)
                .setBody("{\"warning\": \"" + WARNING + "\", " + created.text().substring(1)));
    }

    private static Locator tile(Console console, String disk) {
        return console.page().locator("a.tile[title*='/" + disk + ",']");
    }

    private static void plan(Console console, String disk, String diskClass) {
        tile(console.go("/hardware"), disk).click();
        console.button("Change class").click();
        console.field("Disk class").fill(diskClass);
    }
}
