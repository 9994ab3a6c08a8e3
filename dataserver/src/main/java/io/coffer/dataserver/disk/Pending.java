package io.coffer.dataserver.disk;

import io.coffer.common.chunk.ChunkException;
import io.coffer.dataserver.format.Mark;

/** An item that waits for a disk's next sync. */
sealed interface Pending {
    CommitOutcome outcome();

    /** A record that is written but not durable. */
    record Append(Region region, CommitTicket ticket, CommitOutcome outcome) implements Pending {}

    /** A mark that isn't even written: the committer puts those of a group into one record. */
    record Marking(Mark mark, CommitOutcome outcome) implements Pending {}

    /** A pinned segment that is synced only to empty the page cache. */
    record WriteBack(Segment segment) implements Pending, CommitOutcome {
        @Override
        public CommitOutcome outcome() {
            return this;
        }

        @Override
        public void durable() {
            segment.unpin();
        }

        @Override
        public void failed(ChunkException why) {
            segment.unpin();
        }
    }
}
