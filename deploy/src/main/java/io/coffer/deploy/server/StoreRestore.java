package io.coffer.deploy.server;

import io.coffer.common.backup.BackupEntry;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.OpenMode;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.io.StorageFile;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.common.unit.DataSize;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.deploy.backup.BackupPlace;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.restore.DiskComparison;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;

/**
 * Founds the metadata of a store of one process anew, from a backup, over the disks that survived. They go into one directory; the next start gives
 * the others their copies. Until everything has been read and checked nothing counts, and a restore that fails leaves the directories as they were.
 */
final class StoreRestore {
    private final List<StoreDirectory> directories = new ArrayList<>();
    private final BackupPlace place;
    private final Optional<String> wanted;
    private final Consumer<String> out;

    /**
     * @param paths all directories of the store, new ones in the place of lost ones
     * @param wanted the backup's id; empty for the newest
     * @param out gets lines for the operator
     */
    StoreRestore(List<String> paths, BackupPlace place, Optional<String> wanted, Consumer<String> out)
            throws StartException {
        for (String path : paths) {
            directories.add(StoreDirectory.at(path));
        }
        this.place = place;
        this.wanted = wanted;
        this.out = out;
    }

    void run() throws StartException, IOException {
        for (StoreDirectory directory : directories) {
            if (MetadataRestore.isInUse(directory.existing(StoreDirectory.META))) {
                throw new StartException(
                        directory.path()
                                + " still has metadata: start the store with it. If they can't be used, move 'meta' out of it first");
            }
        }
        try (BackupTarget target = place.open()) {
            BackupRepository repository = BackupRepository.openToRead(target, place.backupKey());
            BackupReader backup = repository.read(wanted.isPresent() ? wanted.get() : newest(repository.list()));
            ClusterId cluster = backup.summary().cluster();
            int version = backup.summary().point().clusterVersion();
            if (!KnownVersions.OWN.include(version)) {
                throw new StartException("the backup is of version " + version
                        + " of the cluster, and this program knows " + KnownVersions.OWN + ": run release "
                        + backup.summary().point().release());
            }
            for (StoreDirectory directory : directories) {
                Optional<ClusterId> chunks = directory.clusterOfChunks();
                if (chunks.isPresent() && !chunks.get().equals(cluster)) {
                    throw new StartException(
                            directory.path() + " belongs to cluster " + chunks.get() + ", the backup to " + cluster);
                }
            }
            restore(backup);
        }
    }

    private static String newest(BackupListing listing) throws BackupException {
        if (listing.backups().isEmpty()) {
            throw new BackupException(
                    listing.unreadable().isEmpty()
                            ? "there is no backup that is complete"
                            : listing.unreadable().firstEntry().getValue());
        }
        String newest = listing.backups().getFirst().id();
        if (!listing.unreadable().isEmpty() && listing.unreadable().lastKey().compareTo(newest) > 0) {
            throw new BackupException("the newest backup can't be used ("
                    + listing.unreadable().lastEntry().getValue() + "): name another one with --backup, such as "
                    + newest);
        }
        return newest;
    }

    /** The first one whose disk is there, or any: a store may have lost them all. */
    private StoreDirectory holder() {
        return directories.stream()
                .filter(directory -> directory.clusterOfChunks().isPresent())
                .findFirst()
                .orElse(directories.getFirst());
    }

