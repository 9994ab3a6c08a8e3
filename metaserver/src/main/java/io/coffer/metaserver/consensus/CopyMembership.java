package io.coffer.metaserver.consensus;

import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records which directories of a {@link CopySet} have all metadata.
 *
 * <p>A copy that has caught up is a member: nothing is acknowledged before all members have it on disk. The membership is written to every member,
 * with a higher generation, before anything is acknowledged without a lost one. So at a start {@link CopyChoice} knows which directories have
 * everything; all others are refilled. {@link CopyQuorum} limits how many members may be lost at once.
 *
 * <p>A change is a two-phase commit, which the live directory coordinates. It is announced in the records of the other members, takes effect in the
 * live one's, and is then written to the others.
 *
 * <p>Guarded by the set, except for {@link #isAbandoned} and {@link #requireInUse}.
 */
final class CopyMembership {
    private static final Logger LOG = LoggerFactory.getLogger(CopyMembership.class);

    private final CopyDirectory live;
    private final List<CopyDirectory> others = new ArrayList<>();
    private long generation;

    /** The members of that generation; none if the live directory has no record. */
    private SortedSet<UUID> agreed = new TreeSet<>();

    /** Whether the groups are open, and the other directories know who is a member now. */
    private boolean begun;

    /** The lost members that the next record is to exclude. There are several if one is found lost while the loss of another is recorded. */
    private final List<CopyDirectory> lost = new ArrayList<>();

    private volatile boolean abandoned;

    CopyMembership(CopyDirectory live) {
        this.live = live;
    }

    /** Locks the directories besides the live one, and reads the records. */
    void open(CopyChoice choice) throws IOException {
        CopyRecord.readIntact(live.files).ifPresent(record -> {
            generation = record.generation();
            agreed = record.members();
        });
        for (FileSystem directory :
                choice.complete().subList(1, choice.complete().size())) {
            include(directory, !CopyDirectory.isTwin(directory, all()));
        }
        for (FileSystem directory : choice.following()) {
            include(directory, !CopyDirectory.isTwin(directory, all()));
        }
        for (FileSystem directory : choice.behind()) {
            include(directory, false);
        }
    }

    private void include(FileSystem directory, boolean member) throws IOException {
        try {
            CopyRecord.readIntact(directory)
                    .filter(record -> record.generation() > generation)
                    .ifPresent(record -> {
                        generation = record.generation();
                        agreed = agreed.isEmpty() ? agreed : record.members();
                    });
            others.add(CopyDirectory.open(directory, member));
        } catch (AlreadyLockedException e) {
            throw e;
        } catch (IOException e) {
            LOG.warn("cannot copy the metadata to {}: {}", CopyChoice.pathOf(directory), e.getMessage());
        }
    }

    /** Writes the first record of this start. */
    void begin() throws IOException {
        informLost();
        begun = true;
        // A directory that was always alone has no record.
        if (!others.isEmpty() || live.isThere()) {
            write();
        }
        lost.clear();
    }

    /** Announces the change to lost members, until those that know of it are enough to continue. */
    private void informLost() throws IOException {
        Set<UUID> aware = new HashSet<>(CopyDirectory.idsOf(members()));
        IOException failure = null;
        for (CopyDirectory directory : lost) {
            if (new CopyQuorum(agreed, aware, 0).allowsContinuing()) {
                return;
            }
            try {
                announce(directory, live);
                aware.add(directory.id);
            } catch (IOException e) {
                failure = new IOException(
                        "cannot record that the copy in " + directory.path() + " is lost: " + e.getMessage(), e);
            }
        }
        if (failure != null && !new CopyQuorum(agreed, aware, 0).allowsContinuing()) {
            throw failure;
        }
    }

    boolean hasBegun() {
        return begun;
    }

    /** A snapshot of the directories besides the live one, including those that are no members. */
    List<CopyDirectory> others() {
        return List.copyOf(others);
    }

    boolean hasCopy() {
        return others.stream().anyMatch(other -> other.member);
    }

    void add(CopyDirectory directory) {
        others.add(directory);
    }

    void remove(CopyDirectory directory) {
        others.remove(directory);
    }

    CopyRecord record(CopyDirectory of) {
        return new CopyRecord(of.id, generation, CopyDirectory.idsOf(members()));
    }

    private List<CopyDirectory> all() {
        return Stream.concat(Stream.of(live), others.stream()).toList();
    }

    List<CopyDirectory> members() {
        return all().stream().filter(directory -> directory.member).toList();
    }

    /** Writes the next generation to all its members. */
    void write() throws IOException {
        requireInUse();
        if (!toOtherMembers(other -> announce(other, live))) {
            return;
        }
        SortedSet<UUID> next = CopyDirectory.idsOf(members());
        new CopyRecord(live.id, generation + 1, next).write(live.files);
        generation++;
        agreed = next;
        toOtherMembers(other -> other.write(record(other), true));
    }

    private void announce(CopyDirectory to, CopyDirectory coordinator) throws IOException {
        if (!agreed.isEmpty()) {
            to.write(new CopyRecord(to.id, generation, agreed, coordinator.id), true);
        }
    }

    private interface Step {
        void take(CopyDirectory directory) throws IOException;
    }

    /** Returns false if one has failed. Dropping it has then begun another change, which replaces this one. */
    private boolean toOtherMembers(Step step) {
        for (CopyDirectory other : others) {
            if (other.member) {
                try {
                    step.take(other);
                } catch (IOException e) {
                    drop(other, e);
                    return false;
                }
            }
        }
        return true;
    }

    /** Replaces a damaged record, unless a later one than the expected has been written meanwhile. */
    void rewrite(CopyDirectory directory, CopyRecord expected) throws IOException {
        if (begun && !abandoned && expected.generation() == generation) {
            LOG.warn("the file '{}' in {} is damaged", CopyRecord.FILE, directory.path());
            write();
        }
    }

    /** Makes a directory that has caught up a member. */
    void admit(CopyDirectory directory) {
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
    void drop(CopyDirectory directory, Throwable why) {
        directory.noteProblem(why);
        if (directory.member) {
            directory.member = false;
            lost.add(directory);
            try {
                if (begun) {
                    recordLoss(directory);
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

    private void recordLoss(CopyDirectory directory) throws IOException {
        try {
            informLost();
            write();
        } finally {
            lost.remove(directory);
        }
        if (agreed.contains(directory.id)) {
            throw new IOException("another copy has failed as well");
        }
        // One that is only slow lacks something from now on, and may be all that is left after a crash.
        directory.writeInBackground(record(directory));
    }

    List<CopySet.Status> status() {
        List<CopySet.Status> all = new ArrayList<>(List.of(new CopySet.Status(live.path(), CopySet.Role.LIVE, "")));
        for (CopyDirectory other : others) {
            all.add(new CopySet.Status(
                    other.path(),
                    other.member ? CopySet.Role.COPY : CopySet.Role.BEHIND,
                    other.member ? "" : other.problem));
        }
        return all;
    }

    CompleteCopies complete() {
        return new CompleteCopies(status(), new CopyRecord(live.id, generation, agreed));
    }

    /** Takes directories out of the members when nothing more is acknowledged, so that the next start does not need them. */
    void release(Set<String> paths) {
        List<CopyDirectory> staying =
                members().stream().filter(one -> !paths.contains(one.path())).toList();
        List<CopyDirectory> leaving =
                members().stream().filter(one -> !staying.contains(one)).toList();
        if (!begun || abandoned || leaving.isEmpty() || staying.isEmpty()) {
            return;
        }
        List<CopyDirectory> inOrder =
                Stream.concat(staying.stream(), leaving.stream()).toList();
        try {
            // The coordinator is first, so no record names it if it has gone.
            for (CopyDirectory directory : inOrder) {
                announce(directory, staying.getFirst());
            }
            for (CopyDirectory directory : inOrder) {
                directory.write(new CopyRecord(directory.id, generation + 1, CopyDirectory.idsOf(staying)), true);
            }
        } catch (IOException e) {
            LOG.warn("the next start may still need the metadata in {}: {}", paths, e.getMessage());
        }
    }

    /** No record is written from now on. */
    void abandon() {
        abandoned = true;
    }

    boolean isAbandoned() {
        return abandoned;
    }

    void requireInUse() throws IOException {
        if (abandoned) {
            throw new IOException("the metadata in " + live.path() + " are no longer in use");
        }
    }
}
