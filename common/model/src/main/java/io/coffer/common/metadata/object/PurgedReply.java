package io.coffer.common.metadata.object;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;

/**
 * The result of one step of a purge.
 *
 * @param versions the number of deleted versions, including delete markers
 * @param kept the number of locked versions that were kept
 * @param last the position after which the next step begins; empty when the partition is done
 */
public record PurgedReply(long versions, long bytes, long kept, ByteBuffer last) implements Reply {
    public PurgedReply {
        last = last.asReadOnlyBuffer();
    }
}
