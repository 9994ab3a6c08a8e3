package io.coffer.deploy.single;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.id.ClusterId;
import io.coffer.common.io.IsolatedCalls;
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
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of the metadata and their accompanying files in every directory. A directory receives one only when its disk belongs to the store, so
 * nothing is written to an empty mount point.
 */
final class MetadataCopies implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataCopies.class);

    /** How soon a disk that was replaced gets a copy. */
    private static final Duration PERIOD = Duration.ofSeconds(5);

    private static final Duration DISK_PATIENCE = Duration.ofSeconds(10);
    private static final Duration CLOSE_PATIENCE = Duration.ofSeconds(10);
    private static final Duration POLL = Duration.ofMillis(10);

    private final MetaServer meta;
    private final StoreDirectories directories;
    private final StoreDirectory holder;
    private final StoreKeys keys;
    private final AuditLogCopies audit;
    private final List<StoreDirectory> others = new CopyOnWriteArrayList<>();
    private final ClusterId cluster;
    private final DataServer data;
    private final Scheduler.Running job;
    private volatile boolean closed;

    /** By directory, as of the last look, so that each is told once. Used by the one thread alone. */
    private final Map<String, String> problems = new HashMap<>();

    /** By directory, so that one that hangs does not keep the others from getting a copy. Used by the one thread alone. */
    private final Map<String, IsolatedCalls> keeping = new HashMap<>();

    private final IsolatedCalls dropping = new IsolatedCalls("metadata-missing", DISK_PATIENCE);
    private final IsolatedCalls repairing = new IsolatedCalls("key-repair", DISK_PATIENCE);

    private MetadataCopies(
            MetaServer meta,
            DataServer data,
            StoreDirectories directories,
            StoreKeys keys,
            AuditLogCopies audit,
            ClusterId cluster) {
        this.audit = audit;
        this.data = data;
        this.meta = meta;
        this.directories = directories;
        this.holder = directories.first();
        this.keys = keys;
        directories.all().stream().filter(directory -> directory != holder).forEach(others::add);
        this.cluster = cluster;
        this.job = meta.scheduler()
                .start(Job.every(JobKind.METADATA_COPIES, PERIOD, this::keep)
                        .firstAfter(Duration.ZERO)
                        .uninterrupted()
                        .abandonedAfter(CLOSE_PATIENCE));
    }

    /** Begins to keep copies. The disks are open. */
    static MetadataCopies start(
            MetaServer meta,
            DataServer data,
            StoreDirectories directories,
            StoreKeys keys,
            AuditLogCopies audit,
            ClusterId cluster) {
        return new MetadataCopies(meta, data, directories, keys, audit, cluster);
    }

    /** Keeps a copy in a directory that was left out at the start, too. */
    void add(StoreDirectory directory) {
        others.add(directory);
    }

    private void keep() throws JobException {
        if (!others.isEmpty()) {
            keepCopies();
        }
        try {
            repairing.run(keys::repair);
            problems.remove(holder.path());
        } catch (IOException | RuntimeException e) {
            String problem = String.valueOf(e.getMessage());
            if (!problem.equals(problems.put(holder.path(), problem))) {
                LOG.warn("the keys in {} can't be verified or replaced: {}", holder.path(), problem);
            }
        }
        if (!problems.isEmpty()) {
            throw new JobException(new TreeMap<>(problems).toString());
        }
    }

    private void keepCopies() {
        try {
            dropping.run(meta::dropMissingCopies);
        } catch (IOException e) {
            LOG.debug("a directory with metadata doesn't answer", e);
        } catch (RuntimeException e) {
            LOG.warn("cannot check whether the copies of the metadata are still in place", e);
        }
        for (StoreDirectory directory : others) {
            try {
                if (keeping.computeIfAbsent(directory.path(), _ -> new IsolatedCalls("metadata-copy", DISK_PATIENCE))
                        .call(() -> keepIn(directory))) {
                    audit.update(directory);
                } else {
                    audit.forget(directory);
                }
                problems.remove(directory.path());
            } catch (IOException | RuntimeException e) {
                audit.forget(directory);
                String problem = String.valueOf(e.getMessage());
                if (!problem.equals(problems.put(directory.path(), problem))) {
                    LOG.warn("no copy of the metadata can be kept in {}: {}", directory.path(), problem);
                }
            }
        }
    }

    /** Returns false if the disk of the directory is absent or out of use. */
    private boolean keepIn(StoreDirectory directory) throws IOException {
        try {
            String disk = directory.pathOf(StoreDirectory.DISK);
            if (data.hasLost(disk)) {
                meta.copySet().release(directory.pathOf(StoreDirectory.META));
            }
            if (!directory.clusterOfChunks().equals(Optional.of(cluster))) {
                directories.noteAbsent(directory);
            } else if (!data.keepsOut(disk) && !data.hasLost(disk)) {
                directories.requireReplaceable(directory);
                keys.copyTo(directory);
                // A call that has hung until after the stop must not lock the directory again.
                if (!closed) {
                    meta.keepCopyIn(directory.inside(StoreDirectory.META));
                }
                return true;
            }
            return false;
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
                <= others.size()) {
            if (System.nanoTime() - since > atMost.toNanos()) {
                LOG.warn("not every directory has a copy of the metadata yet");
                return;
            }
            Thread.sleep(POLL);
        }
    }

    /** A disk that hangs isn't waited for. */
    @Override
    public void close() {
        closed = true;
        job.close();
        try {
            if (!others.isEmpty()) {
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
