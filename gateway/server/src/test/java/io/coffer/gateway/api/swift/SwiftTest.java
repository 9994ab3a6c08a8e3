package io.coffer.gateway.api.swift;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.account.AccountCommand;
import io.coffer.common.metadata.identity.EntityKind;
import io.coffer.common.metadata.identity.User;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.access.identity.Caller;
import io.coffer.gateway.access.identity.Identities;
import io.coffer.gateway.access.settings.Holder;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.core.audit.AuditEvent;
import io.coffer.gateway.core.header.UserMetadata;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.json.JsonReader;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/** Accounts, containers and objects, and their counterparts in S3. */
class SwiftTest extends SwiftFixture {
    @Test
    void aManifestThatIsNoFlatListIsRefusedBeforeItsSegmentsAreChecked() {
        team.put("/box", "");
        String start = "[{\"path\":\"/box/missing\"},{\"path\":\"/box/a\",\"etag\":[";
        String target = "/box/m?multipart-manifest=put";

        assertThat(team.expect(400, "PUT", target, start + "{}]}]").text()).contains("A segment has a path");
        team.expect(413, "PUT", target, start + "{},".repeat(10_000) + "{}]}]");
    }

    @Test
    void veeamsSystemFilesAreNoObjects() throws Exception {
        String file = "/vault/.system-d26a9498-cb7c-4a87-a44a-8ae204f5ba6c/system.xml";
        team.put("/vault", "");
        store.set("vault", Switch.SOSAPI, true);
        s3.ok("GET", file, "");

        team.expect(404, "GET", file, "");
        team.expect(404, "HEAD", file, "");
        team.expect(404, "PUT", "/vault/copy", "", "X-Copy-From", file);
        team.expect(405, "PUT", file, "other");
    }

    @Test
    void bothProtocolsShowTheSameObjects() throws Exception {
        team.put("/photos", "");
        team.expect(202, "PUT", "/photos", "");
        FakeExchange put = team.expect(
                201,
                "PUT",
                "/photos/a+b.txt",
                "hello",
                "X-Object-Meta-Place",
                Texts.asHeader("Köln"),
                "Transfer-Encoding",
                "chunked",
                "x-amz-acl",
                "public-read");
        assertThat(put.headers().first("Etag")).isEqualTo(Texts.md5("hello"));
        FakeExchange read = s3.ok("GET", "/photos/a%2Bb.txt", "");
        assertThat(read.text()).isEqualTo("hello");
        assertThat(read.headers().first("Content-Type")).isEqualTo("text/plain");
        assertThat(UserMetadata.parse(read.headers())).isEqualTo(Map.of("place", "Köln"));

        s3.ok("PUT", "/photos/b", "world", "x-amz-meta-line", UserMetadata.encode("a\r\nSet-Cookie: x"));
        assertThat(team.expect(206, "GET", "/photos/b", "", "Range", "bytes=1-2")
                        .text())
                .isEqualTo("or");
        assertThat(team.header("/photos/b", "X-Object-Meta-Line")).startsWith("=?UTF-8?B?");
        team.expect(304, "GET", "/photos/b", "", "If-None-Match", Texts.md5("world"));
        assertThat(team.header("/photos", "X-Container-Bytes-Used")).isEqualTo("10");
        assertThat(team.header("", "X-Account-Object-Count")).isEqualTo("2");

        team.expect(422, "PUT", "/photos/b", "damaged", "Etag", Texts.md5("whole"));
        team.expect(412, "PUT", "/photos/b", "again", "If-None-Match", "*");
        assertThat(team.expect(400, "PUT", "/photos/b", "brief", "X-Delete-After", "60")
                        .text())
                .as("the swift command shows only the first 60 characters")
                .startsWith("Objects do not expire");
        team.expect(409, "DELETE", "/photos", "");
        team.expect(204, "DELETE", "/photos/b", "");
        team.expect(404, "DELETE", "/photos/b", "");
    }

    @ParameterizedTest
    @CsvSource({
        "a.CSV,text/csv",
        "a%23b.zip,application/zip",
        "a.js,text/javascript",
        "a.html%23b,application/octet-stream",
        "csv,application/octet-stream"
    })
    void anObjectWithoutATypeGetsThatOfItsEnding(String name, String type) {
        team.put("/box", "");
        team.put("/box/" + name, "");

        assertThat(team.header("/box/" + name, "Content-Type")).isEqualTo(type);
    }

