package io.coffer.deploy.single;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.deploy.config.StartException;
import io.coffer.metaserver.consensus.CopyChoice;
import io.coffer.metaserver.consensus.CopyQuorum;
import io.coffer.metaserver.consensus.UnwritableCopies;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * All directories of a single-node deployment, in any order. They determine whether the store is new, its identity, and where its metadata are.
 *
 * <p>A store is created only if every directory is new. Each directory carries a marker until the store can serve, so that the remains of a failed or
 * interrupted creation can be removed.
 */
final class StoreDirectories {
    private static final Logger LOG = LoggerFactory.getLogger(StoreDirectories.class);

    private final List<StoreDirectory> all;

    /** The directories in which the creation of a store was interrupted. */
    private final List<StoreDirectory> halfFounded;

    /** The directories with metadata, by their subdirectory {@code meta}; empty in a new store. */
    private final Map<FileSystem, StoreDirectory> holders;

    /** The directories of an existing store that were empty or absent, and whose disks may be mounted later with metadata. */
    private final Set<StoreDirectory> unseen = ConcurrentHashMap.newKeySet();

    private final IsolatedCalls adding = new IsolatedCalls("added-directory", Duration.ofSeconds(2));

    /** The id of the store's cluster; null in a new store. */
    private final @Nullable ClusterId cluster;

    /** The subdirectories {@code meta} whose metadata could not be opened. */
    private final List<FileSystem> failed = new ArrayList<>();

    /** The choice of the directories that have all metadata; null in a new store. */
    private @Nullable CopyChoice choice;

    /** The subdirectories {@code meta} that count for a start, including those whose identity is damaged. */
    private final List<FileSystem> counted;

    private StoreDirectories(
            List<StoreDirectory> all,
            List<StoreDirectory> halfFounded,
            Map<FileSystem, StoreDirectory> holders,
            @Nullable ClusterId cluster,
            @Nullable CopyChoice choice,
            List<FileSystem> counted) {
        this.counted = counted;
        this.all = new CopyOnWriteArrayList<>(all);
        this.halfFounded = halfFounded;
        this.holders = holders;
        this.cluster = cluster;
        this.choice = choice;
    }

    /**
     * Examines the directories without changing them. A directory whose disk fails is left out if others have a store.
     *
     * @throws StartException if the directories do not form a store with its metadata
     */
    static StoreDirectories at(List<String> paths) throws StartException {
        List<StoreDirectory> all = new ArrayList<>();
        List<StoreDirectory> halfFounded = new ArrayList<>();
        List<StoreDirectory> used = new ArrayList<>();
        StartException unreadable = null;
        for (String path : paths) {
            try {
                StoreDirectory directory = StoreDirectory.at(path);
                directory.requireReadable();
                boolean half = directory.isHalfFounded();
                if (half || !directory.isNew()) {
                    (half ? halfFounded : used).add(directory);
                }
                all.add(directory);
            } catch (StartException e) {
                if (!(e.getCause() instanceof IOException) || new File(path).isFile()) {
                    throw e;
                }
                LOG.warn("going on without {}: {}", path, e.getMessage());
                unreadable = e;
            }
        }
        if (unreadable != null && used.isEmpty()) {
            throw unreadable;
        }
        if (used.isEmpty()) {
            return new StoreDirectories(all, halfFounded, Map.of(), null, null, List.of());
        }
        Map<FileSystem, StartException> damaged = new LinkedHashMap<>();
        Map<FileSystem, StoreDirectory> holders = holders(used, damaged);
        StoreDirectory holder = holders.values().iterator().next();
        ClusterId cluster = holder.identity().orElseThrow().cluster();
        for (StoreDirectory directory : used) {
            Optional<ClusterId> chunks = directory.clusterOfChunks();
            if (chunks.isPresent() && !chunks.get().equals(cluster)) {
                throw new StartException(directory.path() + " belongs to cluster " + chunks.get() + ", " + holder.path()
                        + " to " + cluster + ": give the directories of one store");
            }
        }
        try {
            List<FileSystem> both = new ArrayList<>(holders.keySet());
            both.addAll(damaged.keySet());
            requireAnotherCopy(both, damaged, cluster);
            StoreDirectories directories = new StoreDirectories(
                    all, halfFounded, holders, cluster, CopyChoice.among(holders.keySet(), cluster), both);
            all.stream()
                    .filter(directory -> !used.contains(directory) && !halfFounded.contains(directory))
                    .forEach(directories.unseen::add);
            return directories;
        } catch (IOException e) {
            throw new StartException(String.valueOf(e.getMessage()), e);
        }
    }

