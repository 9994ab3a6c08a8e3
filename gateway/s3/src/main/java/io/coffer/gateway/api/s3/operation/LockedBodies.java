package io.coffer.gateway.api.s3.operation;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.VersionLock;
import io.coffer.gateway.access.request.Request;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.switches.Choices;
import io.coffer.gateway.core.switches.Switch;
import io.coffer.gateway.store.payload.ExpectedDigests;
import io.coffer.gateway.store.payload.PayloadCheck;

/**
 * A body that will be locked must come with a digest, so that corrupt bytes are not retained. A client cannot know of a bucket's default
 * retention, so there a signature over the body counts as a digest, which Amazon does not accept. A client of Swift compares the ETag instead,
 * and SSH verifies the bytes of SFTP.
 *
 * @see <a href="https://docs.aws.amazon.com/AmazonS3/latest/userguide/object-lock-managing.html">Uploads with a retention period</a>
 */
public final class LockedBodies {
    private LockedBodies() {}

    /**
     * InvalidRequest where the object will be locked, because the client wants it or the bucket, and the client says nothing of its bytes.
     *
     * @param requests Amazon's name for such requests in the error message
     * @param attributes the object's attributes
     */
    public static void require(
            Request request, ExpectedDigests expected, String requests, ObjectAttributes attributes, Bucket bucket)
            throws RequestException {
        boolean signed = request.payload() instanceof PayloadCheck.Sha256
                || request.payload() instanceof PayloadCheck.SignedChunks;
        boolean locked = !attributes.lock().equals(VersionLock.NONE)
                || (bucket.settings().partition().lock().defaultRetention() != null
                        && !signed
                        && !request.write().isOfSwift());
        Choices.Checksums checksums = request.switches().get(Switch.CHECKSUMS);
        // Where checksums are ignored, the client may have sent one that never got here.
        if (locked && !expected.any() && !request.write().isBodyVerified() && checksums != Choices.Checksums.IGNORE) {
            String digests = checksums == Choices.Checksums.VERIFY ? "Content-MD5 OR x-amz-checksum-" : "Content-MD5";
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    digests + " HTTP header is required for " + requests + " requests with Object Lock parameters");
        }
    }
}
