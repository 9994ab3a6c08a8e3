package io.coffer.common.metadata.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Reply;
import java.util.List;

/** The extents that a query has found. */
public record ExtentsReply(List<ExtentId> extents) implements Reply {
    public ExtentsReply {
        extents = List.copyOf(extents);
    }
}
