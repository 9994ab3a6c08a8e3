package io.coffer.gateway.api.swift;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.Partition;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.common.metadata.object.Payload;
import io.coffer.common.metadata.object.WriteCondition;
import io.coffer.gateway.access.identity.AccessKeys;
import io.coffer.gateway.api.admin.route.Sender;
import io.coffer.gateway.core.header.ContentHeaders;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.metadata.MetadataService;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large objects, temporary links and ACLs, and what strangers can reach with them. */
class SharingTest extends SwiftFixture {
    private static final String SEGMENTS = "[{\"path\":\"/parts/big/1\"},{\"path\":\"parts/big/2\",\"size_bytes\":4}]";
    private static final String ONLY_BOX =
            "{'Version':'2012-10-17','Statement':{'Effect':'Allow','Action':'s3:*','Resource':['arn:aws:s3:::box','arn:aws:s3:::box/*']}}";

    @BeforeEach
    void segments() {
        team.put("/box", "");
        team.put("/parts", "");
        team.put("/parts/big/1", "abc");
        team.put("/parts/big/2", "defg");
        team.put("/box/dynamic", "", "X-Object-Manifest", "parts/big/");
        team.put("/box/static?multipart-manifest=put", SEGMENTS);
        team.put("/box/plain", "plain", "X-Object-Meta-Private", "1");
    }

    @ParameterizedTest
    @ValueSource(strings = {"/box/dynamic", "/box/static"})
    void aLargeObjectIsItsSegments(String object) {
        String etag = '"' + Texts.md5(Texts.md5("abc") + Texts.md5("defg")) + '"';
        team.expect(202, "POST", object, "", "X-Object-Meta-A", "1");
        assertThat(team.get(object, "If-Match", etag)).isEqualTo("abcdefg");
        assertThat(team.expect(200, "HEAD", object, "").announced()).isEqualTo(7);
        assertThat(team.expect(206, "GET", object, "", "Range", "bytes=2-4").text())
                .isEqualTo("cde");
        team.expect(416, "GET", object, "", "Range", "bytes=7-");
        team.expect(304, "GET", object, "", "If-None-Match", etag);

        team.put("/box/content", "", "X-Copy-From", object);
        assertThat(s3.ok("GET", "/box/content", "").text()).isEqualTo("abcdefg");
        team.put("/box/manifest?multipart-manifest=get", "", "X-Copy-From", object);
        assertThat(team.header("/box/manifest", "Etag")).isEqualTo(etag);
    }

    @ParameterizedTest
    @ValueSource(strings = {"/box/dynamic", "/box/static"})
    void aLargeObjectOutlastsAChangeOfItsMetadataThroughS3(String object) {
        s3.ok(
                "PUT",
                object,
                "",
                "x-amz-copy-source",
                object,
                "x-amz-metadata-directive",
                "REPLACE",
                "x-amz-meta-a",
                "1");

        assertThat(team.get(object)).isEqualTo("abcdefg");
    }

    @Test
    void theCopyOfADynamicManifestHasItsOwnBytes() {
        team.put("/parts/big/3", "hi", "X-Object-Manifest", "parts/big/");

        team.put("/parts/big/3?multipart-manifest=get", "", "X-Copy-From", "/parts/big/3");

        assertThat(team.get("/parts/big/3")).isEqualTo("abcdefghi");
    }

    @Test
    void aReplicatedManifestIsJoinedButNotForALinkUntilItIsWrittenHere() {
        Bucket box = store.metadata.bucket("box");
        Partition partition = box.partitions().getFirst();
        store.metadata.execute(
                partition.group(),
                new ObjectCommand.PutObject(
                        MetadataService.ref(box, partition),
                        "replica",
                        box.owner(),
                        Texts.md5(""),
                        0,
                        null,
                        ContentHeaders.ofReplica(new ObjectAttributes(
                                Map.of(ContentHeaders.SWIFT_MANIFEST, "dynamic parts/big/"), Map.of())),
                        new Payload.Inline(ByteBuffer.allocate(0)),
                        WriteCondition.NONE,
                        box.versioning()));
        team.expect(204, "POST", "", "", "X-Account-Meta-Temp-Url-Key", "key");
        team.expect(202, "POST", "/box/replica", "", "X-Object-Meta-A", "1");
        String download = link(team, "GET", "/box/replica", "key");

        assertThat(team.get("/box/replica")).isEqualTo("abcdefg");
        visitor.expect(403, "GET", download, "");

        team.put("/box/replica?multipart-manifest=get", "", "X-Copy-From", "/box/replica");
        assertThat(visitor.get(download)).isEqualTo("abcdefg");
    }

