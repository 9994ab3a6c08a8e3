package io.coffer.gateway.api.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.machine.TestGroup;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

class VerifyOperationsTest extends AdminFixture {
    @Test
    void tokensLeadThroughAllPagesAndCarryTheDamageOfAnUnfinishedObject() {
        Bucket bucket = group.given().bucket("photos", ROOT);
        group.given().object(bucket, "inline", 10);
        List<ExtentSlice> nowhere = new ArrayList<>();
        for (int i = 0; i < 7; i++) {
            nowhere.add(new ExtentSlice(ExtentId.create(now, random), new VolumeId(9), GroupId.ONLY_BUCKETS, 5, 0, 5));
        }
        group.execute(
                GroupId.ONLY_BUCKETS,
                new ObjectCommand.PutObject(
                        MetadataService.ref(bucket, bucket.partitions().getFirst()),
                        "a\nb",
                        ROOT,
                        TestGroup.ETAG,
                        35,
                        null,
                        ObjectAttributes.EMPTY,
                        new Payload.Extents(nowhere),
                        WriteCondition.NONE,
                        bucket.versioning()));

        List<JsonNode> pages = new ArrayList<>();
        String after = "";
        do {
            pages.add(ok("POST", "/v1/verify", "{\"after\":\"" + after + "\"}"));
            after = pages.getLast().get("next").asString();
        } while (!after.isEmpty());

        assertThat(pages).hasSizeGreaterThan(2);
        assertThat(pages.stream()
                        .mapToLong(page -> page.at("/counts/objectBytes").asLong())
                        .sum())
                .isEqualTo(45);
        assertThat(pages.stream().flatMap(page -> page.get("objects").valueStream()))
                .singleElement()
                .satisfies(lost -> {
                    assertThat(lost.get("verdict").asString()).isEqualTo("LOST");
                    assertThat(lost.get("key").asString()).isEqualTo("a\nb");
                    assertThat(lost.get("versionId").asString()).isEqualTo("null");
                    assertThat(lost.get("affectedRuns").asInt()).isEqualTo(7);
                    assertThat(lost.at("/worstExtent/problem").asString()).isEqualTo("the cluster has no such volume");
                });
        String token = pages.getFirst().get("next").asString();
        refused(run("POST", "/v1/verify", "{\"quick\":true,\"after\":\"" + token + "\"}"), 400, "InvalidArgument");
    }

    @Test
    void badRequestsAreRefused() {
        refused(run("POST", "/v1/verify", "{\"bucket\":\"nothing\"}"), 404, "NoSuchBucket");
        refused(run("POST", "/v1/verify", "{\"prefix\":\"a/\"}"), 400, "InvalidArgument");
        refused(run("POST", "/v1/verify", "{\"quick\":\"yes\"}"), 400, "InvalidArgument");
        // No Base64, no JSON, "null" and "{}".
        for (String token : List.of("%%", "AAAA", "bnVsbA==", "e30=")) {
            refused(run("POST", "/v1/verify", "{\"after\":\"" + token + "\"}"), 400, "InvalidArgument");
        }
    }

    @Test
    void aBodyBeyondTheLimitsOfJsonIsToldTheCause() {
        Map.of("[".repeat(20) + "]".repeat(20), "nested too deeply", "9".repeat(2000), "too long")
                .forEach((value, cause) -> assertThat(run("POST", "/v1/verify", "{\"prefix\":" + value + "}")
                                .text())
                        .contains(cause));
    }

    @Test
    void aVerificationOfNothingIsRefusedAndLeavesTheLastResult() {
        group.given().object(group.given().bucket("photos", ROOT), "2026/a", 10);
        group.given().bucket("empty", ROOT);
        done(run("POST", "/v1/verification", "{\"bucket\":\"photos\",\"prefix\":\"2026/\"}"));
        done(run("DELETE", "/v1/verification", ""));

        refused(run("POST", "/v1/verification", "{\"bucket\":\"photos\",\"prefix\":\"2062/\"}"), 404, "NoSuchKey");
        refused(run("POST", "/v1/verification", "{\"bucket\":\"empty\"}"), 404, "NoSuchKey");
        assertThat(ok("GET", "/v1/verification", "").get("prefix").asString()).isEqualTo("2026/");
    }

    @Test
    void oneBackgroundVerificationRunsAtATime() {
        refused(run("POST", "/v1/verification", "{\"parallel\":17}"), 400, "InvalidArgument");
        refused(run("POST", "/v1/verification", "{\"days\":0}"), 400, "InvalidArgument");
        refused(run("POST", "/v1/verification", "{\"bucket\":\"nothing\"}"), 404, "NoSuchBucket");
        refused(run("GET", "/v1/verification", ""), 404, "NoSuchVerification");
        run("POST", "/v1/verification", "{}");
        refused(run("POST", "/v1/verification", "{}"), 409, "VerificationRunning");
        run("DELETE", "/v1/verification", "");
        assertThat(ok("GET", "/v1/verification", "").get("state").asString()).isEqualTo("CANCELLED");
    }
}
