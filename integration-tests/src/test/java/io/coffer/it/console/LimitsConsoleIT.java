package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.options.AriaRole;
import com.microsoft.playwright.options.FilePayload;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Quotas and rate limits in the console, as an operator, a tenant's administrator and an account see them. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class LimitsConsoleIT {
    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final Store store;

    LimitsConsoleIT(Store store) {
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
            assertThat(owner.text("This would exceed a quota")).isVisible();
            assertThat(owner.text("the quota leaves only 512 B")).isVisible();
            assertThat(owner.button("Why?")).hasCount(0);

            operator.go("/buckets?view=all&filter=" + bucket).choose(bucket, "Edit the quota");
            assertThat(operator.field("Size")).hasValue("1.5 KiB");
            operator.field("Objects").fill("1");
            submit(operator, "Save");
            owner.link("Settings").click();
            assertThat(card(owner)).containsText("only operators can change it");
            assertThat(owner.button("Edit the quota")).hasCount(0);

            operator.go("/quotas");
            assertThat(operator.row(bucket)).containsText("Full");
            operator.assertAccessible();
            operator.link(bucket).click();
            operator.button("Remove the quota").click();
            submit(operator, "Remove");
            assertThat(card(operator)).containsText("This bucket has no quota");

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
    void theListAddsAndRemovesAQuotaAndCallsItNearlyFull() {
        String bucket = store.newBucket();
        store.s3().putObject(put -> put.bucket(bucket).key("first"), RequestBody.fromBytes(new byte[950]));
        try (Console operator = CHROMIUM.signedIn(store).go("/quotas")) {
            operator.button("Add a quota").first().click();
            operator.find(AriaRole.COMBOBOX, "Level").selectOption("bucket");
            operator.assertAccessible();
            operator.page().getByPlaceholder("Type to search").pressSequentially(bucket);
            operator.page().getByRole(AriaRole.LISTBOX).getByText(bucket).click();
            operator.page().getByRole(AriaRole.DIALOG).getByLabel("Size").fill("1 KiB");
            submit(operator, "Save");
            assertThat(operator.row(bucket)).containsText("Nearly full");
            operator.choose(bucket, "Remove the quota");
            submit(operator, "Remove");
            assertThat(operator.row(bucket)).hasCount(0);
        }
    }

    @Test
    void anOperatorLimitsATenantAndRemovesTheQuota() {
        String tenant = store.freshName();
        admin("POST", "tenants", "{'name':'%s'}", tenant);
        try (Console operator = CHROMIUM.signedIn(store).go("/tenants/tenant?name=" + tenant)) {
            limitsBuckets(operator);
            limitsEntries(operator, tenant);
            operator.button("Remove the quota").click();
            submit(operator, "Remove");
            assertThat(card(operator)).containsText("This tenant has no quota.");
        }
    }

    @Test
    void aTenantsAdministratorLimitsRatesBelowTheLimitOfAnOperator() {
        String tenant = store.freshName();
        String account = store.freshName();
        admin("POST", "tenants", "{'name':'%s'}", tenant);
        admin("POST", "accounts", "{'name':'%s','tenant':'%s'}", account, tenant);
        admin("POST", "accounts/" + account + "/users", "{'name':'tom'}");
        admin("PUT", "accounts/" + account + "/users/tom/operator", "{'role':'TENANT_ADMIN'}");
        admin("PUT", "tenants/" + tenant + "/quota", "{'buckets':5}");
        JsonNode key = admin("POST", "keys", "{'account':'%s','user':'tom'}", account);
        try (Console operator = CHROMIUM.signedIn(store);
                Console tom = CHROMIUM.open(store.adminEndpoint())
                        .signIn(
                                key.get("accessKey").asString(),
                                key.get("secretKey").asString())) {
            limitsRate(operator.go("/tenants/tenant?name=" + tenant), "Download rate", "50 MiB", "50 MiB/s");
            limitsRate(tom.go("/people/account?account=" + account), "Listings", "20", "20/s");
            limitsUser(tom, account);

            tom.go("/rate-limits");
            assertThat(tom.row(tenant)).containsText("50 MiB/s");
            assertThat(tom.button("Actions for " + tenant)).hasCount(0);
            tom.assertAccessible();
            tom.link(account + "/tom").click();
            tom.button("Remove the rate limit").click();
            submit(tom, "Remove");
            assertThat(rateCard(tom)).containsText("This user has no rate limit");

            tom.go("/quotas");
            assertThat(tom.row(tenant)).containsText("Buckets: 0 of 5");
            tom.link(tenant).click();
            assertThat(rateCard(tom)).containsText("50 MiB/s");
            assertThat(tom.button("Edit the rate limit")).hasCount(0);
        }
    }

    private void limitsUser(Console tom, String account) {
        tom.go("/people/user?name=tom&account=" + account);
        assertThat(rateCard(tom)).containsText("This user has no rate limit");
        tom.button("Edit the rate limit").click();
        tom.field("Upload rate").fill("100 Mb/s");
        tom.field("Reads").fill("500/s");
        assertRefused(tom, "Upload rate", "with a unit such as MB/s or Mbit/s");
        tom.field("Upload rate").fill("100 Mbit/s");
        assertThat(tom.page().getByRole(AriaRole.DIALOG))
                .containsText("rate-limit set --account " + account + " --user tom --reads 500/s --bytes-in 12.5MB/s");
        tom.assertAccessible();
        submit(tom, "Save");
        assertThat(rateCard(tom)).containsText("11.9 MiB/s");
        tom.assertAccessible();
    }

    @Test
    void aFormKeepsTheLimitThatSomebodyElseHasChangedMeanwhile() {
        String bucket = store.newBucket();
        admin("PUT", "buckets/" + bucket + "/rate-limit", "{'writes':30,'lists':40}");
        try (Console operator = CHROMIUM.signedIn(store).go("/buckets/" + bucket + "/settings")) {
            operator.button("Edit the rate limit").click();
            assertThat(operator.field("Writes")).hasValue("30/s");
            admin("PATCH", "buckets/" + bucket + "/rate-limit", "{'writes':77}");
            operator.field("Listings").clear();
            submit(operator, "Save");

            assertThat(rateCard(operator)).containsText("of 77/s");
            assertThat(rateCard(operator)).not().containsText("Listings");
        }
    }

    private static void limitsRate(Console console, String field, String typed, String shown) {
        console.button("Edit the rate limit").click();
        console.field(field).fill(typed);
        submit(console, "Save");
        assertThat(rateCard(console)).containsText(shown);
    }

    private static Locator rateCard(Console console) {
        return console.find(AriaRole.REGION, "Rate limit");
    }

    private JsonNode admin(String method, String path, String body, Object... values) {
        RawResponse answer = store.admin(method, "/v1/" + path)
                .body(body.formatted(values).replace('\'', '"'))
                .send();
        Assertions.assertThat(answer.status()).as(answer.text()).isLessThan(300);
        return JsonMapper.shared().readTree(answer.text());
    }

    private static void limitsItsBucket(Console owner, String bucket) {
        owner.go("/buckets/" + bucket + "/settings").button("Edit the quota").click();
        owner.field("Size").fill("1,000 GB");
        owner.field("Warning level in percent").fill("50");
        assertThat(owner.text("at most two decimals")).isVisible();
        assertThat(owner.button("Save")).isDisabled();
        owner.field("Objects").fill("1,024");
        owner.field("Size").fill("20");
        assertRefused(owner, "Size", "Enter a size with its unit");
        assertThat(owner.page().getByRole(AriaRole.DIALOG)).containsText("--objects 1024");
        owner.field("Objects").clear();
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

    private static void limitsEntries(Console operator, String tenant) {
        operator.button("Edit the quota").click();
        assertThat(operator.field("Metadata entries")).hasValue("auto");
        operator.field("Objects").fill("10");
        submit(operator, "Save");
        assertThat(card(operator)).containsText("Metadata entries0 of 1,020");

        operator.button("Edit the quota").click();
        operator.field("Metadata entries").clear();
        assertThat(operator.page().getByRole(AriaRole.DIALOG)).containsText("--tenant " + tenant + " --entries none");
        submit(operator, "Save");
        assertThat(card(operator)).not().containsText("Metadata entries");
    }

    private static void assertRefused(Console console, String field, String remedy) {
        console.button("Save").click();
        assertThat(console.field(field)).isFocused();
        assertThat(console.field(field)).hasAttribute("aria-invalid", "true");
        assertThat(console.text(remedy)).isVisible();
    }

    private static Locator card(Console console) {
        return console.find(AriaRole.REGION, "Quota");
    }

    private static void submit(Console console, String button) {
        console.button(button).click();
        assertThat(console.page().locator("[role=dialog][aria-modal=true]")).hasCount(0);
    }
}
