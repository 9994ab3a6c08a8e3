package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class OwnBucketsTest extends TenantsFixture {
    private Key ann;

    @BeforeEach
    void makeBuckets() {
        List.of("archive", "homes", "inbox", "reports", "secrets")
                .forEach(name -> group.given().bucket(name, idOf("lab")));
        group.given().bucket("letters", idOf("office"));
        ann = user("lab", "ann", "none");
    }

    @Test
    void anAccountSeesAllItsBucketsAndNoOthers() {
        use(key("'account':'lab'"));
        assertThat(all("own-buckets?limit=2", "name"))
                .containsExactly("archive", "homes", "inbox", "reports", "secrets");
        assertThat(all("own-buckets?contains=R", "name")).containsExactly("archive", "reports", "secrets");
        assertThat(shown()).first().isEqualTo("archive [\"\"] 0");
        use(ROOT_KEY);
        assertThat(shown()).isEmpty();
    }

    @Test
    void aUserSeesItsPrefixesAndUsageOnlyWhereItMayListEverything() {
        grant("lab", "ann", """
                {'Effect':'Allow','Action':'s3:ListBucket','Resource':'arn:aws:s3:::homes',
                 'Condition':{'StringLike':{'s3:prefix':['home/${aws:username}/*','shared/*','denied/*']}}},
                {'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{'StringLike':{'s3:prefix':'denied/*'}}},
                {'Effect':'Allow','Action':'s3:PutObject','Resource':'arn:aws:s3:::inbox/scans/*'},
                {'Effect':'Allow','Action':'s3:ListBucket','Resource':['arn:aws:s3:::reports','arn:aws:s3:::letters']}""");
        use(ann);
        assertThat(shown())
                .containsExactly(
                        "homes [\"home/ann/\",\"shared/\"] null", "inbox [\"scans/\"] null", "reports [\"\"] 0");
        assertThat(call("GET own-buckets?limit=1").get("next").asString()).isEqualTo("homes");
        assertThat(call("GET own-buckets?limit=3").get("next").isNull()).isTrue();
    }

    @Test
    void thePermissionToListBucketsShowsTheirNamesButNoUsage() {
        grant("lab", "ann", "{'Effect':'Allow','Action':'s3:ListAllMyBuckets','Resource':'*'}");
        Key bob = user("lab", "bob", "none");
        use(ann);
        assertThat(shown()).hasSize(5).allMatch(line -> line.endsWith(" [] null"));
        use(bob);
        assertThat(shown()).isEmpty();
    }

    @Test
    void anAdministratorSeesTheRecoveryWindowUnlessAPolicyDeniesIt() {
        Key dean = user("lab", "dean", "TENANT_ADMIN");
        Key eve = user("lab", "eve", "TENANT_ADMIN");
        String lists = "{'Effect':'Allow','Action':'s3:ListBucket','Resource':'*'}";
        grant("lab", "ann", lists);
        grant("lab", "dean", lists);
        grant("lab", "eve", lists + ",{'Effect':'Deny','Action':'admin:GetRecoveryWindow','Resource':'*'}");
        use(dean);
        assertThat(call("GET own-buckets?usage=true").at("/items/0/status").toString())
                .contains("\"windowSeconds\":0", "\"versioned\":null");
        for (Key other : List.of(ann, eve)) {
            use(other);
            assertThat(call("GET own-buckets?usage=true").at("/items/0/status").toString())
                    .contains("\"windowSeconds\":null");
        }
    }

    @Test
    void theOptionsFollowTheProfileOfTheAccount() {
        call("PATCH accounts/lab/profile {'switches':{'naming.bucket':'b2style','features.versioning':'false'}}");
        use(ann);
        JsonNode options = call("GET bucket-options");
        assertThat(options.get("naming").asString()).isEqualTo("b2style");
        assertThat(options.get("versioning").asBoolean()).isFalse();
        assertThat(options.get("objectLock").asBoolean()).isTrue();
        assertThat(options.get("protections")
                        .valueStream()
                        .filter(choice -> choice.get("isDefault").asBoolean()))
                .singleElement()
                .matches(choice -> choice.get("region").asString().equals("us-east-1"));
    }

    @Test
    void theRoomIsTheLeastOfAllQuotasAndOnlyWritersLearnIt() {
        group.given().object(group.bucket("inbox"), "a", 30);
        group.given().object(group.bucket("homes"), "a", 400);
        call("PUT buckets/inbox/quota {'bytes':100}");
        call("PUT accounts/lab/quota {'bytes':1000}");
        call("PUT tenants/campus/quota {'bytes':500000}");
        grant("lab", "ann", """
        {'Effect':'Allow','Action':'s3:PutObject','Resource':['arn:aws:s3:::inbox/scans/*','arn:aws:s3:::homes/*']},
        {'Effect':'Allow','Action':['s3:ListBucket','s3:GetBucketVersioning'],'Resource':'arn:aws:s3:::reports'}""");
        assertThat(call("GET usage?prefix=inbox&status=true")
                        .at("/items/0/status")
                        .toString())
                .contains("\"quotaBytes\":100,\"quotaObjects\":null,\"usedBytes\":30");
        use(ann);

        JsonNode items = call("GET own-buckets?usage=true").get("items");

        assertThat(items.findValues("roomBytes")).map(JsonNode::toString).containsExactly("570", "70", "null");
        assertThat(items.findValues("versioned")).map(JsonNode::toString).containsExactly("null", "null", "false");
        assertThat(items.at("/1/status").values()).isNotEmpty().allMatch(JsonNode::isNull);
    }

    @Test
    void aRoleOpensTheRoutesOfAnotherAccountsBucketButNotItsFiles() {
        assertThat(call("GET own-permissions?bucket=inbox").toString())
                .contains("PatchBucketQuota")
                .doesNotContain("s3:GetObject");
        grant("lab", "ann", "{'Effect':'Allow','Action':'s3:ListBucket','Resource':'*'}");
        use(ann);

        assertThat(call("GET own-permissions?bucket=inbox").toString())
                .contains("GetBucketQuota")
                .doesNotContain("PatchBucketQuota");
        assertThat(call("GET own-permissions?bucket=letters").toString()).doesNotContain("GetBucketQuota");
    }

    private List<String> shown() {
        return call("GET own-buckets?usage=true")
                .get("items")
                .valueStream()
                .map(item -> item.get("name").asString() + " " + item.get("prefixes") + " " + item.get("bytes"))
                .toList();
    }
}
