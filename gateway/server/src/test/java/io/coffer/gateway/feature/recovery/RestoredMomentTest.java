package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.quota.QuotaCommand;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.MemoryGateways.Client;
import io.coffer.metaserver.memory.Interceptor;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The answers that clients get after a rollback. */
final class RestoredMomentTest extends RecoveryFixture {
    private String date(String path) {
        return lab.ok("HEAD", path, "").headers().first("Last-Modified");
    }

    private int get(String... headers) {
        return lab.send("GET", "/data/a", "", headers).status();
    }

    private void enableVersioning() {
        lab.ok(
                "PUT",
                "/data?versioning",
                "<VersioningConfiguration><Status>Enabled</Status></VersioningConfiguration>");
    }

    @Test
    void anUndeletedBucketGrantsNothingToTheNamesakeOfAUserWhoWasDeletedMeanwhile() throws Exception {
        call(lab, "POST accounts/-/users {'name':'ann'}");
        lab.ok(
                "PUT",
                "/data?policy",
                MemoryGateways.policy(
                        "{'Effect':'Allow','Principal':{'AWS':'arn:aws:iam::%s:user/ann'},'Action':'s3:ListBucket','Resource':'arn:aws:s3:::data'}"
                                .formatted(lab.account.id())));
        moment();
        purge();
        call(lab, "DELETE accounts/-/users/ann");
        MemoryGateways.Client newcomer = lab.newUser("ann");
        lab.permit("users/ann", "{'Effect':'Allow','Action':'s3:ListAllMyBuckets','Resource':'*'}");

        complete(lab, "POST buckets/data/undelete");
        moment();

        assertThat(lab.ok("GET", "/data?policy", "").text()).contains("user/ann#AIDA");
        assertThat(newcomer.send("GET", "/data", "").status()).isEqualTo(403);
    }

    @Test
    void everyKindOfRollbackKeepsTheDatesUnlessNewOnesAreAsked() throws Exception {
        put("old", "a");
        String old = date("/data/a");
        String then = moment();
        put("new", "a");

        assertThat(values(complete(lab, rollback(then, "")), "keepsDates")).containsExactly("true");
        complete(lab, rollback(then, "'into':'copy'"));
        purge();
        complete(lab, "POST buckets/data/undelete");
        moment();
        assertThat(List.of("/data/a", "/copy/a")).map(this::date).containsOnly(old);

        assertThat(values(complete(lab, rollback(then, "'newDates':true")), "keepsDates", "changes"))
                .containsExactly("false", "1");
        complete(lab, rollback(then, "'into':'fresh','newDates':true"));
        assertThat(List.of("/data/a", "/fresh/a")).map(this::date).doesNotContain(old);
    }

    @Test
    void noConditionConfirmsACopyOfTheReplacedBytes() throws Exception {
        put("old", "a");
        String old = date("/data/a");
        String then = moment();
        put("new", "a");
        String replaced = date("/data/a");
        moment();
        complete(lab, rollback(then, ""));
        moment();

        assertThat(get("If-Modified-Since", replaced)).isEqualTo(200);
        assertThat(get("If-Unmodified-Since", replaced)).isEqualTo(412);
        assertThat(get("If-Range", replaced, "Range", "bytes=1-")).isEqualTo(200);
        assertThat(lab.send(
                                "PUT",
                                "/data/b",
                                "",
                                "x-amz-copy-source",
                                "data/a",
                                "x-amz-copy-source-if-unmodified-since",
                                replaced)
                        .status())
                .isEqualTo(412);
        assertThat(get("If-Modified-Since", old)).isEqualTo(304);
        assertThat(get("If-Unmodified-Since", old)).isEqualTo(200);
        assertThat(get("If-Range", old, "Range", "bytes=1-")).isEqualTo(206);
    }

    @Test
    void aDateThatTheReplacedBytesHadTooConfirmsNothing() throws Exception {
        gateways.pass(Duration.ofMillis(1000 - gateways.now() % 1000));
        put("old", "a");
        gateways.pass(Duration.ofMillis(2));
        String then = Instant.ofEpochMilli(gateways.now()).toString();
        gateways.pass(Duration.ofMillis(2));
        put("new", "a");
        String both = date("/data/a");
        moment();
        complete(lab, rollback(then, ""));

        assertThat(date("/data/a")).isEqualTo(both);
        assertThat(get("If-Modified-Since", both)).isEqualTo(200);
        assertThat(get("If-Range", both, "Range", "bytes=1-")).isEqualTo(200);
        assertThat(get("If-Unmodified-Since", both, "Range", "bytes=1-")).isEqualTo(412);
    }

