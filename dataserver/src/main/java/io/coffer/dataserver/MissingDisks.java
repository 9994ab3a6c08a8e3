package io.coffer.dataserver;

import io.coffer.common.chunk.ChunkStore;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Volume;
import io.coffer.common.concurrent.Threads;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.VolumeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.value.SystemGroup;
import io.coffer.dataserver.background.DoubtfulMembers;
import io.coffer.dataserver.background.NodeRegistration;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.disk.DiskDirectory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes disks in that weren't mounted when the server started, or have failed since: the known one as soon as it is there, or a new one when an operator has called
 * that one lost. Also takes in a disk of another node when an operator has given it to this one. It has a thread while a disk is missing.
 */
final class MissingDisks implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MissingDisks.class);
    private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(3);

    private final DiskSet disks;
    private final NodeId node;
    private final SystemGroup group;
    private final NodeRegistration registration;
    private final CountDownLatch closing = new CountDownLatch(1);
    private final Threads threads;

    /** The thread that searches now. Guarded by this. */
    private @Nullable Thread thread;

    /** The class of the disk that was last expected at each path. The map forgets the path of a disk that is declared lost. */
    private final Map<String, DiskClass> predecessors = new HashMap<>();

    /** Opened, and not known to the cluster yet. */
    private final List<ChunkDisk> joining = new ArrayList<>();

    MissingDisks(DataServer server, NodeId node, SystemGroup group, Threads threads) {
        this.disks = server.diskSet();
        this.node = node;
        this.group = group;
        this.registration = new NodeRegistration(group, server.chunks());
        this.threads = threads;
    }

    /** Begins the search, unless it is under way or no disk is missing. */
    synchronized void start() {
        if (thread == null && closing.getCount() > 0 && disks.awaitsDisks()) {
            thread = threads.unstarted("missing-disks", this::run);
            thread.start();
        }
    }

    private synchronized boolean endIfDone() {
        boolean done = joining.isEmpty() && !disks.awaitsDisks();
        if (done) {
            thread = null;
        }
        return done;
    }

    private void run() {
        try {
            do {
                look();
            } while (!endIfDone() && !closing.await(BETWEEN_LOOKS.toNanos(), TimeUnit.NANOSECONDS));
        } catch (InterruptedException e) {
            // closed
        }
    }

    /** The thread's; a test calls it instead. */
    void look() throws InterruptedException {
        List<String> missing = disks.missing();
        if (missing.isEmpty() && joining.isEmpty()) {
            return;
        }
        try {
            // Asked for, not the newest that was heard of: an old map may not know yet which disk was where.
            ClusterMap map = group.map();
            join(map);
            List<DiskDirectory> found = new ArrayList<>();
            for (String path : missing) {
                DiskConfig config = DiskConfig.of(path, node, map);
                config.expected()
                        .map(map.disks()::get)
                        .filter(disk -> !disk.isPlaceholder())
                        .ifPresent(disk -> predecessors.put(path, disk.diskClass()));
                disks.openDirectory(config).ifPresent(directory -> {
                    Optional.ofNullable(predecessors.remove(path)).ifPresent(directory.label()::inherit);
                    found.add(directory);
                });
            }
            joining.addAll(disks.openDisks(found));
            if (!joining.isEmpty()) {
                // A disk may have lost a commit on which a writer still relies (decision 0011), and epochs rise during
                // a long opening.
                if (!closing.await(ChunkStore.COMMIT_LEASE.toNanos(), TimeUnit.NANOSECONDS)) {
                    join(group.map());
                }
            }
        } catch (MetadataUnavailableException | RefusedException e) {
            LOG.info("the search for missing disks will be retried: {}", e.getMessage());
        }
    }

    private void join(ClusterMap map) throws MetadataUnavailableException, RefusedException, InterruptedException {
        Map<VolumeId, Long> epochs =
                map.volumes().values().stream().collect(Collectors.toMap(Volume::id, Volume::epoch));
        while (!joining.isEmpty()) {
            ChunkDisk disk = joining.getFirst();
            // The cluster first: from then on it knows that the disk has missed something.
            registration.add(node, disk.status());
            DoubtfulMembers.report(group, disk.doubts().pending());
            disks.join(disk, epochs);
            joining.removeFirst();
            LOG.info("disk {} is at {} now", disk.id(), disk.path());
        }
    }

    @Override
    public void close() throws InterruptedException {
        Thread searching;
        synchronized (this) {
            closing.countDown();
            searching = thread;
        }
        if (searching != null) {
            searching.join();
        }
        joining.forEach(disks::discard);
        joining.clear();
    }
}
