package io.coffer.common.backup;

import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.util.Collection;
import java.util.List;

/**
 * A store of files by name: a directory, or a prefix of a bucket. A name is {@code file} or {@code directory/file}, of lower-case letters,
 * digits and hyphens. {@link #toString} names the location for messages. Thread-safe.
 *
 * <p>Every call sees the changes of all earlier calls, also those from another machine.
 */
public interface BackupTarget extends Closeable {
    /** The size limit of a file that is read or written in one call. */
    int MAX_BYTES = 16 << 20;

    /** Creates or replaces a file atomically. It is durable on return. After a failure, the name has either the former or the new content. */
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

    /** The names of the files in a directory, without its path and in any order. Empty if there is no such directory. */
    List<String> list(String directory) throws IOException;

    /** Deletes these files durably. Missing ones are ignored. */
    void delete(Collection<String> names) throws IOException;

    /** The size of the pieces into which a writer cuts files. It holds a few of them in memory. */
    default int pieceBytes() {
        return Environment.PIECE_BYTES;
    }

    /** Sets aside the space that {@link #useReserve} frees, if the disk has room for it now. */
    default void keepReserve() throws IOException {}

    /** Frees space on a full disk for the lease and the withdrawals, which must be written before anything can be deleted safely. */
    default void useReserve() throws IOException {}

    /** Removes the temporary files that interrupted writes have left in a directory. No write may be under way there. */
    default void removeLeftovers(String directory) throws IOException {}
}
