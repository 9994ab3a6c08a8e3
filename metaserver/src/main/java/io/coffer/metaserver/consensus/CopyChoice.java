package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.io.DamagedFileException;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Which of several directories have all metadata of a store of one process. An old copy is never taken for the current one: the others
 * know that it lacks something.
 *
 * @param complete those that have everything, the one to use first; never empty
 * @param following those that claim to have everything, but end before the first one, whose record is lost. They may catch up with it, and must not
 *     replace it until then
 * @param behind the others
 */
public record CopyChoice(List<FileSystem> complete, List<FileSystem> following, List<FileSystem> behind) {
    private static final Logger LOG = LoggerFactory.getLogger(CopyChoice.class);

    public CopyChoice {
        complete = List.copyOf(complete);
        following = List.copyOf(following);
        behind = List.copyOf(behind);
    }

    public CopyChoice(List<FileSystem> complete, List<FileSystem> behind) {
        this(complete, List.of(), behind);
    }

    /**
     * Looks at directories; changes nothing.
     *
     * @throws IOException if none of them is known to have everything; the message is for an operator
     */
    public static CopyChoice among(Collection<FileSystem> directories, ClusterId cluster) throws IOException {
        Map<FileSystem, CopyRecord> records = new LinkedHashMap<>();
        List<FileSystem> unrecorded = new ArrayList<>();
        Map<FileSystem, IOException> unreadable = new LinkedHashMap<>();
        for (FileSystem directory : directories) {
            try {
                CopyRecord.read(directory)
                        .ifPresentOrElse(found -> records.put(directory, found), () -> unrecorded.add(directory));
            } catch (IOException e) {
                LOG.warn("the metadata in {} can't be read: {}", pathOf(directory), e.getMessage());
                unreadable.put(directory, e);
            }
        }
        List<FileSystem> complete = records.isEmpty() ? new ArrayList<>(unrecorded) : complete(records);
        if (complete.isEmpty()) {
            throw noneComplete(records.keySet(), unreadable.values());
        }
        if (complete.size() > 1) {
            newestFirst(complete, cluster);
        }
        List<FileSystem> unknown = new ArrayList<>(unreadable.keySet());
        if (records.isEmpty()) {
            // Copies that nobody kept in step.
            complete.subList(1, complete.size()).clear();
        } else {
            unknown.addAll(unrecorded);
        }
        FileSystem first = complete.getFirst();
        for (FileSystem directory : unknown) {
            if (isAhead(directory, first, cluster)) {
                first = directory;
            }
        }
        List<FileSystem> behind = new ArrayList<>(unrecorded);
        behind.addAll(records.keySet());
        behind.removeAll(complete);
        behind.remove(first);
        return complete.contains(first)
                ? new CopyChoice(complete, behind)
                : new CopyChoice(List.of(first), complete, behind);
    }

    private static IOException noneComplete(Collection<FileSystem> old, Collection<IOException> unreadable) {
        for (IOException e : unreadable) {
            if (e instanceof DamagedFileException) {
                return new IOException(
                        e.getMessage() + ", and no other directory has all metadata. If no directory of the store is"
                                + " missing, delete the file '" + CopyRecord.FILE
                                + "' in each: the newest metadata are used then",
                        e);
            }
        }
        return old.isEmpty()
                ? unreadable.iterator().next()
                : new IOException("the metadata in "
                        + String.join(", ", old.stream().map(CopyChoice::pathOf).toList())
                        + " are an old copy, and the directory that has all of them is missing: bring it back");
    }

