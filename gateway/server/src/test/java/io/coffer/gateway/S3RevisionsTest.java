package io.coffer.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.coffer.gateway.core.header.ExpectedRevision;
import io.coffer.gateway.core.header.Revisions;
import io.coffer.gateway.core.http.FakeExchange;
import io.coffer.metaserver.memory.Interceptor;
import io.coffer.metaserver.memory.MetadataCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An operation that replaces a document of a bucket or of an object refuses a write that rests on an outdated read. */
final class S3RevisionsTest {
    private static final String TAGS = "<Tagging><TagSet><Tag><Key>k</Key><Value>%s</Value></Tag></TagSet></Tagging>";
    private static final List<String> WORDS = List.of("one", "two", "three");

    @AutoClose
    private final MemoryGateways store = new MemoryGateways();

    private final MemoryGateways.Client owner = store.newAccount("owner");

    /** @param write sends one of the three values, with further headers */
    private record Document(
            Supplier<FakeExchange> read, BiFunction<String, String[], FakeExchange> write, List<String> values) {
        String revision() {
            FakeExchange answer = read.get();
            return answer.status() == 404
                    ? Revisions.NONE
                    : Objects.requireNonNull(answer.headers().first(Revisions.HEADER), answer.text());
        }

        FakeExchange save(int value, String revision) {
            return write.apply(values.get(value), new String[] {ExpectedRevision.HEADER, revision});
        }
    }

    @BeforeEach
    void makeBuckets() {
        for (String bucket : List.of("/data", "/other")) {
            owner.ok("PUT", bucket, "", "x-amz-bucket-object-lock-enabled", "true");
        }
        owner.ok("PUT", "/logs", "");
    }

    private Document at(String target, String body, List<String> values) {
        return at(target, target, body, values);
    }

    private Document at(String read, String target, String body, List<String> values) {
        return new Document(
                () -> owner.send("GET", read, ""),
                (value, headers) -> owner.send("PUT", target, body.formatted(value), headers),
                values);
    }

    @Test
    void theDocumentsOfABucket() {
        owner.manage(
                "PUT", "accounts/-/event-targets/hook", Map.of("url", "https://hook.example.test/", "format", "minio"));
        String arn = owner.manage("GET", "accounts/-/event-targets", Map.of())
                .at("/items/0/arn")
                .asString();
        Map<String, String> removable = Map.of(
                "tagging",
                TAGS,
                "policy",
                MemoryGateways.policy(
                        "{'Effect':'Deny','Principal':'*','Action':'s3:GetObject','Resource':'arn:aws:s3:::data/%s'}"),
                "cors",
                "<CORSConfiguration><CORSRule><AllowedMethod>GET</AllowedMethod><AllowedOrigin>https://%s.test</AllowedOrigin></CORSRule></CORSConfiguration>",
                "website",
                "<WebsiteConfiguration><IndexDocument><Suffix>%s</Suffix></IndexDocument></WebsiteConfiguration>",
                "lifecycle",
                "<LifecycleConfiguration><Rule><Filter><Prefix>%s</Prefix></Filter><Status>Enabled</Status><Expiration><Days>9</Days></Expiration></Rule></LifecycleConfiguration>",
                "replication",
                "<ReplicationConfiguration><Role>r</Role><Rule><Status>Enabled</Status><Prefix>%s</Prefix><Destination><Bucket>arn:aws:s3:::other</Bucket></Destination></Rule></ReplicationConfiguration>");
        removable.forEach((name, body) -> {
            Document document = at("/data?" + name, body, WORDS);
            checkAtomic(document);
            checkRemoval(document, "/data?" + name);
        });
        checkAtomic(at(
                "/data?logging",
                "<BucketLoggingStatus><LoggingEnabled><TargetBucket>logs</TargetBucket><TargetPrefix>%s</TargetPrefix></LoggingEnabled></BucketLoggingStatus>",
                WORDS));
        checkAtomic(at(
                "/data?notification",
                "<NotificationConfiguration><QueueConfiguration><Queue>" + arn
                        + "</Queue><Event>s3:ObjectCreated:%s</Event></QueueConfiguration></NotificationConfiguration>",
                List.of("Put", "Post", "Copy")));
        checkAtomic(at(
                "/data?default-storage-class",
                "<DefaultStorageClassConfiguration><DefaultStorageClass>%s</DefaultStorageClass></DefaultStorageClassConfiguration>",
                List.of("STANDARD_IA", "STANDARD", "REDUCED_REDUNDANCY")));
        Document inventory = at(
                "/data?inventory",
                "/data?inventory&id=i",
                "<InventoryConfiguration><Id>i</Id><IsEnabled>false</IsEnabled><Destination><S3BucketDestination><Format>CSV</Format><Bucket>arn:aws:s3:::logs</Bucket><Prefix>%s</Prefix></S3BucketDestination></Destination><Schedule><Frequency>Daily</Frequency></Schedule><IncludedObjectVersions>All</IncludedObjectVersions></InventoryConfiguration>",
                WORDS);
        checkAtomic(inventory);
        checkRemoval(inventory, "/data?inventory&id=i");
    }

