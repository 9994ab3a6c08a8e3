package io.coffer.common.metadata.object;

import java.nio.ByteBuffer;

/**
 * Identifies a request that a client may repeat. Both parts are hashes, so their length does not depend on the client's input.
 *
 * @param high the upper half of the hash of bucket, account and token
 * @param low the lower half of that hash
 * @param fingerprint the hash of the request's parameters, which is equal for a repeated request
 */
public record ClientToken(long high, long low, ByteBuffer fingerprint) {
    public ClientToken {
        fingerprint = fingerprint.asReadOnlyBuffer();
    }
}
