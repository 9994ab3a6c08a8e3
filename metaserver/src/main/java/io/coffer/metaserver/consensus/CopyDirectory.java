package io.coffer.metaserver.consensus;

import io.coffer.common.concurrent.Threads;
import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory of a {@link CopySet}. Its mutable state is guarded by the set. */
final class CopyDirectory {
    static final String GONE = "its files aren't there";

    private static final Logger LOG = LoggerFactory.getLogger(CopyDirectory.class);
    private static final String LOCK = "lock";

    final FileSystem files;
    final UUID id;
    final FileSystem.Lock lock;

    /** By the names of their groups. */
    final Map<String, GroupCopier> copiers = new LinkedHashMap<>();

    final Set<GroupCopier> inStep = new HashSet<>();
    boolean member;
    String problem = "";

    /** Whether its copiers were ended for good, because its drive has gone. */
    volatile boolean retired;

    /** How many records were to be written, and which of them was the last that is. */
    private final AtomicLong records = new AtomicLong();

    private long lastRecord;

    CopyDirectory(FileSystem files, UUID id, FileSystem.Lock lock, boolean member) {
        this.files = files;
        this.id = id;
        this.lock = lock;
        this.member = member;
    }

    /** Locks a directory. */
    static CopyDirectory open(FileSystem directory, boolean member) throws IOException {
        directory.createDirectories("");
        FileSystem.Lock lock;
        try {
            lock = directory.lock(LOCK);
        } catch (AlreadyLockedException e) {
            throw new AlreadyLockedException("the metadata directory " + CopyChoice.pathOf(directory));
        }
        try {
            Optional<UUID> known = CopyRecord.readIntact(directory).map(CopyRecord::directory);
            // A refilled directory gets a new id, because its contents may have been copied from a member.
            return new CopyDirectory(directory, known.filter(id -> member).orElseGet(UUID::randomUUID), lock, member);
        } catch (IOException | RuntimeException e) {
            lock.close();
            throw e;
        }
    }

    static SortedSet<UUID> idsOf(List<CopyDirectory> directories) {
        return new TreeSet<>(directories.stream().map(directory -> directory.id).toList());
    }

    /** Whether somebody has copied one of the open directories to this place. */
    static boolean isTwin(FileSystem directory, List<CopyDirectory> open) {
        try {
            return CopyRecord.read(directory)
                    .filter(record -> idsOf(open).contains(record.directory()))
                    .isPresent();
        } catch (IOException e) {
            return false; // it can't be opened either
        }
    }

    void noteProblem(Throwable why) {
        String text = String.valueOf(why.getMessage());
        if (!text.equals(problem)) {
            LOG.warn("{} has no copy of the metadata now: {}", path(), text);
            problem = text;
        }
    }

    /** Nobody waits for it until it is in step again. */
    void dismiss() {
        inStep.clear();
        copiers.values().forEach(GroupCopier::dismiss);
    }

    /** Ends its copiers, and returns whether all have ended: a disk that hangs is not waited for. */
    boolean endCopiers() {
        boolean ended = true;
        for (GroupCopier copier : copiers.values()) {
            ended &= copier.close();
        }
        return ended;
    }

    String path() {
        return CopyChoice.pathOf(files);
    }

    /** Whether it is where it was: an unmounted disk leaves an empty directory, or that of the disk below. A damaged record proves nothing. */
    boolean isThere() throws IOException {
        return CopyRecord.readIntact(files)
                .filter(record -> record.directory().equals(id))
                .isPresent();
    }

    /**
     * Writes a record, unless a later one is there already. Gives up when the disk hangs, as others wait for this.
     *
     * @param known whether it has one: where a disk isn't mounted any more, none is written
     */
    void write(CopyRecord record, boolean known) throws IOException {
        FutureTask<Void> writing = writing(record, known);
        start(writing);
        try {
            writing.get(ConsensusLimits.COPY_PATIENCE.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException e) {
            Throwable cause = e.getCause();
            Throwable why = cause == null ? e : cause;
            throw new IOException(String.valueOf(why.getMessage()), why);
        } catch (TimeoutException e) {
            throw new IOException("its disk doesn't answer", e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    /** The same without waiting for the disk, which may fail. */
    void writeInBackground(CopyRecord record) {
        start(writing(record, true));
    }

    private static void start(FutureTask<Void> writing) {
        Threads.PLATFORM.unstarted("copy-record", writing).start();
    }

    private FutureTask<Void> writing(CopyRecord record, boolean known) {
        long number = records.incrementAndGet();
        return new FutureTask<>(() -> {
            synchronized (records) {
                if (known && !isThere()) {
                    throw new IOException(GONE);
                }
                if (number > lastRecord) {
                    record.write(files);
                    lastRecord = number;
                }
            }
            return null;
        });
    }
}
