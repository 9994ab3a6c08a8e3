package io.coffer.common.metadata.object;

import java.nio.ByteBuffer;

/**
 * Identifies a request that a client may repeat. Both parts are hashes, so their length does not depend on the client's input.
 *
 * @param high of the name of bucket, account and token
 * @param low of the same
 * @param fingerprint of the request's parameters: a repeated request has the same
 */
public record ClientToken(long high, long low, ByteBuffer fingerprint) {
    public ClientToken {
        fingerprint = fingerprint.asReadOnlyBuffer();
    }
}
