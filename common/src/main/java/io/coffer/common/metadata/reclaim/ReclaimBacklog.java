package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReclaimMessages;
import io.coffer.proto.metadata.ReplyMessages;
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

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getReclaimBacklogBuilder()
                .setFirstExtentMillis(firstExtentMillis)
                .setFirstReleaseMillis(firstReleaseMillis)
                .addAllPostponedVolumes(Messages.map(postponedVolumes, VolumeId::value))
                .setPostponedExtents(postponedExtents);
    }

    public static ReclaimBacklog fromMessage(ReclaimMessages.ReclaimBacklog m) {
        return new ReclaimBacklog(
                m.getFirstExtentMillis(),
                m.getFirstReleaseMillis(),
                Messages.map(m.getPostponedVolumesList(), VolumeId::new),
                m.getPostponedExtents());
    }
}
