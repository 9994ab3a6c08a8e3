package io.coffer.metaserver.backup;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.Bound;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.disk.DiskBackupState;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.RecoveryKeys;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Disk;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.concurrent.Parallel;
import io.coffer.common.id.DiskId;
import io.coffer.common.id.GroupId;
import io.coffer.common.job.Job;
import io.coffer.common.job.JobKind;
import io.coffer.common.metadata.Changes;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.seal.ClusterKey;
import io.coffer.metaserver.join.AuthorityDocument;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives every data disk the current {@link Seed}, destroys the backups that a disk no longer needs, and clears the drained disks. It works
 * only in the metaserver that writes the backup. Used by one thread.
 *
 * <p>Invariant: no backup is destroyed before the current generation has been verified, and no disk is recorded as cleared before its files
 * are gone.
 */
public final class SeedKeeper {
    private static final Logger LOG = LoggerFactory.getLogger(SeedKeeper.class);
    private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
    private static final Duration CHECKED_EVERY = Duration.ofDays(1);
    private static final int DISKS_AT_ONCE = 16;

    private final DiskBackupWorker.Dependencies dependencies;
    private final DiskBackupWorker writer;
    private final HostSettings hosts;

    private final Map<DiskId, Visit> visits = new ConcurrentHashMap<>();

    private @Nullable Seed last;
    private volatile boolean hasWork;

    /** The state in which a disk should be. */
    private record Wanted(long generation, Seed seed, boolean withoutCopy, boolean withoutEarlier) {}

    private record Visit(Wanted wanted, long millis) {}

    /** Stores the current settings of the hosts, which a seed contains. */
    @FunctionalInterface
    public interface HostSettings {
        /** Returns whether the stored settings are those of all hosts that are up. */
        boolean update(ClusterMap map) throws BackupException;
    }

    public SeedKeeper(DiskBackupWorker.Dependencies dependencies, DiskBackupWorker writer, HostSettings hosts) {
        this.dependencies = dependencies;
        this.writer = writer;
        this.hosts = hosts;
    }

    public Job job() {
        return Job.every(JobKind.DISK_BACKUP_SEEDS, POLL_INTERVAL, this::updateDisks)
                .watching(Changes.Kind.SETTINGS)
                .awakeWhile(() -> hasWork)
                .abandonedAfter(Duration.ZERO);
    }

    private void updateDisks() throws BackupException {
        hasWork = false;
        ClusterMap map = dependencies.map().get();
        Optional<Bound<RecoveryKeys>> stored = dependencies.values().boundKeys();
        DiskBackupState state = dependencies.values().state();
        if (!state.writerOn(map).equals(Optional.of(dependencies.self()))) {
            visits.clear();
            return;
        }
        // A reinstalled host gets its settings back even in a cluster without the backup.
        NavigableSet<String> problems = new ConcurrentSkipListSet<>();
        try {
            hasWork = !hosts.update(map);
        } catch (BackupException e) {
            hasWork = true;
            problems.add("it lacks the current settings of the hosts: " + e.getMessage());
        }
        if (stored.isEmpty()) {
            return;
        }
        RecoveryKeys keys = stored.get().value();
        ByteBuffer authority = dependencies.values().value(ValueNames.AUTHORITY);
        // The cluster key is read after the authority, so that a renewed authority is never written under the former
        // recovery key.
        Optional<ClusterKey> clusterKey = stored.get().clusterKey();
        if (clusterKey.isEmpty()) {
            hasWork = true;
            return;
        }
        int version = dependencies
                .values()
                .ask(GroupId.SYSTEM, new ClusterQuery.GetClusterId())
                .version();
        Seed seed = unlessEqual(new Seed(
                ByteBuffer.wrap(AuthorityDocument.open(authority, clusterKey.get(), new SecureRandom())
                        .encode()),
                ByteBuffer.wrap(clusterKey.get().bytes()),
                version,
                map,
                CopyPlacement.copies(map),
                dependencies.values().hosts(),
                dependencies.values().value(ValueNames.SHARED_ADDRESSES)));
        long now = dependencies.clock().millis();
        boolean proven = state.generation() == keys.generation() && state.verifiedMillis() != 0;
        Set<DiskId> leaving =
                new HashSet<>(version < KnownVersions.RELEASE_0_6 ? Set.of() : CopyPlacement.drained(map));
        state.disks().forEach(leaving::remove);
        if (!leaving.containsAll(state.cleared())) {
            changeCleared(cleared -> cleared.filter(leaving::contains));
            hasWork = true;
            return;
        }
        // A change of the backup's state does not wake this job, so it stays awake while it waits for one.
        hasWork |= state.disks().stream().anyMatch(map::isDraining) || !proven && state.generation() != 0;
        visits.keySet().removeIf(disk -> !map.disks().containsKey(disk) || leaving.contains(disk));
        Function<Disk, Wanted> wanted = disk -> new Wanted(
                keys.generation(),
                seed,
                proven && !state.disks().contains(disk.id()),
                proven && now >= keys.keepEarlierUntilMillis());
        List<Disk> due = map.disks().values().stream()
                .filter(disk -> !leaving.contains(disk.id()))
                .filter(disk -> CopyPlacement.answers(map, disk) && !isVisited(disk, wanted.apply(disk), now))
                .toList();
        Parallel.forEach("seeds", DISKS_AT_ONCE, due, disk -> {
            RemoteBackupDisk files = dependencies.disk(map, disk, keys.generation());
            try {
                visit(disk.id(), files, wanted.apply(disk), keys.key(), state.behindSinceMillis() == 0, now);
            } catch (IOException e) {
                LOG.debug("{} has no current seed yet", files, e);
                if (disk.state() == Disk.State.HEALTHY) {
                    problems.add("a recovery cannot begin with " + files + ": " + e.getMessage());
                    hasWork = true;
                }
            }
        });
        boolean isReplaced = proven
                && state.behindSinceMillis() == 0
                && state.disks().stream()
                        .flatMap(disk -> Stream.ofNullable(visits.get(disk)))
                        .anyMatch(visit -> visit.wanted.generation == keys.generation());
        for (Disk disk : map.disks().values()) {
            if (leaving.contains(disk.id()) && state.mayBeOn(disk.id()) && CopyPlacement.answers(map, disk)) {
                hasWork = true;
                if (isReplaced) {
                    clear(map, disk, keys, now).ifPresent(problems::add);
                }
            }
        }
        writer.noteSeeds(problems.isEmpty() ? "" : problems.getFirst());
    }

