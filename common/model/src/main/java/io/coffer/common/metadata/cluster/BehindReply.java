package io.coffer.common.metadata.cluster;

import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * The answer to a report of missed writes.
 *
 * @param stale the volumes whose members have changed since the write, which therefore must not be acknowledged
 */
public record BehindReply(List<VolumeId> stale) implements Reply {
    public BehindReply {
        stale = List.copyOf(stale);
    }
}