    @Test
    void lifecycleRulesCountTheAgeFromTheRollback() throws Exception {
        enableVersioning();
        put("old", "hidden", "replaced");
        String then = moment();
        lab.ok("DELETE", "/data/hidden", "");
        put("new", "replaced");
        passDays(5);
        complete(lab, rollback(then, ""));
        assertThat(values(call(lab, "GET buckets/data/size"), "currentBytes", "olderBytes"))
                .containsExactly("6", "3");
        lab.ok(
                "PUT",
                "/data?lifecycle",
                "<LifecycleConfiguration><Rule><ID>r</ID><Filter/><Status>Enabled</Status><Expiration><Days>2</Days></Expiration></Rule></LifecycleConfiguration>");
        put("new", "fresh");
        moment();

        assertThat(List.of("hidden", "replaced", "fresh").stream()
                        .map(key -> lab.ok("HEAD", "/data/" + key, "").headers().first("x-amz-expiration"))
                        .distinct())
                .singleElement()
                .isNotNull();
    }

    /** Returns the moment at which the bucket had five objects more, which would fill its quota. */
    private String loseObjectsAndGetAGrant() {
        IntStream.range(0, 5).forEach(i -> put("old", "p/" + i));
        String then = moment();
        IntStream.range(0, 5).forEach(i -> lab.ok("DELETE", "/data/p/" + i, ""));
        call(operator, "PUT buckets/data/quota {'objects':6}");
        moment();
        put("new", "other");
        return then;
    }

    @Test
    void aQuotaIsHardWhenTheRollbackEnds() throws Exception {
        complete(operator, rollback(loseObjectsAndGetAGrant(), "'prefix':'p/'"));

        assertThat(lab.send("PUT", "/data/more", "x").text()).contains("QuotaExceeded");
    }

    @Test
    void aQuotaIsHardWhenARollbackIsCancelledAfterItsGatewayHasDied() throws Exception {
        JsonNode started = call(operator, rollback(loseObjectsAndGetAGrant(), "'prefix':'p/'"));
        gateways.metadata.intercept(Interceptor.failing(new IllegalStateException("killed"))
                .onceAfter(1)
                .when(call -> call.message() instanceof QuotaCommand.BeginEpochs));
        assertThatThrownBy(() -> work(started)).hasRootCauseMessage("killed");
        call(operator, "DELETE buckets/data/rollback");

        assertThat(lab.send("PUT", "/data/more", "x").text()).contains("QuotaExceeded");
    }

    @Test
    void aNameThatMatchesNothingIsAnError() throws Exception {
        put("old", "laptop/a");
        String then = moment();
        lab.ok("DELETE", "/data/laptop/a", "");
        put("new", "later");

        for (String scope : List.of("'prefix':'/laptop/'", "'key':'laptop/'", "'key':'late','into':'copy'")) {
            refused(lab, plan(then, scope), "NoSuchKey");
            refused(lab, rollback(then, scope), "NoSuchKey");
        }
        List.of("'prefix':'lap'", "'key':'laptop/a'", "'key':'later'").forEach(scope -> call(lab, plan(then, scope)));
    }

    @Test
    void aKeyForAViewReadsOnlyThatView() {
        put("old", "a");
        String then = moment();
        call(lab, view("friday", then));
        call(lab, view("monday", then));
        JsonNode made = call(operator, "POST keys {'account':'lab','purpose':'restic','buckets':['friday','fryday']}");
        Client key = gateways.withKey(
                lab.account,
                made.path("accessKey").asString(),
                made.path("secretKey").asString());

        assertThat(made.path("warning").asString()).contains("fryday").doesNotContain("friday");
        assertThat(key.ok("GET", "/friday/a", "").text()).isEqualTo("old");
        assertThat(key.ok("GET", "/friday", "").text()).contains("<Key>a<");
        assertThat(List.of(
                        key.send("GET", "/data/a", ""),
                        key.send("DELETE", "/data/a", ""),
                        key.send("GET", "/monday/a", "")))
                .allMatch(answer -> answer.status() == 403);
        assertThat(values(call(operator, "GET keys/" + made.path("accessKey").asString()), "reach", "buckets"))
                .containsExactly("restic", "fryday,friday");
    }
}
