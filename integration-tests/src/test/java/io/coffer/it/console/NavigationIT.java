package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Page;
import com.microsoft.playwright.Request;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The menu, the palette and the shared table, and the promises that every page keeps. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class NavigationIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    /** The menu of release 0.3.0. */
    private static final String RELEASED =
            "/buckets /keys /usage /inventories /events /people /tenants /quotas /rate-limits /profiles /audit /overview /hardware /protection /tiers /replication /requests /pair /backups /system";

    @ParameterizedTest
    @ValueSource(strings = {"FULL", "READ_ONLY", "TENANT_ADMIN", "NONE"})
    void everyOfferedPageOpensWithoutARefusalAndLinksToTheManual(String role, Store root) {
        String name = unique();
        String account = "root";
        if (role.equals("TENANT_ADMIN")) {
            account = unique();
            admin(root, "POST tenants", "{'name':'%s'}", account);
            admin(root, "POST accounts", "{'name':'%1$s','tenant':'%1$s'}", account);
        }
        String users = "accounts/" + account + "/users";
        admin(root, "POST " + users, "{'name':'%s'}", name);
        admin(root, "PUT " + users + "/" + name + "/operator", "{'role':'%s'}", role);
        admin(root, "PUT " + users + "/" + name + "/policies/AmazonS3ReadOnlyAccess", "");
        JsonNode key = admin(root, "POST keys", "{'account':'%s','user':'%s'}", account, name);
        List<String> offered =
                new ArrayList<>(List.of(account.equals("root") ? "/buckets/" + root.newBucket() : "/buckets"));
        try (Console console = CHROMIUM.open(root.adminEndpoint(), options -> options.setViewportSize(390, 800))
                .signIn(key.get("accessKey").asString(), key.get("secretKey").asString())) {
            Page page = console.page();
            List<String> refused = new ArrayList<>();
            Set<Request> running = new HashSet<>();
            page.onRequest(running::add);
            page.onRequestFinished(running::remove);
            page.onRequestFailed(running::remove);
            page.onResponse(response -> {
                if (response.status() == 403) {
                    refused.add(response.url());
                }
            });
            for (int next = 0; next < offered.size(); next++) {
                String address = offered.get(next);
                console.go(address).link("Manual for this page").waitFor();
                page.waitForCondition(
                        () -> page.locator(".mantine-Skeleton-root").count() == 0 && running.isEmpty());
                console.assertAccessible();
                assertThat(refused).as(address).isEmpty();
                assertThat(page.evaluate("document.documentElement.scrollWidth"))
                        .as(address)
                        .isEqualTo(390);
                String manual = console.link("Manual for this page").getAttribute("href");
                assertThat(page.request()
                                .get(root.adminEndpoint().resolve("/" + manual).toString())
                                .text())
                        .as(manual)
                        .contains("<h1", manual.contains("#") ? "id=\"" + manual.replaceAll(".*#", "") : "<main>");
                page.locator(".navigation a, .tabs a").all().stream()
                        .map(link -> link.getAttribute("href").replaceAll("^#|\\?.*", ""))
                        .distinct()
                        .filter(found -> !offered.contains(found))
                        .toList()
                        .forEach(offered::add);
            }
            assertThat(offered).contains("/keys");
            assertThat(offered.contains("/events")).isEqualTo(!role.equals("NONE"));
        }
    }

    @Test
    void anOperatorBeginsAtTheOverviewAndReleasedAddressesLeadToPages(Store root) {
        try (Console console = CHROMIUM.signedIn(root).go("/")) {
            assertThat(console.find(AriaRole.HEADING, "Overview")).isVisible();
            assertThat(console.page().locator(".navigation a")).hasCount(11);
            for (String address : RELEASED.split(" ", -1)) {
                assertThat(console.go("/nowhere").text("This page is not available"))
                        .isVisible();
                assertThat(console.go(address).link("Manual for this page")).isVisible();
            }
        }
    }

    @Test
    void thePaletteFindsPagesNamesAndActionsByKeyboard(Store root) {
        String bucket = root.newBucket();
        String user = unique();
        String tenant = unique();
        admin(root, "POST accounts/root/users", "{'name':'%s'}", user);
        admin(root, "POST tenants", "{'name':'%s'}", tenant);
        try (Console console = CHROMIUM.signedIn(root).go("/keys")) {
            console.link("Buckets").waitFor();
            for (String name : List.of(bucket, user, tenant)) {
                jump(console, name, name);
                assertThat(console.find(AriaRole.HEADING, name)).isVisible();
            }
            jump(console, "drives", "Hardware");
            assertThat(console.find(AriaRole.HEADING, "Hardware")).isVisible();
            for (String thing : List.of("bucket", "key", "user", "tenant")) {
                jump(console, "new " + thing, "Create " + thing);
                assertThat(console.page().getByRole(AriaRole.DIALOG).locator("form"))
                        .isVisible();
                console.button("Cancel").press("Enter");
            }
        }
    }

    @Test
    void thePaletteOpensTheDialogsOfTasks(Store root) {
        String bucket = root.newBucket();
        try (Console console = CHROMIUM.signedIn(root).go("/keys")) {
            console.link("Buckets").waitFor();
            for (String[] task : new String[][] {
                {"rollback", "Restore a bucket", "Choose the bucket to restore"},
                {"undelete", "Bring a deleted bucket back", "Choose the deleted bucket"},
                {"replace disk", "Replace a disk", "Open the disk on this page"},
                {"add disk", "Add a disk", "A disk is added on its host"},
                {"add host", "Add a host", "Add a host"},
                {"set quota", "Set a quota", "quota"},
                {"schedule backup", "Schedule metadata backups", "Backup location"},
                {"default window", "Set the default recovery window", "s3.recovery-window-days"},
                {"syslog audit", "Send the audit log to syslog", "audit.syslog"}
            }) {
                jump(console, task[0], task[1]);
                assertThat(console.page().locator("[role=dialog]:not(:has([role=combobox][aria-label^=Search]))"))
                        .containsText(task[2]);
                console.assertAccessible();
                console.button("Close").click();
            }
            jump(console, "harden", "Harden the store");
            assertThat(console.find(AriaRole.HEADING, "Hardening")).isInViewport();

            jump(console, "restore", "Restore a bucket");
            console.page()
                    .getByRole(AriaRole.DIALOG)
                    .getByRole(AriaRole.SEARCHBOX)
                    .fill(bucket);
            console.link(bucket).click();
            assertThat(console.find(AriaRole.REGION, "Recovery window")).isVisible();
        }
    }

    @Test
    void thePaletteOffersOnlyThePermittedTasks(Store root) {
        try (Store account = root.newAccount();
                Console console = CHROMIUM.signedIn(account).go("/keys")) {
            console.link("Buckets").waitFor();
            console.page().keyboard().press("Control+k");
            console.field("Search or jump to").fill("ransomware");
            assertThat(console.page().getByRole(AriaRole.OPTION)).containsText(new String[] {
                "Set up a backup target", "Restore a bucket", "Bring a deleted bucket back", "Set a recovery window"
            });
            for (String task : List.of("harden the store", "replace disk", "add host", "upgrade")) {
                console.field("Search or jump to").fill(task);
                assertThat(console.page().getByRole(AriaRole.OPTION)).hasCount(0);
            }
        }
    }

    @Test
    void sortingIncludesThePagesThatWereNotYetLoaded(Store root) {
        try (Store store = root.newAccount();
                Console console = CHROMIUM.signedIn(store)) {
            String last = Stream.generate(store::newBucket)
                    .limit(210)
                    .max(String::compareTo)
                    .orElseThrow();
            store.request("PUT", "/" + last + "/file").body("x").send();
            console.go("/buckets").button("Sort by Size").press("Enter");
            assertThat(console.page().locator("tbody tr").first()).containsText(last);
        }
    }

    private static void jump(Console console, String typed, String found) {
        console.page().keyboard().press("Control+k");
        assertThat(console.field("Search or jump to")).isFocused();
        console.page().keyboard().insertText(typed);
        assertThat(console.page().locator("[data-combobox-selected]")).containsText(found);
        console.assertAccessible();
        console.page().keyboard().press("Enter");
    }

    private static String unique() {
        return "n" + UUID.randomUUID().toString().substring(0, 8);
    }

    private static JsonNode admin(Store store, String call, String body, Object... values) {
        String[] words = call.split(" ", 2);
        var answer = store.admin(words[0], "/v1/" + words[1])
                .body(body.replace('\'', '"').formatted(values))
                .send();
        assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return JsonMapper.shared().readTree(answer.text());
    }
}