    @Test
    void theSettingsOfABucket() {
        checkAtomic(at(
                "/data?publicAccessBlock",
                "<PublicAccessBlockConfiguration><%1$s>true</%1$s></PublicAccessBlockConfiguration>",
                List.of("BlockPublicAcls", "IgnorePublicAcls", "BlockPublicPolicy")));
        checkAtomic(at(
                "/data?ownershipControls",
                "<OwnershipControls><Rule><ObjectOwnership>%s</ObjectOwnership></Rule></OwnershipControls>",
                List.of("ObjectWriter", "BucketOwnerPreferred", "BucketOwnerEnforced")));
        Document encryption = at(
                "/data?encryption",
                "<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault><SSEAlgorithm>AES256</SSEAlgorithm></ApplyServerSideEncryptionByDefault>%s</Rule></ServerSideEncryptionConfiguration>",
                List.of(
                        "",
                        "<BucketKeyEnabled>true</BucketKeyEnabled>",
                        "<BlockedEncryptionTypes><EncryptionType>SSE-C</EncryptionType></BlockedEncryptionTypes>"));
        checkAtomic(encryption);
        checkRemoval(encryption, "/data?encryption");
        assertThat(encryption.revision()).isEqualTo(Revisions.NONE);
        checkAtomic(at(
                "/data?object-lock",
                "<ObjectLockConfiguration><ObjectLockEnabled>Enabled</ObjectLockEnabled><Rule><DefaultRetention><Mode>GOVERNANCE</Mode><Days>%s</Days></DefaultRetention></Rule></ObjectLockConfiguration>",
                List.of("1", "2", "3")));
        owner.ok("PUT", "/plain", "");
        Document versioning = at(
                "/plain?versioning",
                "<VersioningConfiguration><Status>%s</Status></VersioningConfiguration>",
                List.of("Enabled", "Suspended", "Enabled"));
        check(versioning);
        assertSaved(versioning.save(1, versioning.revision()));
        checkRace(versioning);
    }

    @Test
    void aChangeOfAnotherSettingAtTheSameInstantIsNoConflict() {
        Document ownership = at(
                "/data?ownershipControls",
                "<OwnershipControls><Rule><ObjectOwnership>%s</ObjectOwnership></Rule></OwnershipControls>",
                List.of("ObjectWriter"));
        String seen = ownership.revision();
        Interceptor colleague = Interceptor.before(_ -> owner.ok("PUT", "/data?tagging", TAGS.formatted("one")));
        store.metadata.intercept(colleague.times(1).when(MetadataCall::isCommand));
        assertSaved(ownership.save(0, seen));
        assertThat(ownership.read().get().text()).contains("ObjectWriter");
    }