    @Test
    void containersWithInvalidOrTakenNamesGetDerivedBuckets() {
        for (Sender sender : List.of(team, other)) {
            for (String container : List.of("/backups", "/backups_segments", "/%C3%9C", "/other:backups")) {
                sender.put(container, "");
                sender.put(container + "/o", sender.path);
            }
        }
        for (Sender sender : List.of(team, other)) {
            assertThat(sender.get("")).isEqualTo("backups\nbackups_segments\nother:backups\nÜ\n");
            assertThat(sender.get("/backups/o")).isEqualTo(sender.path);
        }
        assertThat(team.header("/backups", "X-Coffer-Bucket")).isEqualTo("backups");
        assertThat(s3.ok("GET", "/" + team.header("/backups_segments", "X-Coffer-Bucket") + "/o", "")
                        .text())
                .isEqualTo(team.path);

        team.expect(204, "DELETE", "/backups/o", "");
        team.expect(204, "DELETE", "/backups", "");
        team.expect(404, "GET", "/backups/o", "");
        other.expect(202, "PUT", "/backups", "");
        assertThat(other.get("/backups/o")).isEqualTo(other.path);
    }

    @Test
    void listingsHaveMarkersFoldersAndFormats() {
        team.put("/box", "");
        team.expect(204, "GET", "/box", "");
        assertThat(team.get("/box?format=json")).isEqualTo("[]");
        Stream.of("a", "b/1", "b/2", "c%3C.png", "d").forEach(key -> team.put("/box/" + key, "x"));

        assertThat(team.get("/box?delimiter=/")).isEqualTo("a\nb/\nc<.png\nd\n");
        assertThat(team.get("/box?delimiter=/&marker=b/&end_marker=d")).isEqualTo("c<.png\n");
        assertThat(team.get("/box?marker=a&limit=1")).isEqualTo("b/1\n");
        assertThat(team.get("/box?path=b")).isEqualTo("b/1\nb/2\n");
        assertThat(team.get("/box?prefix=c", "Accept", "application/json"))
                .isEqualTo(
                        "[{\"name\":\"c<.png\",\"hash\":\"%s\",\"bytes\":1,\"content_type\":\"image/png\",\"last_modified\":\"2027-03-09T23:50:00.000000\"}]",
                        Texts.md5("x"));
        assertThat(team.get("/box?format=xml&delimiter=/"))
                .contains("<container name=\"box\">", "<subdir name=\"b/\">", "<object><name>c&#60;.png</name>");
        team.expect(412, "GET", "/box?limit=10001", "");

        team.put("/cases", "");
        assertThat(team.get("?reverse=true")).isEqualTo("cases\nbox\n");
        assertThat(team.get("?marker=box")).isEqualTo("cases\n");
    }

    @Test
    void aFolderThatContainsAMarkerIsListedIfItHasAnObjectBetweenTheMarkers() {
        team.put("/box", "");
        Stream.of("a", "b/1", "b/2", "b/c/3", "d/1", "e").forEach(key -> team.put("/box/" + key, "x"));

        assertThat(team.get("/box?delimiter=/&marker=b/1")).isEqualTo("b/\nd/\ne\n");
        assertThat(team.get("/box?delimiter=/&marker=b/1&limit=1")).isEqualTo("b/\n");
        assertThat(team.get("/box?delimiter=/&marker=b/c/3")).isEqualTo("d/\ne\n");
        assertThat(team.get("/box?delimiter=/&marker=b/")).isEqualTo("d/\ne\n");
        assertThat(team.get("/box?delimiter=/&prefix=b/&marker=b/c/0")).isEqualTo("b/c/\n");
        assertThat(team.get("/box?delimiter=/&marker=b/1&end_marker=b/3")).isEqualTo("b/\n");
        team.expect(204, "GET", "/box?delimiter=/&marker=b/1&end_marker=b/2", "");
        assertThat(team.get("/box?delimiter=/&end_marker=d/1")).isEqualTo("a\nb/\n");
        assertThat(team.get("/box?delimiter=/&end_marker=d/2")).isEqualTo("a\nb/\nd/\n");
    }

