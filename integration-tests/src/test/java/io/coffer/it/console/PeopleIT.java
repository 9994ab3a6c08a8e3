package io.coffer.it.console;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions.ContainsTextOptions;
import com.microsoft.playwright.options.AriaRole;
import io.coffer.common.suite.Suite;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.S3Exception;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tenants, people, policies and profiles in the console. */
@ExtendWith(StoreExtension.class)
@Tag(Suite.CONSOLE)
final class PeopleIT {
    private static final String MARKUP = "<img src=x onerror=\"throw 1\"><b>bold</b>";
    private static final String PASSWORD = "the password of the dean";

    @AutoClose
    static final Chromium CHROMIUM = new Chromium();

    private final Store store;

    PeopleIT(Store store) {
        this.store = store;
    }

    @Test
    void aNewTenantsAdministratorGivesAUserOneFolder() {
        String campus = store.freshName();
        String other = newTenant();
        handOver(campus);
        try (Store office = withKey("{'account':'%s'}".formatted(campus));
                Console dean = CHROMIUM.open(store.adminEndpoint()).go("/tenants")) {
            String bucket = office.newBucket();
            office.s3().putObject(put -> put.bucket(bucket).key("public/plan"), RequestBody.fromString("open"));
            office.s3().putObject(put -> put.bucket(bucket).key("private/plan"), RequestBody.fromString("secret"));
            dean.page().getByRole(AriaRole.RADIOGROUP).getByText("Password").click();
            dean.field("Account").fill(campus);
            dean.field("User").fill("dean");
            dean.page().locator("input[type=password]").fill(PASSWORD);
            dean.button("Sign in").click();
            dean.field("New password").fill("known only to the dean");
            dean.page().locator("input[type=password]").last().fill("known only to the dean");
            dean.button("Sign in").click();

            seesOnlyItsTenant(dean, campus, other);
            createsPolicyGroupAndUser(dean, bucket);
            addsAndDeletesAnSshKey(dean, office.accountId());
            dean.link("Check access").click();
            dean.field("Resource").fill(bucket + "/private/plan");
            dean.button("Check").click();
            assertThat(dean.page().getByRole(AriaRole.ALERT)).containsText("No identity policy");
            dean.assertAccessible();
            dean.field("Resource").fill(bucket + "/public/plan");
            dean.button("Check").click();
            assertThat(dean.find(AriaRole.ALERT, "Allowed")).containsText("read-public");

            try (Store ann = withKey("{'account':'%s','user':'ann'}".formatted(campus))) {
                assertThat(ann.s3()
                                .getObjectAsBytes(get -> get.bucket(bucket).key("public/plan"))
                                .asUtf8String())
                        .isEqualTo("open");
                assertThat(ann.s3()
                                .listObjectsV2(list -> list.bucket(bucket).prefix("public/"))
                                .keyCount())
                        .isOne();
                assertThatThrownBy(() -> ann.s3()
                                .getObjectAsBytes(get -> get.bucket(bucket).key("private/plan")))
                        .isInstanceOfSatisfying(
                                S3Exception.class,
                                e -> assertThat(e.statusCode()).isEqualTo(403));
            }
        }
    }

    private void handOver(String tenant) {
        try (Console operator = CHROMIUM.signedIn(store).go("/tenants")) {
            operator.button("Create tenant").click();
            operator.field("Name").fill(tenant);
            operator.field("Description").fill(MARKUP);
            operator.field("Quota").fill("2 TB");
            operator.field("Administrator's user name").fill("dean?");
            operator.field("Password").fill(PASSWORD);
            operator.button("Create").click();
            assertThat(operator.text("A name has 1 to 128 letters")).isVisible();
            operator.assertAccessible();
            // The tenant and its account exist now, and the form continues with the user.
            operator.field("Administrator's user name").fill("dean");
            operator.button("Create").click();
            assertThat(operator.page().getByRole(AriaRole.DEFINITION))
                    .containsText(new String[] {"http", "http", tenant, "dean", PASSWORD, "2 TB"});
            operator.assertAccessible();
            operator.button("Done").click();
            assertThat(operator.row("dean")).containsText("Password unused");
            assertThat(operator.text(MARKUP)).isVisible();
            operator.assertAccessible();
        }
    }

