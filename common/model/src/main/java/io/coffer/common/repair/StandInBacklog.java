package io.coffer.common.repair;

import io.coffer.common.metadata.standin.StandInsReply;

/**
 * The temporarily replicated extents (stand-ins) of all bucket groups that wait to be erasure-coded, or for a site.
 *
 * @param silentGroups the number of bucket groups that did not answer, whose extents are not counted
 */
public record StandInBacklog(long waiting, long bytes, int silentGroups) {
    public static final StandInBacklog NONE = new StandInBacklog(0, 0, 0);

    public StandInBacklog plus(StandInsReply group) {
        return new StandInBacklog(waiting + group.waiting(), bytes + group.waitingBytes(), silentGroups);
    }

    public StandInBacklog plusSilentGroup() {
        return new StandInBacklog(waiting, bytes, silentGroups + 1);
    }
}
