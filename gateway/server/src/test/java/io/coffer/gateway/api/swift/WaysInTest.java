package io.coffer.gateway.api.swift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.coffer.common.metadata.object.ObjectCommand;
import io.coffer.gateway.MemoryGateways;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.sftp.SftpSession;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.gateway.core.http.Headers;
import io.coffer.gateway.core.policy.IdentityPolicy;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.metaserver.memory.Interceptor;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An object is the same through every protocol. The file shares have their cases in {@code KeptChangesTest}. */
class WaysInTest extends SwiftFixture {
    private static final String KEEP = "x-coffer-keep";
    private static final String COPY = "x-amz-copy-source";
    private static final String SSE = "x-amz-server-side-encryption";

    private SftpSession sftp;

    private interface Change {
        void of(String key) throws Exception;
    }

    @BeforeEach
    void bucket() {
        s3.ok("PUT", "/box", "", "x-amz-object-ownership", "ObjectWriter");
        sftp = new SftpSession(store.gateway, s3.account, "box");
    }

    @ParameterizedTest
    @ValueSource(strings = {"dynamic", "static"})
    void noWayTakesAManifestForItsContent(String key) throws Exception {
        team.put("/box/parts/1", "abc");
        team.put("/box/parts/2", "def");
        team.put("/box/dynamic", "", "X-Object-Manifest", "box/parts/");
        team.put("/box/static?multipart-manifest=put", "[{\"path\":\"/box/parts/1\"},{\"path\":\"/box/parts/2\"}]");
        s3.ok("DELETE", "/box?publicAccessBlock", "");
        s3.ok(
                "PUT",
                "/box?policy",
                MemoryGateways.policy(
                        "{'Effect':'Allow','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::box/*'}"));
        s3.ok(
                "PUT",
                "/box?website",
                "<WebsiteConfiguration><IndexDocument><Suffix>index</Suffix></IndexDocument></WebsiteConfiguration>");
        assertThat(store.visit("box.site.test", "GET", "/parts/1").text()).isEqualTo("abc");
        String object = "/box/" + key;

        Map<String, FakeExchange> answers = Map.of(
                "get", s3.send("GET", object, ""),
                "range", s3.send("GET", object, "", "Range", "bytes=0-1"),
                "attributes", s3.send("GET", object + "?attributes", "", "x-amz-object-attributes", "ObjectSize"),
                "copy", s3.send("PUT", "/box/copy", "", COPY, object),
                "part", s3.send("PUT", "/box/copy?partNumber=1&uploadId=" + begin("copy"), "", COPY, object),
                "compose",
                        s3.send(
                                "PUT",
                                "/box/copy?compose",
                                "<ComposeRequest><Component><Name>" + key + "</Name></Component></ComposeRequest>"),
                "append", s3.send("PUT", object + "?append", "more"),
                "change", s3.send("PUT", object, "more", KEEP, "all", "If-Match", etag(key)),
                "website", store.visit("box.site.test", "GET", "/" + key));

        assertThat(answers).allSatisfy((way, answer) -> {
            assertThat(answer.status()).as(way).isEqualTo(403);
            assertThat(answer.text()).as(way).contains("InvalidObjectState");
        });
        assertThat(s3.send("HEAD", object, "").status()).isEqualTo(403);
        for (ThrowingCallable call : List.<ThrowingCallable>of(
                () -> sftp.open(key), () -> sftp.write(key, false, true), () -> sftp.truncate(key, 1))) {
            assertThatThrownBy(call).isInstanceOf(FileException.class);
        }
        assertThat(team.get(object)).isEqualTo("abcdef");

        team.put(object, "", "X-Copy-From", object);
        assertThat(s3.ok("GET", object, "").text()).isEqualTo("abcdef");
    }