    @Test
    void metadataAreMergedForContainersAndReplacedForObjects() throws Exception {
        team.put("/box", "", "X-Container-Meta-A", "1", "X-Container-Meta-B", "2");
        team.expect(204, "POST", "/box", "", "X-Remove-Container-Meta-A", "x");
        team.expect(204, "POST", "", "", "X-Account-Meta-C", "3");
        assertThat(team.header("/box", "X-Container-Meta-A")).isNull();
        assertThat(team.header("/box", "X-Container-Meta-B")).isEqualTo("2");
        assertThat(team.header("", "X-Account-Meta-C")).isEqualTo("3");

        s3.ok("PUT", "/box/o", "bytes", "Content-Type", "a/b", "x-amz-meta-old", "1", "x-amz-tagging", "kept=yes");
        team.expect(202, "POST", "/box/o", "", "X-Object-Meta-New", "2");
        team.expect(404, "POST", "/box/missing", "");
        team.expect(201, "COPY", "/box/o", "", "Destination", "box/copy", "X-Object-Meta-More", "3");
        FakeExchange copy = s3.ok("GET", "/box/copy", "");
        assertThat(copy.text()).isEqualTo("bytes");
        assertThat(copy.headers().first("Content-Type")).isEqualTo("a/b");
        assertThat(copy.headers().first("x-amz-tagging-count")).isEqualTo("1");
        assertThat(UserMetadata.parse(copy.headers())).isEqualTo(Map.of("new", "2", "more", "3"));
    }

    @Test
    void aBulkDeletionReportsEachOutcome() {
        team.put("/box", "");
        team.put("/empty", "");
        team.put("/box/a%20b", "1");
        team.put("/box/stays", "1");
        assertThat(team.expect(
                                200,
                                "POST",
                                "?bulk-delete",
                                "/box/a%20b\nbox/missing\nempty\nbox\n",
                                "Accept",
                                "application/json")
                        .text())
                .contains("\"Number Deleted\":2", "\"Number Not Found\":1", "[[\"/box\",\"409 Conflict\"]]");
        assertThat(other.at(team)
                        .expect(200, "POST", "?bulk-delete", "/box/stays")
                        .text())
                .contains("/box/stays, 403 Forbidden");
    }

    @Test
    void theEtagIsTheMd5UnderAManagedKeyAndOtherEtagsAreMarked() {
        s3.ok("PUT", "/vault", "");
        s3.ok(
                "PUT",
                "/vault?encryption",
                "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>aws:kms</SSEAlgorithm>"
                        + "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>");
        team.put("/vault/swift", "secret");
        assertThat(team.header("/vault/swift", "Etag")).isEqualTo(Texts.md5("secret"));
        assertThat(team.header("/vault/swift", Manifest.STATIC_HEADER)).isNull();
        assertThat(s3.ok("HEAD", "/vault/swift", "").headers().first("x-amz-server-side-encryption"))
                .isEqualTo("aws:kms");

        s3.ok("PUT", "/vault/s3", "secret");
        assertThat(team.header("/vault/s3", "Etag")).isEqualTo("\"\"");
        assertThat(team.header("/vault/s3", Manifest.STATIC_HEADER)).isNull();
        assertThat(team.expect(200, "GET", "/vault/s3", "").headers().first(Manifest.STATIC_HEADER))
                .isEqualTo("True");
        String compare = "/vault/s3?multipart-manifest=get";
        team.expect(304, "GET", compare, "", "If-None-Match", Texts.md5("secret"));
        assertThat(team.get(compare, "If-None-Match", Texts.md5("public"))).isEqualTo("secret");
        s3.ok("PUT", "/vault/empty", "");
        team.expect(304, "GET", "/vault/empty?multipart-manifest=get", "", "If-None-Match", Texts.md5(""));
        assertThat(team.expect(201, "PUT", "/vault/copy", "", "X-Copy-From", "/vault/s3")
                        .headers()
                        .first("Etag"))
                .isEqualTo(Texts.md5("secret"));
    }

    @Test
    void aLockedVersionOutlastsEveryWrite() {
        s3.ok("PUT", "/locked", "", "x-amz-bucket-object-lock-enabled", "true");
        s3.ok(
                "PUT",
                "/locked?object-lock",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention><Mode>COMPLIANCE</Mode>"
                        + "<Days>1</Days></DefaultRetention></Rule></ObjectLockConfiguration>");
        team.put("/locked/o", "first");
        String version = "/locked/o?versionId="
                + s3.ok("HEAD", "/locked/o", "").headers().first("x-amz-version-id");
        team.expect(202, "POST", "/locked/o", "", "X-Object-Meta-A", "1");
        team.put("/locked/o", "second");
        team.expect(204, "DELETE", "/locked/o", "");
        team.expect(409, "DELETE", "/locked", "");

        assertThat(s3.send("DELETE", version, "").status()).isEqualTo(403);
        assertThat(s3.ok("GET", version, "").text()).isEqualTo("first");
    }

