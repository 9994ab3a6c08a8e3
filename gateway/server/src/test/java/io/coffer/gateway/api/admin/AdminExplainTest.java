package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** Questions about requests and policies, in the words in which refusals and the audit log print them. */
final class AdminExplainTest extends TenantsFixture {
    private static final String DENY = "{'Statement':{'Effect':'Deny','Action':'%s','Resource':'%s'}}";
    private static final String ANN = "accounts/lab/users/ann/";

    private Key ann;

    @BeforeEach
    void allowAnnEverything() {
        ann = user("lab", "ann", "none");
        call("PUT " + ANN + "policies/AdministratorAccess");
    }

    @Test
    void anOperationGetsTheDecisionOfItsActions() {
        grant("lab", "ann", """
                {'Effect':'Deny','Action':['s3:GetObjectAttributes','s3:PutObject','s3:DeleteObject'],'Resource':'arn:aws:s3:::b/*'},\
                {'Effect':'Deny','Action':'s3:ListAllMyBuckets','Resource':'arn:aws:s3:::*'},\
                {'Effect':'Deny','Action':'s3:ListBucket','Resource':'arn:aws:s3:::b','Condition':{'StringLike':{'s3:prefix':'shut/*'}}}""");

        assertThat(decision("HeadObject", "/b/k")).isEqualTo("ALLOWED s3:GetObject");
        assertThat(decision("s3:UploadPart", "/b/k")).isEqualTo("EXPLICIT_DENY s3:PutObject");
        assertThat(decision("DeleteObjects", "/b/k")).isEqualTo("EXPLICIT_DENY s3:DeleteObject");
        assertThat(decision("GetObjectAttributes", "b/k")).isEqualTo("EXPLICIT_DENY s3:GetObjectAttributes");
        assertThat(decision("ListObjectsV2", "/b/open/")).isEqualTo("ALLOWED s3:ListBucket");
        assertThat(decision("listobjectsv2", "/b/shut/")).isEqualTo("EXPLICIT_DENY s3:ListBucket");
        assertThat(decision("ListBuckets", "/")).isEqualTo("EXPLICIT_DENY s3:ListAllMyBuckets");
        assertThat(call(question("CopyObject", "c/k", "ann@lab")).get("note").asString())
                .contains("The source");
        refused(send(question("DeleteObjects", "/b", "ann@lab")), 400, "InvalidArgument");
    }

    @Test
    void anUnknownActionOfAnyServiceIsRefused() {
        for (String action : List.of(
                "s3:GetObject",
                "iam:CreateUser",
                "iam:TagRole",
                "sts:AssumeRole",
                "kms:Decrypt",
                "admin:ServerInfo",
                "admin:RollBackBucket",
                "admin:PutOperatorRole")) {
            assertThat(decision(action, "*")).isEqualTo("ALLOWED " + action);
            var misspelt = send(question(action + "x", "*", "ann@lab"));
            refused(misspelt, 400, "InvalidArgument");
            assertThat(misspelt.text()).contains("the nearest known action is " + action);
        }
    }

    @Test
    void aPrincipalIsReadAsItIsDisplayed() {
        call("POST accounts/lab/roles {'name':'robot','trustPolicy':" + TRUST + "}");
        call("POST accounts/lab/users {'name':'bob@example.org'}");
        call("POST accounts/-/users {'name':'ann@office'}");
        String iam = "arn:aws:iam::" + idOf("lab").value();
        String session = "arn:aws:sts::" + idOf("lab").value() + ":assumed-role/robot/night";

        for (String arn : List.of(iam + ":user/ann", iam + ":root", session)) {
            assertThat(principal(arn)).isEqualTo(arn);
        }
        assertThat(principal("ann@lab")).isEqualTo(iam + ":user/ann");
        assertThat(principal("bob@example.org@lab")).isEqualTo(iam + ":user/bob@example.org");
        assertThat(principal("robot/night@lab")).isEqualTo(session);
        assertThat(principal(iam + ":role/robot")).contains("assumed-role/robot/");
        assertThat(principal("ann@office")).endsWith(":user/ann@office");
        use(ann);
        assertThat(principal("ann@lab")).isEqualTo(iam + ":user/ann");
    }

