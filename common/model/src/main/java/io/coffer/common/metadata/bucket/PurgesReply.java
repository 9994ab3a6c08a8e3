package io.coffer.common.metadata.bucket;

import io.coffer.common.metadata.Reply;
import java.util.List;

/** The purges that are under way, or that have ended at locked versions. */
public record PurgesReply(List<Purge> purges) implements Reply {
    public PurgesReply {
        purges = List.copyOf(purges);
    }
}
