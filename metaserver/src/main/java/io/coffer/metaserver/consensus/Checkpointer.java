package io.coffer.metaserver.consensus;

import io.coffer.common.io.FileSystem;
import io.coffer.metaserver.consensus.ratis.Retention;
import java.io.IOException;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.statemachine.StateMachineStorage;
import org.apache.ratis.util.function.CheckedRunnable;

/**
 * Decides when a group's checkpoint is due, takes it, and tells which older ones and how much of the log can go. One thread takes a checkpoint,
 * and Ratis' apply thread announces it afterwards. Thread-safe.
 */
final class Checkpointer {
    private final FileSystem directory;
    private final Checkpoints checkpoints;
    private final GuardedState state;
    private final Retention retention;
    private final RaftSettings settings;
    private final Runnable due;

    /** Held while a checkpoint is taken; before the lock of the state. */
    private final ReentrantLock checkpointing = new ReentrantLock();

    // Used by the applier alone.
    private long seenIndex = LogPosition.NONE.index();
    private long bytesSinceCheckpoint;
    private long commandsSinceCheckpoint;

    /** When the newest checkpoint was announced, or this was made. */
    private volatile long checkpointNanos = System.nanoTime();

    /** A checkpoint on disk that has not been announced to Ratis. */
    private volatile LogPosition unannounced = LogPosition.NONE;

    /** @param due called when the log has grown so much that it is time for a checkpoint */
    Checkpointer(FileSystem directory, GuardedState state, Retention retention, RaftSettings settings, Runnable due) {
        this.directory = directory;
        this.checkpoints = new Checkpoints(directory);
        this.state = state;
        this.retention = retention;
        this.settings = settings;
        this.due = due;
    }

    StateMachineStorage storage() {
        return checkpoints;
    }

    /** Announces and returns the newest checkpoint of a state that is being opened. If it has entries and no checkpoint, one is taken first. */
    LogPosition announceNewest(ReplicatedState opened) throws IOException {
        LogPosition checkpoint = checkpoints.newest().orElse(LogPosition.NONE);
        if (checkpoint.isNone() && !opened.applied().isNone()) {
            checkpoint = checkpoints.take(opened);
        }
        if (!checkpoint.isNone()) {
            checkpoints.announce(checkpoint);
        }
        seenIndex = checkpoint.index();
        return checkpoint;
    }

    /** Notes that a received checkpoint has replaced the state. Called by the apply thread. */
    void received() {
        unannounced = LogPosition.NONE;
        bytesSinceCheckpoint = 0;
        commandsSinceCheckpoint = 0;
    }

    /** Notes an entry that Ratis has delivered. Called by the apply thread. */
    void seen(long index, long bytes, int commands) {
        seenIndex = index;
        bytesSinceCheckpoint += bytes;
        commandsSinceCheckpoint += commands;
        if (bytesSinceCheckpoint >= settings.checkpointLogBytes()
                || commandsSinceCheckpoint >= settings.checkpointCommands()) {
            bytesSinceCheckpoint = 0;
            commandsSinceCheckpoint = 0;
            due.run();
        }
    }

    /**
     * Takes a checkpoint if there is anything new since the last one.
     *
     * @return whether Ratis should now be asked for a snapshot, which announces it
     */
    boolean take() throws IOException {
        checkpointing.lock();
        try {
            return state.use(this::takeIfNew, false);
        } finally {
            checkpointing.unlock();
        }
    }

    private boolean takeIfNew(ReplicatedState open) throws IOException {
        if (open.applied().index() <= checkpoints.announcedIndex()) {
            return false;
        }
        // A scrub would take the replacement of a checkpoint by one of the same name for damage.
        if (!open.applied().equals(unannounced)) {
            unannounced = checkpoints.take(open);
        }
        return true;
    }

    /** Announces the checkpoint that {@link #take} has put on disk. Called by the apply thread. */
    void announceTaken() throws IOException {
        LogPosition taken = unannounced;
        if (taken.index() > checkpoints.announcedIndex() && taken.index() <= seenIndex) {
            checkpoints.announce(taken);
            checkpointNanos = System.nanoTime();
        }
    }

    /** Copies the state into a new directory, with at least the entries applied so far. The copy is the caller's, and no checkpoint of the group. */
    void copyState(String newDirectory) throws IOException {
        exclusively(() -> state.useOrThrow(open -> {
            checkpoints.requireRoom(open);
            open.checkpoint(newDirectory);
        }));
    }

    void prune(int keep) throws IOException {
        whileOpen(() -> checkpoints.prune(keep, hasRoomToKeep() ? retention.checkpoints() : Set.of()));
    }

    /** Runs the work unless the state is closed. No received checkpoint is installed meanwhile. */
    void whileOpen(CheckedRunnable<IOException> work) throws IOException {
        exclusively(() -> {
            if (state.isOpen()) {
                work.run();
            }
        });
    }

    /** Runs the work while no other thread takes or deletes a checkpoint. */
    <E extends Exception> void exclusively(CheckedRunnable<E> work) throws E {
        checkpointing.lock();
        try {
            work.run();
        } finally {
            checkpointing.unlock();
        }
    }

    /** Up to which entry the log can be purged: the newest checkpoint holds it, and no other member needs it. */
    long purgeable() throws IOException {
        long checkpoint = checkpoints.announcedIndex();
        return hasRoomToKeep() ? retention.unneeded(checkpoint) : checkpoint;
    }

    private boolean hasRoomToKeep() throws IOException {
        FileSystem.Space space = directory.space();
        return space.usableBytes() >= space.totalBytes() / ConsensusLimits.SPARE_PART;
    }

    /** The last entry in the newest checkpoint; -1 for none. */
    long newestIndex() {
        return checkpoints.announcedIndex();
    }

    /** How long ago the newest checkpoint was announced; if that was before the start, how long ago the start was. */
    Duration sinceNewest() {
        return Duration.ofNanos(System.nanoTime() - checkpointNanos);
    }
}
