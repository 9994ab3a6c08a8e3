package io.coffer.common.metadata.usage;

import io.coffer.common.metadata.Reply;
import java.util.List;

/**
 * A page of sizes.
 *
 * @param currentObjects the objects of a page of partitions, without noncurrent versions and uploads
 * @param next the start of the next page; 0 on the last
 * @param windows the partitions of the page that have a recovery window, including empty ones
 */
public record SizesReply(List<BucketSize> sizes, long currentObjects, long next, List<WindowSample> windows)
        implements Reply {}
