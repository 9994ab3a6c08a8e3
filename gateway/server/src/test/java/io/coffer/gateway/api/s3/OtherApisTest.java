package io.coffer.gateway.api.s3;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.access.request.Target;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** S3 Control's calls for tags, and the requests of APIs that are missing. */
final class OtherApisTest {
    private static final String TAGS = "/v20180820/tags/arn%3Aaws%3As3%3A%3A%3Aphotos";
    private static final String ACCOUNT = "x-amz-account-id";

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");
    private final String id = owner.account.id().value();

    @BeforeEach
    void makeBucket() {
        owner.ok("PUT", "/photos", "");
    }

    private static String tag(String key, String value) {
        return "<Tag><Key>" + key + "</Key><Value>" + value + "</Value></Tag>";
    }

    private FakeExchange add(String tags) {
        String document = "<TagResourceRequest xmlns=\"http://awss3control.amazonaws.com/doc/2018-08-20/\"><Tags>"
                + tags + "</Tags></TagResourceRequest>";
        return owner.send("POST", TAGS, document, ACCOUNT, id);
    }

    private String listed() {
        return owner.ok("GET", TAGS, "", ACCOUNT, id).text();
    }

    private static void assertRefused(int status, String code, FakeExchange answer) {
        assertThat(answer.text()).contains("<ErrorResponse><Error><Code>" + code + "</Code>");
        assertThat(answer.status()).isEqualTo(status);
    }

    @Test
    void tagsAreChangedOneByOneAndAreThoseOfTheBucket() {
        assertThat(listed()).contains("<ListTagsForResourceResult ", "<Tags/>");
        owner.ok("DELETE", TAGS + "?tagKeys=a", "", ACCOUNT, id);
        owner.ok("PUT", "/photos?tagging", "<Tagging><TagSet>" + tag("a", "1") + tag("b", "2") + "</TagSet></Tagging>");
        assertThat(add(tag("b", "new") + tag("c", "3")).status()).isEqualTo(204);
        assertThat(listed()).contains("<Tags>" + tag("a", "1") + tag("b", "new") + tag("c", "3") + "</Tags>");

        owner.ok("DELETE", TAGS + "?tagKeys=c&tagKeys=a&tagKeys=missing", "", ACCOUNT, id);
        assertThat(owner.ok("GET", "/photos?tagging", "").text()).contains("<TagSet>" + tag("b", "new") + "</TagSet>");
        owner.ok("DELETE", TAGS + "?tagKeys=b", "", ACCOUNT, id);
        assertThat(owner.send("GET", "/photos?tagging", "").text()).contains("NoSuchTagSet");
    }

    @Test
    void aBadCallChangesNothing() {
        add(IntStream.range(0, 50).mapToObj(i -> tag("k" + i, "v")).collect(Collectors.joining()));
        String before = listed();
        assertRefused(400, "BadRequest", add(tag("one-too-many", "v")));
        assertRefused(400, "InvalidTag", add(tag("aws:k", "v")));
        assertRefused(400, "MalformedXML", owner.send("POST", TAGS, "<TagResourceRequest/>", ACCOUNT, id));
        assertRefused(400, "InvalidArgument", owner.send("DELETE", TAGS, "", ACCOUNT, id));
        assertRefused(403, "AccessDenied", owner.send("DELETE", TAGS + "?tagKeys=k1", "", ACCOUNT, "123456789012"));
        assertRefused(404, "NoSuchBucket", owner.send("GET", TAGS + "-missing", "", ACCOUNT, id));
        assertRefused(405, "MethodNotAllowed", owner.send("PUT", TAGS, "", ACCOUNT, id));
        assertThat(listed()).isEqualTo(before).contains(tag("k49", "v"));
    }

