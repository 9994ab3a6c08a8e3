package io.coffer.common.metadata.encryption;

import io.coffer.common.metadata.Reply;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A page of rows that have outdated seals.
 *
 * @param contents the contents of those scanned rows whose encryption has a context
 * @param scanned rows looked at
 * @param last where to go on after; empty when that was all
 * @param moved as in {@link SealsReply}
 * @param estimate about how many rows the tables have that hold seals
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
