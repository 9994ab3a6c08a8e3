package io.coffer.deploy.single;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.format.DiskIdentity;
import io.coffer.deploy.single.KeyShares.Arrangement;
import io.coffer.deploy.single.KeyShares.Place;
import io.coffer.metaserver.MetaServer;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Finds out which directories of a running store are in use, and keeps the cluster key arranged among them. Used by one thread at a time. */
final class KeyKeeper {
    private final MetaServer meta;
    private final DataServer data;
    private final StoreDirectories directories;
    private final StoreDirectory holder;
    private final ClusterId cluster;
    private final KeyPlaces places;
    private final CustodyRecord record;
    private final DirectoryDrains drains;

    /** The number of disk failures that the store's default scheme survives. The scheme may have no volume yet. */
    private final int tolerated;

    /**
     * The result of a round.
     *
     * @param placed the directories that have a disk and the key or a share, and may therefore have a copy of the metadata
     * @param leaving the drained directories that the key no longer depends on, with their disks
     * @param problems by the paths of the places that cannot be used
     * @param current the paths of the directories that have the latest state of the key; empty until that is on record
     */
    record Round(
            List<StoreDirectory> placed,
            Map<StoreDirectory, DiskId> leaving,
            Map<String, String> problems,
            List<String> current) {}

    /** The components from which the state of the store's directories is read. */
    record Store(MetaServer meta, DataServer data, StoreDirectories directories, ClusterId cluster) {}

    KeyKeeper(Store store, KeyPlaces places, CustodyRecord record, DirectoryDrains drains, int tolerated) {
        this.meta = store.meta();
        this.data = store.data();
        this.directories = store.directories();
        this.holder = directories.first();
        this.cluster = store.cluster();
        this.places = places;
        this.record = record;
        this.drains = drains;
        this.tolerated = tolerated;
    }

    /** @throws IOException if no directory can keep the key */
    Round keep() throws IOException {
        ClusterMap map = meta.storedMap().orElseThrow(() -> new IOException("the metadata cannot be read"));
        boolean mayShare = meta.status().getFirst().version() >= KnownVersions.RELEASE_0_6;
        Map<String, String> problems = new HashMap<>();
        Map<StoreDirectory, Optional<DiskId>> present = new LinkedHashMap<>();
        for (StoreDirectory directory : directories.all()) {
            try {
                places.callsTo(directory.absolutePath())
                        .call(() -> isPlace(directory)
                                ? Optional.of(diskOf(directory, map))
                                : Optional.<Optional<DiskId>>empty())
                        .ifPresent(disk -> present.put(directory, disk));
            } catch (IOException e) {
                problems.put(directory.absolutePath(), String.valueOf(e.getMessage()));
            }
        }
        Map<StoreDirectory, DiskId> leaving = mayShare ? drains.findLeaving(present, map) : Map.of();

        List<Place> live = new ArrayList<>();
        Map<String, DiskId> disks = new HashMap<>();
        for (Map.Entry<StoreDirectory, Optional<DiskId>> one : present.entrySet()) {
            String path = one.getKey().absolutePath();
            try {
                if (!leaving.containsKey(one.getKey())) {
                    live.add(places.create(one.getKey()));
                    one.getValue().ifPresent(disk -> disks.put(path, disk));
                }
            } catch (IOException e) {
                problems.put(path, String.valueOf(e.getMessage()));
            }
        }
        record.allow(mayShare);
        Arrangement now = places.arrange(
                live,
                mayShare,
                Math.max(tolerated, KeyPlaces.tolerated(map)),
                exposed -> record.noteExposed(disksAt(exposed, disks)));
        boolean recorded = record.note(now, places.key(), disksAt(now.directories(), disks));
        problems.putAll(places.failures());
        return new Round(
                present.keySet().stream()
                        .filter(directory -> now.directories().contains(directory.absolutePath()))
                        .filter(directory -> disks.containsKey(directory.absolutePath()))
                        .toList(),
                leaving,
                problems,
                recorded && now.key().equals(places.key()) ? now.directories() : List.of());
    }

    /**
     * A directory counts only if it has this store's disk or its file {@code store}, so nothing is written to an empty mount point. After a restore, a
     * new drive has only the file until the former disk is declared lost.
     */
    private boolean isPlace(StoreDirectory directory) throws IOException {
        Optional<ClusterId> chunks = directory.clusterOfChunks();
        boolean hasDisk = chunks.equals(Optional.of(cluster));
        if (directory == holder) {
            return hasDisk || directory.has(StoreDirectory.STORE);
        }
        if (!hasDisk) {
            directories.noteAbsent(directory);
        }
        String disk = directory.pathOf(StoreDirectory.DISK);
        if (data.keepsOut(disk) || data.hasLost(disk)) {
            return false;
        }
        if (hasDisk) {
            directories.requireReplaceable(directory);
        }
        return hasDisk || chunks.isEmpty() && directory.hasStoreFileOf(cluster);
    }

    /** The disk of a directory. If the directory of the metadata in use has lost its chunks, the disk is taken from the map. */
    private Optional<DiskId> diskOf(StoreDirectory directory, ClusterMap map) {
        return directory
                .diskIdentity()
                .map(DiskIdentity::disk)
                .or(() -> map.disks().values().stream()
                        .filter(disk ->
                                directory == holder && disk.path().equals(directory.pathOf(StoreDirectory.DISK)))
                        .map(Disk::id)
                        .findFirst());
    }

    private static List<DiskId> disksAt(List<String> paths, Map<String, DiskId> disks) {
        return paths.stream()
                .flatMap(path -> Optional.ofNullable(disks.get(path)).stream())
                .toList();
    }

    /** Records that a drain has left nothing in a disk's directory. */
    void noteErased(DiskId disk) {
        record.noteErased(disk);
    }

    void close() {
        places.close();
    }
}