    @Test
    void aTenantsAdministratorLearnsNothingOfOtherTenants() {
        user("shop", "sam", "none");
        group.given().bucket("wares", idOf("shop"));
        String sam = "arn:aws:iam::" + idOf("shop").value() + ":user/sam";
        use(user("office", "head", "tenant-admin"));

        refused(send(question("GetObject", "b/k", sam)), 404, "NoSuchAccount");
        refused(send(question("GetObject", "b/k", "sam@shop")), 404, "NoSuchEntity");
        refused(send(question("GetObject", "b/k", "sam@nowhere")), 404, "NoSuchEntity");
        assertThat(call(question("GetObject", "wares/k", "ann@lab")).toString().replace("wares", "none"))
                .isEqualTo(call(question("GetObject", "none/k", "ann@lab")).toString());
    }

    @Test
    void theDecidingPolicyIsFoundAmongThoseOfTheSameName() {
        call("POST accounts/lab/groups {'name':'staff'}");
        call("PUT accounts/lab/groups/staff/members/ann");
        call("PUT accounts/lab/groups/staff/inline-policies/no {'document':%s}".formatted(denying("group")));
        call("PUT " + ANN + "inline-policies/no {'document':%s}".formatted(denying("inline")));
        call("POST accounts/lab/policies {'name':'no','document':%s}".formatted(denying("managed")));
        call("PUT " + ANN + "policies/no");

        assertThat(policies("group/k")).containsExactly("INLINE no lab group staff");
        assertThat(policies("inline/k")).containsExactly("INLINE no lab user ann");
        assertThat(policies("managed/k")).containsExactly("MANAGED no lab");
        assertThat(policies("other/k")).containsExactly("MANAGED AdministratorAccess lab");
        call("PUT " + ANN + "boundary/writeonly");
        assertThat(policies("other/k")).containsExactly("MANAGED writeonly lab");
        call("DELETE " + ANN + "policies/AdministratorAccess");
        assertThat(policies("other/k")).containsExactly("ALL  lab user ann");
    }

    @Test
    void aMisspeltActionGetsAHintAndCanBeStored() {
        String document =
                "{'Statement':[{'Effect':'Allow','Resource':'*','Action':['*','s3:Get*','iam:createuser','s3:GetObjekt']},"
                        + "{'Effect':'Deny','Resource':'*','NotAction':['s3:HeadObject','iam:CraeteUser','s3:Gte*']}]}";

        JsonNode checked = call("POST policies/check {'document':" + document + "}");

        assertThat(checked.get("valid").asBoolean()).isTrue();
        assertThat(checked.get("hints").valueStream().map(JsonNode::asString))
                .hasSize(4)
                .startsWith(
                        "s3:GetObjekt matches no action of this store. The nearest known action is s3:GetObject.",
                        "s3:HeadObject matches no action of this store. The nearest known action is s3:GetObject.",
                        "iam:CraeteUser matches no action of this store. The nearest known action is iam:CreateUser.");
        call("POST accounts/lab/policies {'name':'typos','document':" + document + "}");
    }

    private static String denying(String bucket) {
        return DENY.formatted("s3:GetObject", "arn:aws:s3:::" + bucket + "/*");
    }

    private static String question(String action, String resource, String user) {
        return "POST explain {'action':'%s','resource':'%s','user':'%s'}".formatted(action, resource, user);
    }

    private String decision(String action, String resource) {
        JsonNode answer = call(question(action, resource, "ann@lab"));
        return answer.get("decision").asString() + ' ' + answer.get("action").asString();
    }

    private String principal(String typed) {
        return call(question("GetObject", "b/k", typed)).get("principal").asString();
    }

    private List<String> policies(String resource) {
        return call(question("GetObject", resource, "ann@lab"))
                .get("policies")
                .valueStream()
                .map(policy -> String.join(
                                " ",
                                policy.valueStream().map(JsonNode::asString).toList())
                        .strip())
                .toList();
    }
}