    /**
     * Whether a directory without a usable record has later entries than one that counts as complete. The lost record may have been the only one to
     * say that the other directory is old.
     *
     * @throws IOException if it has later entries, but its logs are damaged or conflict with the others
     */
    private static boolean isAhead(FileSystem unknown, FileSystem complete, ClusterId cluster) throws IOException {
        Map<GroupId, LogPosition> ends;
        Map<GroupId, LogPosition> otherEnds;
        try {
            ends = StoredGroups.lastPositions(unknown, cluster);
            otherEnds = StoredGroups.lastPositions(complete, cluster);
        } catch (IOException e) {
            LOG.warn(
                    "the metadata in {} and {} can't be compared: {}",
                    pathOf(unknown),
                    pathOf(complete),
                    e.getMessage());
            return false;
        }
        boolean ahead = !otherEnds.keySet().containsAll(ends.keySet());
        boolean apart = false;
        for (Map.Entry<GroupId, LogPosition> group : otherEnds.entrySet()) {
            LogPosition own = ends.getOrDefault(group.getKey(), LogPosition.NONE);
            LogPosition other = group.getValue();
            if (own.index() + ConsensusLimits.UNACKNOWLEDGED_ENTRIES <= other.index()) {
                return false; // it lacks acknowledged entries, or stems from before a restore
            }
            ahead |= own.term() == other.term() ? own.index() > other.index() : own.term() > other.term();
            apart |= own.term() < other.term() || (own.term() > other.term() && own.index() <= other.index());
        }
        if (ahead && apart) {
            throw new IOException("the file '" + CopyRecord.FILE + "' in " + pathOf(unknown)
                    + " is damaged or missing, and the metadata there differ from those in " + pathOf(complete)
                    + ". Start without the directory whose changes don't count");
        }
        if (ahead) {
            // Its damaged log would be completed from a copy that may be old.
            StoredGroups.verifyOpenSegments(unknown, cluster);
        }
        return ahead;
    }

    private static List<FileSystem> complete(Map<FileSystem, CopyRecord> records) throws IOException {
        Map.Entry<FileSystem, CopyRecord> newest = records.entrySet().stream()
                .max(Comparator.comparingLong(entry -> entry.getValue().generation()))
                .orElseThrow();
        records.replaceAll((_, record) -> record.completedBy(newest.getValue()));
        for (Map.Entry<FileSystem, CopyRecord> other : records.entrySet()) {
            if (other.getValue().isApartFrom(newest.getValue())) {
                throw new IOException("the metadata in " + pathOf(other.getKey()) + " and in " + pathOf(newest.getKey())
                        + " were used one without the other. Start without the directory whose changes don't count");
            }
        }
        List<FileSystem> complete = new ArrayList<>();
        records.forEach((directory, record) -> {
            if (record.isMember() && records.values().stream().noneMatch(other -> other.excludes(record))) {
                complete.add(directory);
            }
        });
        return complete;
    }

    /**
     * How far the metadata in a directory are.
     *
     * @param terms higher in what was used later, by a release that writes no records, or in a start that got no further
     * @param entries a disk that was restored from an image of yesterday may not know that it is old
     */
    private record Progress(long terms, long entries) {
        static final Comparator<Progress> ORDER =
                Comparator.comparingLong(Progress::terms).thenComparingLong(Progress::entries);
    }

    private static void newestFirst(List<FileSystem> directories, ClusterId cluster) {
        Map<FileSystem, Progress> progress = new HashMap<>();
        for (FileSystem directory : directories) {
            Progress found = new Progress(-1, -1);
            try {
                long entries = StoredGroups.lastEntries(directory, cluster).values().stream()
                        .mapToLong(last -> last)
                        .sum();
                found = new Progress(StoredGroups.terms(directory, cluster), entries);
            } catch (IOException | NumberFormatException e) {
                LOG.warn("the metadata in {} can't be read: {}", pathOf(directory), e.getMessage());
            }
            progress.put(directory, found);
        }
        directories.sort(Comparator.comparing(progress::get, Progress.ORDER.reversed()));
    }

    /** How many directories had all metadata when the first one was last used, including those that are absent now. */
    public int recordedCopies() throws IOException {
        return CopyRecord.readIntact(complete.getFirst())
                .map(record -> record.members().size())
                .orElse(1);
    }

    /** The same without some that can't be opened; empty if no other one has everything. */
    public Optional<CopyChoice> without(Collection<FileSystem> failed) {
        List<FileSystem> left = new ArrayList<>(complete);
        left.removeAll(failed);
        if (left.isEmpty()) {
            return Optional.empty();
        }
        List<FileSystem> more = new ArrayList<>(behind);
        complete.stream().filter(failed::contains).forEach(more::add);
        return Optional.of(new CopyChoice(left, following, more));
    }

    public static String pathOf(FileSystem directory) {
        return directory.realPath("").orElse("a directory");
    }
}
