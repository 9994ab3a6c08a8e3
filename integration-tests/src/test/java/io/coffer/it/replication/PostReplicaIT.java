package io.coffer.it.replication;

import static io.coffer.it.replication.ReplicationSetup.ODD_KEY;
import static io.coffer.it.replication.ReplicationSetup.PATIENCE;
import static io.coffer.it.replication.ReplicationSetup.admin;
import static io.coffer.it.replication.ReplicationSetup.awaitState;
import static io.coffer.it.replication.ReplicationSetup.bytes;
import static io.coffer.it.replication.ReplicationSetup.command;
import static io.coffer.it.replication.ReplicationSetup.findings;
import static io.coffer.it.replication.ReplicationSetup.lockable;
import static io.coffer.it.replication.ReplicationSetup.multipart;
import static io.coffer.it.replication.ReplicationSetup.ok;
import static io.coffer.it.replication.ReplicationSetup.put;
import static io.coffer.it.replication.ReplicationSetup.remote;
import static io.coffer.it.replication.ReplicationSetup.replicate;
import static io.coffer.it.replication.ReplicationSetup.status;
import static io.coffer.it.replication.ReplicationSetup.tag;
import static io.coffer.it.replication.ReplicationSetup.tags;
import static io.coffer.it.replication.ReplicationSetup.text;
import static io.coffer.it.replication.ReplicationSetup.user;
import static io.coffer.it.replication.ReplicationSetup.versioned;
import static io.coffer.it.replication.ReplicationSetup.versions;
import static io.coffer.it.store.S3Assertions.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.coffer.it.store.RawRequest;
import io.coffer.it.store.RawResponse;
import io.coffer.it.store.Store;
import io.coffer.it.store.StoreExtension;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import software.amazon.awssdk.services.s3.model.HeadObjectResponse;
import tools.jackson.databind.JsonNode;

/** Buckets of one store replicate to each other over the network, as those of two clusters do. */
@ExtendWith(StoreExtension.class)
class PostReplicaIT {
    private static final int PART = 5 << 20;
    private static final String SSE = "x-amz-server-side-encryption";
    private static final Map<String, String> CUSTOMER = Map.of(
            SSE + "-customer-algorithm", "AES256",
            SSE + "-customer-key", Base64.getEncoder().encodeToString(new byte[32]),
            SSE + "-customer-key-MD5", "cLyPS3KoaSFGi/joRB3OUQ==");

    private static RawResponse get(Store store, String target, Map<String, String> headers) {
        RawRequest request = store.request("GET", target).header("x-amz-checksum-mode", "ENABLED");
        if (headers.equals(CUSTOMER)) {
            headers.forEach(request::header);
        }
        return ok(request.send());
    }

    @Test
    void versionsKeepTheirIdsDatesPartsAndEncryption(Store store) {
        String source = lockable(store);
        String copy = lockable(store);
        List<Map<String, String>> kinds = List.of(Map.of(), Map.of(SSE, "AES256"), Map.of(SSE, "aws:kms"), CUSTOMER);
        replicate(store, source, remote(store, store) + "/" + copy);
        for (int kind = 0; kind < kinds.size(); kind++) {
            multipart(store, source, "parts" + kind, kinds.get(kind), 2, PART, 1000);
            for (int size : new int[] {0, 100, 300_000, 17 << 20}) {
                RawRequest put = store.request("PUT", "/" + source + "/whole" + kind + "-" + size)
                        .header("x-amz-meta-note", "kept")
                        .header("Cache-Control", "no-cache");
                kinds.get(kind).forEach(put::header);
                ok(put.body(bytes(size)).send());
            }
        }
        put(store, source, ODD_KEY, "odd");
        store.s3().deleteObject(delete -> delete.bucket(source).key(ODD_KEY));
        awaitState(store, source, "current");

        assertThat(versions(store, copy)).hasSize(22).isEqualTo(versions(store, source));
        for (int kind = 0; kind < kinds.size(); kind++) {
            for (String target : List.of(
                    "parts%d?partNumber=1",
                    "parts%d?partNumber=2",
                    "whole%d-0",
                    "whole%d-100",
                    "whole%d-300000",
                    "whole%d-" + (17 << 20) + "?partNumber=1")) {
                RawResponse original = get(store, "/" + source + "/" + target.formatted(kind), kinds.get(kind));
                RawResponse replica = get(store, "/" + copy + "/" + target.formatted(kind), kinds.get(kind));
                assertThat(Arrays.equals(replica.body(), original.body()))
                        .as(target, kind)
                        .isTrue();
                for (String header : List.of(
                        SSE,
                        SSE + "-aws-kms-key-id",
                        "x-amz-mp-parts-count",
                        "x-amz-checksum-crc64nvme",
                        "x-amz-meta-note",
                        "Cache-Control")) {
                    assertThat(replica.header(header)).as(header).isEqualTo(original.header(header));
                }
            }
        }
        assertThat(findings(store, source)).isEmpty();
        assertThat(store.request("GET", "/" + copy + "?uploads").send().elements("Key"))
                .isEmpty();
    }

