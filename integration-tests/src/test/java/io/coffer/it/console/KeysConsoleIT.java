package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.APIResponse;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class KeysConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    @Test
    void aBackupTargetShowsTheWarningsOfTheServer(Store store) {
        String bucket = store.newBucket();
        store.s3()
                .putBucketVersioning(request ->
                        request.bucket(bucket).versioningConfiguration(versioning -> versioning.status("Enabled")));
        try (Console console = CHROMIUM.signedIn(store).go("/buckets?do=backup-target")) {
            console.field("Bucket name").fill(bucket);
            console.page()
                    .getByRole(AriaRole.DIALOG)
                    .getByRole(AriaRole.CHECKBOX)
                    .check();
            console.button("Set up").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).containsText("pruned backups take space");
        }
    }

    @Test
    void aBackupTargetAndAKeyForItsBucketAreListedWithTheirReach(Store store) {
        String bucket = store.freshName();
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(account).go("/buckets?do=backup-target")) {
            console.find(AriaRole.COMBOBOX, "Program").selectOption("proxmox");
            console.field("Bucket name").fill(bucket);
            console.field("Quota").fill("2 GB");
            console.assertAccessible();
            console.button("Set up").click();
            assertThat(console.find(AriaRole.FIGURE, "Proxmox Backup Server"))
                    .containsText("--port " + store.endpoint().getPort() + " --region");
            console.assertAccessible();
            assertThat(console.page()
                            .getByRole(AriaRole.DIALOG)
                            .getByRole(AriaRole.ALERT)
                            .first())
                    .isFocused();
            console.button("Done").click();
            assertThat(account.admin("GET", "/v1/buckets/" + bucket + "/quota")
                            .send()
                            .text())
                    .contains("2000000000");

            console.go("/buckets/" + bucket + "/connect").button("Create key").click();
            console.field("Name").fill("camera");
            console.assertAccessible();
            console.button("Create").click();
            console.button("Done").click();
            assertThat(console.button("Create key")).isFocused();
            console.go("/keys");
            assertThat(console.row("Proxmox Backup Server")).containsText(bucket);
            assertThat(console.row("camera")).containsText("Read and write" + bucket);
            console.choose("camera", "Change permissions");
            console.find(AriaRole.COMBOBOX, "Permissions").selectOption("read");
            console.button("Save").click();
            assertThat(console.row("camera")).containsText("Read only" + bucket);
        }
    }

    @Test
    void theNewSecretOfTheSessionsKeyStaysUntilItIsCopied(Store store) {
        try (Store account = store.newAccount();
                Console console = CHROMIUM.signedIn(account).go("/keys")) {
            console.row("this session").getByLabel("Actions for").click();
            assertThat(console.text("To limit, deactivate or delete it")).isVisible();
            for (String item : List.of("Change permissions", "Deactivate", "Delete")) {
                assertThat(console.find(AriaRole.MENUITEM, item)).isDisabled();
            }
            console.find(AriaRole.MENUITEM, "Rotate").click();
            assertThat(console.text("your session ends with the old secret")).isVisible();
            // The answer arrives when the old secret has ended, so that the page's next request is refused.
            console.page().route("**/rotate", route -> {
                APIResponse rotated = route.fetch();
                await().until(() -> account.admin("GET", "/v1/whoami").send().status() != 200);
                route.fulfill(new Route.FulfillOptions().setResponse(rotated));
            });
            console.page().waitForResponse(response -> response.status() == 401, console.button("Rotate")::click);
            console.assertAccessible();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).hasCount(1);
            String secret =
                    console.find(AriaRole.FIGURE, "Secret key").innerText().strip();
            console.button("Done").click();

            console.field("Access key").fill(account.accessKey());
            console.page().locator("input[type=password]").fill(secret);
            console.button("Sign in").click();
            assertThat(console.page().getByRole(AriaRole.DIALOG)).hasCount(0);
            assertThat(console.row("this session")).isVisible();
        }
    }

    @Test
    void aUserWhoMayOnlyReadIsOfferedNoKeyThatWrites(Store store) {
        try (Store account = store.newAccount()) {
            String bucket = account.newBucket();
            String users = "/v1/accounts/" + account.accountId() + "/users";
            store.admin("POST", users).body("{\"name\":\"rita\"}").send();
            store.admin("PUT", users + "/rita/policies/AmazonS3ReadOnlyAccess").send();
            JsonNode key = JsonMapper.shared()
                    .readTree(store.admin("POST", "/v1/keys")
                            .body("{\"account\":\"%s\",\"user\":\"rita\"}".formatted(account.accountId()))
                            .send()
                            .text());
            try (Console rita = CHROMIUM.open(store.adminEndpoint())
                    .signIn(
                            key.get("accessKey").asString(),
                            key.get("secretKey").asString())) {
                rita.go("/keys").button("Create key").click();
                assertThat(rita.find(AriaRole.COMBOBOX, "Permissions").locator("option"))
                        .hasText(new String[] {"Read only", "Full rights"});
                rita.field("Name").fill("viewer");
                rita.page().getByPlaceholder("Choose or type a name").fill(bucket + "x");
                rita.page().keyboard().press("Enter");
                assertThat(rita.text("Not in the list")).isVisible();
                assertThat(rita.page().getByRole(AriaRole.LISTBOX)).isHidden();
                rita.page().keyboard().press("Backspace");
                rita.page().keyboard().type(bucket);
                rita.page().getByRole(AriaRole.LISTBOX).getByText(bucket).click();
                rita.button("Create").click();
                rita.button("Done").click();
                assertThat(rita.row("viewer")).containsText("Read only" + bucket);
            }
        }
    }
}