    @Test
    void aStaticManifestPinsItsSegments() {
        assertThat(team.get("/box?prefix=static&format=json")).contains("\"bytes\":7");
        team.put("/box/cut?multipart-manifest=put", "[{\"path\":\"/parts/big/2\",\"range\":\"1-2\"}]");
        assertThat(team.get("/box/cut")).isEqualTo("ef");
        for (String wrong : List.of(
                "{}",
                "[",
                "[{\"path\":\"/parts/none\"}]",
                "[{\"path\":\"/box/static\"}]",
                SEGMENTS.replace("4", "5"))) {
            team.expect(400, "PUT", "/box/wrong?multipart-manifest=put", wrong);
        }

        team.put("/parts/big/2", "DEFG");
        assertThat(team.get("/box/dynamic")).isEqualTo("abcDEFG");
        assertThat(team.expect(200, "GET", "/box/static", "").finished()).isFalse();
        team.expect(409, "GET", "/box/static", "", "Range", "bytes=4-");

        assertThat(team.expect(200, "DELETE", "/box/static?multipart-manifest=delete", "")
                        .text())
                .contains("Number Deleted: 3");
        team.expect(204, "GET", "/parts", "");
    }

    @Test
    void aRefusedDeletionOfSegmentsIsInTheStatus() throws Exception {
        Sender limited = signIn(s3.account, ONLY_BOX);

        assertThat(limited.expect(403, "DELETE", "/box/static?multipart-manifest=delete", "")
                        .text())
                .contains("/parts/big/1, 403 Forbidden");

        assertThat(team.get("/box/static")).isEqualTo("abcdefg");
    }

    @Test
    void segmentsAreReadWithTheRightsOfTheReader() {
        team.expect(204, "POST", "/box", "", "X-Container-Read", ".r:*");
        assertThat(visitor.get("/box/plain")).isEqualTo("plain");
        visitor.expect(401, "GET", "/box/dynamic", "");
        visitor.expect(401, "GET", "/box/static", "");

        team.expect(204, "POST", "/parts", "", "X-Container-Read", ".r:*,.rlistings");
        assertThat(visitor.get("/box/dynamic")).isEqualTo("abcdefg");
    }