    @Test
    void aRollbackRemovesMarkersOnlyWithThePermissionAndOtherwiseSendsACopy(Store store) throws Exception {
        String source = versioned(store);
        String trusting = versioned(store);
        String guarded = versioned(store);
        String documented = """
                {"Version":"2012-10-17","Statement":[{"Effect":"Allow","Resource":"*","Action":
                ["s3:GetBucketVersioning","s3:ReplicateObject","s3:PutObject","s3:ReplicateDelete","s3:DeleteObject"]}]}""";
        JsonNode key = admin(store, "POST", "keys", Map.of("account", "root", "policy", documented));
        try (Store limited = new Store(
                store.endpoint(),
                store.adminEndpoint(),
                key.path("accessKey").asString(),
                key.path("secretKey").asString())) {
            replicate(store, source, remote(store, limited) + "/" + guarded);
        }
        replicate(store, source, remote(store, store) + "/" + trusting);
        admin(store, "PUT", "buckets/" + source + "/window", Map.of("length", "1m"));
        multipart(store, source, "k", CUSTOMER, 2, PART, 1000);
        RawResponse original = get(store, "/" + source + "/k", CUSTOMER);
        String moment = admin(store, "GET", "buckets/" + source + "/window", Map.of())
                .path("latest")
                .asString();
        store.s3().deleteObject(delete -> delete.bucket(source).key("k"));
        await().atMost(PATIENCE)
                .until(() -> versions(store, guarded).size()
                                + versions(store, trusting).size()
                        == 4);

        command(store, 0, "bucket rollback " + source + " --yes --to " + moment);
        await().atMost(PATIENCE)
                .until(() -> versions(store, guarded).size() == 3
                        && versions(store, trusting).size() == 1);
        for (String bucket : List.of(source, trusting, guarded)) {
            RawResponse restored = get(store, "/" + bucket + "/k", CUSTOMER);
            assertThat(Arrays.equals(restored.body(), original.body())).isTrue();
            assertThat(restored.header("last-modified")).isEqualTo(original.header("last-modified"));
        }
    }

    @Test
    void aReplicaThatOnlyItsBucketEncryptsIsNoDifferenceAtEitherSite(Store store) {
        String plain = lockable(store);
        String encrypted = lockable(store);
        ok(store.request("PUT", "/" + encrypted + "?encryption")
                .document("<ServerSideEncryptionConfiguration><Rule><ApplyServerSideEncryptionByDefault>"
                        + "<SSEAlgorithm>aws:kms</SSEAlgorithm>"
                        + "</ApplyServerSideEncryptionByDefault></Rule></ServerSideEncryptionConfiguration>")
                .send());
        String remote = remote(store, store);
        replicate(store, plain, remote + "/" + encrypted);
        replicate(store, encrypted, remote + "/" + plain);
        put(store, plain, "report", "text");
        awaitState(store, plain, "current");

        assertThat(get(store, "/" + encrypted + "/report", Map.of()).header(SSE))
                .isEqualTo("aws:kms");
        assertThat(findings(store, plain)).isEmpty();
        assertThat(findings(store, encrypted)).isEmpty();
    }

