package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.io.FileSystem;
import io.coffer.dataserver.disk.BackupFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the seed on a host's own disks. */
public final class DiskSeeds {
    private DiskSeeds() {}

    /** The sealed seeds in the directory of a disk, by their generations. An unreadable one is left out. */
    public static SortedMap<Long, ByteBuffer> read(FileSystem disk) throws IOException {
        SortedMap<Long, ByteBuffer> seeds = new TreeMap<>();
        FileSystem backups = disk.subdirectory(BackupFiles.DIRECTORY);
        for (long generation : BackupFiles.generations(backups)) {
            try {
                seeds.put(
                        generation,
                        ByteBuffer.wrap(backups.readSmall(generation + "/" + Seed.NAME, BackupTarget.MAX_BYTES)));
            } catch (IOException e) {
                // Every other disk has the same seed.
            }
        }
        return seeds;
    }

    /**
     * The seed of the latest generation that the key opens. A disk that was absent may have an outdated seed, so the seed that lists the
     * most disks is chosen.
     */
    public static Optional<Seed> open(Collection<SortedMap<Long, ByteBuffer>> disks, RecoveryKey key) {
        return disks.stream()
                .flatMap(seeds -> seeds.entrySet().stream())
                .flatMap(entry ->
                        Seed.open(entry.getValue().array(), key).stream().map(seed -> Map.entry(entry.getKey(), seed)))
                .max(Map.Entry.<Long, Seed>comparingByKey()
                        .thenComparingInt(
                                found -> found.getValue().map().disks().size()))
                .map(Map.Entry::getValue);
    }
}
