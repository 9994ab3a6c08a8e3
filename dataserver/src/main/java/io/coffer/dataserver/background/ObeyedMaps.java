package io.coffer.dataserver.background;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.dataserver.chunk.ChunkDisk;
import java.util.List;
import java.util.function.Supplier;

/**
 * The cluster maps that a node obeys. Its disks remember how far these were, so that metadata that were restored from an older copy are
 * noticed. Each disk's own upkeep writes that down: whoever asks for the map waits for no disk. Thread-safe.
 */
public final class ObeyedMaps implements Supplier<ClusterMap> {
    private final Supplier<ClusterMap> maps;
    private final List<ChunkDisk> disks;

    public ObeyedMaps(Supplier<ClusterMap> maps, List<ChunkDisk> disks) {
        this.maps = maps;
        this.disks = disks;
    }

    @Override
    public ClusterMap get() {
        ClusterMap map = maps.get();
        for (ChunkDisk disk : disks) {
            disk.obey(map);
            disk.speed().follow(map);
        }
        return map;
    }
}
