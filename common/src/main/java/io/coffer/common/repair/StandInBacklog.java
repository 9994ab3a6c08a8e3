package io.coffer.common.repair;

import io.coffer.common.metadata.standin.StandInsReply;

/**
 * The stand-ins that wait to be coded, in all bucket groups together.
 *
 * @param silentGroups bucket groups that did not answer, whose stand-ins are not counted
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
