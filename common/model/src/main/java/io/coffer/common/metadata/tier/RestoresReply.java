package io.coffer.common.metadata.tier;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ReplyMessages;
import io.coffer.proto.metadata.TierMessages;
import java.util.List;

/** Restores of archived versions. */
public record RestoresReply(List<VersionRestore> restores) implements Reply {

    public RestoresReply {
        restores = List.copyOf(restores);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getRestoresBuilder().addAllRestores(Messages.map(restores, VersionRestore::toMessage));
    }

    public static RestoresReply fromMessage(TierMessages.RestoresReply m) {
        return new RestoresReply(Messages.map(m.getRestoresList(), VersionRestore::fromMessage));
    }
}
