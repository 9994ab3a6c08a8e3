package io.coffer.metaserver.background;

import io.coffer.common.unit.DataSize;
import java.time.Duration;

/**
 * The limits above which a metadata group is split.
 *
 * @param rows the versions, delete markers and uploads of one group; at least 2
 * @param size the size of one group's metadata on disk, which include small objects
 * @param requestsPerSecond the load of one group. A cluster has at most four groups for each metaserver for this reason
 * @param busyFor the time for which the load must stay above its limit
 */
public record SplitLimits(long rows, DataSize size, long requestsPerSecond, Duration busyFor) {
    public SplitLimits() {
        this(100_000_000, DataSize.parse("64 GiB"), 10_000, Duration.ofMinutes(10));
    }

    public SplitLimits {
        if (rows < 2 || size.bytes() < 1 || requestsPerSecond < 1 || busyFor.isNegative()) {
            throw new IllegalArgumentException("rows must be at least 2, and the other limits positive");
        }
    }
}
