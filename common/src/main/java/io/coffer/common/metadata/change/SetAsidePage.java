package io.coffer.common.metadata.change;

import io.coffer.common.codec.Messages;
import io.coffer.common.metadata.Reply;
import io.coffer.proto.metadata.ChangeMessages;
import io.coffer.proto.metadata.ReplyMessages;
import java.util.List;

/** Some changes that a consumer has set aside, oldest first. The page after the last one is empty. */
public record SetAsidePage(List<RefusedChange> changes) implements Reply {
    public SetAsidePage {
        changes = List.copyOf(changes);
    }

    @Override
    public void writeTo(ReplyMessages.Reply.Builder envelope) {
        envelope.getSetAsideBuilder().addAllChanges(Messages.map(changes, RefusedChange::toMessage));
    }

    public static SetAsidePage fromMessage(ChangeMessages.SetAsidePage m) {
        return new SetAsidePage(Messages.map(m.getChangesList(), RefusedChange::fromMessage));
    }
}
