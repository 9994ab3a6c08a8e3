package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.metaserver.consensus.CopySource.LiveLogException;
import io.coffer.metaserver.consensus.ratis.Retention;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.storage.RaftStorageDirectory;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of one group in one other directory: its log, entry by entry, and its newest checkpoint. That is all a group needs to be opened
 * there.
 *
 * <p>Its thread appends what the live log is about to sync, beside that sync. When it has caught up, it is waited for: no entry is applied, and so
 * none is acknowledged, before it is on this disk as well. Another thread copies a checkpoint, now and then.
 */
final class GroupCopier implements Retention.Member {
    private static final Logger LOG = LoggerFactory.getLogger(GroupCopier.class);

    /** Entries that are stored with one sync; about as many as the group has under way. */
    private static final int BATCH = ConsensusLimits.PENDING_ENTRIES;

    private static final Duration RETRY = Duration.ofSeconds(2);

    /** The pause doubles up to here while filling a directory fails again and again. */
    private static final Duration LONGEST_RETRY = Duration.ofMinutes(1);

    private static final Duration IDLE = Duration.ofMillis(200);

    private static final long NOTHING_NEEDED = Long.MAX_VALUE;

    private final FileSystem live;
    private final CopySource source;
    private final FileSystem target;
    private final RaftPeerId self;
    private final RaftSettings settings;
    private final Owner owner;
    private final ReentrantLock copyingCheckpoint = new ReentrantLock();
    private final Thread thread;
    private final CopyScrub scrub = new CopyScrub(this);

    /** A complete copy that already exists; used only by the copier's thread once it runs. */
    private @Nullable LogCopy resumed;

    private volatile boolean closing;

    /** The damage that a scrub has found in the copy, until the copy is filled again. */
    private volatile @Nullable DamagedFileException damage;

    /** Why it has ended by itself. */
    private volatile @Nullable LiveLogException ended;

    private volatile boolean retired;

    /** Whether entries are applied only when they are here. */
    private volatile boolean waitedFor;

    /** The last entry that is on the disk. */
    private volatile long stored = LogPosition.NONE.index();

    /** The applying thread, while it waits. */
    private volatile @Nullable Thread waiting;

    /** The checkpoint that is being copied. */
    private volatile long receives = LogPosition.NONE.index();

    /** The live log must keep what is behind this entry. */
    private volatile long has;

    /** The last entry in the newest checkpoint here. */
    private volatile long checkpoint = LogPosition.NONE.index();

    /** When its disk last did something, by {@link System#nanoTime}. */
    private volatile long answered = System.nanoTime();

    /** The callbacks to the directory's owner; called by this copier's threads, and by the thread that waits. */
    interface Owner {
        /** Throws unless the directory is there, and others know that it isn't complete. */
        void requireFillable(GroupCopier copier) throws IOException;

        /** From now on it has every entry before that is applied. */
        void inStep(GroupCopier copier) throws IOException;

        /** It can't be written, or lacks what the live log has no more. It isn't waited for any more once the other directories know. */
        void failed(GroupCopier copier, Throwable why);
    }

    /**
     * @param live the group's directory
     * @param target where its copy is, or will be
     */
    GroupCopier(String name, FileSystem live, FileSystem target, RaftPeerId self, RaftSettings settings, Owner owner) {
        this.self = self;
        this.live = live;
        this.source = new CopySource(live, self, () -> closing);
        this.target = target;
        this.settings = settings;
        this.owner = owner;
        this.has = NOTHING_NEEDED;
        this.thread = Thread.ofPlatform().daemon().name(name).unstarted(this::run);
    }

    /**
     * Goes on with a copy that had everything when the group was closed. Call before the group is opened: an entry that is here and not in the live
     * log, as the process was killed or the live disk lost it, is added to that.
     *
     * @throws LiveLogException if the live log can't be read or written
     */
    void resume() throws IOException, LiveLogException {
        checkpoint = new Checkpoints(target).newest().orElse(LogPosition.NONE).index();
        LogCopy found = new CopyResumption(live, target, self, settings).open(checkpoint);
        resumed = found;
        stored = found.next() - 1;
        has = stored;
        waitedFor = true;
    }

    static FileSystem logOf(FileSystem group) {
        return group.subdirectory(RaftStorageDirectory.CURRENT_DIR_NAME);
    }

    /** Begins; the live log is open. */
    void start(RaftLog opened, GroupIntegrity integrity) {
        source.opened(opened, integrity);
        thread.start();
    }

    // Called by the group

    /** The live log is about to sync its newest entries. */
    void wake() {
        LockSupport.unpark(thread);
    }

