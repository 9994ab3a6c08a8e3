package io.coffer.metaserver.consensus;

import org.apache.ratis.server.RaftServer;

/** Receives the events of a group's state machine. Called by Ratis' threads: return at once. */
interface GroupListener {
    /** Ratis has locked the storage of the division, and opens its state and log next. */
    void starting(RaftServer.Division division);

    /** The log has grown so much since the last checkpoint that it is time for one. */
    void checkpointDue();

    /** Files of the group were found damaged. It goes on as far as it can. */
    void damaged();

    /** Ratis has closed the member, because an election showed that it does not belong to the group. */
    void dismissed(GroupStateMachine dismissed);

    /** The group can't go on here. Called once. */
    void failed(GroupStateMachine failed, Throwable why);
}
