package io.coffer.deploy.single;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.io.PendingCalls;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.job.Scheduler;
import io.coffer.dataserver.DataServer;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.consensus.CopySet;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the metadata and their accompanying files in every directory that has the cluster key or a share of it, and erases the directories
 * that are drained.
 */
final class MetadataCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataCopies.class);

    /** The interval of the rounds, and so the time until a replaced disk gets a copy. */
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private static final Duration DISK_PATIENCE = Duration.ofSeconds(10);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(10);

    private final MetaServer meta;
    private final StoreDirectories directories;
    private final StoreDirectory holder;
    private final StoreKeys keys;
    private final AuditLogCopies audit;
    private final KeyKeeper keeper;
    private final DirectoryDrains drains;
    private final DataServer data;
    private final Scheduler.Running job;
    private volatile boolean closed;

    /** The problems of the last round by directory, so that each is logged only once. Guarded by this. */
    private final Map<String, String> problems = new TreeMap<>();

    /** The calls to each directory, kept apart so that a hanging one does not keep the others from getting a copy. Guarded by this. */
    private final Map<String, IsolatedCalls> keeping = new HashMap<>();

    private final IsolatedCalls dropping = new IsolatedCalls("metadata-missing", DISK_PATIENCE);
    private final IsolatedCalls repairing = new IsolatedCalls("key-repair", DISK_PATIENCE);

    private MetadataCopies(
            KeyKeeper.Store store, StoreKeys keys, KeyKeeper keeper, DirectoryDrains drains, AuditLogCopies audit) {
        this.audit = audit;
        this.data = store.data();
        this.meta = store.meta();
        this.directories = store.directories();
        this.holder = directories.first();
        this.keys = keys;
        this.keeper = keeper;
        this.drains = drains;
        this.job = meta.scheduler()
                .start(Job.every(JobKind.METADATA_COPIES, PERIOD, this::keep)
                        .firstAfter(Duration.ZERO)
                        .uninterrupted()
                        .abandonedAfter(CLOSE_PATIENCE));
    }

    /** Begins to keep copies. The disks must already be open. */
    static MetadataCopies start(
            KeyKeeper.Store store, StoreKeys keys, KeyKeeper keeper, DirectoryDrains drains, AuditLogCopies audit) {
        return new MetadataCopies(store, keys, keeper, drains, audit);
    }

    private List<StoreDirectory> others() {
        return directories.all().stream().filter(one -> one != holder).toList();
    }

    private synchronized void keep() throws JobException {
        keepAll();
        if (!problems.isEmpty()) {
            throw new JobException(problems.toString());
        }
    }

    /**
     * Changes the keys, and returns when they are durable in every directory from whose metadata the store could start. A drive that is away gets
     * them when it returns.
     *
     * @throws IOException with a sentence for the operator. The change may have been made, and reaches the places when they work again
     */
    synchronized void store(PendingCalls.Action<IOException> change) throws IOException {
        repairing.run(change);
        KeyKeeper.Round round = keepAll();
        for (StoreDirectory directory : directories.all()) {
            String path = directory.absolutePath();
            boolean hasKeys = round.current().contains(path) && !problems.containsKey(path);
            if (!hasKeys && (directory == holder || drains.mayHaveMetadata(directory))) {
                throw new IOException(whyNotStored(directory, round));
            }
        }
    }

    private String whyNotStored(StoreDirectory directory, KeyKeeper.Round round) {
        if (!problems.isEmpty()) {
            return "the new keys cannot be stored: "
                    + problems.entrySet().stream()
                            .map(one -> one.getKey() + ": " + one.getValue())
                            .collect(Collectors.joining("; "));
        }
        return round.current().isEmpty()
                ? "the new keys cannot be recorded in the metadata"
                : directory.path()
                        + " has a copy of the metadata, but gets no keys because its disk has failed: repair or unmount its drive";
    }

    private KeyKeeper.Round keepAll() {
        if (!others().isEmpty()) {
            dropMissingCopies();
        }
        Map<String, String> failed = new TreeMap<>();
        KeyKeeper.Round round = new KeyKeeper.Round(List.of(), Map.of(), Map.of(), List.of());
        try {
            round = keeper.keep();
            failed.putAll(round.problems());
            repairing.run(keys::repair);
        } catch (IOException | RuntimeException e) {
            failed.put(holder.absolutePath(), "the keys can't be verified or replaced: " + e.getMessage());
        }
        for (StoreDirectory directory : others()) {
            try {
                keepIn(directory, round);
            } catch (IOException | RuntimeException e) {
                audit.forget(directory);
                failed.put(directory.absolutePath(), String.valueOf(e.getMessage()));
            }
        }
        failed.forEach((path, problem) -> {
            if (!problem.equals(problems.get(path))) {
                LOG.warn("the keys and the copy of the metadata cannot be kept in {}: {}", path, problem);
            }
        });
        problems.clear();
        problems.putAll(failed);
        return round;
    }

    private void dropMissingCopies() {
        try {
            dropping.run(meta::dropMissingCopies);
        } catch (IOException e) {
            LOG.debug("a directory with metadata doesn't answer", e);
        } catch (RuntimeException e) {
            LOG.warn("cannot check whether the copies of the metadata are still in place", e);
        }
    }

    private void keepIn(StoreDirectory directory, KeyKeeper.Round round) throws IOException {
        IsolatedCalls calls =
                keeping.computeIfAbsent(directory.path(), _ -> new IsolatedCalls("metadata-copy", DISK_PATIENCE));
        DiskId leaving = round.leaving().get(directory);
        if (leaving != null) {
            audit.forget(directory);
            calls.run(() -> {
                audit.takeLogsOf(directory);
                keys.rescueFrom(directory);
                drains.erase(directory, round.placed(), () -> closed);
            });
            keeper.noteErased(leaving);
        } else if (round.placed().contains(directory)) {
            calls.run(() -> copyTo(directory));
            audit.update(directory);
        } else {
            audit.forget(directory);
            if (data.hasLost(directory.pathOf(StoreDirectory.DISK))) {
                calls.run(() -> meta.copySet().release(directory.pathOf(StoreDirectory.META)));
            }
        }
    }

    private void copyTo(StoreDirectory directory) throws IOException {
        try {
            // The round may have waited for other drives since it checked this one.
            if (directory.clusterOfChunks().isEmpty()) {
                throw new IOException("its drive has gone");
            }
            keys.copyTo(directory);
            // A call that has hung until after the stop must not lock the directory again.
            if (!closed) {
                meta.keepCopyIn(directory.inside(StoreDirectory.META));
            }
        } catch (StartException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Waits until every directory has a copy, for a new store; goes on without those that take longer. */
    void awaitAll(Duration atMost) throws InterruptedException {
        long since = System.nanoTime();
        while (meta.copies().stream()
                        .filter(copy -> copy.role() != CopySet.Role.BEHIND)
                        .count()
                <= others().size()) {
            if (System.nanoTime() - since > atMost.toNanos()) {
                LOG.warn("not every directory has a copy of the metadata yet");
                return;
            }
            Thread.sleep(POLL);
        }
    }

    /** Stops keeping copies, without waiting for a disk that hangs. */
    @Override
    public void close() {
        closed = true;
        job.close();
        keeper.close();
        try {
            if (!others().isEmpty()) {
                new IsolatedCalls("metadata-release", DISK_PATIENCE)
                        .run(() -> meta.storedMap().ifPresent(this::releaseDrained));
            }
        } catch (IOException e) {
            LOG.debug("the metadata do not tell which disks are drained", e);
        }
    }

    /** A disk that was drained or removed usually leaves the configuration before the next start, which must not wait for it. */
    private void releaseDrained(ClusterMap map) {
        Set<String> needed = map.disks().values().stream()
                .filter(disk -> !map.isDraining(disk.id()) || map.membersOn(disk.id()) > 0)
                .map(Disk::path)
                .collect(Collectors.toSet());
        meta.copySet()
                .releaseAtClose(directories.all().stream()
                        .filter(directory -> !needed.contains(directory.pathOf(StoreDirectory.DISK)))
                        .map(directory -> directory.pathOf(StoreDirectory.META))
                        .collect(Collectors.toSet()));
    }
}
