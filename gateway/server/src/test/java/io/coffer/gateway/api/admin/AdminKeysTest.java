package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.IdentityQuery;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** The keys of users and service accounts through the admin interface. */
final class AdminKeysTest extends TenantsFixture {
    private int statusWith(Key key) {
        use(key);
        int status = send("GET whoami").status();
        use(ROOT_KEY);
        return status;
    }

    @Test
    void theKeysOfAccountsAreListedWithoutReadingThoseOfUsers() {
        Key own = key("'account':'shop'");
        user("lab", "ann", "NONE");
        group.forgetCalls();

        assertThat(all("keys", "accessKey")).containsExactlyInAnyOrder("ROOT", own.id());
        assertThat(all("keys?limit=1", "accessKey")).containsExactlyInAnyOrder("ROOT", own.id());
        assertThat(group.calls(IdentityQuery.ListKeys.class)).isNotEmpty().allMatch(query -> "".equals(query.user()));
    }

    @Test
    void renamingAndRotatingKeepAKeysLimits() {
        Key first = key("'account':'lab','expires':'2030-01-31','policy':" + READ);
        call("PATCH keys/" + first.id() + " {'name':'nightly','policy':null}");
        Key second = keyOf(call("POST keys/" + first.id() + "/rotate {'overlap':'1h'}"));

        JsonNode shown = call("GET keys/" + first.id());
        assertThat(shown.get("name").asString()).isEqualTo("nightly");
        assertThat(shown.at("/policy/Statement/Action").asString()).isEqualTo("s3:GetObject");
        assertThat(shown.get("expires").asString()).isEqualTo("2030-01-31T00:00:00Z");
        assertThat(second.id()).isEqualTo(first.id());
        assertThat(List.of(statusWith(first), statusWith(second))).containsExactly(200, 200);
        now += Duration.ofHours(1).toMillis();
        assertThat(List.of(statusWith(first), statusWith(second))).containsExactly(403, 200);
        call("POST keys/" + first.id() + "/rotate");
        assertThat(statusWith(second)).isEqualTo(403);
        assertThat(call("PATCH keys/" + first.id() + " {'policy':''}")
                        .get("policy")
                        .isNull())
                .isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'polcy':'{}'",
                "'limit':'{}'",
                "'policy':[]",
                "'policy':'{'",
                "'policy':' '",
                "'policy':{}",
                "'expires':'soon'",
                "'expires':'0s'",
                "'expires':'1970-01-01'",
                "'expires':'2030-01-31T12:00:00'",
                "'expires':90",
                "'user':7"
            })
    void aLimitThatIsNotUnderstoodMakesNoKey(String member) {
        assertThat(send("POST keys {'account':'lab'," + member + "}").status()).isEqualTo(400);
        assertThat(all("keys?account=lab", "accessKey")).isEmpty();
    }

    @Test
    void aUserLooksAfterItsOwnKeysButAServiceAccountCannotFreeItself() {
        user("lab", "bob", "none");
        Key ann = user("lab", "ann", "none");
        use(ann);
        Key job = key("'account':'-','user':'ann','expires':'1d'");
        assertThat(all("keys", "accessKey")).containsExactlyInAnyOrder(ann.id(), job.id());
        refused(send("DELETE keys/" + ann.id()), 409, "KeyInUse");
        use(job);
        refused(send("PATCH keys/" + job.id() + " {'expires':''}"), 403, "AccessDenied");
        refused(send("POST keys {'account':'-','user':'ann'}"), 403, "AccessDenied");
    }

    @Test
    void theRightToSwitchKeysOffYieldsNoSecretAndLiftsNoLimit() {
        Key ann = user("lab", "ann", "none");
        Key guard = user("lab", "guard", "none");
        grant(
                "lab",
                "guard",
                "{'Effect':'Allow','Action':['iam:UpdateAccessKey','iam:ListAccessKeys'],'Resource':'*'},"
                        + "{'Effect':'Deny','Action':'iam:ListAccessKeys','Resource':'arn:aws:iam::*:user/ann'}");
        use(guard);
        call("POST keys/" + ann.id() + "/disable");
        refused(send("POST keys/" + ann.id() + "/rotate"), 403, "AccessDenied");
        refused(send("PATCH keys/" + ann.id() + " {'policy':''}"), 403, "AccessDenied");
        assertThat(all("keys?account=lab&users=true", "user")).containsExactly("guard");
    }

    @Test
    void theKeyThatTheStoreIsStartedWithIsNotRotatedHere() {
        use(key("'account':'root'"));
        refused(send("POST keys/ROOT/rotate"), 409, "RootKey");
        refused(send("PATCH keys/ROOT {'expires':'1d'}"), 409, "RootKey");
    }

    @Test
    void theReportNamesKeysThatAreUnusedOldOrOverPowerful() {
        Key used = user("lab", "used", "none");
        user("lab", "idle", "none");
        user("lab", "dean", "tenant-admin");
        user("lab", "wide", "none");
        grant("lab", "wide", "{'Effect':'Allow','Action':'*','Resource':'*'}");
        key("'account':'lab','user':'wide','policy':" + READ);
        key("'account':'lab'");
        assertThat(findings(""))
                .containsExactlyInAnyOrder(" [ACCOUNT_ROOT]", "dean [OPERATOR]", "wide [ALL_BUCKETS,GRANTS_RIGHTS]");

        now += Duration.ofDays(91).toMillis();
        statusWith(used);
        identities.uses().store();
        assertThat(findings("")).contains("idle [UNUSED]").noneMatch(line -> line.startsWith("used"));
        assertThat(findings("&olderThan=90d")).contains("idle [UNUSED,OLD]", "used [OLD]");
        JsonNode shown = call("GET keys/" + used.id());
        assertThat(shown.get("lastUsed").asString()).isEqualTo(clock.instant().toString());
        assertThat(shown.get("lastUsedFrom").asString()).startsWith("127.");
    }

    private List<String> findings(String parameters) {
        return call("GET key-report?account=lab" + parameters)
                .get("items")
                .valueStream()
                .map(item -> item.get("user").asString() + " "
                        + item.get("findings").toString().replace("\"", ""))
                .toList();
    }
}
