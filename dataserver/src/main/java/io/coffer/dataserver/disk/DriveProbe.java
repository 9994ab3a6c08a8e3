package io.coffer.dataserver.disk;

import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.ReadOnlyException;
import io.coffer.common.io.StorageFile;
import io.coffer.dataserver.format.DiskIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** Accesses that reach the drive under a disk's directory, and are not answered from the page cache. They touch no data. */
public final class DriveProbe {
    private static final String FILE_NAME = "probe";
    private static final int BYTES = 1 << 20;
    private static final int BLOCK_BYTES = 4096;

    private DriveProbe() {}

    /** Fails if the drive answers with errors. A full or read-only one passes if it can be read. */
    public static void requireWorking(FileSystem files) throws IOException {
        try {
            writeAndRead(files);
        } catch (NoSpaceException | ReadOnlyException e) {
            read(files);
        }
    }

    /** Overwrites one block of a file that stays, which costs a hard disk a single access. */
    static void writeBlock(FileSystem files, long seed) throws IOException {
        // Some file systems skip a write that changes nothing.
        byte[] bytes = new byte[BLOCK_BYTES];
        new SplittableRandom(seed).nextBytes(bytes);
        try (StorageFile file = files.open(FILE_NAME, OpenMode.CREATE)) {
            file.write(ByteBuffer.wrap(bytes), 0);
            file.sync();
        }
    }

    static void writeAndRead(FileSystem files) throws IOException {
        // File systems that compress would not store zeros.
        byte[] bytes = new byte[BYTES];
        new SplittableRandom(BYTES).nextBytes(bytes);
        StorageFile file = files.open(FILE_NAME, OpenMode.CREATE);
        try (file) {
            file.write(ByteBuffer.wrap(bytes), 0);
            file.sync();
            read(file, ByteBuffer.wrap(bytes));
        } finally {
            files.delete(FILE_NAME);
        }
    }

    static void read(FileSystem files) throws IOException {
        try (StorageFile file = files.open(DiskIdentity.FILE_NAME, OpenMode.READ)) {
            read(file, ByteBuffer.allocate(1));
        }
    }

    private static void read(StorageFile file, ByteBuffer target) throws IOException {
        file.dropCache();
        file.readFully(target, 0);
    }
}