    @Test
    void aTokenHasTheRightsOfItsKeyAndEndsWithIt() throws Exception {
        team.put("/box", "");
        team.put("/box/o", "1");
        AccessKeys.Issued key = newKey(
                s3.account,
                "{'Version':'2012-10-17','Statement':{'Effect':'Allow','Action':'s3:GetObject','Resource':'*'}}");
        Sender reader = signIn(key);
        assertThat(reader.get("/box/o")).isEqualTo("1");
        for (String target : List.of("", "/box", "/box/o")) {
            reader.expect(403, "POST", target, "", "X-Account-Meta-A", "1", "X-Container-Meta-A", "1");
        }
        reader.expect(403, "PUT", "/new", "");
        reader.expect(403, "GET", "", "");

        store.metadata.execute(new AccountCommand.SetAccessKeyEnabled(key.key().accessKey(), false));
        store.pass(Duration.ofSeconds(2));
        reader.expect(401, "GET", "/box/o", "");
        new Sender("", "")
                .expect(401, "GET", "/auth/v1.0", "", "X-Auth-User", key.key().accessKey(), "X-Auth-Key", key.secret());
        store.pass(Duration.ofDays(1));
        team.expect(401, "GET", "/box/o", "");
    }

    @Test
    void aUserSignsInWithItsPasswordOrThroughKeystone() throws Exception {
        Identities identities = store.gateway.identities();
        User ann = identities
                .entities()
                .create(
                        Caller.GATEWAY,
                        new User(identities.entities().newInfo(EntityKind.USER, s3.account.id(), "ann")));
        identities.passwords().set(Caller.GATEWAY, ann, "correct horse", false);
        store.gateway
                .profiles()
                .change(
                        new Holder.OfAccount(s3.account.id()),
                        layer -> layer.with(Switch.IAM_MODE, Choices.IamMode.FLAT));
        signIn("team:ann", "correct horse").put("/box", "");
        new Sender("", "").expect(401, "GET", "/auth/v1.0", "", "X-Auth-User", "team:ann", "X-Auth-Key", "wrong horse");

        FakeExchange login = new FakeExchange(
                "POST",
                "/v2.0/tokens",
                Headers.of("Host", "swift.test:9001"),
                Texts.utf8(
                        "{'auth':{'tenantName':'team','passwordCredentials':{'username':'ann','password':'correct horse'}}}"
                                .replace('\'', '"')));
        store.gateway.admin().handle(login);
        JsonNode access = JsonReader.tree(login.bytes()).path("access");
        assertThat(access.at("/serviceCatalog/1/endpoints/0/publicURL").asString())
                .isEqualTo("http://swift.test:8080" + team.path);
        assertThat(new Sender(access.at("/token/id").asString(), "/v1/AUTH_team").get(""))
                .isEqualTo("box\n");
    }

    @Test
    void strangersLearnNothingAndAreAudited() {
        team.put("/box", "", "X-Container-Meta-Temp-Url-Key", "very secret");
        for (String target : List.of("", "/box", "/box/o", "/missing", "/missing/o")) {
            for (String method : List.of("GET", "POST")) {
                visitor.expect(401, method, target, "");
                other.at(team).expect(403, method, target, "");
            }
        }
        other.at(team).expect(403, "PUT", "/new", "");
        new Sender(other.token, "/v1/AUTH_unknown").expect(403, "GET", "", "");

        assertThat(store.audited).allMatch(event -> event.api() == AuditEvent.Api.SWIFT);
        assertThat(store.audited.stream().filter(event -> event.outcome() == AuditEvent.Outcome.REFUSED))
                .hasSize(22);
        assertThat(store.audited)
                .extracting(AuditEvent::operation)
                .contains("CreateToken", "CreateBucket", "PutContainerMetadata");
        assertThat(store.audited.toString()).contains("set temp-url-key").doesNotContain("very secret", team.token);
    }

    @Test
    void theAddressOfS3KnowsNoneOfThesePaths() {
        Sender anybody = new Sender("", "");
        assertThat(anybody.get("/info")).contains("tempurl");
        assertThat(anybody.get("/healthcheck")).isEqualTo("OK");
        for (String bucket : List.of("/info", "/auth", "/healthcheck")) {
            s3.ok("PUT", bucket, "");
            assertThat(s3.ok("GET", bucket, "").text()).contains("ListBucketResult");
        }
    }
}