    /**
     * Waits until it has an entry, or isn't waited for any more. One thread calls this.
     *
     * @throws IOException if it has ended: nobody knows whether the entry is there
     * @throws IllegalStateException the same, if no disk is to blame
     */
    void awaitStored(long index) throws IOException {
        if (stored >= index || !waitedFor) {
            return;
        }
        waiting = Thread.currentThread();
        long since = System.nanoTime();
        while (stored < index && waitedFor && !retired) {
            if (closing) {
                throw hasEnded();
            }
            if (System.nanoTime() - since > ConsensusLimits.COPY_LAG.toNanos()) {
                owner.failed(this, new IOException("its disk doesn't answer"));
                since = System.nanoTime();
            }
            LockSupport.parkNanos(this, IDLE.toNanos());
        }
        waiting = null;
    }

    private IOException hasEnded() {
        LiveLogException why = ended;
        String what = "the copy in " + CopyChoice.pathOf(target) + " has ended";
        if (why != null && why.getCause() instanceof RuntimeException) {
            throw new IllegalStateException(what, why);
        }
        return new IOException(what, why);
    }

    /** Whether it has what the live log had a moment ago, or isn't waited for. */
    boolean hasEverything() {
        TermIndex last = source.last();
        return last == null || stored >= last.getIndex() || !isWaitedFor() || closing;
    }

    /** Whether no entry is applied that isn't here. */
    boolean isWaitedFor() {
        return waitedFor && !retired;
    }

    /** Whether it has everything, and goes on. */
    boolean isFollowing() {
        return isWaitedFor() && !closing;
    }

    /** Whether a call to its disk is overdue while it is not waited for, or during a scrub. */
    boolean hangs() {
        return scrub.hangs() || (has != NOTHING_NEEDED && silence().compareTo(ConsensusLimits.COPY_PATIENCE) > 0);
    }

    CopyScrub scrub() {
        return scrub;
    }

    FileSystem target() {
        return target;
    }

    /** The last entry in its newest checkpoint. */
    long checkpoint() {
        return checkpoint;
    }

    /** The last entry that is on its disk. */
    long stored() {
        return stored;
    }

    /** Has its thread give the copy up and fill it again. */
    void damaged(DamagedFileException found) {
        damage = found;
        wake();
    }

    boolean isDamaged() {
        return damage != null;
    }

    /** Nothing is acknowledged any more that isn't here already. */
    void end() {
        closing = true;
        wake();
        wakeWaiting();
    }

    /** Nobody waits for it any more. */
    void retire() {
        retired = true;
        end();
    }

    /** Nobody waits for it until it is in step again. */
    void dismiss() {
        waitedFor = false;
        wakeWaiting();
    }

    private void wakeWaiting() {
        Thread waits = waiting;
        if (waits != null) {
            LockSupport.unpark(waits);
        }
    }

    /** The group has a new checkpoint. */
    void checkpointTaken() {
        if (waitedFor && !closing && !copyingCheckpoint.isLocked()) {
            Thread.ofPlatform().daemon().name(thread.getName() + "-checkpoint").start(this::followCheckpoint);
        }
    }

    /** Without it the copy is complete as well, and its log only longer. */
    private void followCheckpoint() {
        try {
            copyCheckpoint(false);
            wake();
        } catch (IOException | RuntimeException e) {
            LOG.info("{}: the copy has no new checkpoint yet: {}", thread.getName(), e.getMessage());
        }
    }

