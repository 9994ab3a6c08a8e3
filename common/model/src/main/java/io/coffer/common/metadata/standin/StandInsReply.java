package io.coffer.common.metadata.standin;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import java.util.List;

/**
 * A page of the stand-ins that wait to be coded.
 *
 * @param extents whole extents as they are stored, so without a seal even if they are encrypted
 * @param waiting how many wait in the whole group
 * @param waitingBytes the sum of their lengths
 */
public record StandInsReply(List<ExtentSlice> extents, long waiting, long waitingBytes) implements Reply {
    public StandInsReply {
        extents = List.copyOf(extents);
    }
}