    /** Like {@link #at}, but leaves out the hanging directories. No store is founded while one hangs, because it may hold a store. */
    static StoreDirectories without(List<AbsentDirectory> hung, List<String> paths) throws StartException {
        StoreDirectories answering = at(AbsentDirectory.without(hung, paths));
        if (answering.isNew() && !hung.isEmpty()) {
            throw new StartException(hung.getFirst().path() + " does not answer, and no other directory has a store");
        }
        return answering;
    }

    /** A directory with a damaged identity is filled again, so it must not be the only one that has everything. */
    private static void requireAnotherCopy(
            List<FileSystem> both, Map<FileSystem, StartException> damaged, ClusterId cluster)
            throws IOException, StartException {
        if (!damaged.isEmpty()
                && CopyChoice.among(both, cluster).without(damaged.keySet()).isEmpty()) {
            throw damaged.values().iterator().next();
        }
    }

    /**
     * The directories with metadata, which may be old copies.
     *
     * @param damaged gets those that are left out because their identity is damaged
     */
    private static Map<FileSystem, StoreDirectory> holders(
            List<StoreDirectory> used, Map<FileSystem, StartException> damaged) throws StartException {
        Map<FileSystem, StoreDirectory> holders = new LinkedHashMap<>();
        StoreDirectory holder = null;
        for (StoreDirectory directory : used) {
            boolean holds = false;
            try {
                holds = directory.holdsMetadata();
            } catch (StartException e) {
                if (!(e.getCause() instanceof DamagedFileException)) {
                    throw e;
                }
                LOG.warn("{}", e.getMessage());
                damaged.put(directory.existing(StoreDirectory.META), e);
            }
            if (holds && !isForeign(directory)) {
                if (holder != null && !holder.identity().equals(directory.identity())) {
                    throw new StartException(holder.path() + " and " + directory.path()
                            + " have metadata of different stores: give the directories of one store");
                }
                holder = directory;
                holders.put(directory.existing(StoreDirectory.META), directory);
            }
        }
        if (holder == null && !damaged.isEmpty()) {
            throw damaged.values().iterator().next();
        }
        if (holder == null) {
            throw new StartException(
                    "the metadata of this store are gone: there are files of it in "
                            + used.getFirst().path() + ", but 'meta' is missing or empty."
                            + " Mount it, name all directories of the store, or bring it back from a backup with 'coffer restore'; a new store needs empty ones");
        }
        return holders;
    }

    /**
     * Whether a directory's metadata and chunks belong to different stores. When earlier releases refused to start,
     * they left the metadata of an unfinished store beside the chunks of another one.
     */
    private static boolean isForeign(StoreDirectory directory) throws StartException {
        Optional<ClusterId> chunks = directory.clusterOfChunks();
        return chunks.isPresent()
                && !chunks.get().equals(directory.identity().orElseThrow().cluster());
    }

    CopyQuorum quorum() {
        return cluster == null ? new CopyQuorum(Set.of(), Set.of(), 0) : CopyQuorum.among(counted, cluster);
    }

    /**
     * Refuses a start if the store may have continued on directories that are absent now, or cannot continue safely with those that take writes.
     *
     * @param accepted whether the operator gives those up
     */
    void requireQuorum(boolean accepted) throws StartException {
        requirePresent(accepted);
        requireWritable(accepted);
    }