    private static void seesOnlyItsTenant(Console dean, String own, String other) {
        assertThat(dean.row(own)).containsText("1.8 TiB");
        assertThat(dean.text(other)).hasCount(0);
        assertThat(dean.link("Hardware")).hasCount(0);
        assertThat(dean.button("Create tenant")).hasCount(0);
        dean.go("/people?account=" + other);
        assertThat(dean.text("NoSuchAccount")).isVisible();
        dean.go("/people/accounts");
        assertThat(dean.row(own)).isVisible();
        assertThat(dean.page().locator("tbody tr")).hasCount(1);
    }

    private static void createsPolicyGroupAndUser(Console dean, String bucket) {
        dean.link("Policies").click();
        dean.button("Create policy").click();
        dean.field("Name").fill("read-public");
        dean.field("Document").fill("{\"Statement\":{\"Effect\":\"Permit\",\"Action\":\"s3:*\",\"Resource\":\"*\"}}");
        assertThat(dean.find(AriaRole.STATUS, "")).containsText("Permit");
        dean.assertAccessible();
        dean.field("Document")
                .fill("{\"Statement\":{\"Effect\":\"Deny\",\"Action\":\"s3:GetObjekt\",\"Resource\":\"*\"}}");
        assertThat(dean.find(AriaRole.STATUS, "")).containsText("Unknown actionss3:GetObjekt");
        assertThat(dean.find(AriaRole.STATUS, "")).containsText("nearest known action is s3:GetObject.");
        pick(dean, "Template", "Read one folder");
        dean.field("Folder").fill("public/");
        dean.field("Bucket").fill(bucket);
        dean.field("Name").focus();
        assertThat(dean.find(AriaRole.STATUS, "")).hasText("Valid");
        dean.button("Create").click();
        assertThat(dean.find(AriaRole.HEADING, "read-public")).isVisible();

        dean.go("/people/groups").button("Create group").click();
        dean.field("Name").fill("staff");
        pick(dean, "Policies", "read-public");
        dean.button("Create").click();
        dean.link("read-public").click();
        assertThat(dean.find(AriaRole.REGION, "Attached to")).containsText("staff");

        dean.go("/people").button("Create user").click();
        dean.field("Name").fill("ann");
        dean.field("Description").fill(MARKUP);
        pick(dean, "Groups", "staff");
        dean.button("Create").click();
        assertThat(dean.row("read-public")).containsText("staff");
        assertThat(dean.text(MARKUP)).isVisible();
        dean.assertAccessible();
    }

    private static void addsAndDeletesAnSshKey(Console dean, String accountId) {
        String fingerprint = "SHA256:QApy4kFVMUxwAvmCE7WhcTl0ex/YbmlnwU/CTD2G1PE";
        dean.button("Add SSH key").click();
        dean.field("Public key")
                .fill("ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIP2z7Xetty+CSSwqojVxqXcA2LVyhStM8rmObDE4AtQ1 desk");
        dean.button("Save").click();
        assertThat(dean.row(fingerprint)).containsText("desk");
        dean.assertAccessible();
        dean.choose(fingerprint, "Delete");
        dean.button("Delete").click();
        assertThat(dean.text("logs in to SFTP as")).containsText("ann@" + accountId);
    }

