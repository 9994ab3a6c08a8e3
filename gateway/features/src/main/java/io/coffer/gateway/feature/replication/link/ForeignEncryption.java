package io.coffer.gateway.feature.replication.link;

import io.coffer.gateway.core.header.EncryptionHeaders;
import io.coffer.gateway.store.remote.RemoteException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.model.CreateMultipartUploadResponse;
import software.amazon.awssdk.services.s3.model.UploadPartResponse;

/**
 * Finds the headers with which another store encrypts a copy. Some stores ignore them, so they are tried with an aborted upload before any plaintext
 * leaves. The results last as long as one link. Thread-safe; blocks.
 */
final class ForeignEncryption {
    /** The bucket's default comes first, because the header would replace a KMS key with a weaker one. */
    private static final List<Map<String, String>> WITHOUT_KEY =
            List.of(Map.of(), Map.of(EncryptionHeaders.METHOD, "AES256"));

    private final ForeignBucket there;
    private final Map<Map<String, String>, Boolean> tried = new ConcurrentHashMap<>();

    ForeignEncryption(ForeignBucket there) {
        this.there = there;
    }

    /**
     * Empty if the store does not encrypt. Any other refusal of the last candidate is thrown.
     *
     * @param ofRule the headers that name the rule's KMS key; empty for none
     */
    Optional<Map<String, String>> headers(String key, Map<String, String> ofRule) throws RemoteException {
        List<Map<String, String>> candidates = ofRule.isEmpty() ? WITHOUT_KEY : List.of(ofRule);
        for (Map<String, String> headers : candidates) {
            try {
                Boolean known = tried.get(headers);
                boolean works = known == null ? encrypts(key, headers) : known;
                tried.put(headers, works);
                if (works) {
                    return Optional.of(headers);
                }
            } catch (RemoteException e) {
                // A policy may deny uploads without the header.
                if (e.isUnsupported()) {
                    tried.put(headers, false);
                } else if (!e.isDenial() || headers.equals(candidates.getLast())) {
                    throw e;
                }
            }
        }
        return Optional.empty();
    }

    /** MinIO names the encryption only in its answer to a part. */
    private boolean encrypts(String key, Map<String, String> headers) throws RemoteException {
        CreateMultipartUploadResponse upload = there.client()
                .call(s3 -> s3.createMultipartUpload(b -> b.bucket(there.name())
                        .key(key)
                        .overrideConfiguration(call -> headers.forEach(call::putHeader))));
        try {
            return upload.serverSideEncryptionAsString() != null
                    || sendPart(key, upload.uploadId()).serverSideEncryptionAsString() != null;
        } finally {
            abort(key, upload.uploadId());
        }
    }

    private UploadPartResponse sendPart(String key, String upload) throws RemoteException {
        return there.client()
                .call(s3 -> s3.uploadPart(
                        b -> b.bucket(there.name())
                                .key(key)
                                .uploadId(upload)
                                .partNumber(1)
                                .contentMD5(WriteTrial.MD5_OF_PART),
                        RequestBody.fromString(WriteTrial.PART)));
    }

    private void abort(String key, String upload) {
        try {
            there.client()
                    .call(s3 -> s3.abortMultipartUpload(
                            b -> b.bucket(there.name()).key(key).uploadId(upload)));
        } catch (RemoteException e) {
            // The upload has no data of a client, and is left to the lifecycle rules there.
        }
    }
}
