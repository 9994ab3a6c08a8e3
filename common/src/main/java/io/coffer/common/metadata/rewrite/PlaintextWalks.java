package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * A page of the queue of a group.
 *
 * @param neverAny whether the group has always encrypted, so that its queue stays empty
 */
public record PlaintextWalks(List<PlaintextWalk> walks, boolean neverAny) implements Reply {
    public PlaintextWalks {
        walks = List.copyOf(walks);
    }
}
