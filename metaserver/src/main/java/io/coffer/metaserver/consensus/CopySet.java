package io.coffer.metaserver.consensus;

import io.coffer.common.io.FileSystem;
import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import org.apache.ratis.protocol.RaftPeerId;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The directories of a metaserver without other peers. One is live: Raft and the states work there. The others keep copies, each of which is enough
 * to go on with.
 *
 * <p>The set runs a copier for each group and directory, and {@link CopyMembership} records which directories have everything. Thread-safe.
 */
public final class CopySet implements Closeable {
    private static final Logger LOG = LoggerFactory.getLogger(CopySet.class);
    private static final Duration CATCHING_UP = Duration.ofMillis(5);

    private final RaftSettings settings;
    private final CopyDirectory live;

    // Guarded by this.
    private final CopyMembership membership;
    private final Map<String, GroupCopies> groups = new LinkedHashMap<>();
    private @Nullable RaftPeerId soleMember;
    private Set<String> leaving = Set.of();
    private @Nullable CompleteCopies completeWhenAbandoned;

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
        this.membership = new CopyMembership(live);
    }

    /**
     * Locks the directories. The first complete one is live; nothing that counts is changed in the others before {@link #begin}.
     *
     * @throws IOException if another process uses one of them, or the live one can't be used
     */
    public static CopySet open(CopyChoice choice, RaftSettings settings) throws IOException {
        CopySet set = new CopySet(settings, CopyDirectory.open(choice.complete().getFirst(), true));
        try {
            set.membership.open(choice);
            return set;
        } catch (IOException | RuntimeException e) {
            set.close();
            throw e;
        }
    }

    /** The directory to open the groups in. */
    public FileSystem live() {
        return live.files;
    }

    /** The copies of a group that is about to be opened in the live directory. */
    GroupCopies of(String name, RaftPeerId self) throws IOException {
        List<GroupCopier> former;
        synchronized (this) {
            former = membership.others().stream()
                    .flatMap(other -> Optional.ofNullable(other.copiers.get(name)).stream())
                    .toList();
        }
        for (GroupCopier copier : former) {
            if (!copier.close()) {
                throw new IOException("a copy of the metadata doesn't end: its disk doesn't answer");
            }
        }
        synchronized (this) {
            membership.requireInUse();
            if (membership.hasCopy()) {
                // Ratis would find no leader with these damaged, and not say why.
                FileSystem group = live.files.subdirectory(pathOf(name));
                GroupVotes.verify(group, StoredGroups.lastTerm(group), self);
            }
            soleMember = self;
            GroupCopies copies = new GroupCopies();
            groups.put(name, copies);
            for (CopyDirectory other : membership.others()) {
                GroupCopier copier = copier(name, other);
                if (other.member) {
                    try {
                        copier.resume();
                    } catch (CopySource.LiveLogException e) {
                        throw new IOException("the metadata in " + live.path() + " can't be used", e);
                    } catch (IOException e) {
                        membership.drop(other, e);
                        if (other.member) {
                            // Its copier has not resumed, so writes would not wait for it.
                            throw new IOException("cannot record that the copy in " + other.path() + " is lost", e);
                        }
                    }
                }
                if (other.member || membership.hasBegun()) {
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
                "copy-" + name.substring(name.length() - 2) + "-"
                        + membership.others().indexOf(other),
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
            members = membership.others().stream().filter(other -> other.member).toList();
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
                    membership.drop(member, new IOException("it doesn't catch up"));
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
        membership.begin();
        for (CopyDirectory other : membership.others()) {
            if (!other.member) {
                fill(other);
            }
        }
    }

    private void fill(CopyDirectory directory) {
        try {
            directory.write(membership.record(directory), false);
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

    /**
     * Keeps a copy in another directory from now on; does nothing if there is one. The directory's content is replaced.
     *
     * @param directory on the disk that is meant: it must be mounted
     * @param claim makes the directory this server's, once it is known to lack everything
     */
    public void keepIn(FileSystem directory, Claim claim) throws IOException {
        membership.requireInUse();
        String path = CopyChoice.pathOf(directory);
        CopyDirectory known = known(path);
        // Asked without the lock: its disk may hang.
        if (live.path().equals(path) || known != null && !known.retired && known.isThere()) {
            return;
        }
        if (known != null) {
            if (!retire(known, CopyDirectory.GONE)) {
                return;
            }
            synchronized (this) {
                membership.remove(known);
            }
        }
        CopyDirectory added = CopyDirectory.open(directory, false);
        try {
            CopyRecord record;
            synchronized (this) {
                membership.requireInUse();
                if (!live.isThere()) {
                    membership.write();
                }
                record = membership.record(added);
            }
            added.write(record, false);
            claim.write(directory);
            synchronized (this) {
                membership.requireInUse();
                membership.add(added);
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
        retire(known, CopyDirectory.GONE);
    }

    /** Stops keeping a copy in a directory, and closes its files, so that they can be destroyed. Does nothing if there is none. */
    public void leave(String path) throws IOException {
        if (live.path().equals(path)) {
            throw new IOException("its metadata are in use");
        }
        CopyDirectory known = known(path);
        if (known != null) {
            if (!retire(known, "its disk is drained")) {
                throw new IOException("the other directories cannot record that it leaves");
            }
            synchronized (this) {
                membership.remove(known);
            }
        }
    }

    /** Closes all files of a copy, so that its drive can be mounted again. Returns false if the live directory cannot note the loss. */
    private boolean retire(CopyDirectory gone, String why) throws IOException {
        synchronized (this) {
            membership.drop(gone, new IOException(why));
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
            all = membership.others();
        }
        for (CopyDirectory other : all) {
            try {
                if (!other.isThere()) {
                    retire(other, CopyDirectory.GONE);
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
            membership.members().forEach(member -> written.put(member, membership.record(member)));
        }
        written.forEach((directory, record) -> {
            try {
                // Read without the lock, because its disk may hang. The announcement of a failed change is no damage.
                if (directory.files.exists(CopyRecord.FILE)
                        && !CopyRecord.readIntact(directory.files)
                                .map(found -> new CopyRecord(found.directory(), found.generation(), found.members()))
                                .equals(Optional.of(record))) {
                    synchronized (this) {
                        membership.rewrite(directory, record);
                    }
                }
            } catch (IOException e) {
                LOG.debug("the record in {} can't be verified", directory.path(), e);
            }
        });
    }

    private synchronized @Nullable CopyDirectory known(String path) {
        return membership.others().stream()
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
                record = membership.record(directory);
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
                    membership.drop(directory, why);
                }
            }
        }
    };

    private synchronized @Nullable CopyDirectory directoryOf(GroupCopier copier) {
        return membership.others().stream()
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
        membership.admit(directory);
    }

    /** All directories, the live one first. */
    public synchronized List<Status> status() {
        return membership.status();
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
            if (!membership.isAbandoned() && !membership.hasCopy()) {
                return false;
            }
            completeWhenAbandoned = complete();
            membership.abandon();
            groups.values().forEach(GroupCopies::abandon);
            all = membership.others();
        }
        if (!all.stream().allMatch(CopyDirectory::endCopiers)) {
            return false;
        }
        synchronized (this) {
            all.forEach(membership::remove);
        }
        for (CopyDirectory other : all) {
            other.lock.close();
        }
        return true;
    }

    /** The directories that have every acknowledged entry, also after the set was closed or abandoned. */
    public synchronized CompleteCopies complete() {
        return completeWhenAbandoned != null ? completeWhenAbandoned : membership.complete();
    }

    /** Names the directories that the next start should not need. They stay members until the set is closed. */
    public synchronized void releaseAtClose(Set<String> paths) {
        leaving = Set.copyOf(paths);
    }

    boolean isAbandoned() {
        return membership.isAbandoned();
    }

    /** Ends the copies; call when the groups are closed, so that they have everything. */
    @Override
    public void close() throws IOException {
        List<CopyDirectory> all;
        synchronized (this) {
            all = membership.others();
            membership.release(leaving);
            leaving = Set.of();
        }
        for (CopyDirectory other : all) {
            if (other.endCopiers()) {
                other.lock.close();
            }
        }
        live.lock.close();
    }
}
