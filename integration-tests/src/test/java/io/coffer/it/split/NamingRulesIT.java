package io.coffer.it.split;

import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.amazonaws.auth.AWSStaticCredentialsProvider;
import com.amazonaws.auth.BasicAWSCredentials;
import com.amazonaws.client.builder.AwsClientBuilder;
import com.amazonaws.services.s3.AmazonS3;
import com.amazonaws.services.s3.AmazonS3ClientBuilder;
import io.coffer.common.suite.Suite;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.it.OwnStore;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.Bucket;

/** The switches {@code naming.bucket} and {@code naming.key}. */
@OwnStore
@Tag(Suite.FEATURES)
class NamingRulesIT extends NamesFixture {
    @Override
    Map<String, String> switches() {
        return Map.of("naming.bucket", "b2style", "naming.key", "strict");
    }

    @ParameterizedTest
    @ValueSource(strings = {"short", "with.dot", "with_score", "%E8%87%AA%E7%94%B1-bucket", "%E2%84%AAelvin"})
    void aNameThatBreaksTheRulesIsRefusedWithThem(String name) {
        assertThat(assertRefused(400, "InvalidBucketName", put(switched, "/" + name, ""))
                        .element("Message"))
                .contains("6 to 63");
    }

    @Test
    void eachGatewayCreatesByItsRules() {
        done(put(switched, "/" + "L".repeat(63), ""));
        done(put(switched, "/Six-66", ""));
        assertRefused(400, "InvalidBucketName", put(switched, "/" + "L".repeat(64), ""));
        assertRefused(400, "InvalidBucketName", put(before, "/Seven-7", ""));
        done(put(before, "/a.b", ""));
    }

    @Test
    void everySpellingIsTheOneBucketAndAnswersHaveItsCreators() {
        Store ann = account("ann", "");
        assertThat(done(put(ann, "/mediaBucket", "")).header("Location")).isEqualTo("/mediaBucket");
        assertThat(done(put(ann, "/MEDIABUCKET", "")).header("Location")).isEqualTo("/mediaBucket");
        assertRefused(409, "BucketAlreadyExists", put(switched, "/MediaBucket", ""));
        assertRefused(409, "BucketAlreadyExists", put(before, "/mediabucket", ""));

        ann.s3().putObject(put -> put.bucket("MEDIABUCKET").key("a"), RequestBody.fromString("one"));
        assertThat(get(formerly(ann), "/mediabucket/a").text())
                .as("whatever the switch says later")
                .isEqualTo("one");
        assertThat(ann.request("GET", "/a")
                        .header("Host", "MediaBucket.s3.test")
                        .send()
                        .text())
                .isEqualTo("one");
        done(copy(ann, "MediaBUCKET/a", "/mediabucket/b"));
        assertRefused(400, "InvalidRequest", copy(ann, "MediaBUCKET/a", "/mediabucket/a"));
        done(ann.request("PUT", "/mediabucket/c?renameObject")
                .header("x-amz-rename-source", "/MEDIAbucket/b")
                .send());
        assertThat(done(ann.form("MEDIABUCKET", "d")
                                .condition("{\"bucket\":\"MediaBucket\"}")
                                .field("success_action_status", "201")
                                .send())
                        .element("Bucket"))
                .isEqualTo("mediaBucket");
        assertRefused(
                403,
                "AccessDenied",
                ann.form("MEDIABUCKET", "e")
                        .condition("{\"bucket\":\"otherBucket\"}")
                        .send());

        RawResponse listing = get(ann, "/MEDIAbucket?list-type=2");
        assertThat(listing.element("Name")).isEqualTo("mediaBucket");
        assertThat(listing.elements("Key")).containsExactly("a", "c", "d");
        assertThat(ann.request("POST", "/mediabucket/u?uploads").send().element("Bucket"))
                .isEqualTo("mediaBucket");
        assertThat(get(ann, "/").elements("Name")).containsExactly("mediaBucket");

        assertRefused(403, "AccessDenied", get(switched, "/MEDIABUCKET/Secret"));
        Awaitility.await()
                .until(() -> audited.stream().map(AuditEvent::target).anyMatch("/mediaBucket/Secret"::equals));
        assertThat(admin("DELETE", "buckets/MEDIABUCKET?force=true", "")
                        .get("bucket")
                        .asString())
                .isEqualTo("mediaBucket");
    }