    @Test
    void aDenialLeadsATenantsAdministratorToEachKindOfPolicy() {
        String campus = newTenant();
        String ann = "accounts/%s/users/ann".formatted(campus);
        String staff = "accounts/%s/groups/staff".formatted(campus);
        try (Store office = withKey("{'account':'%s'}".formatted(campus));
                Console dean = signedInAs(campus, "dean", "tenant-admin")) {
            String bucket = office.newBucket();
            String deny = "{'Statement':{'Effect':'Deny','Action':'s3:GetObject','Resource':'arn:aws:s3:::" + bucket
                    + "/%s/*'}}";
            call("POST", "accounts/%s/users".formatted(campus), "{'name':'ann'}");
            call("POST", "accounts/%s/groups".formatted(campus), "{'name':'staff'}");
            call(
                    "POST",
                    "accounts/%s/policies".formatted(campus),
                    "{'name':'shut','document':%s}".formatted(deny.formatted("managed")));
            call("PUT", ann + "/policies/shut", "");
            call("PUT", ann + "/inline-policies/shut", "{'document':%s}".formatted(deny.formatted("inline")));
            call("PUT", staff + "/inline-policies/shut", "{'document':%s}".formatted(deny.formatted("group")));
            call("PUT", staff + "/members/ann", "");
            String ofBucket = """
                    {"Statement":[{"Effect":"Deny","Principal":"*","Action":"s3:GetObject","Resource":"arn:aws:s3:::%1$s/bucket/*"},
                    {"Effect":"Deny","Principal":"*","Action":"s3:ListBucket","Resource":"arn:aws:s3:::%1$s",
                    "Condition":{"StringLike":{"s3:prefix":"bucket/*"}}}]}""".formatted(bucket);
            office.s3().putBucketPolicy(put -> put.bucket(bucket).policy(ofBucket));
            Map<String, String> links = Map.of(
                    "managed", "Open the policy shut",
                    "inline", "Open the policy shut of ann",
                    "group", "Open the policy shut of staff",
                    "bucket", "Open the policy of the bucket " + bucket);
            try (Store client = withKey("{'account':'%s','user':'ann'}".formatted(campus))) {
                links.keySet()
                        .forEach(folder -> client.request("HEAD", "/%s/%s/k".formatted(bucket, folder))
                                .send());
            }
            await().until(() -> call("GET", "audit?operation=HeadObject&target=" + bucket, "")
                            .get("items")
                            .size()
                    == links.size());

            links.forEach((folder, link) -> {
                dean.go("/audit?text=" + bucket)
                        .row("/" + folder + "/k")
                        .getByText("HeadObject")
                        .click();
                assertThat(dean.page().getByRole(AriaRole.DIALOG)).containsText("denies s3:GetObject");
                dean.link(link).click();
                assertThat(dean.text(bucket + "/" + folder + "/*")).isVisible();
            });

            dean.go("/people/check").field("User").fill("ann@" + campus);
            dean.field("Action").fill("HeadObject");
            dean.field("Resource").fill("/" + bucket + "/group/k");
            dean.button("Check").click();
            assertThat(dean.link(links.get("group"))).isVisible();
            dean.assertAccessible();
            dean.field("Resource").fill("/" + bucket + "/other/k");
            dean.button("Check").click();
            dean.link("Open the permissions of ann").click();
            assertThat(dean.button("Attach policies")).isVisible();

            dean.go("/buckets/" + bucket + "?prefix=bucket/").button("Why?").click();
            dean.link(links.get("bucket")).click();
            assertThat(dean.page().getByRole(AriaRole.DIALOG))
                    .containsText(
                            "s3:ListBucket to everyone: " + bucket + "/bucket/*",
                            new ContainsTextOptions().setIgnoreCase(true));
        }
    }

    @Test
    void nobodyChangesTheirOwnAccessUnwarned() {
        String campus = newTenant();
        String in = "accounts/" + campus;
        try (Console dean = signedInAs(campus, "dean", "tenant-admin")) {
            String document = "{'Statement':{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}}";
            call("PUT", in + "/users/dean/password", "{'password':'%s'}".formatted(PASSWORD));
            call("PUT", in + "/users/dean/inline-policies/own", "{'document':%s}".formatted(document));
            call("POST", in + "/policies", "{'name':'shared','document':%s}".formatted(document));
            call("POST", in + "/groups", "{'name':'staff'}");
            call("PUT", in + "/groups/staff/members/dean", "");
            call("PUT", in + "/groups/staff/policies/shared", "");
            call("POST", in + "/users", "{'name':'ann'}");
            call("PUT", in + "/groups/staff/members/ann", "");
            String alone = campus + " has no other administrator";

            dean.go("/people").button("Actions for dean").click();
            assertThat(dean.text("You cannot disable or delete yourself")).isVisible();
            dean.page().keyboard().press("Escape");
            for (String item : List.of("Change operator role", "Remove password")) {
                assertWarns(dean, alone, () -> dean.choose("dean", item));
            }
            dean.go("/people/user?name=dean");
            assertWarns(dean, alone, () -> dean.choose("staff", "Remove from group"));
            assertWarns(dean, alone, () -> dean.choose("AmazonS3FullAccess", "Remove"));
            for (String button : List.of("own", "Add inline policy", "Set boundary")) {
                assertWarns(dean, alone, () -> dean.button(button).click());
            }
            assertWarns(dean, alone, () -> {
                dean.button("Attach policies").click();
                pick(dean, "Policies", "shared");
            });
            dean.choose("own", "Remove");
            dean.button("Remove").click();
            assertThat(dean.button("own")).hasCount(0);
            dean.button("Undo").click();
            assertThat(dean.button("own")).isVisible();
            assertWarns(
                    dean,
                    alone,
                    () -> dean.go("/people/policy?name=shared").button("Edit").click());
            dean.go("/people/group?name=staff");
            assertWarns(dean, alone, () -> dean.choose("shared", "Remove"));
            assertWarns(dean, alone, () -> dean.choose("dean", "Remove from group"));
            dean.choose("ann", "Remove from group");
            assertThat(dean.text("ann was removed from staff")).isVisible();
        }
        String name = store.freshName();
        try (Console operator = signedInAs("-", name, "full").go("/people?filter=" + name)) {
            assertWarns(operator, "You can lock yourself out", () -> operator.choose(name, "Change operator role"));
        } finally {
            call("DELETE", "accounts/-/users/" + name + "?force=true", "");
        }
    }

