package io.coffer.deploy.single;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.dataserver.DataServer;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.DirectoryProbe;
import io.coffer.metaserver.MetaServer;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A directory that the server runs without, because its disk hung or gave errors at the start, or hung while its metadata were in use. In the second case, its metadata and
 * chunks stay open until the disk responds, and the restarted server does not touch the directory before they are closed. Thread-safe.
 */
final class AbsentDirectory {
    private static final Logger LOG = LoggerFactory.getLogger(AbsentDirectory.class);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(20);
    private static final Duration DISK_PATIENCE = Duration.ofSeconds(10);

    private final String path;
    private final IsolatedCalls calls = new IsolatedCalls("hung-directory", DISK_PATIENCE);

    /** Whether its disk has answered, even with an error, and nothing in it is open. */
    private volatile boolean free;

    AbsentDirectory(String path) {
        this.path = path;
    }

    /** Returns the known directories that still hang or were refused, and those of the others that do not answer now. */
    static List<AbsentDirectory> among(List<String> paths, List<AbsentDirectory> known) throws InterruptedException {
        List<AbsentDirectory> all = new ArrayList<>(known);
        all.removeIf(one -> one.free);
        List<String> inside = List.of(StoreDirectory.DISK, StoreDirectory.META, StoreDirectory.KEYS);
        for (DirectoryProbe probe : DirectoryProbe.hanging(without(all, paths), inside, true)) {
            AbsentDirectory hung = new AbsentDirectory(probe.path());
            probe.whenAnswered(hung::answered);
            all.add(hung);
        }
        return all;
    }

    /** Notes that the disk of a directory that was never opened has answered. */
    void answered() {
        free = true;
    }

    /** Returns a directory whose disk answers with errors. */
    static AbsentDirectory failing(String path) {
        AbsentDirectory failing = new AbsentDirectory(path);
        failing.answered();
        return failing;
    }

    /**
     * Gives up the directory of the metadata in use, which is closed in the background, and returns when the other
     * directories are closed.
     *
     * @param metadata the metaserver, which is abandoned and still open
     * @param data the dataserver, which is closed except for disks that hang
     */
    static AbsentDirectory leave(StoreDirectories directories, MetaServer metadata, DataServer data)
            throws InterruptedException {
        StoreDirectory left = directories.first();
        AbsentDirectory hung = new AbsentDirectory(left.path());
        Threads.PLATFORM
                .unstarted("close-hung", () -> hung.close(left, metadata, data))
                .start();
        for (StoreDirectory other : directories.all()) {
            if (other != left) {
                data.awaitClosed(other.pathOf(StoreDirectory.DISK));
            }
        }
        return hung;
    }

    private void close(StoreDirectory directory, MetaServer metadata, DataServer data) {
        try {
            metadata.close();
        } catch (IOException e) {
            LOG.warn("the metadata in {} did not close cleanly", directory.path(), e);
        }
        try {
            data.awaitClosed(directory.pathOf(StoreDirectory.DISK));
            free = true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The directory, once its disk answers without errors and the previous store has closed everything in it. */
    Optional<StoreDirectory> answering() {
        try {
            return free ? calls.call(this::inspect) : Optional.empty();
        } catch (IOException e) {
            LOG.debug("{} cannot be read yet", path, e);
            return Optional.empty();
        }
    }

    private Optional<StoreDirectory> inspect() throws IOException {
        try {
            StoreDirectory directory = StoreDirectory.at(path);
            directory.requireReadable();
            return Optional.of(directory);
        } catch (StartException e) {
            if (e.getCause() instanceof IOException failure) {
                throw failure;
            }
            refuse(String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** Excludes the directory until the process ends. */
    void refuse(String why) {
        LOG.error("{} answers again, but still cannot be used: {}", path, why);
        free = false;
    }

    /** Runs the calls that read the directory, which may hang again. */
    IsolatedCalls calls() {
        return calls;
    }

    String path() {
        return path;
    }

    /** The paths that are not those of hung directories. */
    static List<String> without(List<AbsentDirectory> hung, List<String> paths) {
        return paths.stream()
                .filter(path -> hung.stream().noneMatch(one -> one.path.equals(path)))
                .toList();
    }

    /**
     * Limits the wait for a component to close. This is for components that write their own files beside the metadata
     * when they close, because that disk may hang.
     */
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
