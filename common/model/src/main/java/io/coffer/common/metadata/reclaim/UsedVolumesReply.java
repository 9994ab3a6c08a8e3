package io.coffer.common.metadata.reclaim;

import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The volumes in which one page of a group's extents lie, among those that were asked about.
 *
 * @param next the search goes on after this extent; null if it is complete
 */
public record UsedVolumesReply(
        List<VolumeId> volumes, @Nullable ExtentId next) implements Reply {
    public UsedVolumesReply {
        volumes = List.copyOf(volumes);
    }
}