    void requirePresent(boolean accepted) throws StartException {
        CopyQuorum quorum = quorum();
        if (quorum.allowsStart()) {
            return;
        }
        String paths = holders.values().stream().map(StoreDirectory::path).collect(Collectors.joining(", "));
        String found = quorum.hasMajority()
                ? "the store ended while it changed its list of directories, and the one then in use is not among those present ("
                        + paths + ")"
                : "only %d of the %d directories with the store's metadata %s present (%s)"
                        .formatted(
                                quorum.presentMembers(),
                                quorum.members().size(),
                                quorum.presentMembers() == 1 ? "is" : "are",
                                paths);
        if (!accepted) {
            throw new StartException(
                    found + ", and the others may have later changes. Nothing is served until "
                            + (quorum.hasMajority() ? "that one is" : "more than half of them are")
                            + " present: mount and name the missing drives. If they are permanently lost,"
                            + " run the command once with --accept-older-metadata, which gives up any changes that only they have");
        }
        LOG.warn("{}, which is accepted: any changes that only the others have are lost", found);
    }

    /** Refuses a start if so many directories are unwritable that a later start could use them alone, with outdated metadata. */
    void requireWritable(boolean accepted) throws StartException {
        List<FileSystem> unwritable = cluster == null ? List.of() : UnwritableCopies.preventingStart(counted, cluster);
        if (unwritable.isEmpty()) {
            return;
        }
        String found =
                "fewer than half of the directories with the store's metadata take writes (read-only or failing: %s)"
                        .formatted(unwritable.stream().map(CopyChoice::pathOf).collect(Collectors.joining(", ")));
        if (!accepted) {
            throw new StartException(
                    found + ", and the others would not learn that they are outdated: repair and mount their drives."
                            + " If they are permanently lost, run the command once with --accept-older-metadata, and then remove or erase them");
        }
        LOG.warn(
                "{}, which is accepted: remove or erase the others, because a start from them would serve outdated metadata",
                found);
        unwritable.stream()
                .filter(holders::containsKey)
                .map(holders::get)
                .forEach(directory -> passOver(directory.path()));
    }

    /** Whether the store is founded now. */
    boolean isNew() {
        return choice == null;
    }

    /** The subdirectories {@code meta} that have metadata of the store, which may be old copies. */
    Set<FileSystem> holders() {
        return holders.keySet();
    }

    List<StoreDirectory> all() {
        return all;
    }

    /**
     * Adds a directory that had hung or failed, if it answers again. Lists from {@link #all} show it too. Its metadata will be replaced, so it is refused if a
     * start with it would have been: they may be of another store, or have changes that those in use lack.
     */
    Optional<StoreDirectory> takeBack(AbsentDirectory hung) {
        Optional<StoreDirectory> directory = hung.answering();
        if (directory.isEmpty()) {
            return directory;
        }
        try {
            Optional<String> refusal = hung.calls().call(() -> refusal(hung.path()));
            if (refusal.isPresent()) {
                hung.refuse(refusal.get());
                return Optional.empty();
            }
        } catch (IOException e) {
            LOG.debug("{} hangs again", hung.path(), e);
            return Optional.empty();
        }
        LOG.info("{} answers again", hung.path());
        unseen.add(directory.get());
        all.add(directory.get());
        return directory;
    }

    /** Adds an empty directory while the store runs. Any other needs the checks of a start. */
    StoreDirectory add(String path) throws IOException {
        StoreDirectory directory = adding.call(() -> {
            try {
                StoreDirectory found = StoreDirectory.at(path);
                if (!found.isNew() || found.isHalfFounded()) {
                    throw new IOException("it has files of a store; restart the server to use it");
                }
                return found;
            } catch (StartException e) {
                throw new IOException(e.getMessage(), e);
            }
        });
        unseen.add(directory);
        all.add(directory);
        return directory;
    }

    /** Records that a directory's disk is absent. It may be used elsewhere meanwhile, so it is checked again when it returns. */
    void noteAbsent(StoreDirectory directory) {
        unseen.add(directory);
    }

    /** Applies the check of {@link #takeBack} to a directory whose disk is there now and may have been mounted after the start. */
    void requireReplaceable(StoreDirectory directory) throws IOException {
        Optional<String> refusal = unseen.contains(directory) ? refusal(directory.path()) : Optional.empty();
        if (refusal.isPresent()) {
            throw new IOException(refusal.get());
        }
        unseen.remove(directory);
    }

