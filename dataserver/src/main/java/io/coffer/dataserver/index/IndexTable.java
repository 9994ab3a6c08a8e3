package io.coffer.dataserver.index;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The writable key-value table that stores the index. A prefix of the written batches is always durable. Thread-safe, with one
 * writer at a time.
 */
interface IndexTable extends IndexSource {
    /** Puts, or deletes where the value is null; all or nothing. */
    void write(List<Change> changes) throws IndexException;

    /** Makes everything written so far durable. */
    void flush() throws IndexException;

    /** One put or delete. */
    @SuppressWarnings("ArrayRecordComponent") // short-lived, never compared
    record Change(byte[] key, byte @Nullable [] value) {}
}