    @ParameterizedTest
    @ValueSource(strings = {"append", "compose"})
    void aManifestThatArrivesJustBeforeTheCommitIsRefusedToo(String way) {
        s3.ok("PUT", "/plain", "", "x-amz-object-ownership", "BucketOwnerEnforced");
        s3.ok("PUT", "/plain/file", "plain");
        store.metadata.intercept(Interceptor.before(_ -> {
                    store.metadata.intercept(Interceptor.NONE);
                    assertThatCode(() -> team.put("/plain/file", "", "X-Object-Manifest", "box/parts/"))
                            .doesNotThrowAnyException();
                })
                .when(call -> call.message() instanceof ObjectCommand.AppendObject
                        || call.message() instanceof ObjectCommand.ComposeObject));

        FakeExchange answer = s3.send(
                "PUT",
                "/plain/file?" + way,
                "<ComposeRequest><Component><Name>file</Name></Component></ComposeRequest>");

        assertThat(answer.text()).contains("InvalidObjectState");
    }

    @Test
    void aSourceWithAnAclThatIsReplacedJustBeforeTheCommitIsComposedInItsNewVersion() {
        s3.ok("PUT", "/box/source", "former");
        store.metadata.intercept(Interceptor.before(_ -> {
                    store.metadata.intercept(Interceptor.NONE);
                    s3.ok("PUT", "/box/source", "newer");
                })
                .when(call -> call.message() instanceof ObjectCommand.ComposeObject));

        s3.ok(
                "PUT",
                "/box/whole?compose",
                "<ComposeRequest><Component><Name>source</Name></Component></ComposeRequest>");

        assertThat(s3.ok("GET", "/box/whole", "").text()).isEqualTo("newer");
    }

    @Test
    void sftpRenamesReplacesAndDeletesALargeObject() throws Exception {
        team.put("/box/parts/1", "abc");
        for (String key : List.of("one", "two")) {
            team.put("/box/" + key, "", "X-Object-Manifest", "box/parts/", "X-Object-Meta-Case", "4711");
        }

        sftp.rename("one", "moved");
        assertThat(team.get("/box/moved")).isEqualTo("abc");
        assertThatThrownBy(() -> sftp.open("moved")).hasMessageContaining("segments");
        sftp.remove("moved");
        sftp.write("two", true, false);

        assertThat(s3.send("HEAD", "/box/moved", "").status()).isEqualTo(404);
        FakeExchange replaced = s3.ok("GET", "/box/two", "");
        assertThat(replaced.text()).isEqualTo("A");
        assertThat(replaced.headers().first("x-amz-meta-case")).isEqualTo("4711");
    }

    private String etag(String key) {
        return s3.ok("GET", "/box?list-type=2&max-keys=1&prefix=" + key, "")
                .text()
                .replaceAll("(?s).*<ETag>|</ETag>.*|&quot;|&#34;", "");
    }

    private String begin(String key, String... headers) {
        return s3.ok("POST", "/box/" + key + "?uploads", "", headers)
                .text()
                .replaceAll("(?s).*<UploadId>|</UploadId>.*", "");
    }

    private FakeExchange complete(String key, String upload) {
        String target = "/box/" + key + "?uploadId=" + upload;
        String etag = s3.ok("PUT", target + "&partNumber=1", "new").headers().first("ETag");
        return s3.send(
                "POST",
                target,
                "<CompleteMultipartUpload><Part><PartNumber>1</PartNumber><ETag>" + etag
                        + "</ETag></Part></CompleteMultipartUpload>",
                KEEP,
                "all",
                "If-Match",
                etag(key));
    }

    private void putProtected(String key) {
        s3.ok(
                "PUT",
                "/box/" + key,
                "a text",
                "x-amz-tagging",
                "class=secret",
                "x-amz-meta-case",
                "4711",
                "Content-Type",
                "text/x-record",
                SSE,
                "aws:kms",
                "x-amz-storage-class",
                "STANDARD_IA",
                "x-amz-grant-read",
                "id=" + store.newAccount("reader-" + key).account.canonicalId());
    }

    private void deny(String members) {
        s3.ok(
                "PUT",
                "/box?policy",
                MemoryGateways.policy(
                        "{'Effect':'Deny','Principal':'*','Resource':'arn:aws:s3:::box/*'," + members + "}"));
    }

    private List<String> attributesOf(String key) {
        Headers head = s3.ok("HEAD", "/box/" + key, "").headers();
        return Stream.concat(
                        Stream.of(
                                        "x-amz-meta-case",
                                        "Content-Type",
                                        SSE,
                                        SSE + "-aws-kms-key-id",
                                        "x-amz-storage-class")
                                .map(head::first),
                        Stream.of("tagging", "acl")
                                .map(part -> s3.ok("GET", "/box/" + key + "?" + part, "")
                                        .text()))
                .toList();
    }

