package io.coffer.gateway.feature.replication.link;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.coffer.gateway.store.remote.RemoteClient;
import io.coffer.gateway.store.remote.Trial;
import io.coffer.gateway.store.remote.Trial.Outcome;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.Tag;

/**
 * Tries the calls of a {@link ForeignLink}. The key of a replica may delete no version, so the trial makes none: its uploads are in parts, and are aborted.
 * Used once; blocks.
 */
public final class WriteTrial {
    private static final String NO_LOCKS = "The bucket there has no Object Lock, so locked versions fail.";
    static final String PART = "x";
    static final String MD5_OF_PART = "ndTkYSaMgDT1yFZOFVxnpg==";

    private static final Tag TAG = Tag.builder().key("coffer").value("trial").build();

    private final Trial trial;
    private final String bucket;
    private final String key;

    /** False once an upload has stayed behind. */
    private boolean mayAbort = true;

    public WriteTrial(Trial trial) {
        this.trial = trial;
        this.bucket = trial.bucket();
        this.key = trial.absentKey();
    }

    /**
     * The needs of the rules.
     *
     * @param versioned whether the bucket there has versioning
     * @param markers whether delete markers are sent
     * @param locks whether versions may have locks
     * @param storageClass empty for the store's default
     */
    public record Needs(boolean versioned, boolean markers, boolean locks, String storageClass) {}

    /** Returns whether a plain upload was denied. */
    public boolean run(Needs needs, Instant now) {
        trial.attempt(
                "s3:ListBucket",
                s3 -> s3.listObjectsV2(b -> b.bucket(bucket).prefix(key).maxKeys(1)));
        trial.attempt("s3:GetObject", s3 -> s3.headObject(b -> b.bucket(bucket).key(key)));
        if (needs.versioned()) {
            trial.attempt(
                    "s3:GetObjectVersion",
                    s3 -> s3.headObject(b -> b.bucket(bucket).key(key).versionId(Trial.ANY_VERSION)));
        }
        Outcome plain = upload("s3:PutObject", "The store lacks uploads in parts.", key, Map.of(), true);
        if (plain == Outcome.WORKS && !needs.storageClass().isEmpty()) {
            upload(
                    "s3:PutObject in the class " + needs.storageClass(),
                    "The store lacks the class " + needs.storageClass() + ".",
                    key,
                    Map.of("x-amz-storage-class", needs.storageClass()),
                    false);
        }
        tryTags(needs.versioned(), plain == Outcome.WORKS);
        if (needs.locks()) {
            tryLocks(plain == Outcome.WORKS, now);
        }
        if (needs.markers() && needs.versioned()) {
            trial.notChecked("s3:DeleteObject", "its delete marker would stay");
        } else if (needs.markers()) {
            trial.attempt(
                    "s3:DeleteObject",
                    s3 -> s3.deleteObject(b -> b.bucket(bucket).key(key)));
        }
        trial.cleanUp();
        return plain == Outcome.DENIED;
    }

    /** Whether the upload of a real version is denied too. A policy may allow only some keys or headers. */
    boolean isDenied(String realKey, Map<String, String> headers) {
        return upload("s3:PutObject", "", realKey, headers, false) == Outcome.DENIED;
    }

    /** Whether the store says that it has no tags. */
    boolean lacksTags() {
        tryTags(false, true);
        trial.cleanUp();
        return trial.report().tagless();
    }

    private void tryTags(boolean versioned, boolean mayUpload) {
        String version = versioned ? Trial.ANY_VERSION : null;
        String of = versioned ? "ObjectVersionTagging" : "ObjectTagging";
        if (trial.attempt(
                                "s3:Put" + of,
                                "",
                                s3 -> s3.putObjectTagging(b -> b.bucket(bucket)
                                        .key(key)
                                        .versionId(version)
                                        .tagging(all -> all.tagSet(TAG))))
                        == Outcome.UNSUPPORTED
                || (mayUpload
                        && upload("s3:PutObjectTagging", "", key, Map.of("x-amz-tagging", "coffer=trial"), false)
                                == Outcome.UNSUPPORTED)) {
            trial.lacksTags();
            return;
        }
        if (versioned && !mayUpload) {
            trial.notChecked("s3:PutObjectTagging", "it needs an upload");
        }
        trial.attempt(
                "s3:Get" + of,
                s3 -> s3.getObjectTagging(b -> b.bucket(bucket).key(key).versionId(version)));
    }

    /** The locks are set on uploads, because MinIO looks for an object before it asks the policy about its retention. */
    private void tryLocks(boolean mayUpload, Instant now) {
        trial.readLocks(NO_LOCKS, key, Trial.ANY_VERSION);
        if (!mayUpload) {
            trial.notChecked("s3:PutObjectRetention, s3:PutObjectLegalHold", "it needs an upload");
            return;
        }
        String until = Instant.ofEpochSecond(now.getEpochSecond())
                .plus(Duration.ofDays(1))
                .toString();
        upload(
                "s3:PutObjectRetention",
                NO_LOCKS,
                key,
                Map.of("x-amz-object-lock-mode", "GOVERNANCE", "x-amz-object-lock-retain-until-date", until),
                false);
        upload("s3:PutObjectLegalHold", NO_LOCKS, key, Map.of("x-amz-object-lock-legal-hold", "ON"), false);
    }

    /** @param withPart whether a part is sent and listed too */
    @CanIgnoreReturnValue
    private Outcome upload(
            String action, String ifUnsupported, String name, Map<String, String> headers, boolean withPart) {
        if (!mayAbort) {
            trial.notChecked(action, "its upload could not be aborted");
            return Outcome.UNKNOWN;
        }
        AtomicReference<String> begun = new AtomicReference<>();
        Outcome outcome = trial.attempt(action, ifUnsupported, s3 -> {
            begun.set(s3.createMultipartUpload(b ->
                            b.bucket(bucket).key(name).overrideConfiguration(call -> headers.forEach(call::putHeader)))
                    .uploadId());
            return name;
        });
        String id = begun.get();
        if (id == null) {
            if (withPart) {
                trial.notChecked("s3:ListMultipartUploadParts, s3:AbortMultipartUpload", "it needs an upload");
            }
            return outcome;
        }
        if (withPart) {
            trial.attempt(
                    action,
                    s3 -> s3.uploadPart(
                            b -> b.bucket(bucket)
                                    .key(name)
                                    .uploadId(id)
                                    .partNumber(1)
                                    .contentMD5(MD5_OF_PART),
                            RequestBody.fromString(PART)));
            trial.attempt(
                    "s3:ListMultipartUploadParts",
                    s3 -> s3.listParts(b -> b.bucket(bucket).key(name).uploadId(id)));
        }
        RemoteClient.Call<?> abort =
                s3 -> s3.abortMultipartUpload(b -> b.bucket(bucket).key(name).uploadId(id));
        mayAbort = trial.undo("s3:AbortMultipartUpload", abort) == Outcome.WORKS;
        if (!mayAbort) {
            trial.lacks("The trial has left an unfinished upload" + (name.equals(key) ? " of " + key : "")
                    + "; abort it there.");
        }
        return outcome;
    }
}
