package io.coffer.common.metadata.change;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** Some changes that a consumer has set aside, oldest first. The page after the last one is empty. */
public record SetAsidePage(List<RefusedChange> changes) implements Reply {
    public SetAsidePage {
        changes = List.copyOf(changes);
    }
}
