package io.coffer.gateway.feature.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.gateway.MemoryGateways.Client;
import io.coffer.gateway.core.switches.Switch;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

final class WindowsAndViewsTest extends RecoveryFixture {
    @Test
    void switchingOffWaitsAndCanBeWithdrawn() {
        put("12345", "a", "a");
        JsonNode window = call(operator, "PUT buckets/data/window {'length':'off'}");
        assertThat(values(window, "lengthSeconds", "nextLengthSeconds", "keptVersions", "keptBytes"))
                .containsExactly("1209600", "0", "1", "5");
        assertThat(window.path("nextLengthFrom").asString()).startsWith("2027-03-24");
        assertThat(values(call(lab, "PUT buckets/data/window {'length':'14d'}"), "nextLengthSeconds", "nextLengthFrom"))
                .containsExactly("1209600", "");
    }

    @Test
    void badInputChangesNothing() {
        String then = moment();
        String earliest = call(lab, "GET buckets/data/window").path("earliest").asString();
        lab.ok("PUT", "/plain", "");
        gateways.metadata.forgetCalls();
        for (String length : List.of("91d", "-1d", "14", "1ns", "", "999999999d")) {
            refused(operator, "PUT buckets/data/window {'length':'" + length + "'}", "InvalidArgument");
        }
        for (String time : List.of("2027-03-09 23:50", "2028-01-01T00:00:00Z", "+999999999-01-01T00:00:00Z")) {
            refused(lab, view("then", time), "InvalidArgument");
        }
        for (String members : List.of("'key':''", "'into':''", "'key':'a','prefix':'a'", "'prefix':'\\ud800'")) {
            refused(lab, rollback(then, members), "InvalidArgument");
        }
        assertThat(refused(lab, view("then", "1970-01-01T00:00:00Z"), "OutsideWindow"))
                .endsWith(earliest);
        assertThat(refused(lab, view("data~9", then), "InvalidBucketName")).contains("new name", "3 to 63");
        refused(lab, view("then", then).replace("}", ",'lifetime':'91d'}"), "InvalidArgument");
        refused(lab, view("then", then).replace("data", "plain"), "NoRecoveryWindow");
        refused(lab, rollback(then, "'into':'plain'"), "BucketAlreadyExists");
        refused(lab, plan(then, "'after':'x'"), "InvalidArgument");
        refused(lab, "DELETE views/data", "NoSuchView");
        refused(lab, "POST buckets/data/undelete", "BucketNotDeleted");
        assertThat(gateways.metadata.commands()).isEmpty();
        assertThat(call(lab, view("first", earliest)).path("at").asString()).isEqualTo(earliest);
    }

    @Test
    void aViewIsManagedOnlyByItsAccount() {
        put("old", "a");
        String then = moment();
        put("new", "a");
        call(lab, view("then", then));
        assertThat(contents("then")).containsExactly("a=old");
        refused(lab, view("then", then), "BucketAlreadyExists");
        Client other = gateways.newAccount("other");
        assertThat(call(other, "GET views").path("items")).isEmpty();
        refused(other, "DELETE views/then", "AccessDenied");
        assertThat(call(lab, "GET views").findValuesAsString("name")).containsExactly("then");
        call(lab, "DELETE views/then");
        assertThat(call(lab, "GET buckets/data/views").path("items")).isEmpty();
    }

    @Test
    void theDefaultWindowIsBoundedByTheLongest() throws Exception {
        gateways.set("data", Switch.WINDOW_DAYS, 365);
        lab.ok("PUT", "/fresh", "");
        lab.ok("PUT", "/fresh/a", "one");
        lab.ok("DELETE", "/fresh/a", "");
        assertThat(values(call(lab, "GET buckets/fresh/window"), "lengthSeconds", "keptBytes"))
                .containsExactly("7776000", "3");
    }

    @Test
    void theMomentChoosesAmongBucketsOfOneName() throws Exception {
        put("real", "a");
        String then = moment();
        String first = purge();
        createData();
        String second = purge();
        assertThat(refused(lab, "POST buckets/data/undelete", "AmbiguousBucket"))
                .contains(first, second);
        assertThat(refused(operator, "DELETE accounts/lab?force=true", "AccountNotEmpty"))
                .contains("recovery window", first);
        assertThat(call(lab, "GET deleted-buckets").findValuesAsString("bucket"))
                .containsExactly(first, second);
        Client thief = gateways.newAccount("thief");
        refused(thief, "GET buckets/" + first + "/window", "NoSuchBucket");
        thief.ok("PUT", "/data", "");
        call(operator, view("then", then));
        assertThat(contents("then")).containsExactly("a=real");
        refused(lab, rollback(then, ""), "BucketAlreadyExists");
        complete(lab, rollback(then, "'into':'rescued'"));
        assertThat(contents("rescued")).containsExactly("a=real");
        thief.ok("DELETE", "/data", "");
        complete(lab, "POST buckets/" + first + "/undelete");
        assertThat(contents("data")).containsExactly("a=real");
    }

    @Test
    void theTimelineFindsTheMomentsAfterAClockWasAhead() {
        gateways.pass(Duration.ofDays(5));
        put("first", "a");
        gateways.pass(Duration.ofDays(-5));
        for (String content : List.of("good", "bad")) {
            gateways.pass(Duration.ofHours(1));
            put(content, "a");
        }

        JsonNode steps = call(lab, "GET buckets/data/timeline?from=1d").path("steps");
        assertThat(steps).hasSize(2);
        assertThat(call(lab, view("then", steps.get(1).path("before").asString()))
                        .path("warning")
                        .asString())
                .contains("clock was ahead");
        assertThat(contents("then")).containsExactly("a=good");
    }

    @Test
    void theDeletionOfABucketClosesItsViewsToOtherAccounts() throws Exception {
        put("leaked", "a");
        Client other = gateways.newAccount("other");
        setPolicy(
                "{'Effect':'Allow','Principal':{'AWS':'%s'},'Action':'s3:GetObject*','Resource':'arn:aws:s3:::data/*'}"
                        .formatted(other.account.id()));
        call(lab, view("then", moment()));
        other.ok("GET", "/then/a", "");

        purge();

        assertThat(other.send("GET", "/then/a", "").status()).isEqualTo(403);
        assertThat(contents("then")).containsExactly("a=leaked");
        complete(lab, "POST buckets/data/undelete {'keepPublic':true}");
        other.ok("GET", "/then/a", "");
    }

    @Test
    void creatingABucketWithTheNameOfAViewChangesNothing() {
        call(lab, view("then", moment()));
        Bucket before = gateways.metadata.bucket("data");

        assertThat(lab.send("PUT", "/then", "").status()).isBetween(400, 499);
        assertThat(gateways.metadata.bucket("data")).isEqualTo(before);
    }

    @Test
    void aDeletedBucketCanBeBroughtBackUntilItsListedTime() throws Exception {
        put("last", "a");
        purge();
        Instant end = Instant.parse(
                call(lab, "GET deleted-buckets").findValuesAsString("keptUntil").getFirst());

        gateways.pass(
                Duration.between(Instant.ofEpochMilli(gateways.now()), end).minusMinutes(1));

        complete(lab, "POST buckets/data/undelete");
        assertThat(contents("data")).containsExactly("a=last");
    }
}
