package io.coffer.gateway.api.s3.operation.multipart;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.UploadId;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.common.metadata.upload.Upload;
import io.coffer.common.metadata.upload.UploadQuery;
import io.coffer.gateway.api.s3.operation.ChecksumRequest;
import io.coffer.gateway.api.s3.operation.ObjectErrors;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.metadata.MetadataService;
import org.jspecify.annotations.Nullable;

/** Uploads in progress, and which checksum their parts must have. Thread-safe. */
final class Uploads {
    /** The version of clusters that have no process of the first release any more. */
    private static final int WITHOUT_THE_FIRST_RELEASE = 2;

    private final MetadataService metadata;

    Uploads(MetadataService metadata) {
        this.metadata = metadata;
    }

    /** NoSuchUpload. */
    Upload find(Bucket bucket, String key, UploadId id) throws RequestException {
        try {
            return metadata.query(bucket, key, partition -> new UploadQuery.GetUpload(partition, key, id))
                    .upload();
        } catch (RefusedException e) {
            throw ObjectErrors.refused(e, key, id.toString());
        }
    }

    /**
     * The algorithm of the checksum that is kept with a part now. Gateways of the first release keep what the client names where the upload has no
     * algorithm, and compare what it names again when it completes the upload. While they may do that, this one keeps the same.
     */
    ChecksumAlgorithm algorithmOfPart(Upload upload, @Nullable ChecksumAlgorithm given) throws RequestException {
        ChecksumRequest.requireStorable(given, metadata);
        if (upload.checksumAlgorithm() == null
                && given != null
                && given != ChecksumAlgorithm.DEFAULT
                && !metadata.hasReached(WITHOUT_THE_FIRST_RELEASE)) {
            return given;
        }
        return partAlgorithm(upload, given);
    }

    /**
     * The algorithm of the checksum that is kept with a part: the upload's, or the default where the upload has none. Of such checksums that of the
     * whole object is made.
     *
     * @param given what the client names for the part; null for nothing, which only uploads with a checksum of the full object
     *     make up for
     */
    static ChecksumAlgorithm partAlgorithm(Upload upload, @Nullable ChecksumAlgorithm given) throws RequestException {
        ChecksumAlgorithm wanted = upload.checksumAlgorithm();
        if (wanted == null) {
            return ChecksumAlgorithm.DEFAULT;
        }
        boolean fits = given == wanted || given == null && upload.checksumType() == StoredChecksum.Type.FULL_OBJECT;
        if (!fits) {
            throw new RequestException(
                    RequestError.INVALID_REQUEST,
                    "Checksum Type mismatch occurred, expected checksum Type: " + ChecksumRequest.lower(wanted)
                            + ", actual checksum Type: " + ChecksumRequest.lower(given));
        }
        return wanted;
    }
}
