package io.coffer.deploy.backup;

import io.coffer.common.backup.BackupEntry;
import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupListing;
import io.coffer.common.backup.BackupReader;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupSummary;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.ClusterPoint;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.backup.log.LogChain;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.NoSpaceException;
import io.coffer.common.metadata.cluster.BackupNotes;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.common.unit.DataSize;
import io.coffer.deploy.migration.MigrationPlan;
import io.coffer.gateway.access.identity.NamedPrincipals;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.bucket.BucketService;
import io.coffer.gateway.store.metadata.BucketCache;
import io.coffer.gateway.store.metadata.BucketDocuments;
import io.coffer.gateway.store.metadata.MetadataService;
import io.coffer.metaserver.MetadataRestore;
import io.coffer.metaserver.backup.BackupSource;
import io.coffer.metaserver.backup.ImageDownload;
import io.coffer.metaserver.consensus.LogPosition;
import io.coffer.metaserver.restore.DiskSurvey;
import io.coffer.metaserver.restore.LostVersions;
import io.coffer.metaserver.restore.RestoreProgress;
import io.coffer.metaserver.restore.RestoredMetadata;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;

/** The backup that a restore begins with, and the steps that a store of one process and a cluster have in common. Used by one thread. */
public final class RestoreSource implements Closeable {
    /** How far the clock that dated a backup may be ahead of this host's. */
    private static final Duration CLOCK_TOLERANCE = Duration.ofMinutes(5);

    private final BackupTarget target;
    private final BackupReader backup;
    private final LogChain log;
    private final Consumer<String> out;
    private final AtomicLong lost = new AtomicLong();
    private Consumer<String> display = _ -> {};
    private final Map<String, byte[]> belongings = new TreeMap<>();

    /** @param log continues the backup */
    public RestoreSource(BackupTarget target, BackupReader backup, LogChain log, Consumer<String> out)
            throws IOException {
        this.log = log;
        this.target = target;
        this.backup = backup;
        this.out = out;
        ClusterPoint point = log.summary().point();
        if (!KnownVersions.OWN.include(point.clusterVersion())) {
            throw new BackupException(
                    "the backup is of version " + point.clusterVersion() + " of the cluster, and this program knows "
                            + KnownVersions.OWN + ": run release " + point.release());
        }
        for (BackupEntry file : backup.entries()) {
            if (!file.path().startsWith(BackupSource.GROUPS)) {
                try (InputStream content = backup.open(file.path())) {
                    belongings.put(file.path(), content.readAllBytes());
                }
            }
        }
    }

    /**
     * @param wanted the backup's id; empty for the newest
     * @param out gets lines for the operator
     */
    public static RestoreSource open(BackupPlace place, Optional<String> wanted, Consumer<String> out)
            throws IOException {
        BackupTarget target = place.open();
        try {
            BackupRepository repository = BackupRepository.openToRead(target, place.backupKey());
            String id = wanted.isPresent() ? wanted.get() : newest(repository.list(), WallClock.SYSTEM.now());
            BackupReader backup = repository.read(id);
            BackupLog log = BackupLog.of(repository);
            return new RestoreSource(target, backup, LogChain.find(backup.summary(), log, List.of(log)), out);
        } catch (IOException | RuntimeException e) {
            target.close();
            throw e;
        }
    }

    /** Chooses the backup if the operator names none, and refuses where the choice is in doubt. */
    static String newest(BackupListing listing, Instant now) throws BackupException {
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
        if (listing.backups().size() > 1 && listing.backups().getFirst().time().isAfter(now.plus(CLOCK_TOLERANCE))) {
            throw new BackupException(
                    "backup " + newest
                            + " is dated in the future, so it may not be the newest: check this host's clock, or name a backup with --backup");
        }
        return newest;
    }

    public BackupSummary summary() {
        return log.summary();
    }

    /** The migration that {@link #unpack} carries out if it is due. */
    public MigrationPlan migration() {
        return new MigrationPlan(summary().point().clusterVersion());
    }

    /** The files beside the groups, by their paths. */
    public Map<String, byte[]> belongings() {
        return belongings;
    }

    public ClusterKey clusterKey() throws DamagedException {
        byte[] key = belongings.get(BackupSource.CLUSTER_KEY);
        if (key == null) {
            throw new DamagedException("the backup lacks the cluster's key");
        }
        if (ClusterKey.parse(key).isEmpty()) {
            throw new DamagedException(BackupSource.CLUSTER_KEY + " in the backup is damaged");
        }
        return ClusterKey.of(key);
    }

    /** Refuses a directory of another cluster. */
    public void requireSameCluster(String directory, Optional<ClusterId> found) throws BackupException {
        if (found.isPresent() && !found.get().equals(summary().cluster())) {
            throw new BackupException(directory + " belongs to cluster " + found.get() + ", the backup to "
                    + summary().cluster());
        }
    }

    /** Shows the progress in a line that is overwritten with each update. */
    public void showProgress(Consumer<String> line) {
        display = line;
    }

    /** The result of a finished restore, as {@code --json} prints it. */
    public Map<String, Object> result() {
        return new TreeMap<>(Map.of(
                "backup", summary().id(),
                "time", summary().time().toString(),
                "clusterId", summary().cluster().toString(),
                "lostVersions", lost.get()));
    }

    /** Prints a line for the operator. Any thread may call it. */
    public synchronized void print(String line) {
        out.accept(line);
    }

