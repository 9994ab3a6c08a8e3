package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.codec.Messages;
import io.coffer.common.id.ExtentId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReclaimMessages;
import io.coffer.proto.metadata.ReplyMessages;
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

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        ReclaimMessages.UsedVolumesReply.Builder m =
                envelope.getUsedVolumesBuilder().addAllVolumes(Messages.map(volumes, VolumeId::value));
        if (next != null) {
            m.setNext(IdCodec.encode(next));
        }
    }

    public static UsedVolumesReply fromMessage(ReclaimMessages.UsedVolumesReply m) {
        return new UsedVolumesReply(
                Messages.map(m.getVolumesList(), VolumeId::new), m.hasNext() ? IdCodec.extent(m.getNext()) : null);
    }
}
