package io.coffer.common.metadata.reclaim;

import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import java.util.List;

/** The extents whose chunks are due to be deleted. */
public record ReclaimReply(List<ExtentSlice> extents) implements Reply {
    public ReclaimReply {
        extents = List.copyOf(extents);
    }
}
