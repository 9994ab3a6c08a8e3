package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.account.AccountQuery;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.DocumentKind;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Tenants, accounts, users, groups and policies through the admin interface. */
final class AdminIdentityTest extends TenantsFixture {
    @Test
    void aTenantsAdministratorSeesItsTenantInPagesAndNothingOfOthers() {
        for (String account : List.of("lab", "office", "shop", "root")) {
            for (String suffix : List.of("-a", "-b", "-c")) {
                group.given().bucket(account + suffix, idOf(account));
            }
        }
        List<String> keys =
                List.of(key("'account':'lab'").id(), user("lab", "ann", "none").id());
        user("shop", "keeper", "tenant-admin");
        Key head = user("office", "head", "tenant-admin");
        use(head);
        call("POST accounts {'name':'empty'}");

        assertThat(all("tenants", "name")).containsExactly("campus");
        for (int limit : new int[] {1, 2, 3, 1000}) {
            assertThat(all("accounts?limit=" + limit, "name")).containsExactly("empty", "lab", "office");
            assertThat(all("usage?limit=" + limit, "bucket"))
                    .containsExactly("lab-a", "lab-b", "lab-c", "office-a", "office-b", "office-c");
            assertThat(all("keys?users=true&limit=" + limit, "accessKey"))
                    .containsExactly(keys.get(0), keys.get(1), head.id());
        }
        assertThat(all("keys", "accessKey")).containsExactly(keys.get(0));
        assertThat(call("GET buckets?after=shop/").get("items")).isEmpty();
        assertThat(call("GET key-report").toString()).contains("office").doesNotContain("shop", "root");
        assertThat(message(send("GET accounts/shop")))
                .isEqualTo(message(send("GET accounts/shed")).replace("shed", "shop"));
        assertThat(message(send("GET tenants/mall"))).isEqualTo(message(send("GET tenants/none")));
        refused(send("POST accounts/office/disable"), 409, "KeyInUse");
        refused(send("POST accounts/-/users/head/disable"), 409, "KeyInUse");
        refused(send("PUT accounts/lab/users/ann/operator {'role':'full'}"), 400, "ValidationError");
    }

    private static String message(FakeExchange exchange) {
        assertThat(exchange.status()).isEqualTo(404);
        return JsonMapper.shared()
                .readTree(exchange.text())
                .at("/error/message")
                .asString();
    }

    @Test
    void listsThatCameWholeStillDoAndNoRouteReadsAllAccounts() throws Exception {
        for (int i = 0; i < 1001; i++) {
            accounts.createKey(accounts.createAccount("many-" + i, "", "").id(), "");
        }
        user("lab", "ann", "none");
        group.forgetCalls();

        assertThat(call("GET accounts").get("items")).hasSize(1005);
        assertThat(call("GET keys").get("items")).as("the accounts' own").hasSize(1002);
        assertThat(call("GET accounts?limit=1000").get("next").isNull()).isFalse();
        assertThat(all("keys?users=true", "accessKey")).hasSize(1003).doesNotHaveDuplicates();
        call("GET usage");
        call("GET protection/default");
        refused(send("POST accounts {'name':'lab'}"), 409, "AccountExists");
        assertThat(group.calls(AccountQuery.ListAccounts.class)).isEmpty();
        assertThat(group.calls(AccountQuery.ListAccessKeys.class)).isEmpty();
    }

    @Test
    void anAccountWithUsersIsDeletedOnlyWithForceAndNeverHalfForABucket() {
        Key ann = user("lab", "ann", "none");
        grant("lab", "ann", "{'Effect':'Allow','Action':'s3:*','Resource':'*'}");
        call("POST accounts/lab/groups {'name':'staff'}");
        call("PUT accounts/lab/groups/staff/members/ann");
        call("PUT accounts/lab/groups/staff/policies/of-ann");
        FakeExchange plain = send("DELETE accounts/lab");
        refused(plain, 409, "AccountNotEmpty");
        assertThat(plain.text()).contains("--force");
        group.given().bucket("data", idOf("lab"));
        refused(send("DELETE accounts/lab?force=true"), 409, "AccountNotEmpty");
        assertThat(call("GET accounts/lab").get("enabled").asBoolean()).isTrue();
        assertThat(all("accounts/lab/groups/staff/members", "name")).containsExactly("ann");

        call("DELETE buckets/data");
        call("DELETE accounts/lab?force=true");
        refused(send("DELETE tenants/campus"), 409, "DeleteConflict");
        call("PUT accounts/office/tenant {'tenant':''}");
        call("DELETE tenants/Campus");
        use(ann);
        refused(send("GET whoami"), 403, "InvalidAccessKeyId");
    }

    @Test
    void anAccountDoesNotCarryItsAdministratorsIntoAnotherTenant() {
        user("lab", "dean", "TENANT_ADMIN");
        refused(send("PUT accounts/lab/tenant {'tenant':'mall'}"), 409, "HasAdministrators");
        refused(send("PUT accounts/lab/tenant {}"), 400, "InvalidArgument");
        assertThat(all("accounts/lab/users?operators=true", "name")).containsExactly("dean");
        call("PUT accounts/lab/users/dean/operator {'role':'none'}");
        call("PUT accounts/lab/tenant {'tenant':'mall'}");
        assertThat(all("accounts?tenant=mall", "name")).containsExactly("lab", "shop");
    }

