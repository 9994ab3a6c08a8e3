package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.Route;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.feature.health.AlarmKind;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import io.coffer.rules.HardeningOffersTest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.node.ArrayNode;
import tools.jackson.databind.node.ObjectNode;

/** Follows all that the hardening list and the alarms offer. No store has every gap and alarm at once, so the two lists are made up. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class RemediesIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private static final JsonMapper JSON = JsonMapper.shared();

    /** Only the configuration of the hosts closes these gaps. */
    private static final Set<String> ON_HOSTS = Set.of("tls", "rescue-key", "trusted-networks");

    /** A single node has no backup on its data disks, and no upgrade to finish. */
    private static final Set<String> WITHOUT_DIALOG = Set.of("#/backups?do=recovery-key", "#/system/upgrade?do=finish");

    @Test
    void everyGapLeadsToItsRemedy(Store root) throws IOException {
        List<String> ids = HardeningOffersTest.ids();
        ObjectNode list = JSON.createObjectNode();
        ArrayNode checks = list.putArray("items");
        for (String id : ids) {
            checks.addObject()
                    .put("id", id)
                    .put("title", id)
                    .put("state", "MISSING")
                    .put("finding", "See `" + id + "`.")
                    .put("affected", 0)
                    .put("remedy", "Mend it.")
                    .putArray("names");
        }
        try (Console console = CHROMIUM.signedIn(root)) {
            answer(console, "**/v1/hardening", list);
            Locator items =
                    console.go("/security").find(AriaRole.REGION, "Hardening").getByRole(AriaRole.LISTITEM);
            assertThat(items).hasCount(ids.size());
            for (int index = 0; index < ids.size(); index++) {
                String id = ids.get(index);
                assertThat(items.nth(index).locator("code")).hasText(id);
                assertThat(items.nth(index).locator("a[href^=manual]")).hasCount(1);
                assertThat(items.nth(index).locator("a[href^='#']").count() == 0)
                        .as(id)
                        .isEqualTo(ON_HOSTS.contains(id));
            }
            console.assertAccessible();
            follow(console, root, addresses(items.locator("a")));
        }
    }

    @Test
    void everyAlarmLeadsToItsRemedy(Store root) {
        ObjectNode health = (ObjectNode)
                JSON.readTree(root.admin("GET", "/v1/health").send().text());
        health.putArray("causes");
        ArrayNode notices = health.putArray("notices");
        for (AlarmKind kind : AlarmKind.values()) {
            ObjectNode notice = JSON.valueToTree(Map.of("consequences", List.of(), "severity", "NOTICE"));
            List.of("id", "kind", "subject").forEach(name -> notice.put(name, kind.name()));
            List.of("since", "problem", "impact", "remedy").forEach(name -> notice.put(name, ""));
            notices.add(notice);
        }
        try (Console console = CHROMIUM.signedIn(root)) {
            answer(console, "**/v1/health", health);
            Locator items =
                    console.go("/overview").find(AriaRole.REGION, "Alarms").getByRole(AriaRole.LISTITEM);
            assertThat(items).hasCount(notices.size());
            assertThat(items.locator(":scope > a[href^='#']")).hasCount(notices.size());
            Set<String> offered = addresses(items.locator("a[href^='#']"));
            console.page().unrouteAll();
            follow(console, root, offered);
        }
    }

    private static void answer(Console console, String route, ObjectNode body) {
        Route.FulfillOptions answer =
                new Route.FulfillOptions().setContentType("application/json").setBody(body.toString());
        console.page().route(route, call -> call.fulfill(answer));
    }

    private static Set<String> addresses(Locator links) {
        Set<String> addresses = new TreeSet<>();
        ((List<?>) links.evaluateAll("all => all.map(link => link.getAttribute('href'))"))
                .forEach(address -> addresses.add(String.valueOf(address)));
        return addresses;
    }

    /** Each address must lead to a part of the manual, to a page, or to the dialog of a task. None may change anything. */
    private static void follow(Console console, Store root, Set<String> addresses) {
        Page page = console.page();
        Set<String> changes = new TreeSet<>();
        page.onRequest(request -> {
            if (!request.method().matches("GET|HEAD") && !request.url().matches(".*/(session/renew|plan)")) {
                changes.add(request.url());
            }
        });
        for (String address : addresses) {
            if (address.startsWith("manual/")) {
                assertThat(page.request()
                                .get(root.adminEndpoint().resolve("/" + address).toString())
                                .text())
                        .as(address)
                        .contains(address.contains("#") ? "id=\"" + address.replaceAll(".*#", "") + '"' : "<main>");
                continue;
            }
            console.go("/nowhere").text("This page is not available").waitFor();
            console.go(address.substring(1));
            page.getByLabel("Manual for this page").waitFor();
            if (address.contains("do=")) {
                page.waitForURL(url -> !url.contains("do="));
                if (!WITHOUT_DIALOG.contains(address)) {
                    page.getByRole(AriaRole.DIALOG).waitFor();
                }
            }
        }
        assertThat(changes).isEmpty();
    }
}
