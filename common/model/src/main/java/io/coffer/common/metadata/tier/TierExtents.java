package io.coffer.common.metadata.tier;

import io.coffer.common.id.ExtentId;
import io.coffer.common.metadata.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The extents in use that one page of a group's extents has in a remote tier.
 *
 * @param next the list goes on after this extent; null if it is complete
 */
public record TierExtents(List<Extent> extents, @Nullable ExtentId next) implements Reply {
    /** An extent with the number of its stored bytes. */
    public record Extent(ExtentId id, long length) {}

    public TierExtents {
        extents = List.copyOf(extents);
    }
}
