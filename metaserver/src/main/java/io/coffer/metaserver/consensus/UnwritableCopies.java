package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.io.IsolatedCalls;
import io.coffer.common.io.NoSpaceException;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the directories that take no write. They help to prove that the metadata are current, but they do not learn that a start leaves them behind.
 * Together with the absent ones, they must therefore be too few for a later start: see {@link CopyQuorum}.
 */
public final class UnwritableCopies {
    private static final Logger LOG = LoggerFactory.getLogger(UnwritableCopies.class);
    private static final String PROBE = "probe" + FileSystem.TEMPORARY_SUFFIX;

    private UnwritableCopies() {}

    /** Returns the directories that fail a test write, if the others are too few to continue without them. Otherwise the list is empty. */
    public static List<FileSystem> preventingStart(Collection<FileSystem> directories, ClusterId cluster) {
        if (recordsOf(directories).allMatch(record -> record.members().size() <= 2)) {
            return List.of(); // one of two members never starts alone
        }
        List<FileSystem> unwritable =
                directories.stream().filter(directory -> !takesWrite(directory)).toList();
        Set<UUID> members = CopyQuorum.among(directories, cluster).members();
        CopyQuorum writable = CopyQuorum.among(
                directories.stream()
                        .filter(directory -> !unwritable.contains(directory))
                        .toList(),
                cluster);
        // A member that has missed the newest record would start by its own, which may name more directories.
        Stream<Set<UUID>> missed = recordsOf(unwritable)
                .filter(record -> members.contains(record.directory()))
                .map(CopyRecord::members);
        boolean enough = Stream.concat(Stream.of(members), missed)
                .allMatch(named -> new CopyQuorum(named, writable.present(), writable.unrecorded()).allowsContinuing());
        return enough ? List.of() : unwritable;
    }

    private static Stream<CopyRecord> recordsOf(Collection<FileSystem> directories) {
        return directories.stream().flatMap(directory -> recordOf(directory).stream());
    }

    private static Optional<CopyRecord> recordOf(FileSystem directory) {
        try {
            return CopyRecord.readIntact(directory);
        } catch (IOException e) {
            return Optional.empty(); // it counts as absent
        }
    }

    private static boolean takesWrite(FileSystem directory) {
        try {
            new IsolatedCalls("copy-probe", ConsensusLimits.COPY_PATIENCE).run(() -> {
                directory.replace(PROBE, new byte[1]);
                directory.delete(PROBE);
            });
            return true;
        } catch (IOException e) {
            LOG.warn("a test write to {} failed: {}", CopyChoice.pathOf(directory), e.getMessage());
            // A full disk is still told, because its record is overwritten in place.
            return NoSpaceException.isBehind(e);
        }
    }
}