    @Test
    void theFirstJavaSdkUsesABucketWithCapitalsThatItCreatedWithout() {
        Store vic = account("vic", "");
        AmazonS3 s3 = AmazonS3ClientBuilder.standard()
                .withEndpointConfiguration(new AwsClientBuilder.EndpointConfiguration(
                        vic.endpoint().toString(), "us-east-1"))
                .withCredentials(
                        new AWSStaticCredentialsProvider(new BasicAWSCredentials(vic.accessKey(), vic.secretKey())))
                .withPathStyleAccessEnabled(true)
                .build();
        try {
            assertThatThrownBy(() -> s3.createBucket("OldSdk"))
                    .as("it checks names itself")
                    .isInstanceOf(IllegalArgumentException.class);
            s3.createBucket("oldsdk");
            s3.putObject("OldSdk", "k", "text");
            s3.copyObject("OLDSDK", "k", "oldSDK", "l");
            assertThat(s3.getObjectAsString("oldsdk", "l")).isEqualTo("text");
        } finally {
            s3.shutdown();
        }
    }

    @Test
    void aBucketFromBeforeKeepsItsOneSpelling() {
        Store old = account("old", "");
        done(put(formerly(old), "/earlier", ""));
        done(put(old, "/earlier/k", "text"));
        assertRefused(404, "NoSuchBucket", get(old, "/Earlier/k"));
        assertRefused(404, "NoSuchBucket", copy(old, "Earlier/k", "/earlier/l"));
        assertRefused(409, "BucketAlreadyOwnedByYou", put(old, "/Earlier", ""));
        assertRefused(
                400,
                "MalformedPolicy",
                put(
                        old,
                        "/earlier?policy",
                        policy(
                                "{'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::Earlier/*'}")));
    }

    @Test
    void namesThatBreakTheRulesOfTheirOwnerAreReportedAndServed() {
        Store ida = account("ida", "");
        done(put(formerly(ida), "/ida.files", ""));
        done(put(ida, "/ida-good", ""));
        done(put(ida, "/IdaFiles", ""));
        assertThat(listed("buckets?account=ida&misnamed=true", "name")).containsExactly("ida.files");
        assertThat(listed("buckets?account=ida", "brokenRule"))
                .map(rule -> rule.contains("6 to 63"))
                .containsExactly(false, true, false);
        done(get(ida, "/ida.files"));

        admin("PUT", "accounts/ida/profile", "{'switches':{'naming.bucket':'aws'}}");
        assertThat(listed("buckets?account=ida&misnamed=true", "name")).containsExactly("IdaFiles");
        assertRefused(400, "InvalidBucketName", put(ida, "/IdaMore", ""));
        done(get(ida, "/IDAFILES"));
    }

    @Test
    void pagesAndPrefixesOfBucketsIgnoreCaseWhereTheBucketDoes() {
        Store pat = account("pat", "");
        List.of("Page-D", "page-a", "PAGE-B", "Zebra-1").forEach(name -> done(put(pat, "/" + name, "")));
        done(put(formerly(pat), "/page-c", ""));
        assertThat(pat.s3().listBucketsPaginator(list -> list.maxBuckets(1)).buckets().stream()
                        .map(Bucket::name))
                .containsExactly("page-a", "PAGE-B", "page-c", "Page-D", "Zebra-1");
        assertThat(get(pat, "/?prefix=page").elements("Name")).containsExactly("page-a", "PAGE-B", "page-c", "Page-D");
        assertThat(get(pat, "/?prefix=Page").elements("Name")).containsExactly("page-a", "PAGE-B", "Page-D");
        assertThat(listed("usage?account=pat", "bucket"))
                .containsExactly("page-a", "PAGE-B", "page-c", "Page-D", "Zebra-1");
    }

