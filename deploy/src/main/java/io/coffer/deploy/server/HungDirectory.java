package io.coffer.deploy.server;

import io.coffer.common.concurrent.Threads;
import io.coffer.dataserver.DataServer;
import io.coffer.metaserver.MetaServer;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory that a store has left because its disk hung while its metadata were in use. Those metadata and its disk with chunks stay open
 * until it answers, and no other store of this process touches it before they are closed. Thread-safe.
 */
final class HungDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(HungDirectory.class);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(20);

    private final StoreDirectory directory;
    private volatile boolean closed;

    private HungDirectory(StoreDirectory directory) {
        this.directory = directory;
    }

    /**
     * Leaves the directory in use, and returns when the others are free.
     *
     * @param metadata abandoned and still open
     * @param data closed, except for disks that hang
     */
    static HungDirectory leave(StoreDirectories directories, MetaServer metadata, DataServer data)
            throws InterruptedException {
        HungDirectory hung = new HungDirectory(directories.first());
        Threads.PLATFORM
                .unstarted("close-hung", () -> hung.close(metadata, data))
                .start();
        for (StoreDirectory other : directories.all()) {
            if (other != hung.directory) {
                data.awaitClosed(other.pathOf(StoreDirectory.DISK));
            }
        }
        return hung;
    }

    private void close(MetaServer metadata, DataServer data) {
        try {
            metadata.close();
        } catch (IOException e) {
            LOG.warn("the metadata in {} did not close cleanly", directory.path(), e);
        }
        try {
            data.awaitClosed(directory.pathOf(StoreDirectory.DISK));
            closed = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether its disk has answered, and the store that left it has given it back. */
    boolean isClosed() {
        return closed;
    }

    StoreDirectory directory() {
        return directory;
    }

    /** The paths that are not those of hung directories. */
    static List<String> without(List<HungDirectory> hung, List<String> paths) {
        return paths.stream()
                .filter(path ->
                        hung.stream().noneMatch(one -> one.directory.path().equals(path)))
                .toList();
    }

    /** For a part of a store that writes files of its own beside the metadata when it closes: it is waited for only until a deadline. */
    static AutoCloseable withDeadline(AutoCloseable part) {
        return () -> {
            Thread closing = Threads.PLATFORM.unstarted("close-part", () -> {
                try {
                    part.close();
                } catch (Exception e) {
                    LOG.warn("a part of the store did not close cleanly", e);
                }
            });
            closing.start();
            if (!closing.join(CLOSE_PATIENCE)) {
                LOG.warn("a part of the store is not closed, because its disk does not answer");
            }
        };
    }
}
