package io.coffer.common.chunk;

import io.coffer.common.id.ExtentId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * One page of a volume's chunks. A page before the last may be short or empty, because a store skips only a bounded number of other
 * volumes' chunks for each page.
 *
 * @param next the extent after which the next page begins; null on the last page
 */
public record ChunkPage(
        List<ChunkDescriptor> chunks, @Nullable ExtentId next) {
    public ChunkPage {
        chunks = List.copyOf(chunks);
    }
}
