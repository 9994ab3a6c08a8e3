package io.coffer.common.metadata.object;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;

/**
 * The result of one step of a purge.
 *
 * @param versions deleted, delete markers included
 * @param kept locked ones
 * @param last where to go on after; empty when the partition is done
 */
public record PurgedReply(long versions, long bytes, long kept, ByteBuffer last) implements Reply {
    public PurgedReply {
        last = last.asReadOnlyBuffer();
    }
}
