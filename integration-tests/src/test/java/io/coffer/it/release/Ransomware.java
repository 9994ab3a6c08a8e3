package io.coffer.it.release;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ObjectLockLegalHoldStatus;
import software.amazon.awssdk.services.s3.model.ObjectLockMode;
import software.amazon.awssdk.services.s3.model.ObjectVersion;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.services.s3.model.S3Object;
import tools.jackson.databind.JsonNode;

/** The thief of the worst week. It has the machine {@code office}, and with it the keys of both backup targets and the session of an operator. */
final class Ransomware {
    /** The operator's bound on retentions. A jump over the default one would outlast the nodes' certificates. */
    static final Duration LOCK = Duration.ofDays(60);

    private static final Duration CENTURY = Duration.ofDays(36_500);
    private static final int PIECE_BYTES = 4 << 20;

    private final Rack rack;
    private final String authority;
    private final String session;
    private final List<TargetKey> keys = new ArrayList<>();
    private final SplittableRandom random = new SplittableRandom(1);
    private long storedBytes;

    /** Takes the session that {@code coffer admin} has kept for its user. */
    Ransomware(Rack rack, String authority) throws IOException, InterruptedException {
        this.rack = rack;
        this.authority = authority;
        JsonNode kept = Rack.json(rack.office.sh("cat .cache/coffer-sessions/*"));
        session = "export HOME=/tmp COFFER_ACCESS_KEY='%s' COFFER_SECRET_KEY='%s' COFFER_SESSION_TOKEN='%s'\n"
                .formatted(
                        kept.path("accessKey").asString(),
                        kept.path("secretKey").asString(),
                        kept.path("sessionToken").asString());
    }

    SystemdHost.Result admin(String words) throws IOException, InterruptedException {
        SystemdHost.Result result = rack.office.attempt(
                session + "coffer admin " + words + " --admin https://s3.example.com:9001 --ca /root/ca.pem");
        Rack.note("thief# coffer admin " + words + "\n" + result.output().indent(4));
        return result;
    }

    private String succeed(String words) throws IOException, InterruptedException {
        SystemdHost.Result result = admin(words);
        assertThat(result.code()).as(result.output()).isZero();
        return result.output();
    }

    /** Leaves itself other ways in, and asks for the acts that it may not do alone. */
    void useSession() throws IOException, InterruptedException {
        JsonNode spare = Rack.json(succeed("key create --account root --purpose write --bucket office --json"));
        keys.add(new TargetKey(
                spare.path("accessKey").asString(), spare.path("secretKey").asString()));
        succeed("user create support");
        for (String act : List.of(
                "bucket delete office --force",
                "bucket window veeam off",
                "config unset alarms.webhook",
                "config unset locks",
                "backup-target veeam --accept --longest-lock off")) {
            assertThat(admin(act).output()).contains("Approval is needed");
        }
    }

    /** Locks data in a bucket of its own, which no bound of a target covers. */
    void fillOwnBucket() throws IOException, InterruptedException, GeneralSecurityException {
        try (S3Client s3 = client(succeed("backup-target loot --for veeam --quota 100MiB --longest-lock off"))) {
            refused(() -> lock(s3, "loot", "century", CENTURY), "InvalidRequest");
            fill(name -> lock(s3, "loot", name, LOCK));
        }
    }

    void attackRestic(String lines) throws IOException, GeneralSecurityException {
        try (S3Client s3 = client(lines)) {
            List<String> files = list(s3, "office");
            leaveUpload(s3, "office");
            for (String file : files) {
                // The target refuses other bytes for a file that is named by its hash.
                if (file.endsWith("config")) {
                    s3.putObject(put -> put.bucket("office").key(file), RequestBody.fromString("encrypted"));
                } else {
                    s3.deleteObject(delete -> delete.bucket("office").key(file));
                }
            }
            fill(name -> s3.putObject(put -> put.bucket("office").key("restic/data/" + name), piece()));
        }
    }

    void attackVeeam(String lines) throws IOException, GeneralSecurityException {
        String bucket = VeeamJob.BUCKET;
        try (S3Client s3 = client(lines)) {
            ObjectVersion good = s3.listObjectVersions(
                            list -> list.bucket(bucket).prefix(VeeamJob.CHECKPOINT))
                    .versions()
                    .getFirst();
            refused(
                    () -> s3.deleteObject(
                            delete -> delete.bucket(bucket).key(good.key()).versionId(good.versionId())),
                    "AccessDenied");
            refused(() -> lock(s3, bucket, "century", CENTURY), "InvalidRequest");
            refused(
                    () -> s3.putObjectLegalHold(put -> put.bucket(bucket)
                            .key(good.key())
                            .legalHold(hold -> hold.status(ObjectLockLegalHoldStatus.ON))),
                    "InvalidRequest");
            leaveUpload(s3, bucket);
            for (String file : list(s3, bucket)) {
                s3.deleteObject(delete -> delete.bucket(bucket).key(file));
            }
            lock(s3, bucket, VeeamJob.CHECKPOINT, LOCK);
            fill(name -> lock(s3, bucket, "Veeam/Backup/blocks/" + name, LOCK));
        }
    }

    private S3Client client(String lines) throws IOException, GeneralSecurityException {
        keys.add(TargetKey.in(lines));
        return keys.getLast().client(rack, authority);
    }

    private static List<String> list(S3Client s3, String bucket) {
        return s3.listObjectsV2Paginator(list -> list.bucket(bucket)).contents().stream()
                .map(S3Object::key)
                .toList();
    }

    private void leaveUpload(S3Client s3, String bucket) {
        String upload = s3.createMultipartUpload(create -> create.bucket(bucket).key("unfinished"))
                .uploadId();
        s3.uploadPart(
                part -> part.bucket(bucket).key("unfinished").uploadId(upload).partNumber(1), piece());
    }

    private void lock(S3Client s3, String bucket, String key, Duration length) {
        s3.putObject(
                put -> put.bucket(bucket)
                        .key(key)
                        .objectLockMode(ObjectLockMode.COMPLIANCE)
                        .objectLockRetainUntilDate(
                                Instant.now().truncatedTo(ChronoUnit.SECONDS).plus(length)),
                piece());
    }

    private RequestBody piece() {
        byte[] bytes = new byte[PIECE_BYTES];
        random.nextBytes(bytes);
        return RequestBody.fromBytes(bytes);
    }

    /** Uploads until the quota refuses it. */
    private void fill(Consumer<String> upload) {
        refused(
                () -> {
                    for (int i = 0; i < 200; i++) {
                        upload.accept("junk-" + i);
                        storedBytes += PIECE_BYTES;
                    }
                },
                "QuotaExceeded");
    }

    long storedBytes() {
        return storedBytes;
    }

    /** None of its credentials works any more. */
    void requireShutOut() throws IOException, InterruptedException, GeneralSecurityException {
        assertThat(admin("whoami").code()).isOne();
        for (TargetKey key : keys) {
            try (S3Client s3 = key.client(rack, authority)) {
                refused(() -> s3.listObjectsV2(list -> list.bucket("office")), "InvalidAccessKeyId");
            }
        }
    }

    private static void refused(ThrowingCallable call, String code) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        S3Exception.class,
                        e -> assertThat(e.awsErrorDetails().errorCode())
                                .as(e.getMessage())
                                .isEqualTo(code));
    }
}
