package io.coffer.metaserver.consensus;

import io.coffer.common.backup.log.LogRun;
import io.coffer.common.id.GroupId;
import io.coffer.metaserver.consensus.ratis.Retention;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.RaftLog;
import org.jspecify.annotations.Nullable;

/** The committed entries of a member, as backups read them. Thread-safe. */
public final class CommittedLog {
    private final GroupId group;
    private final RaftLog log;
    private final GroupStateMachine machine;
    private @Nullable Hold forBackup;
    private volatile long saved;

    CommittedLog(GroupId group, RaftLog log, GroupStateMachine machine) {
        this.group = group;
        this.log = log;
        this.machine = machine;
        this.saved = applied();
    }

    /** Keeps the entries after an index, on the terms of a member that lags: for some minutes, and while the disk has room. */
    public final class Hold implements Retention.Member, AutoCloseable {
        private final long index;
        private final long sinceNanos = System.nanoTime();

        private Hold(long index) {
            this.index = index;
        }

        @Override
        public long receives() {
            return -1;
        }

        @Override
        public long has() {
            return index;
        }

        @Override
        public Duration silence() {
            return Duration.ofNanos(System.nanoTime() - sinceNanos);
        }

        @Override
        public void close() {
            machine.retention().remove(this);
        }
    }

    public Hold holdAfter(long index) {
        Hold hold = new Hold(index);
        machine.retention().add(hold);
        return hold;
    }

    /** Replaces the hold of the backup on the data disks. */
    public synchronized void noteNeededAfter(long index) {
        Hold former = forBackup;
        forBackup = holdAfter(index);
        if (former != null) {
            former.close();
        }
    }

    /** The data disks have the entries up to this one. */
    public void noteSaved(long index) {
        saved = index;
    }

    /** The last entry that this member had applied at a moment of {@link System#nanoTime}; empty unless it has led the group since. */
    public OptionalLong lastAt(long nanos) {
        return machine.applyTimes().lastAt(nanos);
    }

    public long applied() {
        return machine.getLastAppliedTermIndex().getIndex();
    }

    /** Whether this member led the group in the term of the last entry that it has applied. */
    public boolean ledLast() {
        return machine.applyTimes().ledLast();
    }

    /**
     * The beginning of a range. It ends before an entry that is purged or not known to be committed, and before one that an operator has
     * had skipped, because a replay would fail there.
     *
     * @param bytes the run ends with the entry that reaches this size
     */
    public LogRun read(long after, long through, long bytes) throws IOException {
        Collector run = new Collector(after);
        long last = Math.min(through, log.getLastCommittedIndex());
        try {
            boolean goesOn = true;
            while (goesOn && run.through < last && run.bytes < bytes) {
                goesOn = run.add(log.get(run.through + 1));
            }
        } catch (IllegalStateException e) {
            throw new IOException("group " + group.value() + " has stopped on this server", e);
        }
        return run.take();
    }

    /** Reads the applied entries that the data disks may lack out of the files of a closed member. */
    public void readUnsaved(LogRun.Sink sink) throws IOException {
        long last = applied();
        Collector run = new Collector(saved);
        LogCopy.forEachBehind(machine.logDirectory(), saved, entry -> {
            if (entry.getIndex() <= last && (!run.add(entry) || run.bytes >= LogRun.BYTES)) {
                sink.add(run.take());
                run.restartAfter(entry.getIndex());
            }
        });
        sink.add(run.take());
    }

    /** Gathers consecutive entries into a run. */
    private final class Collector {
        private final List<LogRun.Entry> entries = new ArrayList<>();
        private long after;
        private long through;
        private long bytes;

        Collector(long after) {
            restartAfter(after);
        }

        void restartAfter(long index) {
            entries.clear();
            after = index;
            through = index;
            bytes = 0;
        }

        /** Returns false if the entry cannot continue the run. */
        boolean add(@Nullable LogEntryProto entry) {
            if (entry == null
                    || entry.getIndex() != through + 1
                    || machine.isToBeSkipped(new LogPosition(entry.getTerm(), entry.getIndex()))) {
                return false;
            }
            through++;
            if (entry.hasStateMachineLogEntry()) {
                entries.add(new LogRun.Entry(
                        entry.getTerm(),
                        through,
                        entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()));
                bytes += entries.getLast().batch().remaining();
            }
            return true;
        }

        LogRun take() {
            return new LogRun(group, after, through, entries);
        }
    }
}
