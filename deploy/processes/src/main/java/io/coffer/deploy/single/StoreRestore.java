package io.coffer.deploy.single;

import io.coffer.common.backup.DamagedException;
import io.coffer.common.chunk.ChunkException;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.DataServer;
import io.coffer.dataserver.DataServerOptions;
import io.coffer.dataserver.DiskConfig;
import io.coffer.dataserver.disk.DiskRefusedException;
import io.coffer.deploy.backup.RestoreSource;
import io.coffer.deploy.config.RootCredentials;
import io.coffer.deploy.config.StartException;
import io.coffer.deploy.role.KeyChecks;
import io.coffer.metaserver.MetaServerIdentity;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.backup.BackupSource;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Restores the metadata of a single-node deployment from a backup, over the surviving disks. They are written to one directory, and the next start
 * copies them to the others. Nothing takes effect until everything is read and checked, so a failed restore leaves the directories unchanged.
 */
public final class StoreRestore {
    private final List<StoreDirectory> directories = new ArrayList<>();
    private final RestoreSource backup;
    private final Map<String, String> environment;

    /** @param paths all directories of the store, with new directories in place of lost ones */
    public StoreRestore(List<String> paths, RestoreSource backup, Map<String, String> environment)
            throws StartException {
        for (String path : paths) {
            directories.add(StoreDirectory.at(path));
        }
        this.backup = backup;
        this.environment = environment;
    }

    /** @throws DamagedException if a file beside the metadata is damaged, even one that a restore can do without */
    public static void verify(RestoreSource backup, RestoredMetadata states) throws IOException {
        checkedIdentity(backup, states);
        List<String> damaged = damagedKeys(backup);
        if (!damaged.isEmpty()) {
            throw new DamagedException(String.join(" or ", damaged) + " in the backup is damaged");
        }
    }

    /** Reads the file {@code store}, and compares it and the cluster's key with the metadata. */
    private static StoreDirectory.Identity checkedIdentity(RestoreSource backup, RestoredMetadata states)
            throws IOException {
        String name = "the file 'store' in the backup";
        StoreDirectory.Identity identity;
        try {
            identity = StoreDirectory.Identity.of(
                    name, backup.belongings().getOrDefault(StoreDirectory.STORE, new byte[0]));
        } catch (StartException e) {
            throw new DamagedException(String.valueOf(e.getMessage()));
        }
        if (!identity.cluster().equals(backup.summary().cluster())
                || !states.map().nodes().containsKey(identity.node())) {
            throw new DamagedException(name + " is damaged: it names another store than the metadata");
        }
        if (!KeyChecks.of(states::ask).isClusterKey(backup.clusterKey().bytes())) {
            throw new DamagedException(BackupSource.CLUSTER_KEY + " in the backup does not open its secrets");
        }
        return identity;
    }

