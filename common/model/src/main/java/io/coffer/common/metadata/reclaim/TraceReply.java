package io.coffer.common.metadata.reclaim;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;

/**
 * A page of the search for rows that keep plaintext.
 *
 * @param next the position at which the search goes on; empty at its end
 * @param found whether the row at that position keeps plaintext
 */
public record TraceReply(ByteBuffer next, boolean found) implements Reply {
    public TraceReply {
        next = next.asReadOnlyBuffer();
    }
}
