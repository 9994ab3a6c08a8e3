package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides whether some directories of a single-node deployment prove that no absent one has later metadata. A directory whose drive vanishes never
 * learns that it was dropped, so two rules work together: a start needs more than half of the members, and a running store keeps at least half of them,
 * unless it can tell the others. Directories that were left behind unaware are therefore never enough for a start.
 *
 * <p>A change of the members may be interrupted, which leaves some directories with the old record and some with the new one. Each of the former
 * names the change's coordinator, and a start then needs that directory too, because only it can show that the change did not take place.
 *
 * @param members the directories that the newest record counts as complete
 * @param present the directories that are there
 * @param unrecorded the number of further ones without an intact record, which {@link CopyChoice} compares by their logs
 * @param coordinators the directories that may have a record after the newest one
 */
public record CopyQuorum(Set<UUID> members, Set<UUID> present, int unrecorded, Set<UUID> coordinators) {
    private static final Logger LOG = LoggerFactory.getLogger(CopyQuorum.class);

    public CopyQuorum(Set<UUID> members, Set<UUID> present, int unrecorded) {
        this(members, present, unrecorded, Set.of());
    }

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
        Optional<CopyRecord> newest = CopyRecord.newest(records);
        long generation = newest.map(CopyRecord::generation).orElse(0L);
        return new CopyQuorum(
                newest.<Set<UUID>>map(CopyRecord::members).orElse(Set.of()),
                records.stream().map(CopyRecord::directory).collect(Collectors.toSet()),
                unrecorded,
                records.stream()
                        .filter(record -> record.generation() == generation)
                        .flatMap(record -> Stream.ofNullable(record.coordinator()))
                        .collect(Collectors.toSet()));
    }

    public int presentMembers() {
        return (int) members.stream().filter(present::contains).count() + unrecorded;
    }

    /** The rule for a start. */
    public boolean allowsStart() {
        return hasMajority()
                && coordinators.stream().filter(id -> !present.contains(id)).count() <= unrecorded;
    }

    /** A store without records has never had a second directory. */
    public boolean hasMajority() {
        return members.isEmpty() || 2 * presentMembers() > members.size();
    }

    /** The rule for a running store, which knows that it has everything. */
    boolean allowsContinuing() {
        return 2 * presentMembers() >= members.size();
    }
}