    /**
     * Copies the groups' files, verifies them by the backup's digests and by their own checksums, applies the log, and opens them.
     *
     * @throws DamagedFileException with a path in the backup, if a file was damaged or missing when the backup was made
     */
    public RestoredMetadata unpack(MetadataRestore restore) throws IOException {
        copyGroups(restore);
        Set<GroupId> groups = backup.summary().point().appliedIndexes().keySet();
        try {
            restore.verify(groups);
        } catch (DamagedFileException e) {
            throw e.renamed(restore.files().realPath("").orElseThrow() + "/", BackupSource.GROUPS);
        }
        return restore.open(restore.replay(groups, log));
    }

    private void copyGroups(MetadataRestore restore) throws IOException {
        FileSystem images = restore.files();
        RestoreProgress progress = new RestoreProgress(this::print, WallClock.SYSTEM).showing(display);
        if (restore.resume(summary().id(), progress)) {
            print("Continuing an interrupted restore of this backup.");
        }
        ImageDownload download = new ImageDownload(backup, images, progress);
        long usable = download.keepIntactFiles() + images.space().usableBytes();
        if (usable < summary().bytes()) {
            throw new BackupException(
                    "the backup has " + rounded(summary().bytes()) + ", and the disk has room for " + rounded(usable));
        }
        print("Reading backup " + summary().id() + " (" + rounded(summary().bytes()) + ").");
        try {
            download.copyMissingFiles();
        } catch (IOException e) {
            if (!(e instanceof DamagedException) && !NoSpaceException.isBehind(e)) {
                restore.keep();
                print("Run the restore again to continue. Its files stay in " + images + ".");
            }
            throw e;
        }
    }

    /**
     * Makes the metadata fit to serve, once the disks are surveyed, and tells the operator how the two differ.
     *
     * @param founder the only metaserver of a restored cluster; empty for a store of one process
     */
    public Map<GroupId, LogPosition> renew(RestoredMetadata states, Optional<Node> founder) throws IOException {
        return renew(states, founder, clusterKey());
    }

    /** @param key that of the restored store, which has at least the versions of the backup's */
    public Map<GroupId, LogPosition> renew(RestoredMetadata states, Optional<Node> founder, ClusterKey key)
            throws IOException {
        int version = states.version();
        Map<GroupId, LogPosition> positions = states.renew(
                summary().cluster(),
                new BackupNotes(UUID.randomUUID(), summary().time().toEpochMilli()),
                key.sealer(new SecureRandom()),
                founder,
                WallClock.SYSTEM.millis());
        if (states.version() > version) {
            endUnheldGrants(states);
            print("Objects were encrypted after this backup, so the restored store has cluster version "
                    + states.version() + " and cannot be rolled back to an earlier release.");
        }
        printLost(states);
        DiskSurvey.Unknown unknown = states.survey().unknown();
        if (unknown.chunks() > 0) {
            print(
                    unknown.chunks() + " chunks of " + rounded(unknown.bytes()) + " are not in the backup, stored from "
                            + Instant.ofEpochMilli(unknown.oldestMillis()) + " to "
                            + Instant.ofEpochMilli(unknown.newestMillis())
                            + ". They belong to interrupted uploads, or to lost objects that were written after the backup. They stay until you delete them: 'coffer admin orphan list' shows them after a day.");
        }
        return positions;
    }

    /** Does the work of {@code upgrade finish}, which a store with the newest version never runs. */
    static void endUnheldGrants(RestoredMetadata states) throws IOException {
        InstantSource clock = WallClock.SYSTEM::now;
        MetadataService metadata =
                new MetadataService(states.systemClient(), clock, ThreadLocalRandom::current, Duration.ofMinutes(1));
        BucketCache cache = new BucketCache(metadata, clock);
        try {
            new NamedPrincipals(metadata, new BucketService(metadata, cache), new BucketDocuments(metadata, cache))
                    .endUnheldGrants();
        } catch (RequestException e) {
            throw new IOException("the grants to deleted users could not be ended: " + e.getMessage(), e);
        }
    }

    /** The number of versions that the surveyed disks cannot supply. It is known after {@link #renew}. */
    public long lostVersions() {
        return lost.get();
    }

    private void printLost(RestoredMetadata states) {
        lost.set(0);
        LostVersions.Totals totals = new LostVersions(states).find(one -> {
            lost.incrementAndGet();
            print("lost: " + one.bucket() + "/" + printable(one.key())
                    + (one.version().isEmpty()
                            ? ""
                            : " (version " + one.version() + (one.kept() ? ", kept by the recovery window)" : ")")));
        });
        long all = totals.versions();
        if (lost.get() > 0) {
            print(lost + " of " + all + " objects and older versions can't be read from these disks."
                    + " Any that moved to a remote tier after the backup return when you take that tier over.");
        } else if (totals.tiered() > 0) {
            print("Nothing is missing on the disks (objects and older versions: " + all + ").");
        } else {
            print("Nothing of the backup is lost (objects and older versions: " + all + ").");
        }
        if (totals.tiered() > 0) {
            print("Not checked: the bytes that " + totals.tiered()
                    + " of them have in remote tiers. Start the store, and run"
                    + " 'coffer admin verify --quick', which names the versions that a tier has lost.");
        }
    }

    /** Escapes control characters, so that an object's key cannot break its line or send commands to a terminal. */
    private static String printable(String key) {
        StringBuilder text = new StringBuilder();
        key.codePoints()
                .forEach(c -> text.append(
                        Character.isISOControl(c) || c == '\\' ? "\\x%02x".formatted(c) : Character.toString(c)));
        return text.toString();
    }

    private static String rounded(long bytes) {
        return DataSize.ofBytes(bytes).rounded();
    }

    @Override
    public void close() throws IOException {
        target.close();
    }

    /** Whether the backup is of a single-node deployment rather than a cluster. */
    public boolean isOfSingleNode() {
        return belongings().containsKey(BackupSource.STORE);
    }
}
