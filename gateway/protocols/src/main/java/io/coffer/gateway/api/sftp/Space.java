package io.coffer.gateway.api.sftp;

import static io.coffer.gateway.api.files.FileException.translate;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.UsageReply;
import io.coffer.common.metadata.quota.QuotaHolder;
import io.coffer.gateway.api.files.FileException;
import io.coffer.gateway.api.files.FileException.Reason;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.response.S3Response;
import io.coffer.gateway.core.sender.Identity;
import io.coffer.gateway.store.metadata.QuotaUse;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * The figures of a bucket that {@code df} shows.
 *
 * @param free the bytes that its quotas leave. The size of the disks is not a customer's concern
 */
record Space(long used, long files, long free) {
    private static final Space UNLIMITED = new Space(0, 0, 1L << 50);

    /** The root has no figures, and neither has a bucket that the login may not list as a whole. */
    static Space of(Login login, String bucket) throws FileException {
        AtomicReference<Space> found = new AtomicReference<>(UNLIMITED);
        S3Client s3 = login.running((request, operation) -> {
            S3Response response = operation.run();
            Bucket listed = Objects.requireNonNull(request.authorizedBucket());
            boolean ofOwner = request.identity() instanceof Identity.Signed sender
                    && sender.accountId().equals(listed.owner());
            found.set(measure(login.dependencies(), listed, ofOwner));
            return response;
        });
        try {
            if (!bucket.isEmpty()) {
                translate(() -> s3.headBucket(head -> head.bucket(bucket)));
            }
        } catch (FileException e) {
            if (e.reason() != Reason.DENIED) {
                throw e;
            }
        }
        return Objects.requireNonNull(found.get());
    }

    /** The room of the owner's account and tenant would tell another account about their other buckets. */
    private static Space measure(SftpServer.Dependencies dependencies, Bucket bucket, boolean ofOwner)
            throws RequestException {
        List<UsageReply> usage = dependencies.buckets().usage(bucket);
        long free = UNLIMITED.free;
        for (QuotaUse quota : dependencies.allowances().uses(bucket)) {
            if (ofOwner || quota.quota().holder() instanceof QuotaHolder.OfBucket) {
                free = Math.clamp(quota.left().bytes(), 0, free);
            }
        }
        return new Space(
                usage.stream().mapToLong(UsageReply::bytesWithKept).sum(),
                usage.stream().mapToLong(UsageReply::objects).sum(),
                free);
    }
}
