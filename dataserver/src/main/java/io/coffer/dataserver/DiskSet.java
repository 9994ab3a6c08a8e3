package io.coffer.dataserver;

import io.coffer.common.cluster.Disk;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.VolumeId;
import io.coffer.dataserver.background.Maintenance;
import io.coffer.dataserver.background.MaintenanceRates;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.LocalChunkStore;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.disk.DriveWatch;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The disks of a running dataserver. It lets go of those that fail, and takes in those that {@link MissingDisks} finds. Thread-safe. */
final class DiskSet implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskSet.class);

    /** Changes when a disk is mounted later, or is released. A failed disk stays, closed, to report its failure until it has a successor. */
    private final List<ChunkDisk> disks;

    private final UnopenedPaths unopened;
    private final DiskReturns returns;

    /** The configured paths that never came this far, with their causes. */
    private volatile Map<String, String> refused = Map.of();

    private final DirectoryOpener opener;
    private final ChunkDisk.Shared shared;
    private final LocalChunkStore store;
    private final Maintenance maintenance;
    private volatile @Nullable MissingDisks search;

    /** @param store serves the initial disks, and follows all changes */
    DiskSet(InitialDisks initial, LocalChunkStore store, MaintenanceRates rates) {
        DataServer.Surroundings surroundings = initial.opener().surroundings();
        this.disks = new CopyOnWriteArrayList<>(initial.disks());
        this.unopened = initial.unopened();
        this.returns = new DiskReturns(surroundings.ticker());
        this.opener = initial.opener();
        this.shared = initial.shared();
        this.store = store;
        this.maintenance = new Maintenance(
                rates, surroundings.ticker(), surroundings.clock(), surroundings.threads(), this::letGo);
        store.reportUnusable(this::unusable);
    }

    void startUpkeep() {
        disks.forEach(maintenance::start);
    }

    /** Starts the search for disks. Until then, failed disks stay open. */
    void startSearch(MissingDisks missing) {
        search = missing;
        missing.start();
    }

    /** A view that follows the changes. */
    List<ChunkDisk> all() {
        return Collections.unmodifiableList(disks);
    }

    Duration scrubPeriod() {
        return maintenance.scrubPeriod();
    }

    List<DataServer.Unavailable> unavailable() {
        return unopened.all();
    }

    void lookFor(String path) {
        unopened.await(path);
        MissingDisks begun = search;
        if (begun != null) {
            begun.start();
        }
    }

    void noteRefused(Map<String, String> paths) {
        refused = Map.copyOf(paths);
    }

    /** The number of paths without a disk, apart from those of failed disks. */
    long countUnopened() {
        return unopened.all().stream().filter(one -> !isOfFailedDisk(one)).count();
    }

    private Map<String, String> unusable() {
        Map<String, String> causes = new HashMap<>(refused);
        causes.putAll(unopened.causes());
        unopened.all().stream().filter(this::isOfFailedDisk).forEach(one -> causes.remove(one.path()));
        return causes;
    }

    /** A failed disk has its own alarm, which ends when it is declared lost. Its path raises another only for a successor that cannot be used. */
    private boolean isOfFailedDisk(DataServer.Unavailable one) {
        return hasLost(one.path()) && unopened.hasNoWorkingDrive(one.path());
    }

    synchronized boolean release(String path, Predicate<DiskId> unneeded) {
        for (ChunkDisk disk : List.copyOf(disks)) {
            if (disk.path().equals(path)) {
                if (disk.status().state() != Disk.State.FAILED && !unneeded.test(disk.id())) {
                    return false;
                }
                store.remove(disk.id());
                disks.remove(disk);
                maintenance.release(disk);
            }
        }
        unopened.forget(path);
        return true;
    }

    /** Closes a failed disk when {@link DriveWatch} finds that due, and looks for it from then on. */
    private synchronized void letGo(ChunkDisk disk) {
        boolean readable = disk.health().isReadable();
        if (search == null || readable && !disk.drive().writesAgain() || !disks.contains(disk)) {
            return;
        }
        if (!returns.countFailure(disk.id(), disk.path())) {
            disk.health().keepOut();
            if (readable) {
                return;
            }
        }
        LOG.warn("disk {} is closed, so that its drive can be mounted and checked again", disk.path());
        disk.health().retire();
        maintenance.release(disk);
        lookFor(disk.path());
    }

    boolean hasLost(String path) {
        return disks.stream()
                .anyMatch(disk -> disk.path().equals(path) && !disk.health().isReadable());
    }

    boolean keepsOut(String path) {
        return disks.stream().anyMatch(disk -> disk.path().equals(path) && returns.keepsOut(disk.id()));
    }

    DiskReturns returns() {
        return returns;
    }

    void continueFrom(DiskReturns earlier) {
        returns.addAll(earlier);
        disks.stream().filter(disk -> returns.keepsOut(disk.id())).forEach(disk -> {
            disk.health().unwritable("see its failures in the log");
            disk.health().keepOut();
        });
    }

    /** Whether a path may still get its disk. */
    boolean awaitsDisks() {
        return !unopened.awaited().isEmpty();
    }

    /** The paths that can be tried now. */
    List<String> missing() {
        return unopened.awaited().stream()
                .filter(path -> !opener.openings().hangs(path))
                .toList();
    }

    /** Opens the directory of a disk that was missing or had failed; empty if it cannot be used yet. */
    Optional<DiskDirectory> openDirectory(DiskConfig config) {
        try {
            if (maintenance.isReleasing(config.path())) {
                if (hasLost(config.path())) {
                    return Optional.empty();
                }
                throw new IOException("the former disk at this path hangs; use another path, or restart the server");
            }
            return Optional.of(opener.openProbed(config, returns));
        } catch (DiskRefusedException | IOException e) {
            unopened.note(config.path(), e);
            return Optional.empty();
        }
    }

    /** Opens the disks in some directories side by side, as after the reset of an enclosure. None is served before {@link #join}. */
    List<ChunkDisk> openDisks(List<DiskDirectory> directories) {
        Map<String, DiskId> ids = new HashMap<>();
        List<DiskDirectory> distinct = new ArrayList<>();
        for (DiskDirectory directory : directories) {
            DiskId id = directory.identity().disk();
            if (ids.containsValue(id) || isOpen(id)) {
                DirectoryOpener.closeQuietly(directory);
                unopened.note(directory.path(), new IOException("it is a copy of disk " + id));
                // After a failure the mounts may have shifted. Any other copy grows old, and must never take the place
                // of its original.
                if (!hasLost(directory.path())) {
                    unopened.giveUp(directory.path());
                }
            } else {
                ids.put(directory.path(), id);
                distinct.add(directory);
            }
        }
        List<ChunkDisk> opened = new ArrayList<>();
        for (DiskOpenings.Opening<ChunkDisk> opening : opener.openings().disks(distinct, shared)) {
            try {
                ChunkDisk disk = opening.get();
                returns.noteOpened(disk.id(), disk.health());
                opened.add(disk);
                unopened.forget(opening.path());
            } catch (IOException e) {
                unopened.note(opening.path(), e);
                DiskId id = Objects.requireNonNull(ids.get(opening.path()));
                returns.countFailedOpening(id, opening.path(), e);
                if (returns.keepsOut(id)) {
                    disks.stream()
                            .filter(disk -> disk.id().equals(id))
                            .forEach(disk -> disk.health().keepOut());
                }
            }
        }
        return opened;
    }

    private boolean isOpen(DiskId id) {
        return disks.stream().anyMatch(disk -> disk.id().equals(id) && maintenance.isOpen(disk));
    }

    /** Serves a disk that was missing, in the place of the closed one with its id or its path. */
    synchronized void join(ChunkDisk disk, Map<VolumeId, Long> epochs) {
        store.add(disk, epochs);
        for (ChunkDisk closed : List.copyOf(disks)) {
            if (closed.id().equals(disk.id())) {
                disks.remove(closed);
            } else if (closed.path().equals(disk.path())) {
                disks.remove(closed);
                store.remove(closed.id());
            }
        }
        disks.add(disk);
        maintenance.start(disk);
    }

    /** Closes a disk that was opened but not registered. Serving it would hide the writes that it has lost. */
    void discard(ChunkDisk disk) {
        maintenance.start(disk);
        maintenance.release(disk);
    }

    @Override
    public void close() {
        maintenance.close();
        if (!opener.openings().anyHangs()) { // it would open its index with memory that was freed
            shared.indexMemory().close();
        }
    }

    void awaitClosed(String path) throws InterruptedException {
        maintenance.awaitClosed(path);
        opener.openings().awaitEnd(path);
    }
}
