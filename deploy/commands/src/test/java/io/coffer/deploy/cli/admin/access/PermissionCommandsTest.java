package io.coffer.deploy.cli.admin.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.deploy.cli.admin.AdminCommandFixture;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for searches, inline policies, boundaries, trust policies and public-access blocks. */
final class PermissionCommandsTest extends AdminCommandFixture {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            policy put-inline own FILE --group staff    | PUT /v1/accounts/-/groups/staff/inline-policies/own {"document":"{}"}
            policy delete-inline own --user ann         | DELETE /v1/accounts/-/users/ann/inline-policies/own
            policy set-boundary readonly --role robot   | PUT /v1/accounts/-/roles/robot/boundary/readonly
            policy remove-boundary --user ann           | DELETE /v1/accounts/-/users/ann/boundary
            role trust robot FILE --account lab         | PUT /v1/accounts/lab/roles/robot/trust-policy {"trustPolicy":"{}"}
            """)
    void aChangeCallsItsRoute(String command, String request) throws IOException {
        assertThat(run(command.replace("FILE", document()).split(" ", -1)))
                .as(err.toString())
                .isZero();
        assertThat(requests).containsExactly(request);
    }

    private String document() throws IOException {
        return Files.writeString(working.resolve("policy.json"), "{}").toString();
    }

    @Test
    void aFaultyPolicyIsAnError() throws IOException {
        answers.put("POST /v1/policies/check", "{\"valid\":true,\"fault\":\"\"}");
        assertThat(run("policy", "check", document())).isZero();

        answers.put("POST /v1/policies/check", "{\"valid\":true,\"hints\":[\"s3:Got matches no action\"]}");
        assertThat(run("policy", "check", document())).isZero();
        assertThat(err.toString()).contains("s3:Got matches no action");

        answers.put("POST /v1/policies/check", "{\"valid\":false,\"fault\":\"Missing required field Statement\"}");
        assertThat(run("policy", "check", document())).isOne();
        assertThat(err.toString()).contains("Missing required field Statement");
    }

    @Test
    void aBlockTakesOnlyKnownFlags() {
        answers.put("GET /v1/accounts/lab/public-access-block", "{}");
        assertThat(run("account", "block", "lab", "blockPublicAcl")).isNotZero();
        assertThat(requests).isEmpty();

        assertThat(run("account", "block", "lab", "blockPublicAcls")).isZero();
        assertThat(requests.getFirst()).contains("PUT", "\"blockPublicAcls\":true", "\"ignorePublicAcls\":false");
        assertThat(run("account", "block", "lab", "none")).isZero();
        assertThat(requests).contains("DELETE /v1/accounts/lab/public-access-block");
    }
}
