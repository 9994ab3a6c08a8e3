package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.ToLongFunction;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.server.raftlog.RaftLogIOException;
import org.jspecify.annotations.Nullable;

/**
 * Reads the log and the votes of the live group for a {@link GroupCopier}. It throws {@link LiveLogException} if it cannot, so that the copy's disk is not
 * blamed. Thread-safe.
 */
final class CopySource {
    /** For how long a failed read of the live log is tried again. */
    private static final Duration READ_PATIENCE = Duration.ofSeconds(2);

    /** Before a read of the live log is tried again. */
    private static final Duration READ_PAUSE = Duration.ofMillis(20);

    private final FileSystem live;
    private final RaftPeerId self;
    private final BooleanSupplier ended;

    private volatile @Nullable RaftLog log;
    private volatile @Nullable GroupIntegrity integrity;

    /** The live log can't be read: it fails, or is being closed. No fault of the copy. */
    static final class LiveLogException extends Exception {
        LiveLogException(@Nullable Exception cause) {
            super("the log that is copied can't be read", cause);
        }
    }

    /**
     * @param live the group's directory
     * @param ended whether the copier has ended, after which the log is not read
     */
    CopySource(FileSystem live, RaftPeerId self, BooleanSupplier ended) {
        this.live = live;
        this.self = self;
        this.ended = ended;
    }

    void opened(RaftLog liveLog, GroupIntegrity liveIntegrity) {
        integrity = liveIntegrity;
        log = liveLog;
    }

    GroupIntegrity integrity() {
        return Objects.requireNonNull(integrity);
    }

    /** The last entry of the log; null if it is empty or not open yet. */
    @Nullable
    TermIndex last() {
        RaftLog open = log;
        return open == null ? null : open.getLastEntryTermIndex();
    }

    /** A read that fails is tried again for a while: without this copy the group would have to stop. */
    @Nullable
    LogEntryProto entry(long index) throws LiveLogException {
        long since = System.nanoTime();
        while (true) {
            try {
                return openLog().get(index);
            } catch (RaftLogIOException | RuntimeException e) {
                if (System.nanoTime() - since > READ_PATIENCE.toNanos()) {
                    integrity().report(e);
                    throw new LiveLogException(e);
                }
                LockSupport.parkNanos(this, READ_PAUSE.toNanos());
            }
        }
    }

    Map<String, byte[]> votes() throws LiveLogException {
        try {
            return GroupVotes.read(live);
        } catch (IOException e) {
            throw new LiveLogException(e);
        }
    }

    long index(ToLongFunction<RaftLog> which) throws LiveLogException {
        try {
            return which.applyAsLong(openLog());
        } catch (RuntimeException e) {
            throw new LiveLogException(e);
        }
    }

    /** Somebody may have used the live directory with a release that knows of no copies. */
    void requireEqual(@Nullable LogEntryProto last) throws IOException, LiveLogException {
        if (last != null && last.getIndex() >= index(RaftLog::getStartIndex) && !last.equals(entry(last.getIndex()))) {
            throw new IOException("it has other entries than the log");
        }
    }

    void verifyVotes() throws IOException, LiveLogException {
        long term = index(open -> Optional.ofNullable(open.getLastEntryTermIndex())
                .map(TermIndex::getTerm)
                .orElse(-1L));
        try {
            GroupVotes.verify(live, term, self);
        } catch (DamagedFileException e) {
            integrity().report(e);
            throw e;
        }
    }

    private RaftLog openLog() throws LiveLogException {
        RaftLog open = log;
        if (open == null || ended.getAsBoolean()) {
            throw new LiveLogException(null);
        }
        return open;
    }
}