    /** The paths of the damaged files that a start can replace with new ones. */
    private static List<String> damagedKeys(RestoreSource backup) {
        String directory = StoreDirectory.KEYS + "/";
        Map<String, byte[]> keys = new TreeMap<>();
        backup.belongings().forEach((path, content) -> keys.put(path.replaceFirst("^" + directory, ""), content));
        List<String> damaged = new ArrayList<>();
        byte[] root = keys.get(RootCredentials.FILE);
        if (root != null && RootCredentials.parse(root).isEmpty()) {
            damaged.add(directory + RootCredentials.FILE);
        }
        if (keys.keySet().containsAll(KeyChecks.TLS_FILES) && !KeyChecks.hasIntactCertificate(keys)) {
            KeyChecks.TLS_FILES.forEach(name -> damaged.add(directory + name));
        }
        return damaged;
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
                backup.print(directory.path() + " has no disk of this store and is taken as a new, empty one."
                        + " If you didn't expect that, check its name and whether it is mounted.");
            }
        }
        restore();
    }

    /**
     * The directory that receives the metadata: the first that still has its chunks, or simply the first if the store
     * has lost all disks.
     */
    private StoreDirectory holder() {
        return directories.stream()
                .filter(directory -> directory.clusterOfChunks().isPresent())
                .findFirst()
                .orElse(directories.getFirst());
    }

    private void restore() throws StartException, IOException {
        StoreDirectory holder = holder();
        holder.requireMounted();
        boolean existed = holder.has(StoreDirectory.META);
        FileSystem metadata = holder.inside(StoreDirectory.META);
        boolean restored = false;
        try (MetadataRestore restore = MetadataRestore.begin(metadata)) {
            Map<String, byte[]> belongings = new TreeMap<>(backup.belongings());
            ClusterKey key;
            StoreDirectory.Identity identity;
            Map<GroupId, LogPosition> positions;
            int tolerated;
            try (RestoredMetadata states = backup.unpack(restore)) {
                identity = checkedIdentity(backup, states);
                for (String file : damagedKeys(backup)) {
                    belongings.remove(file);
                    backup.print(
                            file
                                    + " is left out, because it is damaged in the backup. A start makes a new one if it needs one.");
                }
                tolerated = KeyPlaces.tolerated(states.map());
                survey(states, identity);
                // Later backups, and the metadata that were moved aside, may need versions that this backup lacks.
                key = KeyVersions.complete(
                        backup.clusterKey(),
                        FoundKeys.in(directories, KeyPlaces.systemPlace(environment, identity.cluster()))
                                .candidates());
                positions = backup.renew(states, Optional.empty(), key);
            }
            for (StoreDirectory directory : directories) {
                directory.settle(identity.cluster());
            }
            holder.write(identity);
            restoreKeys(holder, identity, key, belongings, tolerated);
            restore.finish(new MetaServerIdentity(identity.cluster(), identity.node()), "", positions);
            restored = true;
        } finally {
            if (!restored && !existed) {
                holder.forget(StoreDirectory.META);
            }
        }
        backup.print("The backup that was completed at " + backup.summary().time() + " is restored in " + holder.path()
                + ": start the store.");
    }

    /** Shares the cluster key as a start would. A whole key goes to the holder alone, and the next start copies it. */
    private void restoreKeys(
            StoreDirectory holder,
            StoreDirectory.Identity identity,
            ClusterKey key,
            Map<String, byte[]> belongings,
            int tolerated)
            throws StartException, IOException {
        Optional<String> system = KeyPlaces.systemPlace(environment, identity.cluster());
        FoundKeys found = FoundKeys.in(directories, system);
        StoreKeys keys = StoreKeys.withNewKey(new StoreKeys.Start(holder, List.of(), found, _ -> false, ""), key);
        Map<String, byte[]> files = new TreeMap<>();
        String prefix = StoreDirectory.KEYS + "/";
        belongings.forEach((path, content) -> {
            if (path.startsWith(prefix) && !path.equals(BackupSource.CLUSTER_KEY)) {
                files.put(path.substring(prefix.length()), content);
            }
        });
        keys.restore(files);

        KeyPlaces places = new KeyPlaces(keys, found, system, 0, new SecureRandom());
        boolean mayShare = backup.summary().point().clusterVersion() >= KnownVersions.RELEASE_0_6;
        List<StoreDirectory> mounted = directories.stream()
                .filter(directory -> !directory.awaitsMount())
                .toList();
        List<KeyShares.Place> chosen = new ArrayList<>();
        for (StoreDirectory directory : mayShare && places.couldShare(mounted, tolerated) ? mounted : List.of(holder)) {
            try {
                KeyShares.Place place = places.create(directory);
                directory.write(identity);
                chosen.add(place);
            } catch (IOException e) {
                backup.print(directory.path() + " gets no share of the cluster key: " + e.getMessage());
            }
        }
        places.arrange(chosen, mayShare, tolerated, _ -> {});
        keys.repair();
    }

    /** Lists the chunks on the disks. It holds the disks' locks meanwhile, so it fails if a server still uses them. */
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
                backup.print("The disk at " + disk.path() + " can't be looked at: " + disk.reason());
            }
            states.survey().add(CofferServer.node(identity), data.chunkStore(), backup::print);
        } catch (DiskRefusedException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        } catch (ChunkException e) {
            throw new StartException("the disks can't be compared with the backup: " + e.getMessage(), e);
        }
    }
}
