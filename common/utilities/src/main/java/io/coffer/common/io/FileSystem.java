package io.coffer.common.io;

import com.google.common.primitives.Bytes;
import io.coffer.common.io.Destruction.Entry;
import java.io.Closeable;
import java.io.EOFException;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * One directory tree on one disk: the only way this project touches files.
 *
 * <p>Every path is relative to the root, uses {@code /}, and is checked: an absolute path, an empty component,
 * {@code .} and {@code ..} are an {@link IllegalArgumentException}. The empty string is the root itself where a
 * directory is wanted.
 *
 * <p><b>Durability.</b> Bytes are durable after {@link StorageFile#sync}. A name (created, renamed, deleted) is durable
 * after {@link #syncDirectory} of the directory that holds it; only {@link #replace} and {@link #createDirectories} do
 * that by themselves. A failed sync means that the bytes may be gone although they still read back: do not retry the
 * sync and continue, but abandon the file.
 *
 * <p><b>Failures.</b> A missing file is a {@link FileNotFoundException}, a full disk a {@link NoSpaceException}, a
 * read-only one a {@link ReadOnlyException}; everything else is a plain {@link IOException}.
 *
 * <p>Thread-safe. Interrupting a thread inside a call neither ends the call nor closes the file.
 */
public interface FileSystem extends SmallFiles {

    /** Appended to a path by {@link #replace}; a file with this ending is left by a crash and means nothing. */
    String TEMPORARY_SUFFIX = ".tmp";

    StorageFile open(String path, OpenMode mode) throws IOException;

    /**
     * Returns the absolute path by which other processes on this machine can open the file with
     * {@link RealFileSystem#openHere}; empty if they cannot.
     */
    default Optional<String> location(String path) {
        return Optional.empty();
    }

    @Override
    default byte[] readSmall(String path, int maxBytes) throws IOException {
        try (StorageFile file = open(path, OpenMode.READ)) {
            long size = file.size();
            if (size > maxBytes) {
                throw new IOException(path + " has " + size + " bytes, more than the " + maxBytes + " allowed");
            }
            ByteBuffer content = ByteBuffer.allocate((int) size);
            file.readFully(content, 0);
            return content.array();
        } catch (EOFException e) {
            throw new IOException(path + " shrank while it was read", e);
        }
    }

    @Override
    default void replace(String path, byte[] content) throws IOException {
        String temporary = path + TEMPORARY_SUFFIX;
        try (StorageFile file = open(temporary, OpenMode.CREATE)) {
            file.truncate(0);
            file.write(ByteBuffer.wrap(content), 0);
            file.sync();
        }
        rename(temporary, path);
        syncDirectory(StoragePaths.parent(path));
    }

    /**
     * Like {@link #replace}, and then overwrites the former content, which a later {@link #destroy} could not reach. That has the same limits, and a
     * crash can prevent it. A file system that has links must override this method, so that their content stays.
     */
    default void replaceSecret(String path, byte[] content) throws IOException {
        Destruction.replace(this, path, content, entry -> exists(entry) ? Entry.FILE : Entry.ABSENT);
    }

    /** Reads a file that {@link #replaceSecret} may replace meanwhile. A reader that has opened the former file sees zeros, and then reads the new one. */
    default byte[] readSecret(String path, int maxBytes) throws IOException {
        byte[] content = readSmall(path, maxBytes);
        return Bytes.indexOf(content, new byte[Long.BYTES]) < 0 ? content : readSmall(path, maxBytes);
    }

    /** The names (not paths) in a directory, sorted. */
    List<String> list(String directory) throws IOException;

    /** Deletes a file or a directory with everything in it; does nothing when there is none. Not atomic. */
    void deleteRecursively(String path) throws IOException;

    /**
     * Overwrites a file, or each file of a tree, with zeros, and deletes it. That is durable when this returns. Nothing happens if there is
     * no such path. Use it for keys and other secrets, because a deleted file stays readable on the device.
     *
     * <p>The path is first renamed to its name with {@link #TEMPORARY_SUFFIX}, so that a crash leaves it whole or absent. Call this again
     * after a crash, even if the path is absent: it also destroys anything under that temporary name.
     *
     * <p>A symbolic link is deleted and not followed. A file with another hard link is only deleted, until its last name is destroyed.
     * Flash, snapshots and copy-on-write file systems may keep the old blocks.
     */
    void destroy(String path) throws IOException;

    /** Moves a file or directory; a file (not a directory with content) at {@code to} is replaced atomically. */
    void rename(String from, String to) throws IOException;

    void syncDirectory(String path) throws IOException;

    /**
     * Takes an exclusive lock that holds against this process and every other one, and that dies with the process. The
     * file is created when missing and stays.
     *
     * @throws AlreadyLockedException when somebody else holds it
     */
    Lock lock(String path) throws IOException;

    Space space() throws IOException;

    /** The hardware under the files. It never waits for the drive. */
    default Backing backing() {
        return Backing.UNKNOWN;
    }

    /** This file system seen from one of its directories; nothing is created. */
    FileSystem subdirectory(String path);

    /** Where the path is for libraries that open files by themselves; empty when it isn't on a real disk. */
    Optional<String> realPath(String path);

    /** A held lock; closing releases it. */
    interface Lock extends Closeable {}

    /** The size of the disk under the root; the usable bytes are those still available to an unprivileged writer. */
    record Space(long totalBytes, long usableBytes) {
        public Space {
            if (totalBytes < 0 || usableBytes < 0 || usableBytes > totalBytes) {
                throw new IllegalArgumentException("space of " + usableBytes + " in " + totalBytes + " bytes");
            }
        }
    }
}
