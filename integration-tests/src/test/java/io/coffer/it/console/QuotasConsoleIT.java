package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.json.JsonMapper;

/** Quotas in the console, as an operator and an account see them. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
@Tag(Suite.CI)
final class QuotasConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final Store store;

    QuotasConsoleIT(Store store) {
        this.store = store;
    }

    @Test
    void anAccountLimitsItsBucketUntilAnOperatorTakesOver() {
        try (Store customer = store.newAccount();
                Console owner = CHROMIUM.signedIn(customer);
                Console operator = CHROMIUM.signedIn(store)) {
            String bucket = customer.newBucket();
            customer.s3().putObject(put -> put.bucket(bucket).key("first"), RequestBody.fromBytes(new byte[1024]));
            limitsItsBucket(owner, bucket);

            owner.link("Files").click();
            assertThat(owner.row("first")).isVisible();
            owner.page()
                    .locator("input[type=file][multiple]")
                    .setInputFiles(new FilePayload("second", "text/plain", new byte[20 << 20]));
            assertThat(owner.text("The bucket's quota of bytes is 1536")).isVisible();
            assertThat(owner.button("Why?")).hasCount(0);

            operator.go("/buckets?view=all&filter=" + bucket).choose(bucket, "Edit the quota");
            assertThat(operator.field("Size")).hasValue("1.5 KiB");
            operator.field("Objects").fill("1");
            submit(operator, "Save");
            owner.link("Settings").click();
            assertThat(card(owner)).containsText("only operators can change it");
            assertThat(owner.button("Edit the quota")).hasCount(0);

            operator.link("Quotas").click();
            assertThat(operator.row(bucket)).containsText("Full");
            operator.assertAccessible();
            operator.choose(bucket, "Remove");
            submit(operator, "Remove");
            assertThat(operator.row(bucket)).hasCount(0);

            String account = JsonMapper.shared()
                    .readTree(store.admin("GET", "/v1/accounts/" + customer.accountId())
                            .send()
                            .text())
                    .get("name")
                    .asString();
            limitsBuckets(operator.go("/people/account?account=" + account));
            assertThat(card(owner.go("/people/accounts"))).containsText("1 of 3");
            assertThat(owner.button("Edit the quota")).hasCount(0);
        }
    }

    @Test
    void anOperatorLimitsATenantAndRemovesTheQuota() {
        String tenant = store.freshName();
        store.admin("POST", "/v1/tenants")
                .header("Content-Type", "application/json")
                .body("{\"name\":\"" + tenant + "\"}")
                .send();
        try (Console operator = CHROMIUM.signedIn(store).go("/tenants/tenant?name=" + tenant)) {
            limitsBuckets(operator);
            operator.button("Remove the quota").click();
            submit(operator, "Remove");
            assertThat(card(operator)).containsText("This tenant has no quota.");
        }
    }

    private static void limitsItsBucket(Console owner, String bucket) {
        owner.go("/buckets/" + bucket + "/settings").button("Edit the quota").click();
        owner.field("Size").fill("1,000 GB");
        owner.field("Warning level in percent").fill("50");
        assertThat(owner.text("at most two decimals")).isVisible();
        assertThat(owner.button("Save")).isDisabled();
        owner.field("Size").fill("1,5 kib");
        assertThat(owner.button("Save")).isEnabled();
        assertThat(owner.page().getByRole(AriaRole.DIALOG))
                .containsText("quota set --bucket " + bucket + " --bytes 1.5KiB --objects none --soft-percent 50");
        owner.assertAccessible();
        submit(owner, "Save");
        assertThat(card(owner)).containsText("1 KiB of 1.5 KiB");
        assertThat(card(owner)).containsText("Nearly full");
        owner.assertAccessible();
    }

    private static void limitsBuckets(Console operator) {
        operator.button("Edit the quota").click();
        operator.field("Buckets").fill("3");
        submit(operator, "Save");
        assertThat(card(operator)).containsText("of 3");
        operator.assertAccessible();
    }

    private static Locator card(Console console) {
        return console.find(AriaRole.REGION, "Quota");
    }

    private static void submit(Console console, String button) {
        console.button(button).click();
        assertThat(console.page().locator("[role=dialog][aria-modal=true]")).hasCount(0);
    }
}