    @Test
    void aUserShowsItsGroupsAndPolicies() {
        user("lab", "ann", "none");
        call("POST accounts/lab/groups {'name':'Staff'}");
        call("PUT accounts/lab/groups/staff/members/ANN");
        call("PUT accounts/lab/users/ann/policies/AmazonS3ReadOnlyAccess");
        JsonNode ann = call("GET accounts/lab/users/ann");
        assertThat(ann.get("groups")).hasToString("[\"Staff\"]");
        assertThat(ann.get("policies")).hasToString("[\"AmazonS3ReadOnlyAccess\"]");
        refused(send("DELETE accounts/lab/groups/staff"), 409, "DeleteConflict");
        refused(send("DELETE accounts/lab/users/ann"), 409, "DeleteConflict");
        refused(send("POST accounts/lab/policies {'name':'bad','document':'{}'}"), 400, "MalformedPolicyDocument");

        // The account's own policy of that name must not keep the built-in one attached for good.
        call("POST accounts/lab/policies {'name':'AmazonS3ReadOnlyAccess','document':" + READ + "}");
        call("DELETE accounts/lab/users/ann/policies/AmazonS3ReadOnlyAccess");
        assertThat(call("GET accounts/lab/users/ann").get("policies")).isEmpty();
    }

    @Test
    void conditionsAndDenialsHoldHereToo() {
        Key clerk = user("lab", "clerk", "none");
        grant(
                "lab",
                "clerk",
                "{'Effect':'Allow','Action':'iam:AttachUserPolicy','Resource':'*',"
                        + "'Condition':{'ArnEquals':{'iam:PolicyARN':'arn:aws:iam::aws:policy/AmazonS3ReadOnlyAccess'}}}");
        Key watcher = user("root", "watcher", "read-only");
        grant(
                "root",
                "watcher",
                "{'Effect':'Deny','Action':'*','Resource':'*','Condition':{'NotIpAddress':{'aws:SourceIp':'127.9.9.9/32'}}}");
        use(clerk);
        call("PUT accounts/-/users/clerk/policies/AmazonS3ReadOnlyAccess");
        refused(send("PUT accounts/-/users/clerk/policies/AmazonS3FullAccess"), 403, "AccessDenied");
        refused(send("GET accounts/-/users/nobody"), 403, "AccessDenied");
        use(watcher);
        refused(send("GET status"), 403, "AccessDenied");
    }

    @Test
    void aUserChangesItsPasswordOnlyWithThePresentOne() {
        Key ann = user("lab", "ann", "none");
        call("PUT accounts/lab/users/ann/password {'password':'first-password'}");
        use(ann);
        refused(send("PUT accounts/-/users/ann/password {'password':'second-password'}"), 403, "AccessDenied");
        refused(
                send("PUT accounts/-/users/ann/password {'password':'second-password','oldPassword':'guessed-one'}"),
                403,
                "AccessDenied");
        call("PUT accounts/-/users/ann/password {'password':'second-password','oldPassword':'first-password'}");
        call("PUT accounts/-/users/ann/password {'password':'third-password','oldPassword':'second-password'}");
        assertThat(events.toString()).doesNotContain("-password", "guessed");
    }

    @Test
    void explainSaysHowToAskAboutListingAFolder() throws Exception {
        Key ann = user("lab", "ann", "none");
        grant(
                "lab",
                "ann",
                "{'Effect':'Allow','Action':'s3:ListBucket','Resource':'*','Condition':{'StringLike':{'s3:prefix':'ann/*'}}}");
        String question =
                "POST explain {'action':'ListBucket','resource':'home','accessKey':'" + ann.id() + "','context':{%s}}";

        assertThat(call(question.formatted("")).get("note").asString()).contains("s3:prefix=FOLDER/");
        assertThat(call(question.formatted("'s3:prefix':'bob/'")).get("note").asString())
                .doesNotContain("s3:prefix");
        assertThat(call(question.formatted("'s3:prefix':'ann/'")).get("why").asString())
                .contains("of-ann");
    }

    @Test
    void explainNamesWhatDecidesAndKeepsTheBucketsOfOthersToThem() throws Exception {
        Key ann = user("lab", "ann", "none");
        grant(
                "lab",
                "ann",
                "{'Effect':'Allow','Action':'s3:GetObject','Resource':'*','Condition':{'StringEquals':{'aws:Referer':'home'}}}");
        Bucket bucket = group.given().bucket("wares", idOf("shop"));
        String policy =
                "{'Statement':{'Sid':'Closed','Effect':'Deny','Principal':'*','Action':'s3:*','Resource':'arn:aws:s3:::wares/*'}}";
        new BucketService(metadata, new BucketCache(metadata, clock))
                .put(bucket, DocumentKind.POLICY, StandardCharsets.UTF_8.encode(policy.replace('\'', '"')));
        String question =
                "POST explain {'action':'GetObject','resource':'%s','accessKey':'" + ann.id() + "','context':{%s}}";

        JsonNode denied = call(question.formatted("wares/k", "'aws:referer':'home'"));
        assertThat(denied.get("decision").asString()).isEqualTo("EXPLICIT_DENY");
        assertThat(denied.get("why").asString()).contains("Closed");
        assertThat(call(question.formatted("/wares/k", "'aws:referer':'home'"))).isEqualTo(denied);
        assertThat(call(question.formatted("/wares/k", "").replace("GetObject", "HeadObject")))
                .isEqualTo(denied);
        assertThat(denied.at("/policies/0/name").asString()).endsWith("wares");
        assertThat(call(question.formatted("none/k", "")).get("decision").asString())
                .isEqualTo("IMPLICIT_DENY");
        call("POST tenants/campus/disable");
        assertThat(call(question.formatted("none/k", "")).get("why").asString()).isEqualTo("the tenant is disabled");
        call("POST tenants/campus/enable");

        use(ann);
        JsonNode own = call(question.formatted("wares/k", "'aws:Referer':'home'"));
        assertThat(own.get("why").asString()).contains("of-ann");
        assertThat(own.toString().replace("wares", "none"))
                .isEqualTo(call(question.formatted("none/k", "'aws:Referer':'home'"))
                        .toString());
    }
}
