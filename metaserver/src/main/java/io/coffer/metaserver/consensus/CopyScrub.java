package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies the copy of a group in another directory. It reads on a thread of its own, so that a disk that hangs holds up no other scrub. */
final class CopyScrub {
    private static final Logger LOG = LoggerFactory.getLogger(CopyScrub.class);
    private static final Duration POLL = Duration.ofMillis(10);

    /** A disk that reads a file more slowly is not waited for. */
    private static final long SLOWEST_BYTES_PER_SECOND = 1 << 20;

    private final GroupCopier copy;

    /** The last reader that was not waited for. No other one is started while it hangs. */
    private volatile @Nullable Thread overdue;

    CopyScrub(GroupCopier copy) {
        this.copy = copy;
    }

    /**
     * Returns true when the copy was found intact, or does not count as complete any more. A damaged one is filled again. Returns false if its
     * disk does not answer a read.
     */
    boolean run(StateCheck check, RaftPeerId self, ScrubPace pace) throws InterruptedException {
        if (!copy.isFollowing()) {
            return true;
        }
        if (hangs()) {
            return false;
        }
        AtomicLong pollsLeft = new AtomicLong(pollsFor(0));
        ScrubPace watched = bytes -> {
            pollsLeft.set(Long.MAX_VALUE); // the pace may wait
            boolean admitted = pace.admits(bytes);
            pollsLeft.set(pollsFor(bytes));
            return admitted;
        };
        Thread reader = Thread.ofPlatform().daemon().name("scrub-copy").start(() -> verify(check, self, watched));
        while (copy.isFollowing() && (reader.isAlive() || copy.isDamaged())) {
            if (pollsLeft.decrementAndGet() < 0) {
                overdue = reader;
                LOG.warn(
                        "the copy in {} could not be verified: its disk does not answer",
                        CopyChoice.pathOf(copy.target()));
                return false;
            }
            Thread.sleep(POLL);
        }
        return true;
    }

    boolean hangs() {
        Thread reader = overdue;
        return reader != null && reader.isAlive();
    }

    /** Polls are counted instead of time, so that a pause of the whole process does not count. */
    private static long pollsFor(long bytes) {
        return ConsensusLimits.COPY_PATIENCE
                .plusSeconds(bytes / SLOWEST_BYTES_PER_SECOND)
                .dividedBy(POLL);
    }

    private void verify(StateCheck check, RaftPeerId self, ScrubPace pace) {
        GroupScrub scrub = new GroupScrub(copy.target(), check, bytes -> {
            if (!copy.isFollowing()) {
                throw new InterruptedIOException("the copy has ended");
            }
            return pace.admits(bytes);
        });
        try {
            scrub.verifyCheckpoint();
            scrub.verifyLog(copy::stored, self);
        } catch (DamagedFileException e) {
            copy.damaged(e);
        } catch (InterruptedIOException e) {
            LOG.debug("the scrub of a copy has ended early", e);
        } catch (IOException e) {
            LOG.warn("the copy in {} could not be verified: {}", CopyChoice.pathOf(copy.target()), e.getMessage());
        }
    }
}
