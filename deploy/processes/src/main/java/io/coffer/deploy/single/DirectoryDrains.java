package io.coffer.deploy.single;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.DiskId;
import io.coffer.common.io.DirectoryNames;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.metaserver.MetaServer;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.consensus.CopySet;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;

/**
 * Finishes the drain of a directory whose chunks have moved, by destroying its keys and its copy of the metadata. That begins only while every other
 * directory has all metadata. Thread-safe.
 */
final class DirectoryDrains {
    private final MetaServer meta;
    private final StoreDirectory holder;
    private final IntSupplier configured;

    /**
     * Queries the set of copies with a timeout. The set is locked while it writes to its directories, and the status
     * must not wait for one that hangs.
     */
    private final IsolatedCalls askingCopies = new IsolatedCalls("copy-status", Duration.ofSeconds(2));

    /** The directories whose disks are drained and have no volume left, also after they have been removed from the map or unmounted. */
    private final Set<StoreDirectory> emptied = ConcurrentHashMap.newKeySet();

    /** @param configured the number of the store's directories, including absent ones */
    DirectoryDrains(MetaServer meta, StoreDirectory holder, IntSupplier configured) {
        this.meta = meta;
        this.holder = holder;
        this.configured = configured;
    }

    /** Returns those of the present directories that are to be erased, or have been. */
    Map<StoreDirectory, DiskId> findLeaving(Map<StoreDirectory, Optional<DiskId>> present, ClusterMap map) {
        present.forEach((directory, found) -> found.filter(map.disks()::containsKey)
                .ifPresent(disk -> {
                    if (map.isDraining(disk) && map.volumesOn(disk).isEmpty()) {
                        emptied.add(directory);
                    } else {
                        emptied.remove(directory);
                    }
                }));
        Map<StoreDirectory, DiskId> leaving = new HashMap<>();
        if (!emptied.isEmpty()) {
            boolean copied = hasAllCopies();
            Optional<List<CopySet.Status>> copies = copies();
            present.forEach((directory, disk) -> {
                if (directory != holder && emptied.contains(directory) && (copied || hasLeft(directory, copies))) {
                    disk.ifPresent(id -> leaving.put(directory, id));
                }
            });
        }
        return leaving;
    }

    /** Whether a directory's metadata have been erased. Such a directory gets no new copy when another one falls behind. */
    private static boolean hasLeft(StoreDirectory directory, Optional<List<CopySet.Status>> copies) {
        String path = directory.pathOf(StoreDirectory.META);
        return copies.isPresent()
                && copies.get().stream().noneMatch(copy -> copy.path().equals(path))
                && !new File(path, MetaServerIdentity.FILE).exists();
    }

    private Optional<List<CopySet.Status>> copies() {
        try {
            return Optional.of(askingCopies.call(meta::copies));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Whether a directory has all metadata. It is also true if the set of copies does not answer. */
    boolean mayHaveMetadata(StoreDirectory directory) {
        String path = directory.pathOf(StoreDirectory.META);
        return copies().map(all ->
                        all.stream().anyMatch(copy -> copy.path().equals(path) && copy.role() != CopySet.Role.BEHIND))
                .orElse(true);
    }

    /** Whether every directory that is not drained has all metadata. */
    boolean hasAllCopies() {
        Set<String> drained = emptied.stream()
                .map(directory -> directory.pathOf(StoreDirectory.META))
                .collect(Collectors.toSet());
        long complete = copies().orElse(List.of()).stream()
                .filter(copy -> copy.role() != CopySet.Role.BEHIND && !drained.contains(copy.path()))
                .count();
        return complete >= Math.max(1, configured.getAsInt() - drained.size()) && !meta.isDamaged();
    }

    /** Whether the drain of the directory whose metadata are in use waits only for a failover. */
    boolean awaitsFailover() {
        return emptied.contains(holder) && hasAllCopies();
    }

    /**
     * Destroys everything in {@code keys/} and {@code meta/}. The identity goes first, so that no start takes the remains for metadata.
     *
     * @param staying the directories that remain in use. If one of them has the same {@code keys/} through a link or a mount, that is left alone
     * @param isStopped ends the work early
     */
    void erase(StoreDirectory directory, List<StoreDirectory> staying, BooleanSupplier isStopped) throws IOException {
        meta.copySet().leave(directory.pathOf(StoreDirectory.META));
        FileSystem metadata = directory.existing(StoreDirectory.META);
        metadata.destroy(MetaServerIdentity.FILE);
        boolean keysInUse = false;
        for (StoreDirectory other : staying) {
            keysInUse |=
                    DirectoryNames.isSame(directory.pathOf(StoreDirectory.KEYS), other.pathOf(StoreDirectory.KEYS));
        }
        // The two directories stay, because either may be a mount point.
        for (FileSystem files :
                keysInUse ? List.of(metadata) : List.of(directory.existing(StoreDirectory.KEYS), metadata)) {
            for (String name : files.exists("") ? files.list("") : List.<String>of()) {
                if (isStopped.getAsBoolean()) {
                    throw new IOException("the store is closed");
                }
                if (!name.equals(StoreDirectory.LOST_AND_FOUND)) {
                    files.destroy(name);
                }
            }
        }
    }
}
