package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;

/** A volume after it was created or changed. */
public record VolumeReply(Volume volume) implements Reply {
    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getVolumeBuilder().setVolume(volume.toMessage());
    }

    public static VolumeReply fromMessage(ReplyMessages.VolumeReply m) {
        return new VolumeReply(Volume.fromMessage(m.getVolume()));
    }
}
