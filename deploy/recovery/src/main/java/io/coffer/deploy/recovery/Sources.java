package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.BackupKey;
import io.coffer.common.backup.BackupRepository;
import io.coffer.common.backup.BackupTarget;
import io.coffer.common.backup.DamagedException;
import io.coffer.common.backup.DirectoryTarget;
import io.coffer.common.backup.disk.RecoveryKey;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.backup.log.BackupLog;
import io.coffer.common.chunk.DiskStatus;
import io.coffer.common.chunk.remote.RemoteBackupDisk;
import io.coffer.common.cluster.Node;
import io.coffer.common.io.FileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.backup.BackupPlace;
import io.coffer.deploy.node.SurvivingDataservers;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Finds the states of the metadata that a recovery can choose from. Closing it closes the outside backup. Used by one thread. */
public final class Sources implements Closeable {
    private final Optional<RecoveryKey> key;
    private final boolean skipsLater;
    private final Consumer<String> out;
    private final List<Source> found = new ArrayList<>();
    private Optional<BackupTarget> outside = Optional.empty();

    /** The id of the outside backup that the operator has chosen. */
    private Optional<String> chosen = Optional.empty();

    /** The locations on the disks that the key opens, by their generations. */
    private final Map<Long, List<BackupRepository>> opened = new TreeMap<>();

    private long highestGeneration;
    private long highestOpened;
    /** The most versions of the cluster key in a seed that the key opens. */
    private int knownVersions = 1;

    private boolean hasUnopened;

    /** The highest generation that has a seed or a backup. A drained disk keeps only an empty directory. */
    private long highestUsed;

    /** @param skipsLater whether the operator gives up a later backup that the key does not open */
    public Sources(Optional<RecoveryKey> key, boolean skipsLater, Consumer<String> out) {
        this.skipsLater = skipsLater;
        this.key = key;
        this.out = out;
    }

    /** @param id the backup to go back to, whatever later states there are; empty for none */
    public void addOutside(BackupPlace place, Optional<String> id) throws IOException {
        outside = Optional.of(place.open());
        BackupRepository repository = BackupRepository.openToRead(outside.get(), place.backupKey());
        List<Source> backups = Source.in(repository, List.of(BackupLog.of(repository)), "the backup in " + place, out);
        if (backups.isEmpty()) {
            throw new BackupException("there is no complete backup in " + place);
        }
        chosen = id;
        if (backups.stream().noneMatch(this::isAllowed)) {
            throw new BackupException("there is no readable backup '" + id.orElseThrow() + "' in " + place
                    + ": 'coffer admin backup list PLACE --key-file FILE' shows their ids");
        }
        found.addAll(backups);
    }

    /** Describes the state that the recovery aims at, in words that can follow "This command". */
    public String describeGoal() {
        return chosen.map(id -> "goes back to the backup " + id + ", which gives up every later change")
                .orElse("finds the newest metadata");
    }

    /** Adds the exported state of this host's own metaserver, if there is one. */
    void addSurvivor(FileSystem directory) throws IOException {
        if (directory.exists("backups")) {
            found.addAll(Source.in(
                    BackupRepository.openToRead(new DirectoryTarget(directory), BackupKey.NONE), List.of(), "", out));
        }
    }

    void addDisks(SurvivingDataservers dataservers, Map<Node, List<DiskStatus>> present) throws BackupException {
        present.forEach((node, disks) -> disks.forEach(disk -> {
            try {
                for (long generation : dataservers.backups(node, disk, 1).generations()) {
                    add(dataservers.backups(node, disk, generation), generation);
                }
            } catch (IOException e) {
                out.accept("A disk cannot be searched for backups: " + e.getMessage());
            }
        }));
        if (chosen.isPresent()) {
            return;
        }
        opened.values().forEach(this::addCopies);
        if (hasSkipped()) {
            String later = "disks have a later backup that "
                    + (key.isPresent() ? "this recovery key does not open" : "needs --key-file")
                    + ". Its key was made at about "
                    + Instant.ofEpochMilli(highestUsed).truncatedTo(ChronoUnit.SECONDS) + " or earlier.";
            // Without a key, the backup is certain to be later only if its generation began after every other source.
            boolean isLater = key.isPresent()
                    || found.stream().allMatch(source -> source.log().end().millis() < highestUsed);
            if (isLater && !skipsLater) {
                throw new BackupException(
                        "no object was changed, because the " + later
                                + " Run this command again with that key, and its new line on the other hosts. If it is lost, --skip-later-backup recovers an older state, and loses all changes since");
            }
            out.accept("WARNING: The " + later);
        }
    }

