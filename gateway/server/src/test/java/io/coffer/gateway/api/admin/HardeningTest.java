package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.identity.IdentityCommand;
import io.coffer.common.metadata.identity.KeyUse;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

final class HardeningTest extends OperatorsFixture {
    private JsonNode check(String id) {
        return call("GET hardening")
                .path("items")
                .valueStream()
                .filter(one -> one.path("id").asString().equals(id))
                .findFirst()
                .orElseThrow();
    }

    private List<String> names(String id) {
        return check(id).path("names").valueStream().map(JsonNode::asString).toList();
    }

    @ParameterizedTest
    @CsvSource({"23h, MISSING", "1d, MET"})
    void aWaitUnderADayIsTooShort(String wait, String state) {
        call("PATCH safeguards {'approvals':true,'waitingTime':'" + wait + "'}");
        assertThat(check("approvals").path("state").asString()).isEqualTo(state);
    }

    @Test
    void enabledOperatorsWithoutADeviceAreNamed() {
        send("POST accounts/root/users/bob/disable");
        assertThat(names("second-factor")).contains("root", "ann@root").doesNotContain("bob@root");
    }

    @Test
    void policiesThatTreatSessionsWithoutACodeUnlikeKeysAreNamed() {
        String denial =
                "{'Statement':{'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{'%s':{'aws:MultiFactorAuthPresent':%s}}}}";
        call("POST accounts/root/policies {'name':'right','document':%s}"
                .formatted(denial.formatted("BoolIfExists", false)));
        assertThat(check("factor-policies").path("state").asString()).isEqualTo("MET");

        call("POST accounts/root/policies {'name':'strict','document':%s}".formatted(denial.formatted("Bool", false)));
        assertThat(check("factor-policies").path("state").asString()).isEqualTo("NOT_CHECKED");

        send("PUT accounts/root/users/bob/inline-policies/open {'document':%s}"
                .formatted(denial.formatted("Null", true)));
        assertThat(check("factor-policies").path("state").asString()).isEqualTo("MISSING");
        assertThat(names("factor-policies")).containsExactly("policy open of user bob@root", "policy strict@root");
    }

    @Test
    void keysAreJudgedByTheirLastUse() {
        Key program = user("root", "program", "none");
        now += Duration.ofDays(91).toMillis();
        group.execute(new IdentityCommand.NoteKeyUses(Stream.of(ann, program)
                .map(key -> new KeyUse(key.id(), now, "", "s3"))
                .toList()));

        assertThat(names("operator-keys")).containsExactly(ann.id());
        assertThat(names("key-rights")).contains(bob.id()).doesNotContain("ROOT", program.id());
    }

    @Test
    void aKeyWithoutADeviceGetsNoSession() {
        refused(send("POST second-factor/session {'oneTimeCode':'123456'}"), 403, "InvalidAuthenticationCode");
    }

    @ParameterizedTest
    @CsvSource({"off", "1s"})
    void aWindowThatIsAboutToShrinkIsMissing(String length) {
        group.given().bucket("scans", ROOT);
        call("PUT buckets/scans/window {'length':'14d'}");
        call("PUT buckets/scans/window {'length':'" + length + "'}");
        assertThat(names("recovery-windows")).contains("scans");

        call("PUT buckets/scans/window {'length':'14d'}");
        assertThat(names("recovery-windows")).doesNotContain("scans");
    }
}
