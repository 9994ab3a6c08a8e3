package io.coffer.dataserver.index;

import org.jspecify.annotations.Nullable;

/** A readable key-value table, sorted by unsigned bytes. Thread-safe. */
interface IndexSource {
    byte @Nullable [] get(byte[] key) throws IndexException;

    /** Like {@link #get}, without waiting for the disk. An empty value, which no entry has, means that memory alone can't tell. */
    default byte @Nullable [] getCached(byte[] key) {
        return new byte[0];
    }

    /** The entries from a key on, in order, until the visitor has enough. */
    void scan(byte[] from, Visitor visitor) throws IndexException;

    /** Doesn't make anything durable. */
    void close();

    /** Sees entries; owns neither array. */
    interface Visitor {
        /** Whether to go on. */
        boolean visit(byte[] key, byte[] value) throws IndexException;
    }
}
