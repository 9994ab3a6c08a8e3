package io.coffer.common.metadata.rewrite;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of a walk. It may be empty before the last.
 *
 * @param next where the walk continues; empty after the last page
 * @param scannedBytes the lengths of all runs that the page has passed, including those that it leaves out
 * @param changes rises when the bucket gets a small extent, or a pack of it becomes mostly unused
 */
public record FoundRuns(List<FoundRun> runs, ByteBuffer next, long scannedBytes, long changes) implements Reply {
    public FoundRuns {
        runs = List.copyOf(runs);
        next = next.asReadOnlyBuffer();
    }
}
