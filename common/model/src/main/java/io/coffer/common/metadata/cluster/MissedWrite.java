package io.coffer.common.metadata.cluster;

import io.coffer.common.id.VolumeId;
import io.coffer.proto.metadata.ClusterMessages;

/** A chunk that a member has missed, described by its extent's creation time and the volume epoch of the write. */
public record MissedWrite(VolumeId volume, long epoch, int index, long bornMillis) {
    public ClusterMessages.MissedWrite toMessage() {
        return ClusterMessages.MissedWrite.newBuilder()
                .setVolume(volume.value())
                .setEpoch(epoch)
                .setIndex(index)
                .setBornMillis(bornMillis)
                .build();
    }

    public static MissedWrite fromMessage(ClusterMessages.MissedWrite m) {
        return new MissedWrite(new VolumeId(m.getVolume()), m.getEpoch(), m.getIndex(), m.getBornMillis());
    }
}
