package io.coffer.gateway.feature.replication.link;

import io.coffer.common.checksum.ChecksumAlgorithm;
import io.coffer.common.id.VersionId;
import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.encryption.Encryption;
import io.coffer.common.metadata.object.ObjectAttributes;
import io.coffer.common.metadata.object.ObjectVersion;
import io.coffer.common.metadata.object.Provenance;
import io.coffer.common.metadata.object.StoredChecksum;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.remote.RemoteException;
import io.coffer.proto.metadata.ReplicaMessages.ReplicaRequest;
import java.io.IOException;
import java.io.InputStream;

/**
 * Whether another Coffer encrypts. A cluster at version 8 without an encryption key does not, and no answer of release 0.5.0 tells that.
 * So it gets an empty replica with a wrong checksum, which it refuses for its encryption or else for that checksum. Blocks.
 */
enum CofferEncryption {
    OFFERED,
    LACKING,
    UNKNOWN;

    private static final String ETAG_OF_NOTHING = "d41d8cd98f00b204e9800998ecf8427e";

    /** The CRC32 of no bytes is 0. */
    private static final StoredChecksum WRONG =
            new StoredChecksum(ChecksumAlgorithm.CRC32, StoredChecksum.Type.FULL_OBJECT, "AAAAAQ==");

    /** @param key one that the sender may replicate; nothing is stored under it */
    static CofferEncryption of(Peer peer, Bucket source, String key) throws RequestException {
        ObjectVersion empty = new ObjectVersion(
                key,
                new VersionId(1),
                false,
                true,
                false,
                source.owner(),
                ETAG_OF_NOTHING,
                0,
                1,
                0,
                WRONG,
                ObjectAttributes.EMPTY.withEncryption(Encryption.STORE_KEY),
                0,
                Provenance.of(Provenance.Source.CLIENT, ""));
        ReplicaRequest head = ReplicaRequest.newBuilder()
                .setVersion(empty.toMessage())
                .setStep(ReplicaRequest.Step.WHOLE)
                .build();
        try {
            peer.send(key, ReplicaFrame.length(head, 0), () -> ReplicaFrame.write(head, InputStream.nullInputStream()));
            return UNKNOWN;
        } catch (RemoteException e) {
            if (e.code().equals(RequestError.BAD_DIGEST.code())) {
                return OFFERED;
            }
            return e.code().equals(RequestError.NOT_IMPLEMENTED.code()) ? LACKING : UNKNOWN;
        } catch (IOException e) {
            return UNKNOWN;
        }
    }
}
