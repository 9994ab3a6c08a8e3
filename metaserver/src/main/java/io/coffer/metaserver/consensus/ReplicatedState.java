package io.coffer.metaserver.consensus;

import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.Query;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.metaserver.command.ChangesHash;
import io.coffer.metaserver.command.Difference;
import io.coffer.metaserver.command.Failures;
import io.coffer.metaserver.command.Outcome;
import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * The state that all members of a group compute identically from its log. One thread at a time calls {@link #apply}, and any thread
 * the other methods. None is called after {@link #close}.
 */
public interface ReplicatedState extends Closeable {
    /** The last entry that {@link #apply} took, in this life or in what an earlier one made durable. */
    LogPosition applied();

    /**
     * Applies a batch atomically, position included. It needn't be durable on return: the log keeps it until a checkpoint has it.
     *
     * @param batch read-only
     * @return an outcome per command, in the batch's order
     * @throws IOException if the disk or the state is damaged; anything else that is thrown is the entry's fault
     */
    List<Outcome> apply(LogPosition at, ByteBuffer batch) throws IOException;

    /** Counts a batch that {@link #apply} threw at as applied, and changes nothing else. */
    void skip(LogPosition at) throws IOException;

    /** This member leads the group now, and has applied all that was committed. It must return at once. */
    default void leadershipGained() {}

    /** The version of the cluster that it has reached. */
    int version();

    /** Returns the commands on which the rules have failed, for inclusion in this member's batches. */
    Failures failures();

    /** Returns the hash of the last entries' changes, for inclusion in this member's batches. */
    default ChangesHash changes() {
        return ChangesHash.NONE;
    }

    /** The last entries found that changed something else here than on the leader. Empty if there are none since this was opened. */
    default Optional<Difference> difference() {
        return Optional.empty();
    }

    /** The group that is being forked from it. A checkpoint at the entry that names a child can be opened as that child. The applying thread asks. */
    default Optional<GroupId> forking() {
        return Optional.empty();
    }

    /** Its time, milliseconds since 1970: no batch that it took was stamped later. The applying thread asks. */
    long timeMillis();

    /** Answers from everything applied so far. */
    <R extends Reply> R answer(Query<R> query) throws RefusedException;

    /** The same without waiting for a disk; empty if that can't be. */
    <R extends Reply> Optional<R> answerFromMemory(Query<R> query) throws RefusedException;

    /** Its approximate size, without a read of the disk; 0 if it is unknown. */
    default long bytes() {
        return 0;
    }

    /** About how many bytes {@link #checkpoint} would write. */
    long unflushedBytes() throws IOException;

    /**
     * Makes everything applied before the call durable, here and as a copy in a new directory that shares this state's files
     * where it can and can be opened as a state of its own. The copy's files and names are durable on return. May run beside
     * {@link #apply}.
     *
     * <p>Files of two checkpoints of one group, on whatever server, are the same if their names, lengths, and first and last 64 KiB are. (RocksDB's
     * tables end with the ids of the database and the session that wrote them. Its files of large values have no ids: they hold rows in the order
     * of numbers that only rise, so the ends and the length tell which.)
     */
    void checkpoint(String directory) throws IOException;

    /** Rewrites its files without the content that was deleted before the call. It takes long, and may run beside {@link #apply}. */
    default void purgeDeleted() throws IOException {}

    /** Makes {@link #purgeDeleted} fail soon, because the state is about to be closed. */
    default void cancelPurge() {}

    /** The paths of the complete, unchanging files that it needs now. It may delete any of them later. */
    List<String> files() throws IOException;

    /**
     * Verifies the other files that it needs to be opened again.
     *
     * @throws io.coffer.common.io.DamagedFileException if one is damaged
     */
    void verifyStructure() throws IOException;

    /** How its files and those of its checkpoints are verified, also after it was closed. */
    StateCheck check();

    /** Makes everything applied durable, and ends. */
    @Override
    void close() throws IOException;

    /** Opens, or creates, the state of a group in a directory. */
    @FunctionalInterface
    interface Opener {
        ReplicatedState open(GroupId group, String directory) throws IOException;
    }
}
