package io.coffer.common.metadata.cluster;

import io.coffer.common.cluster.Volume;
import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * How often a member of a volume has missed writes.
 *
 * @param volume as it was when the marks were read
 * @param setbacks the count for each slot, as in {@link SlotSetbacks}
 */
public record MarksReply(long marks, Volume volume, List<Long> setbacks) implements Reply {
    public MarksReply {
        setbacks = List.copyOf(setbacks);
    }
}