    /** Ends it; what was stored stays. Returns whether it has ended: a disk that hangs isn't waited for. */
    boolean close() {
        end();
        LogCopy unused = resumed;
        try {
            if (unused != null && thread.getState() == Thread.State.NEW) {
                unused.close();
            }
            return (!thread.isAlive() || thread.join(ConsensusLimits.COPY_PATIENCE)) && copiesNoCheckpoint();
        } catch (IOException e) {
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Whoever uses the directory next takes checkpoints of its own there. */
    private boolean copiesNoCheckpoint() throws InterruptedException {
        boolean ended = copyingCheckpoint.tryLock(ConsensusLimits.COPY_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        if (ended) {
            copyingCheckpoint.unlock();
        }
        return ended;
    }

    // Its thread

    private void run() {
        Duration pause = RETRY;
        while (!closing) {
            try (LogCopy copy = resumed == null ? fill() : resumed) {
                resumed = null;
                source.requireEqual(copy.last());
                follow(copy);
            } catch (LiveLogException e) {
                LOG.debug("{} has ended", thread.getName(), e);
                if (waitedFor) {
                    ended = e;
                    closing = true;
                    wakeWaiting();
                    return;
                }
            } catch (IOException | RuntimeException | Error e) {
                if (!closing) {
                    pause = waitedFor ? RETRY : pause.compareTo(LONGEST_RETRY) < 0 ? pause.multipliedBy(2) : pause;
                    owner.failed(this, e);
                }
            }
            has = NOTHING_NEEDED;
            long until = System.nanoTime() + pause.toNanos();
            while (!closing && System.nanoTime() - until < 0) {
                LockSupport.parkNanos(this, until - System.nanoTime());
            }
        }
    }

    /** Replaces the copy, beginning with the newest checkpoint. */
    private LogCopy fill() throws IOException, LiveLogException {
        owner.requireFillable(this);
        // The log is kept from here on, unless the disk hangs.
        answered = System.nanoTime();
        has = LogPosition.NONE.index();
        stored = LogPosition.NONE.index();
        damage = null;
        source.verifyVotes();
        if (target.exists(RaftStorageDirectory.CURRENT_DIR_NAME)
                && !LogCopy.segments(logOf(target)).isEmpty()) {
            verifySource();
        }
        target.deleteRecursively(StateDirectory.NAME);
        LogCopy copy = LogCopy.empty(logOf(target), settings);
        if (!copyCheckpoint(true)) {
            target.deleteRecursively(Checkpoints.DIRECTORY);
        }
        copy.restart(checkpoint + 1);
        // The copy may be complete without any entry behind the checkpoint.
        GroupVotes.write(source.votes(), target);
        return copy;
    }

    /** Reads everything that a refill needs. Even an old or damaged copy is worth keeping while its source is damaged. */
    private void verifySource() throws IOException, LiveLogException {
        GroupIntegrity integrity = source.integrity();
        Checkpoints checkpoints = new Checkpoints(live);
        LogPosition newest = checkpoints.newest().orElse(LogPosition.NONE);
        if (!newest.isNone()) {
            receives = newest.index();
            try {
                integrity.verifyStructure(checkpoints, newest);
                for (String file : checkpoints.files(newest)) {
                    requireGoingOn();
                    integrity.verifyFile(file);
                }
            } finally {
                receives = LogPosition.NONE.index();
            }
        }
        long last = source.index(RaftLog::getFlushIndex);
        for (long index = newest.index() + 1; index <= last; index++) {
            requireGoingOn();
            source.entry(index);
        }
        requireGoingOn();
    }

    private void requireGoingOn() throws IOException {
        if (!goesOn()) {
            throw new IOException("the copy has ended");
        }
    }

    /**
     * Copies the newest checkpoint, unless a copy that had everything has one that is as new.
     *
     * @param refill whether the files there may be from another store, or from a time when this one was used without it
     * @return false if there is none
     */
    private boolean copyCheckpoint(boolean refill) throws IOException {
        copyingCheckpoint.lock();
        try {
            if (closing) {
                throw new IOException("the copy has ended");
            }
            if (refill) {
                checkpoint = LogPosition.NONE.index();
            }
            Optional<LogPosition> newest = new Checkpoints(live).newest();
            if (newest.isPresent() && newest.get().index() > checkpoint) {
                receives = newest.get().index();
                GroupIntegrity integrity = source.integrity();
                integrity.verifyStructure(new Checkpoints(live), newest.get());
                new CheckpointCopy(live, target, integrity, this::goesOn, !refill).copy(newest.get());
                checkpoint = newest.get().index();
            }
            return newest.isPresent();
        } finally {
            receives = LogPosition.NONE.index();
            copyingCheckpoint.unlock();
        }
    }

    private boolean goesOn() {
        answered = System.nanoTime();
        return !closing;
    }

    private void follow(LogCopy copy) throws IOException, LiveLogException {
        // A state of its own, from when the group was live here, would need entries that are purged.
        target.deleteRecursively(StateDirectory.NAME);
        long purged = LogPosition.NONE.index();
        long term = -1;
        long joinsAt = Long.MAX_VALUE;
        while (goesOn()) {
            DamagedFileException found = damage;
            if (found != null) {
                throw found;
            }
            if (copy.next() < source.index(RaftLog::getStartIndex)) {
                throw new IOException("it lacks entries that the log has no more");
            }
            int count = 0;
            LogEntryProto entry;
            while (count < BATCH && (entry = source.entry(copy.next())) != null) {
                if (entry.getTerm() != term) {
                    // Before any entry of that term.
                    GroupVotes.write(source.votes(), target);
                    term = entry.getTerm();
                }
                copy.append(entry);
                count++;
            }
            if (count > 0) {
                copy.sync();
            }
            stored = copy.next() - 1;
            has = stored;
            wakeWaiting();
            if (checkpoint > purged) {
                purged = checkpoint;
                copy.purge(purged);
            }
            // Under load there is always another entry; what is under way is fewer than a whole batch.
            if (count < BATCH && !waitedFor) {
                waitedFor = true;
                // Entries that were just applied without waiting for this copy are flushed in the live log, and arrive
                // here next.
                joinsAt = source.index(RaftLog::getFlushIndex);
            }
            if (waitedFor && stored >= joinsAt) {
                joinsAt = Long.MAX_VALUE;
                owner.inStep(this);
            }
            if (count == 0) {
                LockSupport.parkNanos(this, IDLE.toNanos());
            }
        }
    }

    // Called by the retention of the live log

    @Override
    public long receives() {
        return receives;
    }

    @Override
    public long has() {
        return has;
    }

    /** A disk that hangs for long must not fill the live one with a log. */
    @Override
    public Duration silence() {
        return waitedFor ? Duration.ZERO : Duration.ofNanos(System.nanoTime() - answered);
    }
}
