package io.coffer.common.backup;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;

/**
 * A place that keeps contents by name: a directory, or a prefix of a bucket. A name is {@code file} or {@code directory/file}, of lower-case
 * letters, digits and hyphens. {@link #toString} says where it is, for people. Thread-safe.
 *
 * <p>Every call sees the changes of all earlier calls, also those from another machine.
 */
public interface BackupTarget extends Closeable {
    /** The longest content. */
    int MAX_BYTES = 16 << 20;

    /**
     * Keeps the content under the name, in the place of what was there. The name has all of it or what it had before, and all of it for good
     * once this returned. After a failure it may be either.
     */
    void put(String name, byte[] content) throws IOException;

    /**
     * The whole content.
     *
     * @throws java.io.FileNotFoundException if there is none
     * @throws DamagedException if it is there and can't be read any more
     */
    byte[] get(String name) throws IOException;

    /** The same as a stream, for a content that may be longer than {@link #MAX_BYTES}. */
    default InputStream open(String name) throws IOException {
        return new ByteArrayInputStream(get(name));
    }

    /** The names in a directory, without it, in any order; none if there is no such directory. */
    List<String> list(String directory) throws IOException;

    /** Deletes for good what is there of these. */
    void delete(Collection<String> names) throws IOException;

    /** The size of the pieces into which a writer cuts files. It holds a few of them in memory. */
    default int pieceBytes() {
        return Environment.PIECE_BYTES;
    }

    /** Sees to it that {@link #useReserve} will make room, as far as there is any now. */
    default void keepReserve() throws IOException {}

    /** Makes room for a few small contents on a full disk, without which nothing could be deleted in order. */
    default void useReserve() throws IOException {}

    /** Removes what puts into a directory have left that didn't get to their end. Nobody may be writing there. */
    default void removeLeftovers(String directory) throws IOException {}
}