    @Test
    void noWriterCanMakeALinkDeliverWhatItMayNotRead() throws Exception {
        team.expect(204, "POST", "", "", "X-Account-Meta-Temp-Url-Key", "key");
        assertThat(visitor.get(link(team, "GET", "/box/dynamic", "key"))).isEqualTo("abcdefg");

        Sender confined = signIn(s3.account, ONLY_BOX);
        confined.expect(403, "PUT", "/box/mine", "", "X-Object-Manifest", "parts/");
        confined.expect(403, "PUT", "/box/mine", "", "X-Object-Manifest", "future/");
        confined.expect(403, "POST", "/box/plain", "", "X-Object-Manifest", "parts/");
        confined.expect(403, "PUT", "/box/mine?multipart-manifest=put", SEGMENTS);
        for (String source : List.of("/box/dynamic", "/box/static")) {
            confined.expect(403, "PUT", "/box/mine", "", "X-Copy-From", source);
            confined.expect(403, "PUT", "/box/mine?multipart-manifest=get", "", "X-Copy-From", source);
        }
        String upload = link(team, "PUT", "/box/mine", "key");
        visitor.expect(400, "PUT", upload, "", "X-Object-Manifest", "parts/");
        visitor.expect(400, "PUT", upload, "", "X-Copy-From", "/parts/big/1");
        visitor.expect(400, "PUT", upload + "&multipart-manifest=put", SEGMENTS);

        String download = link(team, "GET", "/box/mine", "key");
        s3.ok(
                "PUT",
                "/box/mine",
                "own",
                "swift-manifest",
                "dynamic parts/",
                "x-amz-meta-swift-manifest",
                "dynamic parts/",
                "X-Object-Manifest",
                "parts/");
        assertThat(visitor.get(download)).isEqualTo("own");
        assertThat(s3.send("PUT", "/box/mine", "", "x-amz-copy-source", "/box/dynamic")
                        .status())
                .isEqualTo(403);
        assertThat(visitor.get(download)).isEqualTo("own");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dynamic", "static"})
    void aManifestCannotBeRenamedToTheNameOfALink(String manifest) throws Exception {
        team.expect(204, "POST", "", "", "X-Account-Meta-Temp-Url-Key", "key");
        String download = link(team, "GET", "/box/mine", "key");
        s3.limitedTo(ONLY_BOX.replace('\'', '"'))
                .ok("PUT", "/box/mine?renameObject", "", "x-amz-rename-source", manifest);
        signIn(s3.account, ONLY_BOX).expect(202, "POST", "/box/mine", "");

        visitor.expect(403, "GET", download, "");
        assertThat(team.get("/box/mine")).isEqualTo("abcdefg");
        team.put("/box/mine?multipart-manifest=get", "", "X-Copy-From", "/box/mine");
        assertThat(visitor.get(download)).isEqualTo("abcdefg");
    }

    @Test
    void aLinkIsForOneMethodObjectAndTime() {
        team.expect(204, "POST", "/box", "", "X-Container-Meta-Temp-Url-Key", "key");
        String link = link(team, "GET", "/box/plain", "key");
        Headers headers = visitor.expect(200, "HEAD", link, "").headers();
        assertThat(headers.first("Content-Disposition")).startsWith("attachment; filename=\"plain\"");
        assertThat(headers.first("X-Object-Meta-Private")).isNull();

        visitor.expect(401, "DELETE", link, "");
        visitor.expect(401, "GET", link.replace("plain", "static"), "");
        visitor.expect(401, "GET", link + "0", "");
        visitor.expect(401, "GET", link(team, "GET", "/box/plain", "guess"), "");
        visitor.expect(401, "GET", link(team, "GET", "/parts/big/1", "key"), "");
        visitor.expect(403, "GET", link(team, "GET", "/box/static", "key"), "");
        store.pass(Duration.ofMinutes(2));
        visitor.expect(401, "GET", link, "");
    }

    @Test
    void aKeyGivesNoMoreThanItsSetterHasAndIsHiddenFromOthers() throws Exception {
        AccessKeys.Issued key = newKey(
                s3.account,
                "{'Version':'2012-10-17','Statement':[{'Effect':'Allow','Action':'s3:*','Resource':'*'},"
                        + "{'Effect':'Deny','Action':'s3:GetObject','Resource':'arn:aws:s3:::parts/*'}]}");
        Sender limited = signIn(key);
        limited.expect(204, "POST", "", "", "X-Account-Meta-Temp-Url-Key", "limited");
        team.expect(204, "POST", "", "", "X-Account-Meta-Temp-Url-Key-2", "root");
        assertThat(limited.header("", "X-Account-Meta-Temp-Url-Key")).isEqualTo("limited");
        assertThat(limited.header("", "X-Account-Meta-Temp-Url-Key-2")).isNull();
        assertThat(team.header("", "X-Account-Meta-Temp-Url-Key")).isEqualTo("limited");

        visitor.expect(403, "GET", link(team, "GET", "/parts/big/1", "limited"), "");
        assertThat(visitor.get(link(team, "GET", "/box/plain", "limited"))).isEqualTo("plain");
        store.gateway.accounts().deleteKey(key.key().accessKey());
        store.pass(Duration.ofSeconds(2));
        visitor.expect(401, "GET", link(team, "GET", "/box/plain", "limited"), "");
    }

    @Test
    void aPolicyAgainstPresignedLinksAlsoStopsTemporaryLinks() {
        team.expect(204, "POST", "", "", "X-Account-Meta-Temp-Url-Key", "key");
        s3.ok(
                "PUT",
                "/parts?policy",
                ("{'Version':'2012-10-17','Statement':{'Effect':'Deny','Principal':'*','Action':'s3:*','Resource':'arn:aws:s3:::parts/*',"
                                + "'Condition':{'StringEquals':{'s3:authType':'REST-QUERY-STRING'}}}}")
                        .replace('\'', '"'));

        visitor.expect(403, "GET", link(team, "GET", "/parts/big/1", "key"), "");
        visitor.expect(403, "PUT", link(team, "PUT", "/parts/big/1", "key"), "x");
        visitor.expect(403, "GET", link(team, "GET", "/box/static", "key"), "");
        assertThat(team.get("/box/static")).isEqualTo("abcdefg");
        visitor.put(link(team, "PUT", "/box/new", "key"), "x");
        visitor.expect(202, "POST", link(team, "POST", "/box/new", "key"), "");
        visitor.expect(204, "DELETE", link(team, "DELETE", "/box/new", "key"), "");
    }

    @Test
    void whoMayListOnlyAFolderLearnsNothingOfTheWholeContainer() throws Exception {
        team.expect(204, "POST", "/box", "", "X-Container-Meta-Note", "private");
        Sender confined = signIn(
                s3.account,
                "{'Version':'2012-10-17','Statement':{'Effect':'Allow','Action':'s3:ListBucket','Resource':'arn:aws:s3:::box',"
                        + "'Condition':{'StringLike':{'s3:prefix':'p*'}}}}");

        confined.expect(403, "HEAD", "/box", "");
        FakeExchange listing = confined.expect(200, "GET", "/box?prefix=p", "");
        assertThat(listing.text()).isEqualTo("plain\n");
        for (String header : List.of("X-Container-Meta-Note", "X-Container-Object-Count", "X-Container-Bytes-Used")) {
            assertThat(listing.headers().first(header)).as(header).isNull();
            assertThat(team.expect(200, "GET", "/box?prefix=p", "").headers().first(header))
                    .isNotNull();
        }
    }

    @Test
    void theListingsOfS3ShowNoMarkOfAManifest() {
        assertThat(s3.ok("GET", "/box?list-type=2&metadata=true", "").text())
                .contains("X-Amz-Meta-Private", "content-type")
                .doesNotContain("swift-manifest");
    }

    @Test
    void anAclIsAPartOfTheBucketPolicy() {
        s3.ok(
                "PUT",
                "/box?policy",
                "{'Version':'2012-10-17','Statement':{'Effect':'Deny','Principal':'*','Action':'s3:DeleteObject','Resource':'arn:aws:s3:::box/plain'}}"
                        .replace('\'', '"'));
        team.expect(
                204,
                "POST",
                "/box",
                "",
                "X-Container-Read",
                "other:*, unknown:someone, .rlistings",
                "X-Container-Write",
                "other:*",
                "X-Container-Meta-Temp-Url-Key",
                "key");
        assertThat(team.header("/box", "X-Container-Read")).isEqualTo("other:*,unknown:someone,.rlistings");
        Sender guest = other.at(team);
        assertThat(guest.get("/box?prefix=p")).isEqualTo("plain\n");
        assertThat(guest.header("/box", "X-Container-Read")).isNull();
        assertThat(guest.header("/box", "X-Container-Meta-Temp-Url-Key")).isNull();
        guest.put("/box/gift", "1");
        guest.expect(403, "DELETE", "/box/plain", "");
        guest.expect(403, "POST", "/box", "", "X-Container-Read", ".r:*");
        visitor.expect(401, "GET", "/box", "");

        team.expect(204, "POST", "/box", "", "X-Container-Read", "*:*", "X-Remove-Container-Write", "x");
        assertThat(guest.get("/box/gift")).isEqualTo("1");
        guest.expect(403, "PUT", "/box/gift", "2");
        visitor.expect(401, "GET", "/box/gift", "");
        assertThat(s3.ok("GET", "/box?policy", "").text())
                .contains("Deny", "SwiftRead")
                .doesNotContain("SwiftWrite");
        team.expect(400, "POST", "/box", "", "X-Container-Read", ".r:example.org");
        team.expect(400, "POST", "/box", "", "X-Container-Write", ".r:*");
    }

    @Test
    void aPublicAccessBlockAndAnAccessModeHold() throws Exception {
        store.set("box", Switch.PUBLIC_ACCESS, Choices.PublicAccessMode.DENY);
        team.expect(403, "POST", "/box", "", "X-Container-Read", ".r:*");
        team.expect(403, "POST", "/box", "", "X-Container-Read", "*:*");
        team.expect(204, "POST", "/box", "", "X-Container-Read", "other:*");

        store.set("parts", Switch.ACCESS_MODE, Choices.AccessMode.WRITE_ONLY);
        team.expect(403, "GET", "/box/static", "");
        team.expect(403, "PUT", "/box/copy", "", "X-Copy-From", "/box/dynamic");
    }
}
