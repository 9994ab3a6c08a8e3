package io.coffer.deploy.minio;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.json.JsonReader;
import org.junit.jupiter.api.Test;

final class ExportedPolicyTest {
    private final ImportReport report = new ImportReport(_ -> {});

    private static ExportedPolicy withCondition(String keys) {
        return ExportedPolicy.ofIdentity(JsonReader.checkedTree("""
                {"Statement": [{"Effect": "Allow", "Action": ["s3:GetObject"], "Resource": ["arn:aws:s3:::photos/*"],
                  "Condition": {"StringLike": {%s}}}]}""".formatted(keys)));
    }

    @Test
    void equalConditionsOnUserIdAndUserNameBecomeOne() {
        ExportedPolicy policy = withCondition("\"aws:userid\": [\"ann\"], \"aws:username\": [\"ann\"]");

        assertThat(policy.isRefused(report, "policy", "both")).isFalse();
        assertThat(policy.document().at("/Statement/0/Condition/StringLike").toString())
                .isEqualTo("{\"aws:username\":[\"ann\"]}");
    }

    @Test
    void differentConditionsOnUserIdAndUserNameAreSkippedBecauseOneWouldBeLost() {
        ExportedPolicy policy = withCondition("\"aws:userid\": [\"ann\"], \"aws:username\": [\"*\"]");

        assertThat(policy.isRefused(report, "policy", "both")).isTrue();
        assertThat(report.notTaken().getFirst().reason()).contains("aws:userid and aws:username");
    }
}
