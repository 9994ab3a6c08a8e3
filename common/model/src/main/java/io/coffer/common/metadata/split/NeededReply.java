package io.coffer.common.metadata.split;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Reply;
import java.util.List;

/** The extents that a group needs, and the relatives that it had at the same moment. */
public record NeededReply(List<ExtentId> extents, ForkHistory history) implements Reply {
    public NeededReply {
        extents = List.copyOf(extents);
    }
}
