package io.coffer.metaserver.consensus;

import io.coffer.common.io.AlreadyLockedException;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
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
 * <p>Guarded by the set, except for {@link #isAbandoned} and {@link #requireInUse}.
 */
final class CopyMembership {
    private static final Logger LOG = LoggerFactory.getLogger(CopyMembership.class);

    private final CopyDirectory live;
    private final List<CopyDirectory> others = new ArrayList<>();
    private long generation;

    /** The members of the last record that reached all of them. */
    private Set<UUID> agreed = Set.of();

    /** Whether the groups are open, and the other directories know who is a member now. */
    private boolean begun;

    /** The members that were lost while the groups were opened, and have not been told. */
    private final List<CopyDirectory> unaware = new ArrayList<>();

    private volatile boolean abandoned;

    CopyMembership(CopyDirectory live) {
        this.live = live;
    }

    /** Locks the directories besides the live one, and reads the records. */
    void open(CopyChoice choice) throws IOException {
        generation = generationOf(live.files);
        CopyRecord.readIntact(live.files).ifPresent(record -> agreed = record.members());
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

    /** Writes the first record of this start. */
    void begin() throws IOException {
        tellUnaware();
        begun = true;
        // A directory that was always alone has no record.
        if (!others.isEmpty() || live.isThere()) {
            write();
        }
    }

    /** Applies the rule of {@link #drop} to the members that were lost before the first record. */
    private void tellUnaware() throws IOException {
        Set<UUID> aware = new HashSet<>(CopyDirectory.idsOf(members()));
        IOException failure = null;
        for (CopyDirectory lost : unaware) {
            if (new CopyQuorum(agreed, aware, 0).allowsContinuing()) {
                return;
            }
            try {
                lost.write(record(lost), true);
                aware.add(lost.id);
            } catch (IOException e) {
                failure = new IOException(
                        "cannot record that the copy in " + lost.path() + " is lost: " + e.getMessage(), e);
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

    /** Writes the next generation to all its members, the live one first. */
    void write() throws IOException {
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
            try {
                if (begun) {
                    if (!new CopyQuorum(agreed, CopyDirectory.idsOf(members()), 0).allowsContinuing()) {
                        directory.write(record(directory), true);
                    }
                    write();
                    // One that is only slow lacks something from now on, and may be all that is left after a crash.
                    directory.tell(record(directory));
                } else {
                    unaware.add(directory);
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
        return new CompleteCopies(status(), record(live), agreed);
    }

    /** Takes directories out of the members when nothing more is acknowledged. */
    void release(Set<String> paths) {
        if (begun && !abandoned) {
            CopyQuorum.release(members(), paths, generation);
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
