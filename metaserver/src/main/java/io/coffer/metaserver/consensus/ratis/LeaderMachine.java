package io.coffer.metaserver.consensus.ratis;

import java.io.IOException;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.StateMachine;

/** A group's state machine as a {@link MemberAppender} needs it, which gets it from Ratis. Thread-safe. */
public interface LeaderMachine extends StateMachine {
    /** Returns the retention of data for the other members while this one leads. */
    Retention retention();

    /** Verifies that a checkpoint has all its files, before it is offered. */
    void verifyCheckpoint(SnapshotInfo checkpoint) throws IOException;

    /** Compares a file with its checksums, before it is sent. */
    void verifyFile(String path) throws IOException;

    /** Takes note of a failed read of the log, which damage may have caused. */
    void logUnreadable(IOException why);
}