    @Test
    void aMissingPermissionIsNamedInTheWordsThatTerraformKnows() {
        FakeExchange answer = store.newAccount("stranger").send("GET", TAGS, "", ACCOUNT, id);
        assertRefused(403, "AccessDenied", answer);
        assertThat(answer.text()).contains("is not authorized to perform: s3:ListTagsForResource");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            'ForAnyValue:StringEquals':{'aws:TagKeys':'payer'} | 403
            'StringEquals':{'aws:RequestTag/payer':'other'}    | 204
            """)
    void conditionsSeeTheTagsOfEveryCall(String condition, int statusOfRemoval) {
        MemoryGateways.Client ann = owner.newUser("ann");
        owner.permit(
                "users/ann",
                "{'Effect':'Allow','Action':'s3:*','Resource':'*'},{'Effect':'Deny','Action':'s3:*','Resource':'*','Condition':{%s}}"
                        .formatted(condition));
        String adding = "<TagResourceRequest><Tags>%s</Tags></TagResourceRequest>";
        String creating = "<CreateBucketConfiguration><Tags>%s</Tags></CreateBucketConfiguration>";
        String denied = tag("a", "1") + tag("payer", "other");

        assertRefused(403, "AccessDenied", ann.send("POST", TAGS, adding.formatted(denied), ACCOUNT, id));
        assertThat(listed()).contains("<Tags/>");
        assertThat(ann.send("PUT", "/second", creating.formatted(denied)).status())
                .isEqualTo(403);
        assertThat(ann.send("DELETE", TAGS + "?tagKeys=a&tagKeys=payer", "", ACCOUNT, id)
                        .status())
                .isEqualTo(statusOfRemoval);

        ann.ok("POST", TAGS, adding.formatted(tag("a", "1")), ACCOUNT, id);
        ann.ok("PUT", "/second", creating.formatted(tag("a", "1")));
        ann.ok("DELETE", TAGS + "?tagKeys=a", "", ACCOUNT, id);
    }

    @Test
    void theAccountInTheHostNameIsNoBucket() throws RequestException {
        Request call = PipelineFixture.toSign("GET", TAGS, Headers.of("Host", id + ".s3.example.com", ACCOUNT, id));
        assertThat(call.target()).isEqualTo(new Target.BucketTarget("photos"));
    }

    @Test
    void aBucketWithTheNameOfTheApiIsServedAndGetsNoneOfItsCalls() {
        String block = "/v20180820/configuration/publicAccessBlock";
        owner.ok("PUT", "/v20180820", "");
        owner.ok("PUT", TAGS, "an object");
        assertThat(owner.ok("GET", TAGS, "").text()).isEqualTo("an object");
        assertThat(listed()).contains("<Tags/>");

        assertRefused(501, "NotImplemented", owner.send("PUT", block, "<Configuration/>", ACCOUNT, id));
        assertRefused(501, "NotImplemented", owner.send("PUT", "/v20180820/bucket/b", "", "x-amz-outpost-id", "op-1"));
        String accessPoint = "/v20180820/tags/arn:aws:s3:us-east-1:" + id + ":accesspoint/a";
        assertRefused(501, "NotImplemented", owner.send("GET", accessPoint, "", ACCOUNT, id));
        assertThat(owner.send("GET", block, "").status()).isEqualTo(404);
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /?events=s3%3AObjectCreated%3A%2A, stream of events",
        "DELETE, /photos?events=, stream of events",
        "PUT, /photos?replication-reset, control of replication",
        "PUT, /photos?replication-reset-cancel=, control of replication",
        "PUT, /photos?qos=, quality of service",
        "GET, /photos?qos-metrics=, quality of service",
        "DELETE, /photos?id=a&minio-inventory=, inventory",
        "GET, /?max-directory-buckets=1000, ListDirectoryBuckets",
        "DELETE, /photos?nextFeature, nextFeature",
        "PUT, /photos?next-feature=&id=a, next-feature",
        "PUT, /photos/k?replication-reset, replication-reset",
        "DELETE, /photos/k?events, events",
        "DELETE, /photos?mdsearch, search of metadata",
        "GET, /photos/k?lambdaArn=a, transformation of objects"
    })
    void anExtensionOfAnotherStoreIsRefusedByItsName(String method, String target, String feature) {
        for (FakeExchange answer : new FakeExchange[] {
            owner.send(method, target, ""),
            store.visit("localhost", method, target, "Authorization", "AWS4-HMAC-SHA256 x")
        }) {
            assertThat(answer.status()).isEqualTo(501);
            assertThat(answer.text()).contains(feature);
        }
        owner.ok("PUT", "/photos/k", "content");
        assertThat(owner.ok("GET", "/photos/k?events=1", "").text()).isEqualTo("content");
    }

    @ParameterizedTest
    @CsvSource({"nocache", "next-feature=&id=a", "usage"})
    void anUnknownParameterWithoutAValueDoesNotStopTheWriteOfAnObject(String query) {
        owner.ok("PUT", "/photos/k?" + query, "content");
        assertThat(owner.ok("GET", "/photos/k", "").text()).isEqualTo("content");
        owner.ok("DELETE", "/photos/k?" + query, "");
        assertThat(owner.send("HEAD", "/photos/k", "").status()).isEqualTo(404);
    }

    @Test
    void optionsThatSelectNoOperationAreIgnored() {
        owner.ok("PUT", "/photos/k?user=ann&x-trace=&content-type=&cache-control=&1700000000", "content");
        assertThat(owner.ok("GET", "/photos/k?part=2&download", "").text()).isEqualTo("content");
        owner.ok("GET", "/photos?fresh", "");
        owner.ok("GET", "/photos/k", "", "x-minio-extract", "true");
        owner.ok("DELETE", "/photos/k?tagging&fresh", "");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /, Authorization, AWS4-HMAC-SHA256 Credential=K/20270309/us-east-1/s3express/aws4_request",
        "GET, /photos?list-type=2&prefix=a.zip/, x-minio-extract, true",
        "HEAD, /photos/a.zip/file, x-minio-extract, true",
        "PUT, /photos/k, x-amz-rdma-token, 1234",
        "POST, /WriteGetObjectResponse, x-amz-request-route, a"
    })
    void aMissingFeatureIsRecognisedByItsHeader(String method, String target, String header, String value) {
        assertThat(store.visit("localhost", method, target, header, value).status())
                .isEqualTo(501);
    }

    @Test
    void anArchiveToExtractIsRefusedWhereMinioWouldExtractIt() {
        String extract = "X-Amz-Meta-Snowball-Auto-Extract";
        FakeExchange refused = owner.send("PUT", "/photos/a.tar", "archive", extract, "true");
        assertThat(refused.status()).isEqualTo(501);
        assertThat(refused.text()).contains("does not extract archives");
        assertThat(owner.send("HEAD", "/photos/a.tar", "").status()).isEqualTo(404);

        owner.ok("PUT", "/photos/a.tar", "archive", extract, "false");
        owner.ok(
                "PUT",
                "/photos/b.tar",
                "",
                "x-amz-copy-source",
                "photos/a.tar",
                "x-amz-metadata-directive",
                "REPLACE",
                extract,
                "true");
        assertThat(owner.ok("HEAD", "/photos/b.tar", "").headers().first(extract))
                .isEqualTo("true");
    }

    @Test
    void aPurgeIsRefusedUnlessAPlainDeletionDoesTheSame() {
        String[] purge = {"x-minio-force-delete", "true"};
        for (String key : new String[] {"a", "a/", "a/b", "ab"}) {
            owner.ok("PUT", "/photos/" + key, "content");
        }
        assertThat(owner.send("DELETE", "/photos/a", "", purge).status()).isEqualTo(501);
        assertThat(owner.send("DELETE", "/photos/a/", "", purge).status()).isEqualTo(501);
        assertThat(owner.ok("GET", "/photos?list-type=2", "").text()).contains("<KeyCount>4<");
        for (String key : new String[] {"a/b", "a/", "a"}) {
            owner.ok("DELETE", "/photos/" + key, "", purge);
        }
        assertThat(owner.ok("GET", "/photos?list-type=2", "").text()).contains("<KeyCount>1<");

        owner.ok(
                "PUT",
                "/photos?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
        assertThat(owner.send("DELETE", "/photos/ab", "", purge).status()).isEqualTo(501);
        owner.ok("DELETE", "/photos/ab?versionId=null", "", purge);
        owner.ok("DELETE", "/photos", "", purge);
    }
}