    @Test
    void anAttackOnTheSourceDeletesNothingAndWeakensNoLock(Store store) {
        String source = lockable(store);
        String vault = lockable(store);
        Instant until = Instant.now().plus(2, ChronoUnit.DAYS).truncatedTo(ChronoUnit.SECONDS);
        replicate(store, source, remote(store, store) + "/" + vault);
        String plain = put(store, source, "plain", "1");
        String locked = put(store, source, "locked", "2");
        store.s3()
                .putObjectRetention(put -> put.bucket(source)
                        .key("locked")
                        .retention(retention -> retention.mode("GOVERNANCE").retainUntilDate(until)));
        store.s3().putObjectLegalHold(put -> put.bucket(source).key("locked").legalHold(hold -> hold.status("ON")));
        awaitState(store, source, "current");
        List<String> before = versions(store, vault);

        store.s3().putObjectLegalHold(put -> put.bucket(source).key("locked").legalHold(hold -> hold.status("OFF")));
        store.s3()
                .putObjectRetention(put -> put.bucket(source)
                        .key("locked")
                        .bypassGovernanceRetention(true)
                        .retention(_ -> {}));
        tag(store, source, "locked", locked, "late");
        awaitState(store, source, "current");
        store.s3().deleteObject(delete -> delete.bucket(source).key("plain").versionId(plain));
        store.s3().deleteObject(delete -> delete.bucket(source).key("locked").versionId(locked));
        awaitState(store, source, "current");

        assertThat(versions(store, vault)).hasSize(2).isEqualTo(before);
        assertThat(tags(store, vault, "locked", locked)).containsExactly("late");
        HeadObjectResponse head = store.s3().headObject(ask -> ask.bucket(vault).key("locked"));
        assertThat(head.objectLockRetainUntilDate()).isEqualTo(until);
        assertThat(head.objectLockLegalHoldStatusAsString()).isEqualTo("ON");
    }

    @Test
    void aHoldThatComesFromAMinioIsSentOnWithItsVersion(Store store) {
        String source = lockable(store);
        String vault = lockable(store);
        replicate(store, source, vault);
        String target = "/" + source + "/key?versionId=" + UUID.randomUUID();
        ok(store.request("PUT", target)
                .header("x-minio-source-replication-request", "true")
                .header("x-minio-source-mtime", Instant.now().toString())
                .header("x-minio-source-etag", "c4ca4238a0b923820dcc509a6f75849b")
                .body("1")
                .send());
        awaitState(store, source, "current");

        ok(store.request("PUT", target)
                .header("x-minio-source-replication-request", "true")
                .header("x-amz-copy-source", target)
                .header("x-amz-object-lock-legal-hold", "ON")
                .send());
        awaitState(store, source, "current");

        assertThat(store.request("HEAD", "/" + vault + "/key").send().header("x-amz-object-lock-legal-hold"))
                .isEqualTo("ON");
    }

    @Test
    void aRefusedObjectIsNamedAndHoldsUpNoOther(Store store) {
        String source = versioned(store);
        String copy = versioned(store);
        String policy =
                "{'Effect':'Allow','Action':'s3:*','Resource':'*'},{'Effect':'Deny','Action':'s3:PutObject','Resource':'arn:aws:s3:::*/secret'}";
        try (Store limited = user(store, policy)) {
            String remote = remote(store, limited);
            replicate(store, source, remote + "/" + copy);
            put(store, source, "secret", "1");
            put(store, source, "then", "2");
            awaitState(store, source, "failing");

            assertThat(text(store, copy, "then")).isEqualTo("2");
            assertThat(status(store, source).at("/failed/0").toString()).contains("\"secret\"", "AccessDenied");
            assertThat(store.request("HEAD", "/" + source + "/secret").send().header("x-amz-replication-status"))
                    .isEqualTo("FAILED");
            assertThat(findings(store, source)).containsExactly("different secret it is missing");

            admin(
                    store,
                    "PUT",
                    "remotes/" + remote,
                    Map.of("accessKey", store.accessKey(), "secretKey", store.secretKey()));
            awaitState(store, source, "current");
            assertThat(versions(store, copy)).isEqualTo(versions(store, source));
        }
    }

    @Test
    void aBodyThatIsNoReplicaChangesNothing(Store store) {
        String bucket = versioned(store);
        for (String body : List.of("", "text", "\0\0\0\0four", "\0\0\0\2\22\0four")) {
            assertRefused(
                    400,
                    "InvalidRequest",
                    store.request("POST", "/" + bucket + "/key?coffer-replica")
                            .body(body)
                            .send());
        }
        assertThat(versions(store, bucket)).isEmpty();
    }
}