    @Test
    void noChangeDropsWhatItDoesNotNameEvenIfItsWriterMayNotSeeThat() throws Exception {
        Map<String, Change> changes = Map.ofEntries(
                Map.entry("sftp-byte", key -> sftp.write(key, false, false)),
                Map.entry("sftp-append", key -> sftp.write(key, false, true)),
                Map.entry("sftp-overwrite", key -> sftp.write(key, true, false)),
                Map.entry("sftp-truncate", key -> sftp.truncate(key, 1)),
                Map.entry("sftp-empty", key -> sftp.truncate(key, 0)),
                Map.entry("sftp-time", sftp::touch),
                Map.entry("sftp-rename", key -> {
                    sftp.rename(key, "away");
                    sftp.rename("away", key);
                }),
                Map.entry(
                        "swift-post", key -> team.expect(202, "POST", "/box/" + key, "", "X-Object-Meta-Case", "4711")),
                Map.entry("swift-copy", key -> team.put("/box/" + key, "", "X-Copy-From", "/box/" + key)),
                Map.entry("s3-append", key -> s3.ok("PUT", "/box/" + key + "?append", "!", SSE, "aws:kms")),
                Map.entry(
                        "s3-parts",
                        key -> assertThat(complete(key, begin(key, KEEP, "all", "If-Match", etag(key)))
                                        .text())
                                .contains("<ETag>")),
                Map.entry(
                        "console",
                        key -> s3.ok(
                                "PUT",
                                "/box/" + key,
                                "",
                                COPY,
                                "/box/" + key,
                                KEEP,
                                "protection",
                                "If-Match",
                                etag(key),
                                "x-amz-metadata-directive",
                                "REPLACE",
                                "x-amz-meta-case",
                                "4711",
                                "Content-Type",
                                "text/x-record",
                                "x-amz-storage-class",
                                "STANDARD_IA")));

        for (Map.Entry<String, Change> change : changes.entrySet()) {
            String key = change.getKey();
            putProtected(key);
            List<String> before = attributesOf(key);
            deny("'Action':['s3:GetObjectTagging','s3:GetObjectAcl']");

            change.getValue().of(key);

            s3.ok("DELETE", "/box?policy", "");
            assertThat(attributesOf(key)).as(key).doesNotContainNull().isEqualTo(before);
        }
    }

    /** A scanner's tag, a public ACL or a retired key must not pass to new bytes against a policy. */
    @Test
    void aDenialBindsTheKeptAttributesOfNewBytes() throws Exception {
        s3.ok("DELETE", "/box?publicAccessBlock", "");
        putProtected("file");
        s3.ok("PUT", "/box/file?acl", "", "x-amz-acl", "public-read");
        s3.ok("PUT", "/box/other", "new");
        String put = "'Action':'s3:PutObject','Condition':{'StringEquals':{%s}}";
        for (String denial : List.of(
                "'Action':'s3:PutObjectTagging'",
                "'Action':'s3:PutObjectAcl'",
                put.formatted("'s3:RequestObjectTag/class':'secret'"),
                put.formatted("'s3:x-amz-acl':'public-read'"),
                put.formatted("'s3:x-amz-server-side-encryption':'aws:kms'"),
                put.formatted("'s3:x-amz-storage-class':'STANDARD_IA'"))) {
            deny(denial);

            assertThat(List.of(
                            s3.send("PUT", "/box/file", "new", KEEP, "all"),
                            s3.send("PUT", "/box/file", "", KEEP, "all", COPY, "/box/other"),
                            s3.send("POST", "/box/file?uploads", "", KEEP, "all")))
                    .as(denial)
                    .allMatch(answer -> answer.status() == 403);
            assertThatThrownBy(() -> sftp.write("file", true, false)).hasMessageContaining("policy denies");
            s3.ok("PUT", "/box/file", "", KEEP, "all", COPY, "/box/file", "x-amz-metadata-directive", "REPLACE");
        }
        s3.ok("DELETE", "/box?policy", "");
        s3.ok(
                "PUT",
                "/box?publicAccessBlock",
                "<PublicAccessBlockConfiguration><BlockPublicAcls>true</BlockPublicAcls></PublicAccessBlockConfiguration>");
        assertThat(s3.send("PUT", "/box/file", "new", KEEP, "all").status()).isEqualTo(403);
        assertThat(s3.ok("GET", "/box/file", "").text()).isEqualTo("a text");
    }

