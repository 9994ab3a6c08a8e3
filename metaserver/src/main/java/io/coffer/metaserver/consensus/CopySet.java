package io.coffer.metaserver.consensus;

import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import java.io.Closeable;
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
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of a metaserver without other peers. One is live: Raft and the states work there. The others keep copies, each of which is enough
 * to go on with.
 *
 * <p>A copy that has caught up is a member of the set: nothing is acknowledged before all members have it on disk. The
 * membership is written to every member, with a higher generation, before anything is acknowledged without a lost one.
 * So at a start {@link CopyChoice} knows which directories have everything; all others are refilled. {@link CopyQuorum} limits how many members
 * may be lost at once. Thread-safe.
 */
public final class CopySet implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CopySet.class);
    private static final Duration CATCHING_UP = Duration.ofMillis(5);

    private final RaftSettings settings;
    private final CopyDirectory live;

    // Guarded by this.
    private final List<CopyDirectory> others = new ArrayList<>();
    private final Map<String, GroupCopies> groups = new LinkedHashMap<>();
    private long generation;
    private @Nullable RaftPeerId soleMember;
    private Set<String> leaving = Set.of();

    /** The members of the last record that reached all of them. */
    private Set<UUID> agreed = Set.of();

    /** Whether the groups are open, and the other directories know who is a member now. */
    private boolean begun;

    private @Nullable CompleteCopies completeWhenAbandoned;

    private volatile boolean abandoned;

    /** A directory's role for the metadata. */
    public enum Role {
        /** In use. */
        LIVE,
        /** Has everything. */
        COPY,
        /** Is being filled, or can't be written. */
        BEHIND
    }

    /**
     * A directory, for operators.
     *
     * @param problem why it is behind; empty if it is only being filled
     */
    public record Status(String path, Role role, String problem) {}

    /** Writes into a directory whose it is. */
    @FunctionalInterface
    public interface Claim {
        void write(FileSystem directory) throws IOException;
    }

    private CopySet(RaftSettings settings, CopyDirectory live) {
        this.settings = settings;
        this.live = live;
    }

    /**
     * Locks the directories. The first complete one is live; nothing that counts is changed in the others before {@link #begin}.
     *
     * @throws IOException if another process uses one of them, or the live one can't be used
     */
    public static CopySet open(CopyChoice choice, RaftSettings settings) throws IOException {
        CopySet set = new CopySet(settings, CopyDirectory.open(choice.complete().getFirst(), true));
        try {
            set.generation = generationOf(set.live.files);
            CopyRecord.readIntact(set.live.files).ifPresent(record -> set.agreed = record.members());
            for (FileSystem directory :
                    choice.complete().subList(1, choice.complete().size())) {
                set.include(directory, !CopyDirectory.isTwin(directory, set.all()));
            }
            for (FileSystem directory : choice.following()) {
                set.include(directory, !CopyDirectory.isTwin(directory, set.all()));
            }
            for (FileSystem directory : choice.behind()) {
                set.include(directory, false);
            }
            return set;
        } catch (IOException | RuntimeException e) {
            set.close();
            throw e;
        }
    }

    private void include(FileSystem directory, boolean member) throws IOException {
        try {
            others.add(CopyDirectory.open(directory, member));
            generation = Math.max(generation, generationOf(directory));
        } catch (AlreadyLockedException e) {
            throw e;
        } catch (IOException e) {
            LOG.warn("cannot copy the metadata to {}: {}", CopyChoice.pathOf(directory), e.getMessage());
        }
    }

    private static long generationOf(FileSystem directory) throws IOException {
        return CopyRecord.readIntact(directory).map(CopyRecord::generation).orElse(0L);
    }

    /** The directory to open the groups in. */
    public FileSystem live() {
        return live.files;
    }

    /** The copies of a group that is about to be opened in the live directory. */
    GroupCopies of(String name, RaftPeerId self) throws IOException {
        List<GroupCopier> former;
        synchronized (this) {
            former = others.stream()
                    .flatMap(other -> Optional.ofNullable(other.copiers.get(name)).stream())
                    .toList();
        }
        for (GroupCopier copier : former) {
            if (!copier.close()) {
                throw new IOException("a copy of the metadata doesn't end: its disk doesn't answer");
            }
        }
        synchronized (this) {
            requireInUse();
            if (others.stream().anyMatch(other -> other.member)) {
                // Ratis would find no leader with these damaged, and not say why.
                FileSystem group = live.files.subdirectory(pathOf(name));
                GroupVotes.verify(group, StoredGroups.lastTerm(group), self);
            }
            soleMember = self;
            GroupCopies copies = new GroupCopies();
            groups.put(name, copies);
            for (CopyDirectory other : List.copyOf(others)) {
                GroupCopier copier = copier(name, other);
                if (other.member) {
                    try {
                        copier.resume();
                    } catch (CopySource.LiveLogException e) {
                        throw new IOException("the metadata in " + live.path() + " can't be used", e);
                    } catch (IOException e) {
                        drop(other, e);
                    }
                }
                if (other.member || begun) {
                    other.copiers.put(name, copier);
                    copies.add(copier);
                }
            }
            return copies;
        }
    }

    private static String pathOf(String group) {
        return RaftNode.DIRECTORY + "/" + group;
    }

    private GroupCopier copier(String name, CopyDirectory other) {
        return new GroupCopier(
                "copy-" + name.substring(name.length() - 2) + "-" + others.indexOf(other),
                live.files.subdirectory(pathOf(name)),
                other.files.subdirectory(pathOf(name)),
                Objects.requireNonNull(soleMember),
                settings,
                owner);
    }

    /**
     * The groups are open. Notes who is a member, so that directories that are missing now are known to be old; then begins to fill those that lack
     * something. Call before anything is acknowledged.
     */
    public void begin() throws IOException {
        List<CopyDirectory> members;
        synchronized (this) {
            members = others.stream().filter(other -> other.member).toList();
        }
        members.forEach(this::awaitEverything);
        beginAtOnce();
    }

    /** An earlier release may have written to the live directory alone: only who has that, too, is a member. */
    private void awaitEverything(CopyDirectory member) {
        long since = System.nanoTime();
        while (lacksSomething(member)) {
            if (System.nanoTime() - since > ConsensusLimits.COPY_PATIENCE.toNanos()) {
                synchronized (this) {
                    drop(member, new IOException("it doesn't catch up"));
                }
                return;
            }
            LockSupport.parkNanos(this, CATCHING_UP.toNanos());
        }
    }

    private synchronized boolean lacksSomething(CopyDirectory member) {
        return member.member && !member.copiers.values().stream().allMatch(GroupCopier::hasEverything);
    }

    private synchronized void beginAtOnce() throws IOException {
        begun = true;
        if (others.isEmpty() && !live.isThere()) {
            return; // one that was always alone
        }
        write();
        for (CopyDirectory other : others) {
            if (!other.member) {
                fill(other);
            }
        }
    }

    private void fill(CopyDirectory directory) {
        try {
            directory.write(record(directory), false);
        } catch (IOException e) {
            directory.noteProblem(e);
        }
        groups.forEach((name, copies) -> {
            if (!directory.copiers.containsKey(name)) {
                GroupCopier copier = copier(name, directory);
                directory.copiers.put(name, copier);
                copies.add(copier);
            }
        });
    }

    private CopyRecord record(CopyDirectory of) {
        return new CopyRecord(of.id, generation, CopyDirectory.idsOf(members()));
    }

    private List<CopyDirectory> all() {
        return Stream.concat(Stream.of(live), others.stream()).toList();
    }

    private List<CopyDirectory> members() {
        return all().stream().filter(directory -> directory.member).toList();
    }

    /** Writes the next generation to all its members, the live one first. */
    private void write() throws IOException {
        requireInUse();
        generation++;
        try {
            record(live).write(live.files);
        } catch (IOException e) {
            // Directories that are being filled get the generation, too: with a higher one than any member has,
            // they would make all members look old.
            generation--;
            throw e;
        }
        for (CopyDirectory other : others) {
            if (other.member) {
                try {
                    other.write(record(other), true);
                } catch (IOException e) {
                    drop(other, e);
                    return; // that has written the rest
                }
            }
        }
        agreed = CopyDirectory.idsOf(members());
    }

    /**
     * Keeps a copy in another directory from now on; does nothing if there is one. The directory's content is replaced.
     *
     * @param directory on the disk that is meant: it must be mounted
     * @param claim makes the directory this server's, once it is known to lack everything
     */
    public void keepIn(FileSystem directory, Claim claim) throws IOException {
        requireInUse();
        String path = CopyChoice.pathOf(directory);
        CopyDirectory known = known(path);
        // Asked without the lock: its disk may hang.
        if (live.path().equals(path) || known != null && !known.retired && known.isThere()) {
            return;
        }
        if (known != null) {
            if (!retire(known)) {
                return;
            }
            synchronized (this) {
                others.remove(known);
            }
        }
        CopyDirectory added = CopyDirectory.open(directory, false);
        try {
            CopyRecord record;
            synchronized (this) {
                requireInUse();
                if (!live.isThere()) {
                    write();
                }
                record = record(added);
            }
            added.write(record, false);
            claim.write(directory);
            synchronized (this) {
                requireInUse();
                others.add(added);
                fill(added);
            }
        } catch (IOException | RuntimeException e) {
            added.lock.close();
            throw e;
        }
    }

    /** Closes a copy on a lost disk, unless it still works. A dead ext4 answers from its cache, so the copy seems to be there. */
    public void release(String path) throws IOException {
        CopyDirectory known = known(path);
        synchronized (this) {
            if (known == null || known.member) {
                return;
            }
        }
        retire(known);
    }

    /** Closes all files of a copy, so that its drive can be mounted again. Returns false if the live directory cannot note the loss. */
    private boolean retire(CopyDirectory gone) throws IOException {
        synchronized (this) {
            drop(gone, new IOException(CopyDirectory.GONE));
            if (gone.member) {
                return false;
            }
            gone.retired = true;
            gone.copiers.forEach((name, copier) -> {
                copier.retire();
                Optional.ofNullable(groups.get(name)).ifPresent(copies -> copies.remove(copier));
            });
        }
        if (!gone.endCopiers()) {
            // A hung operation on the old disk would continue in the new files, which have the same names.
            throw new IOException("the disk that was there before doesn't answer yet");
        }
        gone.lock.close();
        return true;
    }

    /** Gives up the copies that aren't where they were, or whose drive has gone: what is written to a file that was deleted is nowhere. */
    public void dropMissing() {
        repairRecords();
        List<CopyDirectory> all;
        synchronized (this) {
            all = List.copyOf(others);
        }
        for (CopyDirectory other : all) {
            try {
                if (!other.isThere()) {
                    retire(other);
                }
            } catch (IOException e) {
                LOG.debug("the copy in {} will be checked again later", other.path(), e);
            }
        }
    }

    /** Compares each record with what was written, because a damaged one would have the next start pass over a member. */
    private void repairRecords() {
        Map<CopyDirectory, CopyRecord> written = new LinkedHashMap<>();
        synchronized (this) {
            members().forEach(member -> written.put(member, record(member)));
        }
        written.forEach((directory, record) -> {
            try {
                // Read without the lock, because its disk may hang.
                if (directory.files.exists(CopyRecord.FILE)
                        && !CopyRecord.readIntact(directory.files).equals(Optional.of(record))) {
                    rewrite(directory, record);
                }
            } catch (IOException e) {
                LOG.debug("the record in {} can't be verified", directory.path(), e);
            }
        });
    }

    private synchronized void rewrite(CopyDirectory directory, CopyRecord expected) throws IOException {
        if (begun && !abandoned && expected.generation() == generation) {
            LOG.warn("the file '{}' in {} is damaged", CopyRecord.FILE, directory.path());
            write();
        }
    }

    private synchronized @Nullable CopyDirectory known(String path) {
        return others.stream()
                .filter(other -> other.path().equals(path))
                .findFirst()
                .orElse(null);
    }

    private final GroupCopier.Owner owner = new GroupCopier.Owner() {
        @Override
        public void requireFillable(GroupCopier copier) throws IOException {
            CopyDirectory directory = directoryOf(copier);
            if (directory == null || !directory.isThere()) {
                throw new IOException(CopyDirectory.GONE);
            }
            CopyRecord record;
            synchronized (CopySet.this) {
                if (directory.member) {
                    throw new IOException("it counts as complete");
                }
                record = record(directory);
            }
            directory.write(record, true);
        }

        @Override
        public void inStep(GroupCopier copier) throws IOException {
            CopyDirectory directory = directoryOf(copier);
            if (directory != null && !directory.isThere()) {
                throw new IOException(CopyDirectory.GONE);
            }
            CopySet.this.inStep(copier);
        }

        @Override
        public void failed(GroupCopier copier, Throwable why) {
            synchronized (CopySet.this) {
                CopyDirectory directory = directoryOf(copier);
                if (directory == null) {
                    copier.end();
                } else {
                    drop(directory, why);
                }
            }
        }
    };

    private synchronized @Nullable CopyDirectory directoryOf(GroupCopier copier) {
        return others.stream()
                .filter(other -> other.copiers.containsValue(copier))
                .findFirst()
                .orElse(null);
    }

    private synchronized void inStep(GroupCopier copier) {
        CopyDirectory directory = directoryOf(copier);
        if (directory == null || !copier.isWaitedFor()) {
            return;
        }
        directory.inStep.add(copier);
        if (directory.member
                // A group whose copy couldn't be gone on with gets its copier only when the set begins.
                || !directory.copiers.keySet().containsAll(groups.keySet())
                || !directory.inStep.containsAll(directory.copiers.values())) {
            return;
        }
        directory.member = true;
        try {
            write();
            if (directory.member) {
                directory.problem = "";
                LOG.info("{} has a copy of the metadata", directory.path());
            }
        } catch (IOException e) {
            // The next start wouldn't believe it. It isn't waited for, and this is tried again when it is in step once
            // more.
            directory.member = false;
            directory.noteProblem(new IOException(live.path() + " can't note it: " + e.getMessage(), e));
            directory.dismiss();
        }
    }

    /** Goes on without a directory, once all others know it. */
    private void drop(CopyDirectory directory, Throwable why) {
        directory.noteProblem(why);
        if (directory.member) {
            directory.member = false;
            try {
                if (begun) {
                    if (!new CopyQuorum(agreed, CopyDirectory.idsOf(members()), 0).allowsContinuing()) {
                        directory.write(record(directory), true);
                    }
                    write();
                    // One that is only slow lacks something from now on, and may be all that is left after a crash.
                    directory.tell(record(directory));
                }
            } catch (IOException e) {
                // The live directory fails as well, or too many are lost at once: nothing more may be acknowledged,
                // and this one still has everything that was.
                directory.member = true;
                directory.copiers.values().forEach(GroupCopier::end);
                LOG.error("cannot record that the copy in {} is lost, so no change is accepted", directory.path(), e);
                return;
            }
        }
        directory.dismiss();
    }

    /** All directories, the live one first. */
    public synchronized List<Status> status() {
        List<Status> all = new ArrayList<>(List.of(new Status(live.path(), Role.LIVE, "")));
        for (CopyDirectory other : others) {
            all.add(new Status(
                    other.path(), other.member ? Role.COPY : Role.BEHIND, other.member ? "" : other.problem));
        }
        return all;
    }

    /**
     * Gives the live directory up for good, if another one has everything: no further entry is applied, and no further record is written. It takes
     * the lock of the set, so no record is on its way to the live disk either, where it could later contradict those of the next set.
     *
     * @return whether the other directories are unlocked and no thread writes to them. If not, call it again later
     */
    boolean abandon() throws IOException {
        List<CopyDirectory> all;
        synchronized (this) {
            if (!abandoned && others.stream().noneMatch(other -> other.member)) {
                return false;
            }
            completeWhenAbandoned = complete();
            abandoned = true;
            groups.values().forEach(GroupCopies::abandon);
            all = List.copyOf(others);
        }
        if (!all.stream().allMatch(CopyDirectory::endCopiers)) {
            return false;
        }
        synchronized (this) {
            others.clear();
        }
        for (CopyDirectory other : all) {
            other.lock.close();
        }
        return true;
    }

    /** The directories that have every acknowledged entry, also after the set was closed or abandoned. */
    public synchronized CompleteCopies complete() {
        return completeWhenAbandoned != null
                ? completeWhenAbandoned
                : new CompleteCopies(status(), record(live), agreed);
    }

    /** Names the directories that the next start should not need. They stay members until the set is closed. */
    public synchronized void releaseAtClose(Set<String> paths) {
        leaving = Set.copyOf(paths);
    }

    boolean isAbandoned() {
        return abandoned;
    }

    private void requireInUse() throws IOException {
        if (abandoned) {
            throw new IOException("the metadata in " + live.path() + " are no longer in use");
        }
    }

    /** Ends the copies; call when the groups are closed, so that they have everything. */
    @Override
    public void close() throws IOException {
        List<CopyDirectory> all;
        synchronized (this) {
            all = new ArrayList<>(others);
            if (begun && !abandoned) {
                CopyQuorum.release(members(), leaving, generation);
                leaving = Set.of();
            }
        }
        for (CopyDirectory other : all) {
            if (other.endCopiers()) {
                other.lock.close();
            }
        }
        live.lock.close();
    }
}
