package io.coffer.metaserver.backup;

import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogWriter;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.Host;
import io.coffer.common.cluster.Node;
import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds the entries that the backup on the data disks may lack when a metaserver stops in order. It needs no other metaserver, so it also works for
 * the last one. Close it after the groups, which then acknowledge nothing more, and before the dataserver of the same process.
 */
public record FinalEntries(DiskBackupWorker.Dependencies dependencies, DiskBackupWorker worker)
        implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FinalEntries.class);
    private static final Duration PATIENCE = Duration.ofSeconds(15);

    /** How long the stop waits for further disks once one has the entries. Their hosts may be switched off already. */
    private static final Duration AFTER_FIRST = Duration.ofSeconds(1);

    /** The other hosts may stop first, so this many disks of the server's own host get the entries. */
    private static final int OWN_DISKS = 2;

    /** The last known keys and state of the backup. They cannot be read again, because the groups are closed. */
    record Place(Bound<RecoveryKeys> keys, DiskBackupState state, int version) {}

    @Override
    public void close() throws InterruptedException {
        ClusterMap map = dependencies.map().get();
        Optional<Place> place = worker.finalPlace();
        Node self = map.nodes().get(dependencies.self());
        if (place.isEmpty() || self == null || place.get().state.disks().isEmpty()) {
            return;
        }
        if (place.get().keys.isPaused()
                || place.get().state.generation() != place.get().keys.value().generation()) {
            LOG.warn(
                    "the backup on the data disks is behind, because it waits for a new recovery key or its first images. Before you erase the metaservers, start the cluster again, and wait until 'coffer admin status' shows that backup as current");
            if (place.get().keys.isPaused()) {
                return;
            }
        }
        List<Disk> disks = disks(map, self, place.get().state);
        long millis = dependencies.clock().millis();
        BlockingQueue<Boolean> outcomes = new LinkedBlockingQueue<>();
        for (Disk disk : disks) {
            Thread.ofPlatform()
                    .daemon()
                    .name("disk-backup-stop")
                    .start(() -> outcomes.add(write(place.get(), map, disk, millis)));
        }
        long deadline = System.nanoTime() + PATIENCE.toNanos();
        boolean isSaved = false;
        for (int left = disks.size(); left > 0; left--) {
            if (Boolean.TRUE.equals(outcomes.poll(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) && !isSaved) {
                isSaved = true;
                deadline = System.nanoTime() + AFTER_FIRST.toNanos();
            }
        }
        if (!isSaved) {
            LOG.warn(
                    "no data disk has taken this metaserver's last entries. Before you erase the metaservers, start the cluster again, and stop them before the dataservers");
        }
    }

    /** The disks with a copy, and some of this host. A disk that is being drained gets nothing new. */
    private static List<Disk> disks(ClusterMap map, Node self, DiskBackupState state) {
        Stream<Disk> own = map.disks().values().stream()
                .filter(disk -> Stream.ofNullable(map.nodes().get(disk.node()))
                        .anyMatch(node -> Host.locationOf(node).equals(Host.locationOf(self))))
                .filter(disk -> disk.state() == Disk.State.HEALTHY && !map.isDraining(disk.id()))
                .sorted(Comparator.comparing((Disk disk) -> !state.disks().contains(disk.id()))
                        .thenComparing(disk -> disk.id().value()))
                .limit(OWN_DISKS);
        return Stream.concat(
                        own,
                        state.disks().stream()
                                .flatMap(id -> Stream.ofNullable(map.disks().get(id))))
                .distinct()
                .toList();
    }

    /**
     * Writes the entries to one disk, and returns whether that succeeded. It creates a repository only on a disk without a copy, because
     * those of the copies belong to the backup's writer.
     */
    private boolean write(Place place, ClusterMap map, Disk disk, long millis) {
        RemoteBackupDisk files = dependencies.disk(map, disk, place.keys.value().generation());
        try {
            BackupRepository repository = place.state.disks().contains(disk.id())
                    ? BackupRepository.openToRead(
                            files, place.keys.value().key().backupKey())
                    : DiskCopy.open(
                            files,
                            place.keys.value(),
                            dependencies.source().identity().cluster(),
                            millis);
            AtomicLong number = new AtomicLong(millis);
            LogWriter writer = new LogWriter(
                    files,
                    repository.key(),
                    () -> BackupLog.segmentName(
                            BackupLog.STOPS, number.getAndIncrement(), ThreadLocalRandom.current()));
            writer.finish(dependencies.source().meta().logs().readUnsaved(writer, millis, place.version));
            return true;
        } catch (IOException | RuntimeException e) {
            LOG.debug("{} has not taken the last entries", files, e);
            return false;
        }
    }
}
