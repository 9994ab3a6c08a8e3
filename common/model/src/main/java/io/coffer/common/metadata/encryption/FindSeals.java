package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.BucketGroupQuery;
import java.nio.ByteBuffer;
import java.util.UUID;

/**
 * Finds a page of a table's rows whose seals were wrapped by a version of the key before {@code below}.
 *
 * @param prefix the prefix of the row keys; empty for the whole table
 * @param after {@code last} of the page before; empty to begin
 * @param limit the number of rows to examine, at most {@link #MAX_PAGE}
 */
public record FindSeals(UUID key, int below, SealTable table, ByteBuffer prefix, ByteBuffer after, int limit)
        implements BucketGroupQuery<SealsPage> {
    public FindSeals {
        prefix = prefix.asReadOnlyBuffer();
        after = after.asReadOnlyBuffer();
    }
}
