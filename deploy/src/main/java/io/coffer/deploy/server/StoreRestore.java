package io.coffer.deploy.server;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Founds the metadata of a store of one process anew, from a backup, over the disks that survived. They go into one directory; the next start gives
 * the others their copies. Until everything has been read and checked nothing counts, and a restore that fails leaves the directories as they were.
 */
public final class StoreRestore {
    private final List<StoreDirectory> directories = new ArrayList<>();
    private final RestoreSource backup;

    /** @param paths all directories of the store, new ones in the place of lost ones */
    public StoreRestore(List<String> paths, RestoreSource backup) throws StartException {
        for (String path : paths) {
            directories.add(StoreDirectory.at(path));
        }
        this.backup = backup;
    }

    /** Whether a backup is of a store of one process. */
    public static boolean fits(RestoreSource backup) {
        return backup.belongings().containsKey(StoreDirectory.STORE);
    }

    public void run() throws StartException, IOException {
        for (StoreDirectory directory : directories) {
            if (MetadataRestore.isInUse(directory.existing(StoreDirectory.META))) {
                throw new StartException(
                        directory.path()
                                + " still has metadata: start the store with it. To replace them, stop the store if it runs, and move 'meta' out of each of its directories");
            }
            backup.requireSameCluster(directory.path(), directory.clusterOfChunks());
        }
        for (StoreDirectory directory : directories) {
            if (directory.clusterOfChunks().isEmpty()) {
                backup.tell(directory.path() + " has no disk of this store and is taken as a new, empty one."
                        + " If you didn't expect that, check its name and whether it is mounted.");
            }
        }
        restore();
    }

    /** The first one whose disk is there, or any: a store may have lost them all. */
    private StoreDirectory holder() {
        return directories.stream()
                .filter(directory -> directory.clusterOfChunks().isPresent())
                .findFirst()
                .orElse(directories.getFirst());
    }

    private void restore() throws StartException, IOException {
        StoreDirectory holder = holder();
        boolean existed = holder.has(StoreDirectory.META);
        FileSystem metadata = holder.inside(StoreDirectory.META);
        boolean restored = false;
        try (MetadataRestore restore = MetadataRestore.begin(metadata)) {
            Map<String, byte[]> belongings = backup.belongings();
            StoreDirectory.Identity identity = StoreDirectory.Identity.of(
                    "the file 'store' in the backup", belongings.getOrDefault(StoreDirectory.STORE, new byte[0]));
            Map<GroupId, LogPosition> positions;
            try (RestoredMetadata states = backup.unpack(restore)) {
                survey(states, identity);
                positions = backup.renew(states, Optional.empty());
            }
            for (StoreDirectory directory : directories) {
                directory.settle(identity.cluster());
            }
            holder.restore(belongings);
            restore.finish(new MetaServerIdentity(identity.cluster(), identity.node()), "", positions);
            restored = true;
        } finally {
            if (!restored && !existed) {
                holder.forget(StoreDirectory.META);
            }
        }
        backup.tell("The metadata of " + backup.summary().time() + " are in " + holder.path() + ": start the store.");
    }

    /** Lists the disks. It holds the disks' locks meanwhile: a server that still uses them is in the way. */
    private void survey(RestoredMetadata states, StoreDirectory.Identity identity) throws StartException, IOException {
        List<DiskConfig> disks = directories.stream()
                .filter(directory -> directory.clusterOfChunks().isPresent())
                .map(directory -> DiskConfig.of(directory.pathOf(StoreDirectory.DISK)))
                .toList();
        try (DataServer data = DataServer.open(
                disks,
                identity.cluster(),
                identity.node(),
                DataServerOptions.DEFAULT,
                new DataServer.Surroundings(
                        RealFileSystem::at,
                        WallClock.SYSTEM,
                        Ticker.SYSTEM,
                        new SecureRandom(),
                        (chunk, what) -> {}))) {
            for (DataServer.Unavailable disk : data.unavailable()) {
                backup.tell("The disk at " + disk.path() + " can't be looked at: " + disk.reason());
            }
            states.survey().add(CofferServer.node(identity), data.chunkStore(), backup::tell);
        } catch (DiskRefusedException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (ChunkException e) {
            throw new StartException("the disks can't be compared with the backup: " + e.getMessage(), e);
        }
    }
}
