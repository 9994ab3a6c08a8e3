package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.quota.GetAllowances;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The state that the lists of tenants, accounts and users carry. */
final class IdentityDetailsTest extends UsageFixture {
    @Test
    void tenantsAndAccountsHaveTheirSizesAndQuotas() throws Exception {
        bucket("papers", "lab", 300);
        bucket("letters", "office", 40);
        bucket("goods", "shop", 5);
        sample();
        call("PUT tenants/campus/quota {'bytes':1000}");
        call("PUT accounts/lab/quota {'objects':1}");
        assertThat(rows("tenants", "accounts", "storedBytes")).containsExactly("campus - -", "mall - -");
        assertThat(rows("tenants?details=true", "storedBytes", "quotaBytes"))
                .containsExactly("campus 340 1000", "mall 5 -");
        Key denied = user("lab", "eve", "TENANT_ADMIN");
        grant("lab", "eve", "{'Effect':'Deny','Action':['admin:ListQuotas','admin:ListAccounts'],'Resource':'*'}");
        use(user("lab", "dean", "TENANT_ADMIN"));
        assertThat(rows("accounts?details=true", "storedBytes", "quotaState"))
                .containsExactly("lab 300 'FULL'", "office 40 -");
        use(denied);
        assertThat(rows("tenants?details=true", "accounts", "quotaBytes")).containsExactly("campus - -");
    }

    @Test
    void aListReadsOnlyTheQuotasOfItsRowsAndOutlivesTheirGroups() throws Exception {
        bucket("papers", "lab", 300);
        bucket("goods", "shop", 5);
        sample();
        call("PUT buckets/papers/quota {'bytes':1000}");
        call("PUT tenants/mall/quota {'bytes':1000}");
        group.intercept(Interceptor.failing(new RefusedException(Refusal.NO_SPACE, "down"))
                .when(call -> call.message() instanceof GetAllowances));
        assertThat(rows("tenants?details=true&limit=1", "storedBytes")).containsExactly("campus 300");
        assertThat(rows("accounts?details=true&tenant=campus", "storedBytes")).containsExactly("lab 300", "office 0");
        assertThat(rows("tenants?details=true", "accounts", "storedBytes")).containsExactly("campus 2 -", "mall 1 -");
    }

    @Test
    void usersAndPoliciesNameOnlyTheLinksThatTheCallerMaySee() {
        user("lab", "ann", "NONE");
        Key bob = user("lab", "bob", "NONE");
        call("POST accounts/lab/groups {'name':'staff'}");
        call("PUT accounts/lab/groups/staff/members/bob");
        call("PUT accounts/lab/groups/staff/inline-policies/read {'document':" + READ + "}");
        grant(
                "lab",
                "bob",
                "{'Effect':'Allow','Action':['iam:ListUsers','iam:ListGroups','iam:GetPolicyVersion'],'Resource':'*'}");
        call("PUT accounts/lab/users/ann/boundary/of-bob");
        assertThat(rows("users?details=true", "details"))
                .containsExactly(
                        "ann {'groups':[],'policies':[],'keys':1,'origin':''}",
                        "bob {'groups':['staff'],'policies':['of-bob','read'],'keys':1,'origin':''}");
        assertThat(rows("accounts/lab/groups", "details")).containsExactly("staff -");
        assertThat(rows("accounts/lab/groups?details=true", "details"))
                .containsExactly("staff {'members':1,'policies':['read']}");
        assertThat(text(call("GET accounts/lab/users/bob").path("groupPolicies")))
                .isEqualTo("[{'name':'read','group':'staff','inline':true}]");
        assertThat(text(call("GET accounts/lab/policies/of-bob").path("attachedTo")))
                .contains("'ann','boundary':true", "'bob','boundary':false");
        use(bob);
        assertThat(rows("accounts/lab/groups?details=true", "details")).containsExactly("staff -");
        assertThat(rows("accounts/lab/users?details=true", "details"))
                .containsExactly("ann -", "bob {'groups':['staff'],'policies':['of-bob'],'keys':1,'origin':''}");
        assertThat(call("GET accounts/lab/policies/of-bob").get("attachedTo")).isEmpty();
    }

    @Test
    void theLastSignInOutlivesATemporaryPassword() {
        user("lab", "ann", "NONE");
        call("PUT accounts/lab/users/ann/password {'password':'the first','temporary':true}");
        assertThat(rows("users", "lastSignIn")).containsExactly("ann ''");
        refused(signIn(""), 403, "PasswordChangeRequired");
        assertThat(signIn("the second").status()).isEqualTo(200);
        use(ROOT_KEY);
        assertThat(call("GET accounts/lab/users/ann").get("lastSignIn").asString())
                .startsWith("2023-11-14T22:13:20");
    }

    private FakeExchange signIn(String next) {
        String body = "{'account':'lab','user':'ann','password':'the first','newPassword':'%s'}".formatted(next);
        return ofBrowser("POST", "/v1/session", body.replace('\'', '"'), "X-Coffer-Session", "cookie");
    }

    private List<String> rows(String path, String... members) {
        return call("GET " + path)
                .get("items")
                .valueStream()
                .map(row -> row.get("name").asString()
                        + Stream.of(members)
                                .map(member -> " " + text(row.path(member)))
                                .collect(Collectors.joining()))
                .toList();
    }

    private static String text(JsonNode value) {
        return value.isMissingNode() ? "-" : value.toString().replace('"', '\'');
    }
}
