package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.Media;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.YearMonth;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Reports, prices and statements in the console, as an operator and an account see them. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class UsageConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final Store store;

    UsageConsoleIT(Store store) {
        this.store = store;
    }

    @AfterEach
    void removePrices() {
        store.admin("DELETE", "/v1/prices/this").send();
    }

    @Test
    void anOperatorSetsPricesAndAnAccountPrintsItsStatement() throws IOException {
        try (Store customer = store.newAccount();
                Console owner = CHROMIUM.signedIn(customer);
                Console operator = CHROMIUM.signedIn(store)) {
            String bucket = customer.newBucket();
            customer.request("PUT", "/" + bucket + "/a").body(new byte[2 << 20]).send();
            customer.request("GET", "/" + bucket + "/a").send();
            assertThat(owner.go("/usage/statements").text("No price list for this month"))
                    .isVisible();
            assertThat(owner.link("Prices")).hasCount(0);
            setsPrices(operator);
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> customer.admin("GET", "/v1/usage/report")
                            .send()
                            .text()
                            .contains("\"bytesOut\":2097152"));

            readsTheReport(operator.go("/people/account?account=" + customer.accountId()), bucket);
            owner.go("/buckets/" + bucket + "/links").link("Usage report").click();
            assertThat(owner.find(AriaRole.REGION, "Totals")).containsText("Outgoing2 MiB");
            printsTheStatement(owner);

            operator.go("/usage/prices").button("Remove").click();
            assertThat(operator.text("The usage is kept.")).isVisible();
            operator.button("Remove").click();
            assertThat(operator.text("No price list")).isVisible();
        }
    }

    private static void setsPrices(Console operator) {
        operator.go("/usage/prices").button("New price list").click();
        operator.field("Currency").fill("eur");
        operator.field("Traffic out").fill("1,000");
        operator.button("Save").click();
        assertThat(operator.field("Traffic out")).hasAttribute("aria-invalid", "true");
        operator.field("Traffic out").fill("€1,000.25 / GiB");
        assertThat(operator.page().getByRole(AriaRole.DIALOG)).containsText("--bytes-out 1000.25");
        operator.field("Traffic out").fill("512,5");
        assertThat(operator.page().getByRole(AriaRole.DIALOG)).containsText("--bytes-out 512.5");

        String month = operator.field("First month").inputValue();
        operator.field("First month")
                .selectOption(YearMonth.parse(month).minusMonths(1).toString());
        assertThat(operator.button("Save")).isDisabled();
        operator.field("Change the statements of past months").check();
        assertThat(operator.button("Save")).isEnabled();
        operator.assertAccessible();

        operator.field("First month").selectOption(month);
        operator.button("Save").click();
        assertThat(operator.text("€512.50 / GiB")).isVisible();
        operator.assertAccessible();
    }

    private static void readsTheReport(Console operator, String bucket) throws IOException {
        operator.link("Usage report").click();
        assertThat(operator.find(AriaRole.REGION, "Most traffic")).containsText(bucket + "4 MiB");
        assertThat(operator.find(AriaRole.REGION, "Stored").locator("canvas")).isVisible();
        assertThat(operator.row(bucket)).isVisible();
        operator.assertAccessible();
        assertThat(download(operator, "Breakdown", "CSV"))
                .startsWith("\"start\",")
                .contains(bucket);
        assertThat(download(operator, "Breakdown", "JSON")).startsWith("[{").contains(bucket);

        operator.field("Period").selectOption("Last 24 hours");
        assertThat(operator.text("Requests per hour")).isVisible();
        operator.link(bucket).click();
        assertThat(operator.button("Bucket: " + bucket)).isVisible();
        assertThat(download(operator, "Over time", "CSV")).hasLineCount(25);

        operator.field("Period").selectOption("Other days");
        operator.field("First day").fill("2001-01-01");
        assertThat(operator.text("13 months")).isVisible();
        operator.field("First day").clear();
        assertThat(operator.text("Choose a first day")).isVisible();
        operator.assertAccessible();
    }

    private static void printsTheStatement(Console owner) throws IOException {
        owner.go("/usage/statements");
        assertThat(owner.row("Provisional")).containsText("€1.00");
        owner.assertAccessible();
        owner.row("Provisional").getByRole(AriaRole.LINK).click();
        Locator sheet = owner.find(AriaRole.ARTICLE, "Statement");
        assertThat(sheet).containsText("Total€1.00");
        owner.assertAccessible();
        assertThat(download(owner, "Statements", "CSV")).contains(",512.5,1.00,");

        owner.page().emulateMedia(new Page.EmulateMediaOptions().setMedia(Media.PRINT));
        assertThat(sheet).hasCSS("color", "rgb(0, 0, 0)");
        assertThat(owner.page().innerText("body").strip())
                .isEqualTo(sheet.innerText().strip());
    }

    private static String download(Console console, String table, String format) throws IOException {
        console.button("Download: " + table).click();
        return Files.readString(console.page()
                .waitForDownload(console.find(AriaRole.MENUITEM, format)::click)
                .path());
    }
}
