package io.coffer.common.io;

import java.io.IOException;
import java.lang.foreign.MemorySegment;
import java.nio.file.Path;

/**
 * A second descriptor of an open file, past the page cache (O_DIRECT), opened when it is first needed. Thread-safe; the
 * owning file ensures that no write runs while this descriptor is being closed.
 *
 * <p>The system keeps both ways consistent: a direct write first writes back and then drops what the cache holds of its
 * range, before and after, so that reads through the cache see it.
 */
final class UncachedWrites {
    private static final int UNKNOWN = -1;
    private static final int REFUSED = -2;

    private final Libc libc;
    private final int cachedFd;
    private final String path;
    private volatile int directFd = UNKNOWN;

    UncachedWrites(Libc libc, int cachedFd, String path) {
        this.libc = libc;
        this.cachedFd = cachedFd;
        this.path = path;
    }

    /**
     * Returns how many leading bytes were written. The caller must write the remaining bytes through the page cache.
     */
    long write(MemorySegment source, long position) throws IOException {
        long done = 0;
        while (done < source.byteSize()
                && isAligned(source.address() + done, position + done, source.byteSize() - done)) {
            int fd = descriptor();
            long count = fd < 0 ? UNKNOWN : libc.tryPwrite(fd, source.asSlice(done), position + done, path);
            if (count < 0) {
                return done;
            }
            done += count;
        }
        return done;
    }

    private static boolean isAligned(long address, long position, long length) {
        return ((address | position | length) & (StorageFile.UNCACHED_ALIGNMENT - 1)) == 0;
    }

    private int descriptor() {
        int known = directFd;
        return known == UNKNOWN ? open() : known;
    }

    private synchronized int open() {
        if (directFd == UNKNOWN) {
            try {
                // Reopen by descriptor: the file may have been renamed, and another file may have its name now.
                directFd = libc.open(Path.of("/proc/self/fd/" + cachedFd), Libc.O_RDWR | Libc.O_DIRECT);
            } catch (IOException e) {
                directFd = REFUSED; // the file system does not support O_DIRECT
            }
        }
        return directFd;
    }

    void close() throws IOException {
        if (directFd >= 0) {
            libc.close(directFd, path);
        }
    }
}