    private void restore(BackupReader backup) throws StartException, IOException {
        StoreDirectory holder = holder();
        boolean existed = holder.has(StoreDirectory.META);
        FileSystem metadata = holder.inside(StoreDirectory.META);
        boolean restored = false;
        try (MetadataRestore restore = MetadataRestore.begin(metadata)) {
            requireRoom(backup.summary(), holder, metadata);
            Map<String, byte[]> belongings = new TreeMap<>();
            Set<GroupId> groups = copy(backup, restore.files(), belongings);
            StoreDirectory.Identity identity = StoreDirectory.Identity.of(
                    "the file 'store' in the backup", belongings.getOrDefault(StoreDirectory.STORE, new byte[0]));
            Map<GroupId, LogPosition> positions;
            try (RestoredMetadata states = restore.open(groups)) {
                long taken = backup.summary().time().toEpochMilli();
                positions = states.renew(
                        identity.cluster(), new BackupNotes(UUID.randomUUID(), taken), WallClock.SYSTEM.millis());
                compare(states, identity);
            }
            for (StoreDirectory directory : directories) {
                directory.settle(identity.cluster());
            }
            holder.restore(belongings);
            restore.finish(new MetaServerIdentity(identity.cluster(), identity.node()), positions);
            restored = true;
        } finally {
            if (!restored && !existed) {
                holder.forget(StoreDirectory.META);
            }
        }
        out.accept("The metadata of " + backup.summary().time() + " are in " + holder.path() + ": start the store.");
    }

    private static void requireRoom(BackupSummary backup, StoreDirectory holder, FileSystem metadata)
            throws IOException {
        long usable = metadata.space().usableBytes();
        if (usable < backup.bytes()) {
            throw new IOException(
                    "the backup has " + DataSize.ofBytes(backup.bytes()).rounded() + ", and " + holder.path()
                            + " has room for " + DataSize.ofBytes(usable).rounded());
        }
    }

    /** Reads everything, so that all of it is known to be whole. Returns the groups. */
    private static Set<GroupId> copy(BackupReader backup, FileSystem images, Map<String, byte[]> belongings)
            throws IOException {
        Set<GroupId> groups = new TreeSet<>();
        Set<String> made = new TreeSet<>();
        for (BackupEntry file : backup.entries()) {
            if (!file.path().startsWith(MetadataBackups.GROUPS)) {
                try (InputStream content = backup.open(file.path())) {
                    belongings.put(file.path(), content.readAllBytes());
                }
                continue;
            }
            String path = file.path().substring(MetadataBackups.GROUPS.length());
            groups.add(new GroupId(Integer.parseInt(path.substring(0, path.indexOf('/')))));
            String directory = path.substring(0, path.lastIndexOf('/'));
            if (made.add(directory)) {
                images.createDirectories(directory);
            }
            try (StorageFile copy = images.open(path, OpenMode.CREATE_NEW)) {
                backup.copy(file.path(), copy);
            }
        }
        for (String directory : made) {
            images.syncDirectory(directory);
        }
        return groups;
    }

    /** Tells what is lost. It holds the disks' locks meanwhile: a server that still uses them is in the way. */
    private void compare(RestoredMetadata states, StoreDirectory.Identity identity) throws StartException, IOException {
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
                out.accept("The disk at " + disk.path() + " can't be looked at: " + disk.reason());
            }
            DiskComparison comparison = new DiskComparison(states, data.chunkStore(), data.chunkStore()::holds);
            long[] lost = {0};
            long all = comparison.findLost(one -> {
                lost[0]++;
                out.accept("lost: " + one.bucket() + "/" + one.key()
                        + (one.version().isEmpty() ? "" : " (version " + one.version() + ")"));
            });
            out.accept(lost[0] + " of " + all + " objects and older versions can't be read from these disks.");
            DiskComparison.Unknown unknown = comparison.findUnknown();
            if (unknown.chunks() > 0) {
                out.accept(unknown.chunks() + " chunks of "
                        + DataSize.ofBytes(unknown.bytes()).rounded()
                        + " are not in the backup, stored from " + Instant.ofEpochMilli(unknown.oldestMillis()) + " to "
                        + Instant.ofEpochMilli(unknown.newestMillis())
                        + ". They stay until you let them go: './coffer admin orphan list' shows them after a day.");
            }
        } catch (DiskRefusedException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (ChunkException e) {
            out.accept("The disks can't be compared with the backup: " + e.getMessage());
        }
    }
}