    @Test
    void noSpellingGetsAroundAPolicy() {
        Store firm = account("firm", "");
        done(put(firm, "/FirmData", ""));
        List.of("open", "secret", "Secret", "keyed", "sealed", "uncopied")
                .forEach(key -> done(put(firm, "/FirmData/" + key, key)));
        done(put(firm, "/firmdata?policy", policy("""
                {'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::FIRMDATA/sealed'},
                {'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::firmdata/open'},
                {'Effect':'Deny','Principal':'*','Action':'s3:PutObject','Resource':'arn:aws:s3:::firm*/*',
                 'Condition':{'StringEquals':{'s3:x-amz-copy-source':'FirmData/uncopied'}}}""")));
        Store clerk = user("firm", "clerk", """
                {'Effect':'Allow','Action':'s3:*','Resource':'arn:aws:s3:::fIRM*'},
                {'Effect':'Deny','Action':'s3:*','Resource':['arn:aws:s3:::*dATA/secret','arn:aws:s3:::firm-banned']}""");
        Store limited = key("'account':'firm','policy':"
                + policy("{'Effect':'Allow','Action':'s3:GetObject','NotResource':'arn:aws:s3:::firmDATA/keyed'}"));

        for (String name : List.of("FirmData", "firmdata", "FIRMDATA")) {
            assertThat(firm.request("GET", "/" + name + "/open")
                            .anonymous()
                            .send()
                            .text())
                    .isEqualTo("open");
            assertThat(get(clerk, "/" + name + "/Secret").text())
                    .as("keys are compared exactly")
                    .isEqualTo("Secret");
            assertThat(get(limited, "/" + name + "/secret").text()).isEqualTo("secret");
            assertRefused(403, "AccessDenied", get(clerk, "/" + name + "/secret"));
            assertRefused(403, "AccessDenied", get(firm, "/" + name + "/sealed"));
            assertRefused(403, "AccessDenied", get(limited, "/" + name + "/keyed"));
            assertRefused(403, "AccessDenied", copy(clerk, name + "/secret", "/FirmData/copy"));
            assertRefused(403, "AccessDenied", copy(clerk, name + "/uncopied", "/FirmData/copy"));
            assertThat(admin(
                                    "POST",
                                    "explain",
                                    "{'account':'firm','user':'clerk','action':'s3:GetObject','resource':'%s/secret'}"
                                            .formatted(name))
                            .get("decision")
                            .asString())
                    .isEqualTo("EXPLICIT_DENY");
        }
        assertRefused(403, "AccessDenied", put(clerk, "/Firm-Banned", ""));
        done(put(clerk, "/Firm-Other", ""));
    }

    @ParameterizedTest
    @CsvSource({
        "a%01b,control",
        "a%1Fb,control",
        "a%7Fb,control",
        "a%5Cb,backslash",
        "/lead,begin with",
        "trail/,end with",
        "a//b,two slashes"
    })
    void aStrictBucketTakesNoOddKeyByAnyWayButServesThoseThatItHas(String key, String rule) {
        String bucket = before.newBucket();
        String target = "/" + bucket + "/" + key;
        String decoded = URLDecoder.decode(key, StandardCharsets.UTF_8);
        done(put(switched, "/" + bucket + "/plain", "text"));
        List<RawResponse> answers = List.of(
                put(switched, target, "text"),
                switched.form(bucket, decoded).send(),
                copy(switched, bucket + "/plain", target),
                switched.request("POST", target + "?uploads").send(),
                put(switched, target + "?append", "text"),
                switched.request("PUT", target)
                        .header("x-amz-write-offset-bytes", "0")
                        .body("text")
                        .send(),
                put(
                        switched,
                        target + "?compose",
                        "<ComposeRequest><Component><Name>plain</Name></Component></ComposeRequest>"),
                switched.request("PUT", target + "?renameObject")
                        .header("x-amz-rename-source", "plain")
                        .send());
        for (RawResponse answer : answers) {
            assertThat(assertRefused(400, "InvalidArgument", answer).element("Message"))
                    .contains(rule);
        }
        assertThat(assertRefused(
                        400,
                        "InvalidArgument",
                        () -> switched.s3().putObject(put -> put.bucket(bucket).key(decoded), RequestBody.empty())))
                .as("an SDK can read the error")
                .hasMessageContaining(rule);
        assertThat(get(switched, "/" + bucket).elements("Key")).containsExactly("plain");

        done(put(before, target, "older"));
        assertThat(get(switched, target).text()).isEqualTo("older");
        done(copy(switched, target, "/" + bucket + "/rescued"));
        done(switched.request("DELETE", target).send());
        assertThat(get(switched, "/" + bucket).elements("Key")).containsExactly("plain", "rescued");
    }

    @Test
    void aStrictBucketTakesTheKeysOfTheGuide() {
        String bucket = switched.newBucket();
        List<String> keys = List.of("Kitten Videos", "users", "users/beatrice/kitten.jpg", "自由.txt");
        keys.forEach(key -> switched.s3().putObject(put -> put.bucket(bucket).key(key), RequestBody.empty()));
        assertThat(get(switched, "/" + bucket).elements("Key")).isEqualTo(keys);
    }
}
