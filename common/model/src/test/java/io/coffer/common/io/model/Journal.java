package io.coffer.common.io.model;

import io.coffer.common.hardware.HardDiskModel;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The file system's journal. One transaction collects all changes of metadata while the one before it is committed. */
final class Journal {
    private static final long ADDRESS = HardDiskModel.CAPACITY_BYTES / Drive.PAGE / 2;
    private static final int TRANSACTION_PAGES = 4;

    private final Drive drive;
    private long running = 1;
    private long committed;
    private long position = ADDRESS;
    private @Nullable CompletableFuture<Void> committing;

    Journal(Drive drive) {
        this.drive = drive;
    }

    /** The transaction that takes a change now. */
    long running() {
        return running;
    }

    long commits() {
        return committed;
    }

    /** Makes a transaction and all completed writes durable. */
    void sync(long transaction) {
        boolean flushedByCommit = transaction == running;
        while (committed < transaction) {
            if (committing == null) {
                commit();
            } else {
                committing.join();
            }
        }
        if (!flushedByCommit) {
            drive.flush().join();
        }
    }

    /** The commit record is written between two flushes, because Linux does not use FUA on SATA drives. */
    private void commit() {
        CompletableFuture<Void> done = new CompletableFuture<>();
        committing = done;
        running++;
        for (int pages : new int[] {TRANSACTION_PAGES, 1}) {
            drive.submit(position, pages, true).join();
            position += pages;
            drive.flush().join();
        }
        committed++;
        committing = null;
        done.complete(null);
    }
}
