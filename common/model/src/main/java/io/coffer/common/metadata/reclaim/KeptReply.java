package io.coffer.common.metadata.reclaim;

import io.coffer.common.codec.Messages;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.object.ExtentSlice;
import io.coffer.proto.metadata.ReclaimMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The result of one part of a search among the extents that are kept for a backup.
 *
 * @param nextMillis no extent that the search wants is due earlier
 * @param complete whether the search has reached the present
 * @param retiredBytes by volume, the replaced copies that have not reached the queue yet; only from a search for replaced copies
 */
public record KeptReply(List<ExtentSlice> extents, long nextMillis, boolean complete, Map<VolumeId, Long> retiredBytes)
        implements Reply {
    public KeptReply {
        extents = List.copyOf(extents);
        retiredBytes = Map.copyOf(retiredBytes);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        ReclaimMessages.KeptReply.Builder m = envelope.getKeptBuilder()
                .addAllExtents(Messages.map(extents, ExtentSlice::toMessage))
                .setNextMillis(nextMillis)
                .setComplete(complete);
        retiredBytes.forEach((volume, bytes) -> m.putRetiredBytes(volume.value(), bytes));
    }

    public static KeptReply fromMessage(ReclaimMessages.KeptReply m) {
        Map<VolumeId, Long> retired = new HashMap<>();
        m.getRetiredBytesMap().forEach((volume, bytes) -> retired.put(new VolumeId(volume), bytes));
        return new KeptReply(
                Messages.map(m.getExtentsList(), ExtentSlice::fromMessage),
                m.getNextMillis(),
                m.getComplete(),
                retired);
    }
}
