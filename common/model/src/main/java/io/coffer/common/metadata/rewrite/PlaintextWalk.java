package io.coffer.common.metadata.rewrite;

import io.coffer.common.id.BucketId;
import java.nio.ByteBuffer;

/**
 * A queued walk over the rows of a bucket, or of one key, that may have plaintext.
 *
 * @param key empty for all keys
 * @param sequence changes each time the walk advances
 * @param position where the walk continues; see {@link FindRuns}
 * @param again whether the key was queued once more meanwhile, so that the walk starts again at its end
 * @param problem the reason why plaintext has stayed; empty if there is none
 */
public record PlaintextWalk(
        BucketId bucket,
        String key,
        long sequence,
        ByteBuffer position,
        long scannedBytes,
        boolean again,
        String problem) {
    public PlaintextWalk {
        position = position.asReadOnlyBuffer();
    }
}
