package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * A page of the queue of a group.
 *
 * @param neverAny whether the group has always encrypted, so that its queue stays empty
 * @param renewalMillis that of the last {@link PlaintextCommand.BeginReencryption} in a list of walks; otherwise 0
 */
public record PlaintextWalks(List<PlaintextWalk> walks, boolean neverAny, long renewalMillis) implements Reply {
    public PlaintextWalks {
        walks = List.copyOf(walks);
    }
}
