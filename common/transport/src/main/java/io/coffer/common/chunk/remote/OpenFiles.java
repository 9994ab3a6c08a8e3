package io.coffer.common.chunk.remote;

import io.coffer.common.concurrent.Reminder;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a bounded number of recently read files open. A reader whose file is closed meanwhile gets an error and retries. Thread-safe. */
final class OpenFiles implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(OpenFiles.class);

    private static final Duration CHECKS = Duration.ofSeconds(1);

    /**
     * The time limit for opening a file. The dataserver has just used the file, so its directory is normally cached.
     */
    private static final Duration OPENING = Duration.ofSeconds(2);

    private final IsolatedCalls openings = new IsolatedCalls("open-files", OPENING);
    private final int max;
    private final long idleNanos;
    private final Reminder reminder = new Reminder(this::closeIdle);

    /** The open files, least recently used first. Guarded by this, as are the fields below. */
    private final Map<String, Open> open = new LinkedHashMap<>(16, 0.75f, true);

    private boolean closed;

    private static final class Open {
        private final StorageFile file;
        private long usedNanos;

        Open(StorageFile file) {
            this.file = file;
        }
    }

    OpenFiles(int max, Duration idle) {
        this.max = max;
        this.idleNanos = idle.toNanos();
    }

    /** @throws IOException if there is no such file, this process may not read it, or its disk does not answer */
    StorageFile open(String path) throws IOException {
        StorageFile known = ifOpen(path);
        return known != null ? known : openings.call(() -> openNow(path));
    }

    private StorageFile openNow(String path) throws IOException {
        StorageFile known = ifOpen(path);
        if (known != null) {
            return known;
        }
        // Outside the lock, so that a disk that hangs does not hold up the readers of other files.
        Open fresh = new Open(RealFileSystem.openHere(path));
        List<Open> superfluous = List.of(fresh);
        synchronized (this) {
            if (!closed && open.putIfAbsent(path, fresh) == null) {
                superfluous = eldest();
                reminder.within(CHECKS);
            }
            known = ifOpen(path);
        }
        superfluous.forEach(OpenFiles::close);
        if (known == null) {
            throw new IOException("closed");
        }
        return known;
    }

    /** The file, or null if it would have to be opened. */
    synchronized @Nullable StorageFile ifOpen(String path) {
        Open known = open.get(path);
        if (known == null) {
            return null;
        }
        known.usedNanos = System.nanoTime();
        return known.file;
    }

    private List<Open> eldest() {
        List<Open> eldest = new ArrayList<>();
        var files = open.values().iterator();
        while (open.size() > max && files.hasNext()) {
            eldest.add(files.next());
            files.remove();
        }
        return eldest;
    }

    /** Closes idle files, so that unmounting a disk does not wait for readers. A disk that hangs must not stop the timer. */
    private void closeIdle() {
        List<Open> idle = new ArrayList<>();
        long now = System.nanoTime();
        synchronized (this) {
            open.values().removeIf(file -> now - file.usedNanos > idleNanos && idle.add(file));
            if (!open.isEmpty()) {
                reminder.within(CHECKS);
            }
        }
        if (!idle.isEmpty()) {
            closeLater(idle);
        }
    }

    /** Closes a file that has failed. Its readers would otherwise keep it open, and its drive could not be mounted again. */
    synchronized void forget(String path) {
        Open failed = open.remove(path);
        if (failed != null) {
            closeLater(List.of(failed));
        }
    }

    private static void closeLater(List<Open> files) {
        Threads.PLATFORM
                .unstarted("close-files", () -> files.forEach(OpenFiles::close))
                .start();
    }

    private static void close(Open file) {
        try {
            file.file.close();
        } catch (IOException e) {
            LOG.debug("cannot close a read-only file", e);
        }
    }

    @Override
    public void close() {
        List<Open> all;
        synchronized (this) {
            closed = true;
            all = List.copyOf(open.values());
            open.clear();
        }
        if (!all.isEmpty()) {
            closeLater(all);
        }
    }
}