    /** Destroys all copies and seeds on a drained disk, and records that. Returns the problem, if there is one. */
    private Optional<String> clear(ClusterMap map, Disk disk, RecoveryKeys keys, long now) {
        RemoteBackupDisk files = dependencies.disk(map, disk, keys.generation());
        try {
            List<Long> earlier = earlier(files, keys.generation());
            for (long generation : earlier) {
                if (now < keys.keepEarlierUntilMillis()
                        && !dependencies
                                .disk(map, disk, generation)
                                .list("backups")
                                .isEmpty()) {
                    return Optional.of(
                            "%s keeps the backup from before the last restore until %s, or until the recovery key is replaced"
                                    .formatted(files, Instant.ofEpochSecond(keys.keepEarlierUntilMillis() / 1000)));
                }
            }
            if (writer.clearUnlessChosen(disk.id(), files)) {
                for (long generation : earlier) {
                    files.drop(generation);
                }
                files.delete(List.of(Seed.NAME));
                // The writer may have chosen the disk meanwhile, which takes it off this list again.
                changeCleared(cleared -> Stream.concat(cleared, Stream.of(disk.id())));
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("the backup on a drained disk cannot be destroyed: " + e.getMessage());
        }
    }

    private void changeCleared(UnaryOperator<Stream<DiskId>> change) throws BackupException {
        var _ = dependencies
                .values()
                .changeState(stored -> stored.writer().equals(Optional.of(dependencies.self()))
                        ? stored.withCleared(
                                change.apply(stored.cleared().stream()).toList())
                        : stored);
    }

    private static List<Long> earlier(RemoteBackupDisk files, long generation) throws IOException {
        return files.generations().stream().filter(other -> other < generation).toList();
    }

    /** Returns the former instance if the seed has not changed, which makes the comparison for each disk cheap. */
    private Seed unlessEqual(Seed next) {
        if (last == null || !last.equals(next)) {
            last = next;
        }
        return last;
    }

    private boolean isVisited(Disk disk, Wanted wanted, long now) {
        Visit visit = visits.get(disk.id());
        return visit != null && visit.wanted.equals(wanted) && Math.abs(now - visit.millis) < CHECKED_EVERY.toMillis();
    }

    /** @param isCurrent whether all copies are complete, so that a former one can go */
    private void visit(DiskId disk, RemoteBackupDisk files, Wanted wanted, RecoveryKey key, boolean isCurrent, long now)
            throws IOException {
        if (!read(files, key).equals(Optional.of(wanted.seed))) {
            files.put(Seed.NAME, wanted.seed.seal(key));
        }
        if (wanted.withoutEarlier) {
            for (long earlier : earlier(files, wanted.generation)) {
                files.drop(earlier);
            }
        }
        if (!wanted.withoutCopy || isCurrent && writer.clearUnlessChosen(disk, files)) {
            visits.put(disk, new Visit(wanted, now));
        } else {
            hasWork = true;
        }
    }

    private static Optional<Seed> read(RemoteBackupDisk files, RecoveryKey key) throws IOException {
        try {
            return Seed.open(files.uncached().get(Seed.NAME), key);
        } catch (FileNotFoundException | DamagedException e) {
            return Optional.empty();
        }
    }
}