    @Test
    void keepingNeedsNoGrantForTagsAndMayNameTheKeptEncryptionForAPolicy() throws Exception {
        putProtected("file");
        List<String> before = attributesOf("file");
        deny("'Action':'s3:PutObject','Condition':{'Null':{'s3:x-amz-server-side-encryption':'true'}}");
        MemoryGateways.Client writer = s3.limitedTo(MemoryGateways.policy(
                "{'Effect':'Allow','Action':['s3:PutObject','s3:GetObject','kms:*'],'Resource':'*'}"));
        String keyId = SSE + "-aws-kms-key-id";

        assertThat(writer.send("PUT", "/box/file", "new", KEEP, "all", SSE, "AES256")
                        .status())
                .isEqualTo(400);
        writer.ok("PUT", "/box/file", "new", KEEP, "all", SSE, "aws:kms", keyId, before.get(3));

        assertThat(attributesOf("file")).isEqualTo(before);
    }

    @Test
    void aSessionThatDeniesAllItDoesNotNeedKeepsTheAttributes() throws Exception {
        putProtected("file");
        List<String> before = attributesOf("file");
        String limit = MemoryGateways.policy(
                "{'Effect':'Allow','Action':'*','Resource':'*'},"
                        + "{'Effect':'Deny','NotAction':['s3:ListBucket','s3:GetObject','s3:PutObject','kms:*'],'Resource':'*'}");
        Identity.Signed root = new Identity.Signed(s3.account, "key");
        Identity.Signed session =
                root.withRights(root.rights().withSessionPolicies(List.of(IdentityPolicy.parse(limit, "limit"))));

        new SftpSession(store.gateway, session, "box").write("file", true, false);

        assertThat(attributesOf("file")).isEqualTo(before);
    }

    @Test
    void aMoveThroughSwiftKeepsAllButTheAclAndHasAnMd5() {
        putProtected("file");

        team.put("/box/moved", "", "X-Copy-From", "/box/file");

        assertThat(attributesOf("moved").subList(0, 6))
                .isEqualTo(attributesOf("file").subList(0, 6));
        assertThat(team.header("/box/moved", "Etag")).isEqualTo(Texts.md5("a text"));
    }

    @Test
    void aFileThatIsWrittenAnewGetsTheManagedKeyOfItsBucket() throws Exception {
        s3.ok("PUT", "/box/file", "old", SSE, "AES256");
        s3.ok(
                "PUT",
                "/box?encryption",
                "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>aws:kms</SSEAlgorithm>"
                        + "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>");

        sftp.write("file", true, false);

        assertThat(s3.ok("HEAD", "/box/file", "").headers().first(SSE)).isEqualTo("aws:kms");
    }

    @Test
    void anUploadThatWouldUndoANewerTagIsRefused() {
        putProtected("file");
        String upload = begin("file", KEEP, "all", "If-Match", etag("file"));
        s3.ok("DELETE", "/box/file?tagging", "");

        assertThat(complete("file", upload).status()).isEqualTo(412);
        assertThat(s3.ok("GET", "/box/file", "").text()).isEqualTo("a text");
    }

    @Test
    void keepingNeedsThePermissionToReadAndNamesNoProtection() throws Exception {
        putProtected("file");
        MemoryGateways.Client writer = s3.limitedTo(
                MemoryGateways.policy("{'Effect':'Allow','Action':['s3:PutObject','kms:*'],'Resource':'*'}"));

        assertThat(writer.send("PUT", "/box/file", "new", KEEP, "all").status()).isEqualTo(403);
        assertThat(s3.send("PUT", "/box/file", "new", KEEP, "some").text()).contains("InvalidArgument");
        assertThat(s3.send("PUT", "/box/file", "new", KEEP, "all", "x-amz-tagging", "a=b")
                        .text())
                .contains("InvalidRequest");
        assertThat(s3.ok("GET", "/box/file", "").text()).isEqualTo("a text");
    }
}
