package io.coffer.metaserver.consensus;

import io.coffer.common.id.GroupId;
import io.coffer.metaserver.command.Difference;
import java.io.IOException;
import java.util.Optional;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.DivisionInfo;
import org.apache.ratis.server.RaftServer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells an operator that a group's state on this server has come to differ from its leader's. The group goes on: nobody knows yet which of them is
 * right. The thread that applies looks; any thread asks whether there is a difference.
 */
final class DifferenceAlarm {
    private static final Logger LOG = LoggerFactory.getLogger(DifferenceAlarm.class);

    private final GroupId group;
    private volatile Optional<Difference> known = Optional.empty();
    private long toldNanos;

    DifferenceAlarm(GroupId group) {
        this.group = group;
    }

    /** Whether a difference was found since the state was opened. */
    boolean isRaised() {
        return known.isPresent();
    }

    /** A state was opened. */
    void clear() {
        known = Optional.empty();
    }

    /**
     * Takes note of what the state has found, and logs the first difference at once, later ones from time to time.
     *
     * @param term the term of the entry that carried the leader's hash
     */
    void look(Optional<Difference> found, RaftServer server, RaftGroupId raftGroup, long term) {
        if (found.equals(known)) {
            return;
        }
        long now = System.nanoTime();
        if (found.isPresent() && (known.isEmpty() || now - toldNanos > ConsensusLimits.DIFFERENCE_REPEATS.toNanos())) {
            toldNanos = now;
            LOG.error(
                    "group {}: what entries {} to {} have changed on this server, {}, differs from what they have changed on {}:"
                            + " the metadata of these members aren't the same any more",
                    group.value(),
                    found.get().first(),
                    found.get().last(),
                    server.getId(),
                    leaderOf(server, raftGroup, term));
        }
        known = found;
    }

    private static String leaderOf(RaftServer server, RaftGroupId raftGroup, long term) {
        try {
            DivisionInfo info = server.getDivision(raftGroup).getInfo();
            RaftPeerId leader = info.getLeaderId();
            if (leader != null && info.getCurrentTerm() == term) {
                return "its leader, " + leader;
            }
        } catch (IOException e) {
            LOG.debug("group {} is being opened or closed", raftGroup, e);
        }
        return "the leader of term " + term;
    }
}
