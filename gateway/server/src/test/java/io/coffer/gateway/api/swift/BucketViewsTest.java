package io.coffer.gateway.api.swift;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.recovery.WindowCommand;
import io.coffer.gateway.Wiring;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.bucket.RecoveryWindows;
import io.coffer.gateway.store.metadata.MetadataService;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The views of buckets through S3 and Swift. */
class BucketViewsTest extends SwiftFixture {
    private static final long DAY = Duration.ofDays(1).toMillis();
    private static final String SOURCE = "x-amz-copy-source";

    RecoveryWindows windows;

    @BeforeEach
    void createABucketWithAWindow() throws Exception {
        windows = new RecoveryWindows(
                Wiring.find(store.gateway, MetadataService.class), Wiring.find(store.gateway, BucketService.class));
        create("box");
        s3.ok("PUT", "/box/a", "good");
    }

    private void create(String bucket) throws Exception {
        s3.ok("PUT", "/" + bucket, "", "x-amz-object-ownership", "ObjectWriter");
        s3.ok("DELETE", "/" + bucket + "?publicAccessBlock", "");
        windows.change(new WindowCommand.SetWindow(store.metadata.bucket(bucket).id(), DAY));
    }

    private long now() throws Exception {
        return windows.history(store.metadata.bucket("box")).clockMicros();
    }

    private void view(String bucket, long moment) throws Exception {
        windows.change(
                new WindowCommand.CreateView(store.metadata.bucket(bucket).id(), bucket + "-then", moment, DAY));
    }

    @Test
    void aViewShowsItsMomentThroughSplitsAndAfterTheDeletionOfItsBucket() throws Exception {
        s3.ok("PUT", "/box/z", "secret", "x-amz-server-side-encryption", "AES256");
        view("box", now());
        s3.ok("PUT", "/box/a", "bad");
        store.metadata.splits().cut("box", "m");
        s3.ok("DELETE", "/box/a", "");
        s3.ok("DELETE", "/box/z", "");
        s3.ok("DELETE", "/box", "");
        store.metadata.splits().dropLeftovers();

        assertThat(s3.ok("GET", "/", "").text()).contains("<Name>box-then<").doesNotContain("<Name>box<", "~");
        assertThat(s3.ok("GET", "/box-then?list-type=2", "").text()).contains("<Name>box-then<", "<Key>a<", "<Key>z<");
        assertThat(s3.ok("GET", "/box-then/z", "").text()).isEqualTo("secret");
        assertThat(team.get("")).isEqualTo("box-then\n");
        assertThat(team.get("/box-then/a")).isEqualTo("good");
        s3.ok("PUT", "/box", "");
        s3.ok("PUT", "/box/z", "", SOURCE, "/box-then/z");
        assertThat(s3.ok("GET", "/box/z", "").text()).isEqualTo("secret");
    }

    @Test
    void aCopyFromAViewOntoTheSameKeyBringsTheObjectBack() throws Exception {
        view("box", now());
        s3.ok("PUT", "/box/a", "bad");
        s3.ok("PUT", "/box/a", "", SOURCE, "/box-then/a");

        assertThat(s3.ok("GET", "/box/a", "").text()).isEqualTo("good");
    }

    @Test
    void noRequestChangesAViewOrItsBucket() throws Exception {
        view("box", now());
        Bucket before = store.metadata.bucket("box");
        for (String request : List.of(
                "PUT /a",
                "DELETE /a",
                "POST /a?uploads",
                "DELETE /a?tagging",
                "POST ?delete",
                "PUT ?versioning",
                "DELETE ?ownershipControls",
                "DELETE ",
                "PUT ?policy")) {
            String[] words = request.split(" ", -1);
            assertThat(s3.send(words[0], "/box-then" + words[1], "").text())
                    .as(request)
                    .contains("AccessDenied", "read-only view", "bucket view delete");
        }
        s3.send("PUT", "/box-then", "", "x-amz-acl", "public-read", "x-amz-object-ownership", "ObjectWriter");
        team.expect(403, "POST", "/box-then", "", "X-Container-Read", ".r:*");
        team.expect(403, "POST", "/box-then/a", "", "X-Object-Meta-A", "b");

        assertThat(store.metadata.bucket("box")).isEqualTo(before);
        assertThat(s3.ok("GET", "/box/a", "").text()).isEqualTo("good");
    }

    @Test
    void theRightsAreThoseOfTheBucketToday() throws Exception {
        String policy =
                "{'Version':'2012-10-17','Statement':[{%s'Effect':'Allow','Action':'s3:GetObject*','Resource':'arn:aws:s3:::%s/*'}]}";
        s3.ok("PUT", "/box/open", "public", "x-amz-acl", "public-read");
        assertThat(visitor.get("/box/open")).isEqualTo("public");
        s3.ok("PUT", "/box?policy", policy.formatted("'Principal':'*',", "box").replace('\'', '"'));
        view("box", now());
        visitor.expect(401, "GET", "/box-then/a", "");

        s3.ok("DELETE", "/box?policy", "");
        s3.ok("DELETE", "/box/open", "");
        visitor.expect(401, "GET", "/box-then/open", "");
        assertThat(signIn(s3.account, policy.formatted("", "box")).get("/box-then/a"))
                .isEqualTo("good");
        signIn(s3.account, policy.formatted("", "box-then")).expect(403, "GET", "/box-then/a", "");
    }

    @Test
    void aLargeObjectJoinsTheSegmentsOfItsMoment() throws Exception {
        create("parts");
        team.put("/parts/1", "old");
        team.put("/box/dynamic", "", "X-Object-Manifest", "parts/1");
        team.put("/box/static?multipart-manifest=put", "[{\"path\":\"/box/a\"}]");
        long moment = now();
        view("box", moment);
        team.put("/parts/1", "new");
        team.put("/box/a", "bad");

        assertThat(team.get("/box-then/static")).isEqualTo("good");
        assertThat(team.expect(409, "GET", "/box-then/dynamic", "").text()).contains("needs a view");
        view("parts", moment);
        assertThat(team.get("/box-then/dynamic")).isEqualTo("old");
        team.expect(403, "DELETE", "/box-then/static?multipart-manifest=delete", "");
        assertThat(team.get("/box/a")).isEqualTo("bad");
    }
}
