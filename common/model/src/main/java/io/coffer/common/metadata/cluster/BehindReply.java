package io.coffer.common.metadata.cluster;

import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * The answer to a report of missed writes.
 *
 * @param stale volumes whose members have changed since the write: it doesn't count
 */
public record BehindReply(List<VolumeId> stale) implements Reply {
    public BehindReply {
        stale = List.copyOf(stale);
    }
}
