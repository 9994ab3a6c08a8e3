package io.coffer.common.metadata.reclaim;

import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * The work that waits in a group's reclaim queue. Times are those of the queue's clock, and {@link Long#MAX_VALUE} stands for none.
 *
 * @param firstExtentMillis the due time of the oldest extent that is not postponed
 * @param firstReleaseMillis the due time of the oldest release
 * @param postponedVolumes the volumes that have postponed deletions
 */
public record ReclaimBacklog(
        long firstExtentMillis, long firstReleaseMillis, List<VolumeId> postponedVolumes, long postponedExtents)
        implements Reply {
    public ReclaimBacklog {
        postponedVolumes = List.copyOf(postponedVolumes);
    }
}
