package io.coffer.dataserver.disk;

import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Syncs a file that several threads write. Linux reports a failed write to only one sync, whichever thread wrote the bytes. So the syncs take
 * turns, and a failure fails all later ones too. Thread-safe.
 */
final class SharedSync {
    private final ReentrantLock lock = new ReentrantLock();
    private @Nullable IOException failure;

    void sync(StorageFile file) throws IOException {
        lock.lock();
        try {
            file.sync();
            if (failure != null) {
                throw failure;
            }
        } catch (IOException e) {
            failure = e;
            throw e;
        } finally {
            lock.unlock();
        }
    }
}
