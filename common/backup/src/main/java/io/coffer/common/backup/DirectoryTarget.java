package io.coffer.common.backup;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.StorageFile;
import io.coffer.common.io.StoragePaths;
import java.io.FileNotFoundException;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;

/** Backups in a directory, which is made when it is first written to. Thread-safe. */
public final class DirectoryTarget implements BackupTarget {
    private static final String RESERVE = "reserve";

    /** Room for a lease and a list of pieces, twice because each replaces a file, in blocks of 4 KiB. */
    private static final int RESERVE_BYTES = 32 << 10;

    private final FileSystem files;

    /** @param files the directory; its text says where it is */
    public DirectoryTarget(FileSystem files) {
        this.files = files;
    }

    @Override
    public void put(String name, byte[] content) throws IOException {
        files.createDirectories(StoragePaths.parent(name));
        boolean done = false;
        try {
            files.replace(name, content);
            done = true;
        } finally {
            if (!done) {
                discard(name + FileSystem.TEMPORARY_SUFFIX);
            }
        }
    }

    /** Deletes the temporary file of a failed write, because the disk may be full. */
    private void discard(String temporary) {
        try {
            files.delete(temporary);
        } catch (IOException e) {
            // The file does not exist, or the next sweep removes it.
        }
    }

    @Override
    public byte[] get(String name) throws IOException {
        try (StorageFile file = files.open(name, OpenMode.READ)) {
            long size = file.size();
            if (size > MAX_BYTES) {
                throw new DamagedException(name + " in " + this + " is longer than anything that was written");
            }
            ByteBuffer content = ByteBuffer.allocate((int) size);
            try {
                file.readFully(content, 0);
            } catch (IOException e) {
                throw new DamagedException(name + " in " + this + " can't be read: " + e.getMessage());
            }
            return content.array();
        }
    }

    @Override
    public InputStream open(String name) throws IOException {
        StorageFile file = files.open(name, OpenMode.READ);
        return new FilterInputStream(new StorageInput(file)) {
            @Override
            public int read(byte[] into, int offset, int length) throws DamagedException {
                try {
                    return super.read(into, offset, length);
                } catch (IOException e) {
                    throw new DamagedException(name + " in " + files + " can't be read: " + e.getMessage());
                }
            }

            @Override
            public void close() throws IOException {
                file.close();
            }
        };
    }

    @Override
    public List<String> list(String directory) throws IOException {
        return files.exists(directory)
                ? files.list(directory).stream()
                        .filter(name -> !name.endsWith(FileSystem.TEMPORARY_SUFFIX))
                        .toList()
                : List.of();
    }

    @Override
    public void delete(Collection<String> names) throws IOException {
        Set<String> directories = new TreeSet<>();
        for (String name : names) {
            try {
                files.delete(name);
            } catch (FileNotFoundException e) {
                // A process may have deleted it and crashed before the sync, so the directory is synced all the same.
            }
            directories.add(StoragePaths.parent(name));
        }
        for (String directory : directories) {
            if (files.exists(directory)) {
                files.syncDirectory(directory);
            }
        }
    }

    @Override
    public void keepReserve() throws IOException {
        if (files.exists(RESERVE)) {
            return;
        }
        // The content is random, because some file systems allocate no space for zeros.
        byte[] content = new byte[RESERVE_BYTES];
        new SplittableRandom(0).nextBytes(content);
        try {
            put(RESERVE, content);
        } catch (NoSpaceException e) {
            // The next backup or sweep tries again.
        }
    }

    @Override
    public void useReserve() throws IOException {
        delete(List.of(RESERVE));
    }

    @Override
    public void removeLeftovers(String directory) throws IOException {
        if (files.exists(directory)) {
            delete(files.list(directory).stream()
                    .filter(name -> name.endsWith(FileSystem.TEMPORARY_SUFFIX))
                    .map(name -> StoragePaths.join(directory, name))
                    .toList());
        }
    }

    @Override
    public void close() {}

    @Override
    public String toString() {
        return files.toString();
    }
}
