package io.coffer.metaserver.consensus;

import io.coffer.common.io.DamagedFileException;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import org.apache.ratis.protocol.RaftPeerId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Verifies the copy of a group in another directory. It reads on a thread of its own, so that a disk that hangs holds up no other scrub. */
final class CopyScrub {
    private static final Logger LOG = LoggerFactory.getLogger(CopyScrub.class);
    private static final Duration POLL = Duration.ofMillis(10);

    private CopyScrub() {}

    /** Returns when the copy was found intact, or does not count as complete any more. A damaged one is filled again. */
    static void run(GroupCopier copy, StateCheck check, RaftPeerId self, ScrubPace pace) throws InterruptedException {
        if (!copy.isFollowing()) {
            return;
        }
        Thread reader = Thread.ofPlatform().daemon().name("scrub-copy").start(() -> verify(copy, check, self, pace));
        while (copy.isFollowing() && (reader.isAlive() || copy.isDamaged())) {
            Thread.sleep(POLL);
        }
    }

    private static void verify(GroupCopier copy, StateCheck check, RaftPeerId self, ScrubPace pace) {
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