    /** @throws IOException if a failing drive prevents the decision */
    private Optional<String> refusal(String path) throws IOException {
        Optional<String> refusal = compare(path);
        if (refusal.isPresent() && !StoreDirectory.isPresent(first().path())) {
            throw new IOException("its metadata cannot be compared with those in use, whose drive has gone");
        }
        return refusal;
    }

    private Optional<String> compare(String path) throws IOException {
        try {
            StoreDirectories both = at(List.of(first().path(), path));
            if (both.all.size() < 2) {
                throw new IOException(
                        "its metadata cannot be compared with those in use, because a disk answers with errors");
            }
            return both.first().path().equals(path)
                    ? Optional.of("its metadata are newer than those in use")
                    : Optional.empty();
        } catch (StartException e) {
            if (DamagedFileException.isBadSector(e)) {
                throw new IOException(e.getMessage(), e);
            }
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** The directory whose metadata are used, or will be. */
    StoreDirectory first() {
        CopyChoice known = choice;
        return known == null
                ? all.getFirst()
                : Objects.requireNonNull(holders.get(known.complete().getFirst()));
    }

    /** The directories that hold the metadata. */
    CopyChoice metadata() throws StartException {
        CopyChoice known = choice;
        return known == null ? new CopyChoice(List.of(first().inside(StoreDirectory.META)), List.of()) : known;
    }

    /**
     * Switches to another directory with all metadata, after those in the first one could not be opened. It examines
     * the directories again, because some may have been given up since. Returns false if there is no other.
     */
    boolean passOverFirst() {
        return passOver(first().path());
    }

    /**
     * Like {@link #passOverFirst}, for the directory at a path. If that is not the first one, it only stops counting as
     * a complete copy.
     */
    boolean passOver(String path) {
        if (choice == null) {
            return false;
        }
        holders.forEach((metadata, directory) -> {
            if (directory.path().equals(path)) {
                failed.add(metadata);
            }
        });
        try {
            Optional<CopyChoice> others = CopyChoice.among(holders.keySet(), Objects.requireNonNull(cluster))
                    .without(failed);
            others.ifPresent(left -> choice = left);
            return others.isPresent();
        } catch (IOException e) {
            LOG.warn("no other directory has all metadata: {}", e.getMessage());
            return false;
        }
    }

    /** Returns the store's identity, and creates one for a new store. No earlier call changes any file. */
    StoreDirectory.Identity identity(Supplier<UUID> ids) throws StartException {
        try {
            Optional<StoreDirectory.Identity> known = isNew() ? Optional.empty() : first().identity();
            for (StoreDirectory directory : halfFounded) {
                if (known.isPresent()) {
                    directory.settle(known.get().cluster());
                } else {
                    directory.undoFounding();
                }
            }
            if (known.isPresent()) {
                return known.get();
            }
            for (StoreDirectory directory : all) {
                directory.beginFounding();
            }
            StoreDirectory.Identity made = new StoreDirectory.Identity(new ClusterId(ids.get()), new NodeId(ids.get()));
            first().write(made);
            return made;
        } catch (IOException e) {
            throw new StartException("can't make a store: " + e.getMessage(), e);
        }
    }

    /** Marks a new store as complete. Call it before any client is served. */
    void founded() throws IOException {
        if (isNew()) {
            // The directory with the metadata comes first, because the others are useless without it.
            first().endFounding();
            for (StoreDirectory directory : all) {
                if (directory != first()) {
                    directory.endFounding();
                }
            }
        }
    }

    /** Removes the remains of a new store whose first start has failed. */
    void undoFounding() {
        for (StoreDirectory directory : isNew() ? all : List.<StoreDirectory>of()) {
            try {
                directory.undoFounding();
            } catch (IOException e) {
                LOG.warn(
                        "{} still has parts of a store whose creation failed; the next start removes them",
                        directory.path(),
                        e);
            }
        }
    }
}
