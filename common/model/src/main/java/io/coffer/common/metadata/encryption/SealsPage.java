package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of rows that have outdated seals.
 *
 * @param contents the contents of those scanned rows whose encryption has a context
 * @param scanned the number of examined rows
 * @param last the row after which the next page begins; empty on the last page
 * @param moved as in {@link SealsReply}
 * @param estimate the estimated number of rows in the tables that hold seals
 */
public record SealsPage(
        List<SealedRow> rows, List<SealedContent> contents, int scanned, ByteBuffer last, long moved, long estimate)
        implements Reply {
    public SealsPage {
        rows = List.copyOf(rows);
        contents = List.copyOf(contents);
        last = last.asReadOnlyBuffer();
    }
}