    private void add(RemoteBackupDisk files, long generation) throws IOException {
        highestGeneration = Math.max(highestGeneration, generation);
        try {
            byte[] seed = files.get(Seed.NAME);
            highestUsed = Math.max(highestUsed, generation);
            Optional<Seed> known = key.flatMap(one -> Seed.open(seed, one));
            if (known.isPresent()) {
                knownVersions = Math.max(
                        knownVersions, known.get().openClusterKey().versions().size());
                highestOpened = Math.max(highestOpened, generation);
            }
        } catch (FileNotFoundException | DamagedException e) {
            // The backup on this disk can be read without its seed.
        }
        if (files.list("backups").isEmpty() && files.list(BackupLog.STOPS).isEmpty()) {
            return;
        }
        highestUsed = Math.max(highestUsed, generation);
        if (key.isPresent()) {
            try {
                BackupRepository repository =
                        BackupRepository.openToRead(files, key.get().backupKey());
                opened.computeIfAbsent(generation, _ -> new ArrayList<>()).add(repository);
                highestOpened = Math.max(highestOpened, generation);
            } catch (DamagedException e) {
                out.accept(String.valueOf(e.getMessage()));
            } catch (BackupException e) {
                // This backup is encrypted with another recovery key.
                hasUnopened = true;
            }
        }
    }

    /** Adds the copies of one generation. The last entries of a stopped metaserver may be on any one disk, and continue the logs on all of them. */
    private void addCopies(List<BackupRepository> generation) {
        List<BackupLog> stops = generation.stream().map(BackupLog::of).toList();
        for (BackupRepository copy : generation) {
            try {
                found.addAll(Source.in(copy, stops, "the backup on " + copy.target(), out));
            } catch (IOException e) {
                out.accept("A disk cannot be searched for backups: " + e.getMessage());
            }
        }
    }

    /** The highest generation on any disk; 0 if there is none. */
    long highestGeneration() {
        return highestGeneration;
    }

    /**
     * The operator's recovery key, if it can stay in use. It must have opened a seed or a backup of this cluster, and must not be older
     * than the last renewal of the cluster key.
     */
    Optional<RecoveryKey> provenKey(ClusterKey clusterKey) {
        return key.filter(_ -> highestOpened != 0 && clusterKey.versions().size() <= knownVersions);
    }

    /** Whether the disks have a later backup that the key does not open. */
    boolean hasSkipped() {
        return highestUsed > highestOpened;
    }

    /** Whether the newest source so far has a cluster key from a renewal that a seed knows nothing of. */
    boolean hasOutgrown(Seed seed) throws IOException {
        List<Source> ordered = newestFirst(false);
        List<ClusterKey> known = seed.openClusterKey().versions();
        return !ordered.isEmpty()
                && ordered.getFirst()
                        .clusterKey()
                        .map(ClusterKey::versions)
                        .filter(own -> own.size() > known.size() && own.containsAll(known))
                        .isPresent();
    }

    boolean isOutside(Source source) {
        return outside.equals(Optional.of(source.target()));
    }

    /** Whether the operator has chosen this source, or has left the choice to the recovery. */
    boolean isAllowed(Source source) {
        return chosen.isEmpty()
                || (isOutside(source) && source.backup().summary().id().equals(chosen.get()));
    }

    /** The advice when no source could be restored. */
    String remedy() {
        if (chosen.isPresent()) {
            return "the backup " + chosen.get() + " does not restore: name another one with --backup";
        }
        return "these hosts have no intact backup of the metadata: bring further disks, or name an outside backup with --from"
                + (hasUnopened
                        ? ". The disks have one under another recovery key: if this key had only just replaced that one, use the earlier key with --skip-later-backup"
                        : "");
    }

    List<Source> newestFirst(boolean hasSplits) {
        return Source.newestFirst(found, hasSplits, WallClock.SYSTEM.now());
    }

    @Override
    public void close() throws IOException {
        if (outside.isPresent()) {
            outside.get().close();
        }
    }
}