    @Test
    void thePartsOfAnObject() {
        String etag = Objects.requireNonNull(
                owner.ok("PUT", "/data/file", "bytes").headers().first("ETag"));
        assertThat(owner.ok("HEAD", "/data/file", "").headers().contains(Revisions.HEADER))
                .isFalse();
        Document tags = at("/data/file?tagging", TAGS, WORDS);
        check(tags);
        checkRace(tags);
        checkRemoval(tags, "/data/file?tagging");
        Document retention = at(
                "/data/file?retention",
                "<Retention><Mode>GOVERNANCE</Mode><RetainUntilDate>%s-01-01T00:00:00Z</RetainUntilDate></Retention>",
                List.of("2028", "2029", "2030"));
        check(retention);
        checkRace(new Document(retention.read(), retention.write(), List.of("2031", "2032")));
        Document metadata = new Document(
                () -> owner.ok("HEAD", "/data/file", "", Revisions.HEADER, "true"),
                (value, condition) -> owner.send(
                        "PUT",
                        "/data/file",
                        "",
                        "x-amz-copy-source",
                        "data/file",
                        "x-amz-metadata-directive",
                        "REPLACE",
                        "x-coffer-keep",
                        "protection",
                        "If-Match",
                        etag,
                        "x-amz-meta-word",
                        value,
                        condition[0],
                        condition[1]),
                WORDS);
        check(metadata);
        checkRace(metadata);
    }

    @Test
    void aRevisionNeedsThePermissionToReadItsDocument() {
        MemoryGateways.Client stranger = store.newAccount("stranger");
        owner.ok("PUT", "/logs/k", "bytes", "x-amz-tagging", "k=secret");
        owner.ok("PUT", "/logs?policy", """
                {"Statement": {"Effect": "Allow", "Principal": {"AWS": "%s"}, "Action": "s3:DeleteObjectTagging", "Resource": "arn:aws:s3:::logs/*"}}""".formatted(stranger.account.id()));

        assertThat(stranger.send("DELETE", "/logs/k?tagging", "", ExpectedRevision.HEADER, Revisions.NONE)
                        .status())
                .isEqualTo(403);
        assertThat(stranger.send("DELETE", "/logs/k?tagging", "").status()).isEqualTo(204);
    }

    @Test
    void ifMatchMeansNothingToADocument() {
        owner.ok("PUT", "/data?tagging", TAGS.formatted("one"), "If-Match", "\"other\"");
        owner.ok("PUT", "/data?tagging", TAGS.formatted("two"), "If-None-Match", "*");
    }

    private void checkAtomic(Document document) {
        checkAnswered(document);
        checkRace(document);
    }

    /** The answer to a write has the revision that an undo needs. */
    private static void checkAnswered(Document document) {
        FakeExchange last = check(document);
        assertThat(last.headers().first(Revisions.HEADER))
                .as(document.read().get().text())
                .isEqualTo(document.revision());
    }

    /** Returns the answer to the last write. */
    private static FakeExchange check(Document document) {
        assertSaved(document.save(0, document.revision()));
        String seen = document.revision();
        assertSaved(document.save(1, seen));
        String present = document.revision();
        assertStale(document.save(2, seen));
        assertStale(document.save(2, Revisions.NONE));
        assertThat(document.revision()).isEqualTo(present);
        FakeExchange last = document.save(2, present);
        assertSaved(last);
        assertThat(document.revision()).isNotEqualTo(present);
        return last;
    }

    /** Two writers have the same revision, and the one whose command arrives second is refused. */
    private void checkRace(Document document) {
        String seen = document.revision();
        List<String> theirs = new ArrayList<>();
        Interceptor colleague = Interceptor.before(_ -> {
            assertSaved(document.save(0, seen));
            theirs.add(document.revision());
        });
        store.metadata.intercept(colleague.times(1).when(MetadataCall::isCommand));
        assertStale(document.save(1, seen));
        store.metadata.intercept(Interceptor.NONE);
        assertThat(theirs).containsExactly(document.revision());
    }

    private void checkRemoval(Document document, String target) {
        String present = document.revision();
        assertStale(owner.send("DELETE", target, "", ExpectedRevision.HEADER, "outdated"));
        assertThat(document.revision()).isEqualTo(present);
        owner.ok("DELETE", target, "", ExpectedRevision.HEADER, present);
    }

    private static void assertSaved(FakeExchange answer) {
        assertThat(answer.status()).as(answer.text()).isIn(200, 204);
    }

    private static void assertStale(FakeExchange answer) {
        assertThat(answer.text()).contains("PreconditionFailed");
        assertThat(answer.status()).isEqualTo(412);
    }
}
