package io.coffer.dataserver;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.NodeId;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.ChunkMemory;
import io.coffer.dataserver.disk.DiskDirectory;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.dataserver.index.IndexMemory;
import io.coffer.dataserver.index.IndexPlaces;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The disks that a dataserver has opened at its start, the paths that have none, and the means to open further ones. */
record InitialDisks(List<ChunkDisk> disks, UnopenedPaths unopened, ChunkDisk.Shared shared, DirectoryOpener opener) {
    /** @param leavesOut whether a refused directory is left out, instead of failing the whole opening */
    static InitialDisks open(
            List<DiskConfig> configs,
            ClusterId cluster,
            NodeId node,
            DataServerOptions options,
            DataServer.Surroundings surroundings,
            boolean leavesOut)
            throws DiskRefusedException {
        UnopenedPaths unopened = new UnopenedPaths();
        List<DiskDirectory> directories = new ArrayList<>();
        DiskOpenings openings = new DiskOpenings(surroundings.threads());
        DirectoryOpener opener = new DirectoryOpener(cluster, node, options.newClasses(), surroundings, openings);
        boolean refused = true;
        try {
            for (DiskConfig config : configs) {
                try {
                    directories.add(opener.open(config));
                } catch (IOException e) {
                    unopened.add(config.path(), e);
                } catch (DiskRefusedException e) {
                    if (!leavesOut) {
                        throw e;
                    }
                    unopened.add(config.path(), e);
                }
            }
            for (Map.Entry<DiskDirectory, DiskRefusedException> copy :
                    copies(directories).entrySet()) {
                if (!leavesOut) {
                    throw copy.getValue();
                }
                directories.remove(copy.getKey());
                DirectoryOpener.closeQuietly(copy.getKey());
                unopened.add(copy.getKey().path(), copy.getValue());
                unopened.giveUp(copy.getKey().path());
            }
            refused = false;
        } finally {
            if (refused) {
                directories.forEach(DirectoryOpener::closeQuietly);
            }
        }
        IndexMemory indexMemory = new IndexMemory(options.indexMemoryBytes());
        ChunkMemory memory = ChunkMemory.of(options.bufferBytes());
        ChunkDisk.Shared shared = new ChunkDisk.Shared(
                options.disk(),
                indexMemory,
                new IndexPlaces(options.indexDirectory(), surroundings.files()),
                memory,
                surroundings.random(),
                surroundings.corruptions(),
                surroundings.threads());
        List<ChunkDisk> disks = new ArrayList<>();
        for (DiskOpenings.Opening<ChunkDisk> opening : openings.disks(directories, shared)) {
            try {
                disks.add(opening.get());
            } catch (IOException e) {
                unopened.add(opening.path(), e);
            }
        }
        return new InitialDisks(disks, unopened, shared, opener);
    }

    /** The directories that have the identity of another one, each with its refusal. */
    private static Map<DiskDirectory, DiskRefusedException> copies(List<DiskDirectory> directories) {
        Map<DiskId, DiskDirectory> seen = new HashMap<>();
        Map<DiskDirectory, DiskRefusedException> copies = new LinkedHashMap<>();
        for (DiskDirectory directory : directories) {
            DiskDirectory other = seen.put(directory.identity().disk(), directory);
            if (other != null) {
                copies.put(directory, sameDisk(directory, other));
                copies.put(other, sameDisk(other, directory));
            }
        }
        return copies;
    }

    private static DiskRefusedException sameDisk(DiskDirectory one, DiskDirectory other) {
        return new DiskRefusedException(one.path(), "is the same disk as " + other.path() + ": one of them is a copy");
    }
}
