package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.OwnStore;
import io.coffer.it.StoreProcess;
import io.coffer.it.store.Store;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator manages a master key, and verifies objects and metadata backups. */
@OwnStore
@Tag(Suite.CONSOLE)
final class KeysAndVerificationConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void keysAreManagedAndDamageIsFound(@TempDir Path temp) throws Exception {
        try (StoreProcess process = StoreProcess.start(List.of(temp.resolve("disk")));
                Store store =
                        new Store(process.s3(), process.admin(), StoreProcess.ACCESS_KEY, StoreProcess.SECRET_KEY);
                Console console = CHROMIUM.signedIn(store)) {
            store.s3().createBucket(create -> create.bucket("payroll"));
            manageAKey(console, store);

            console.go("/verification").button("Start a verification").click();
            console.button("Start").click();
            assertThat(console.find(AriaRole.REGION, "The verification has finished"))
                    .containsText("No damage found");
            console.assertAccessible();

            console.button("Start a verification").click();
            console.field("Bucket or folder").fill("s3://payroll/mya");
            console.button("Start").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("No objects match 'payroll/mya'");
            console.button("Cancel").click();
            assertThat(console.find(AriaRole.REGION, "The verification has finished"))
                    .containsText("All buckets");

            backUpWithoutASchedule(console, store, temp.resolve("single"));
            verifyABackup(console, store, temp.resolve("backups"));
            assertThat(store.admin("GET", "/v1/audit?outcome=refused").send().text())
                    .doesNotContain("GetVerification");
            assertThat(console.go("/audit").row("DisableMasterKey")).containsText("Master key staff");
            assertThat(console.row("CreateBucket")).containsText("Bucket payroll");
        }
    }

    private static void manageAKey(Console console, Store store) {
        console.go("/encryption-keys").button("Create master key").click();
        console.field("Name").fill("staff");
        console.button("Create").click();
        assertThat(console.row("alias/staff")).containsText("Enabled");
        assertThat(console.text("Keys cannot be created here")).isHidden();
        console.assertAccessible();
        store.request("PUT", "/payroll/may")
                .header("x-amz-server-side-encryption", "aws:kms")
                .header("x-amz-server-side-encryption-aws-kms-key-id", "alias/staff")
                .body("x")
                .send();

        console.choose("alias/staff", "Disable");
        console.field("Type “alias/staff” to confirm").fill("alias/staff");
        console.button("Disable").click();
        Awaitility.await()
                .until(() -> store.request("GET", "/payroll/may").send().text().contains("KMS.Disabled"));
        for (String action : List.of("Enable", "Rotate")) {
            console.choose("alias/staff", action);
            console.button(action).click();
        }
        assertThat(console.row("alias/staff")).containsText("1–2");
    }

    private static void backUpWithoutASchedule(Console console, Store store, Path target) {
        console.go("/backups").button("Back up now").click();
        backUp(console, target, "x");
        assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("choose a longer one");
        backUp(console, target, "four words and more");
        console.row("Not verified").getByRole(AriaRole.BUTTON).click();
        assertThat(verified(console).locator("time")).hasCount(2);
        assertThat(target.resolve("verified")).isNotEmptyDirectory();

        console.button("Back up now").click();
        backUp(console, target, "a wrong passphrase");
        assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("doesn't open the backups");
        console.button("Cancel").click();
        assertThat(console.find(AriaRole.REGION, "Last backup")).containsText("Last complete backup");
        assertThat(verified(console)).isVisible();
        assertThat(store.admin("GET", "/v1/health").send().text()).doesNotContain("BACKUP_FAILED", "JOB_FAILING");
    }

    private static Locator verified(Console console) {
        Locator state = console.page().getByText(Pattern.compile("^Verified$"));
        return console.page().getByRole(AriaRole.ROW).filter(new Locator.FilterOptions().setHas(state));
    }

    private static void backUp(Console console, Path target, String passphrase) {
        console.field("Backup location").fill(target.toString());
        console.field("Passphrase").fill(passphrase);
        console.field("Repeat the passphrase").fill(passphrase);
        console.button("Back up").click();
    }

    private static void verifyABackup(Console console, Store store, Path target) throws Exception {
        store.admin("PUT", "/v1/backup/schedule")
                .body("{\"location\":\"%s\",\"every\":\"1d\",\"last\":2}".formatted(target))
                .send();
        store.admin("POST", "/v1/backup/schedule/run").send();
        console.go("/overview");
        console.go("/backups").row("Not verified").getByRole(AriaRole.BUTTON).click();
        assertThat(console.page().getByText(Pattern.compile("^Verified$"))).isVisible();
        console.assertAccessible();
        Awaitility.await().until(() -> verifyAnother(store).contains("NoSuchBackup"));

        String first = target.resolve("backups").toFile().list()[0];
        for (File piece : target.resolve("pieces").toFile().listFiles()) {
            Files.writeString(piece.toPath(), "rot");
        }
        verified(console).getByRole(AriaRole.BUTTON).click();
        assertThat(console.row("Damaged")).isVisible();

        Files.move(target, target.resolveSibling("unmounted"));
        console.row("Damaged").getByRole(AriaRole.BUTTON).click();
        Awaitility.await().until(() -> verifyAnother(store).contains("the backups cannot be listed"));

        console.button("Back up now").press("Enter");
        assertThat(console.find(AriaRole.REGION, "Last backup")).not().containsText(first);
        assertThat(console.find(AriaRole.REGION, "Last backup")).containsText("Complete");
        assertThat(console.button("Back up now")).isFocused();
    }

    private static String verifyAnother(Store store) {
        return store.admin("POST", "/v1/backups/other/verify").send().text();
    }
}
