package io.coffer.gateway.core.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.error.RequestException;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SharedIssuerTest {
    private static final String GITHUB = "token.actions.githubusercontent.com";

    /** Each condition is met by the token, so only a policy that admits strangers refuses it. {@code @} stands for the provider's name. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            GITHUB         | 'StringEquals':{'@:aud':'coffer'}                  |                                            | false
            GITHUB         | 'StringEquals':{'@:ref':'refs/heads/main'}         |                                            | false
            GITHUB         | 'StringLike':{'@:sub':'*'}                         |                                            | false
            GITHUB         | 'StringLike':{'@:sub':['repo:shop/*','repo:*']}    |                                            | false
            GITHUB         | 'StringLike':{'@:sub':'repo:*/*'}                  |                                            | false
            GITHUB         | 'StringLike':{'@:sub':'repo:*:ref:refs/heads/main'} |                                           | false
            GITHUB         | 'StringNotLike':{'@:sub':'repo:rival/*'}           |                                            | false
            GITHUB         | 'Null':{'@:sub':'false'}                           |                                            | false
            GITHUB         | 'StringEquals':{'@:aud':'coffer'}                  | 'StringLike':{'@:sub':'repo:rival/*'}      | false
            GITHUB         | 'StringLike':{'@:SUB':'repo:shop/*'}               |                                            | true
            GITHUB         | 'StringEquals':{'@:repository_owner':'shop'}       |                                            | true
            GITHUB         | 'StringEquals':{'@:aud':'coffer'}                  | 'StringNotLike':{'@:sub':'repo:shop/*'}    | true
            ci.example.org | 'StringEquals':{'@:aud':'coffer'}                  |                                            | true
            """)
    void aPolicyThatAdmitsStrangersAdmitsNoToken(String name, String allowing, String denying, boolean admits)
            throws RequestException {
        String host = name.replace("GITHUB", GITHUB);
        String provider = "arn:aws:iam::111111111111:oidc-provider/" + host;
        String statement =
                "{'Effect':'%s','Action':'sts:*','Principal':{'Federated':'" + provider + "'},'Condition':{%s}}";
        String statements = statement.formatted("Allow", allowing)
                + (denying == null ? "" : "," + statement.formatted("Deny", denying));
        TrustPolicy trust = TrustPolicy.parse(
                ("{'Statement':[" + statements + "]}").replace("@", host).replace('\'', '"'));
        Principal job = new Principal.Federated(
                provider,
                Map.of(
                        host + ":sub", List.of("repo:shop/web:ref:refs/heads/main"),
                        host + ":aud", List.of("coffer"),
                        host + ":ref", List.of("refs/heads/main"),
                        host + ":repository_owner", List.of("shop")));

        Verdict verdict = Evaluator.assume(
                job,
                Rights.NONE,
                "sts:AssumeRoleWithWebIdentity",
                "arn:aws:iam::111111111111:role/job",
                trust,
                Map.of());

        assertThat(verdict.isAllowed()).as(verdict.why()).isEqualTo(admits);
        assertThat(trust.openProviders()).hasSize(admits ? 0 : 1);
    }
}