    private static void assertWarns(Console console, String warning, Runnable begin) {
        begin.run();
        assertThat(console.find(AriaRole.ALERT, "This changes your own access")).containsText(warning);
        console.button("Cancel").click();
    }

    /** A tenant with an account of the same name. */
    private String newTenant() {
        String name = store.freshName();
        call("POST", "tenants", "{'name':'%s'}".formatted(name));
        call("POST", "accounts", "{'name':'%s','tenant':'%s'}".formatted(name, name));
        return name;
    }

    /** A new user with an operator's role and all of its account's files. */
    private Console signedInAs(String account, String user, String role) {
        String users = "accounts/" + account + "/users";
        call("POST", users, "{'name':'%s'}".formatted(user));
        call("PUT", users + "/" + user + "/operator", "{'role':'%s'}".formatted(role));
        call("PUT", users + "/" + user + "/policies/AmazonS3FullAccess", "");
        JsonNode key = call("POST", "keys", "{'account':'%s','user':'%s'}".formatted(account, user));
        return CHROMIUM.open(store.adminEndpoint())
                .signIn(key.get("accessKey").asString(), key.get("secretKey").asString());
    }

    @Test
    void aProfileSettingTakesEffectAndIsReset() {
        try (Store customer = store.newAccount();
                Console console = CHROMIUM.signedIn(store).go("/people/account?account=" + customer.accountId())) {
            String bucket = customer.newBucket();
            customer.s3().putObject(put -> put.bucket(bucket).key("k"), RequestBody.fromString("text"));
            console.field("Find a setting").fill("s3.access-mode");
            console.choose("s3.access-mode", "Edit");
            console.field("Value").selectOption("write-only");
            console.button("Save").click();
            assertThat(console.row("s3.access-mode")).containsText("the account");
            console.assertAccessible();
            await().until(() ->
                    customer.request("GET", "/" + bucket + "/k").send().status() == 403);

            console.choose("s3.access-mode", "Reset");
            assertThat(console.row("s3.access-mode")).containsText("the default");
            await().until(() ->
                    customer.request("GET", "/" + bucket + "/k").send().status() == 200);
        }
    }

    @Test
    void anAccountGetsADefaultOwnership() {
        try (Store customer = store.newAccount();
                Console console = CHROMIUM.signedIn(store).go("/people/account?account=" + customer.accountId())) {
            Locator card = console.find(AriaRole.REGION, "Object ownership");
            card.getByRole(AriaRole.BUTTON).click();
            console.text("the account that uploads it").click();
            console.button("Save").click();
            assertThat(card).containsText("the account that uploads it");
        }
    }

    /** A browser would turn {@code users/../disable} into the route that disables the account. */
    @Test
    void aUserNamedLikeAParentFolderDoesNotStandForItsAccount() {
        String account = store.freshName();
        call("POST", "accounts", "{'name':'%s'}".formatted(account));
        call("POST", "accounts/" + account + "/users", "{'name':'..'}");
        try (Console console = CHROMIUM.signedIn(store).go("/people?account=" + account)) {
            console.choose("..", "Disable");
            assertThat(console.text("A browser cannot address")).isVisible();
        }
        assertThat(call("GET", "accounts/" + account, "").get("enabled").asBoolean())
                .isTrue();
    }

    private static void pick(Console console, String field, String option) {
        console.field(field).click();
        console.page()
                .getByRole(
                        AriaRole.OPTION,
                        new Page.GetByRoleOptions().setName(option).setExact(true))
                .click();
    }

    private Store withKey(String owner) {
        JsonNode key = call("POST", "keys", owner);
        return new Store(
                store.endpoint(),
                store.adminEndpoint(),
                key.get("accessKey").asString(),
                key.get("secretKey").asString());
    }

    /** @param body with apostrophes for quotes */
    private JsonNode call(String method, String path, String body) {
        var response = store.admin(method, "/v1/" + path)
                .header("Content-Type", "application/json")
                .body(body.replace('\'', '"'))
                .send();
        assertThat(response.status()).as(response.text()).isIn(200, 204);
        return JsonMapper.shared().readTree(response.text());
    }
}
