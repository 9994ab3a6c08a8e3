package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether some directories of a single-node deployment prove that no absent one has later metadata. A directory whose drive vanishes never
 * learns that it was dropped, so two rules work together: a start needs more than half of the members, and a running store keeps at least half of them,
 * unless it can tell the others. Directories that were left behind unaware are therefore never enough for a start.
 *
 * @param members the directories that the newest record counts as complete
 * @param present the directories that are there
 * @param unrecorded the number of further ones without an intact record, which {@link CopyChoice} compares by their logs
 */
public record CopyQuorum(Set<UUID> members, Set<UUID> present, int unrecorded) {
    private static final Logger LOG = LoggerFactory.getLogger(CopyQuorum.class);

    /** Reads the records of the directories, and changes nothing. One that cannot be read counts as absent. */
    public static CopyQuorum among(Collection<FileSystem> directories, ClusterId cluster) {
        List<CopyRecord> records = new ArrayList<>();
        int unrecorded = 0;
        for (FileSystem directory : directories) {
            try {
                Optional<CopyRecord> record = CopyRecord.readIntact(directory);
                if (record.isPresent()) {
                    records.add(record.get());
                } else if (!StoredGroups.lastPositions(directory, cluster).isEmpty()) {
                    unrecorded++;
                }
            } catch (IOException e) {
                LOG.debug("the metadata in {} count as absent", CopyChoice.pathOf(directory), e);
            }
        }
        Set<UUID> members = records.stream()
                .max(Comparator.comparingLong(CopyRecord::generation).thenComparing(CopyRecord::isMember))
                .<Set<UUID>>map(CopyRecord::members)
                .orElse(Set.of());
        return new CopyQuorum(
                members, records.stream().map(CopyRecord::directory).collect(Collectors.toSet()), unrecorded);
    }

    public int presentMembers() {
        return (int) members.stream().filter(present::contains).count() + unrecorded;
    }

    /** The rule for a start. A store without records has never had a second directory. */
    public boolean allowsStart() {
        return members.isEmpty() || 2 * presentMembers() > members.size();
    }

    /** The rule for a running store, which knows that it has everything. */
    boolean allowsContinuing() {
        return 2 * presentMembers() >= members.size();
    }

    /**
     * Takes members out of a set that acknowledges nothing any more, so that the next start does not need them. They are told first, because they
     * must not be enough for a start once the others are.
     */
    static void release(List<CopyDirectory> members, Set<String> paths, long generation) {
        List<CopyDirectory> leaving =
                members.stream().filter(one -> paths.contains(one.path())).toList();
        List<CopyDirectory> staying =
                members.stream().filter(one -> !leaving.contains(one)).toList();
        if (leaving.isEmpty() || staying.isEmpty()) {
            return;
        }
        try {
            // This changes no record, and fails if a directory that should stay has gone.
            write(staying, generation, members);
            write(leaving, generation, staying);
            write(staying, generation + 1, staying);
        } catch (IOException e) {
            LOG.warn("the next start may still need the metadata in {}: {}", paths, e.getMessage());
        }
    }

    private static void write(List<CopyDirectory> targets, long generation, List<CopyDirectory> members)
            throws IOException {
        for (CopyDirectory target : targets) {
            target.write(new CopyRecord(target.id, generation, CopyDirectory.idsOf(members)), true);
        }
    }
}
