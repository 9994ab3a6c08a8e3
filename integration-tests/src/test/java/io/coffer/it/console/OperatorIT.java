package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.AdminInterface;
import io.coffer.it.CofferCommand;
import io.coffer.it.KnownObjects;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** An operator looks after a single-node deployment with three disks, of which one dies. */
@OwnStore
@Tag(Suite.CONSOLE)
class OperatorIT {
    private static final String PASSPHRASE = "a pässphrase";

    @AutoClose
    private static final Chromium CHROMIUM = new Chromium();

    @TempDir
    private Path temp;

    private final SeparateDrives drives = new SeparateDrives();

    @AfterEach
    void unmount() throws IOException {
        drives.close();
    }

    @Test
    void replacesADeadDiskPlansAPolicyBacksUpAndPausesAJob() throws Exception {
        List<Path> disks = drives.mount(temp, 3);
        Path dead = disks.getLast();
        try (StoreProcess first = StoreProcess.start(disks);
                Store store = new Store(first.s3(), first.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY)
                        .repeating();
                Console console = CHROMIUM.signedIn(store)) {
            KnownObjects objects = new KnownObjects(store, store.newBucket());
            objects.putAroundAStripe(2);

            assertThat(first.stop()).isZero();
            Files.move(dead, dead.resolveSibling("dead"));
            Files.createDirectory(dead);
            try (StoreProcess _ = StoreProcess.start(
                    disks,
                    "--s3",
                    first.s3().getAuthority(),
                    "--admin",
                    first.admin().getAuthority())) {
                replace(console, dead);
                JsonNode status = AdminInterface.status(store.adminEndpoint());
                assertThat(status.get("redundancy").asString()).isEqualTo("WHOLE");
                assertThat(status.get("healthyDisks").asInt()).isEqualTo(3);
                objects.checkAll();

                plan(console, store);
                backUp(console, store);
                pauseAJob(console, store);
            }
        }
    }

    private static void replace(Console console, Path dead) {
        console.go("/overview");
        Locator alarm = console.page()
                .getByRole(AriaRole.LISTITEM)
                .filter(new Locator.FilterOptions().setHasText(dead.toString()));
        alarm.getByText("Open the disk").click();
        assertThat(console.text("No data are lost")).isVisible();
        assertThat(console.text("Repair is blocked")).isVisible();
        assertThat(console.button("Remove")).isDisabled();
        console.assertAccessible();

        console.button("Replace").click();
        assertThat(console.text("coffer disk add --format SERIAL --replace " + dead))
                .isVisible();
        console.assertAccessible();
        assertThat(dead).isEmptyDirectory();
        console.button("Declare the old disk lost").click();

        assertThat(console.text("Redundancy is back")).isVisible();
        assertThat(console.link("Open the disk")).isHidden();
        console.assertAccessible();
    }

    private static void plan(Console console, Store store) {
        console.link("Data protection").click();
        console.text("Erasure code").click();
        assertThat(console.text("ec-4+2 does not fit this hardware")).isVisible();
        console.field("Data chunks").selectOption("2");
        console.field("Parity chunks").selectOption("1");
        assertThat(console.text("1.5×")).isVisible();
        console.assertAccessible();

        console.button("Save as a policy").click();
        console.field("Name").fill("thrifty");
        console.button("Create").click();
        console.choose("thrifty", "Use as a default");
        console.button("Save").click();
        assertThat(console.find(AriaRole.REGION, "Defaults")).containsText("thrifty");
        assertThat(get(store, "protection/policies/thrifty")).contains("ec-2+1", "cluster");

        console.button("Remove").click();
        assertThat(console.find(AriaRole.REGION, "Defaults")).containsText("replica-3");
        console.choose("thrifty", "Delete");
        console.button("Delete").click();
        assertThat(console.row("thrifty")).isHidden();
        assertThat(get(store, "protection/policies/thrifty")).contains("NoSuchPolicy");
    }

    private void backUp(Console console, Store store) throws Exception {
        String target = temp.resolve("backups").toString();
        console.link("Metadata backups").click();
        console.button("Schedule backups").click();
        console.field("Backup location").fill(target);
        console.field("Passphrase").fill(PASSPHRASE);
        console.field("Repeat the passphrase").fill(PASSPHRASE);
        console.assertAccessible();
        console.button("Back up and save").click();
        assertThat(console.find(AriaRole.REGION, "Schedule")).containsText("24 backups");
        console.assertAccessible();

        Path key = Files.writeString(temp.resolve("backup.key"), PASSPHRASE + "\n");
        assertThat(CofferCommand.admin(
                        store.adminEndpoint().toString(), "backup", "list", target, "--key-file", key.toString()))
                .as("the typed passphrase opens the backup from a key file")
                .isNotEmpty();
    }

    private static void pauseAJob(Console console, Store store) {
        console.go("/system/jobs").button("Pause lifecycle").click();
        assertThat(console.button("Resume lifecycle")).isVisible();
        assertThat(get(store, "jobs/lifecycle")).contains("PAUSED");
        console.assertAccessible();
        console.button("Resume lifecycle").click();
        assertThat(console.button("Pause lifecycle")).isVisible();

        console.go("/system/upgrade");
        assertThat(console.text("No upgrade is pending")).isVisible();
        assertThat(console.text("Cannot be spared")).isVisible();
        console.assertAccessible();
    }

    private static String get(Store store, String path) {
        return store.admin("GET", "/v1/" + path).send().text();
    }
}
