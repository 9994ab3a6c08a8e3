package io.coffer.metaserver.consensus;

import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Collectors;

/**
 * The directories that had every acknowledged entry when a {@link CopySet} ended. A copy whose drive was the first to go does not know that it is old,
 * and may be the first to return. Immutable.
 */
public final class CompleteCopies {
    private final Set<String> paths;
    private final CopyRecord last;
    private final Set<UUID> agreed;

    /** @param agreed the members of the last record that reached all of them */
    CompleteCopies(List<CopySet.Status> all, CopyRecord last, Set<UUID> agreed) {
        this.agreed = Set.copyOf(agreed);
        this.paths = all.stream()
                .filter(one -> one.role() != CopySet.Role.BEHIND)
                .map(CopySet.Status::path)
                .collect(Collectors.toSet());
        this.last = last;
    }

    public boolean includes(FileSystem directory) {
        return paths.contains(CopyChoice.pathOf(directory));
    }

    /** Whether the process that ran the set may continue with the directories that are there. */
    public boolean allowsContinuing(CopyQuorum found) {
        return new CopyQuorum(agreed, found.present(), found.unrecorded()).allowsContinuing();
    }

    /** Notes in a former member that it is old, so that no later process starts from it. Any other directory stays as it is. */
    public void markIfOld(FileSystem directory) throws IOException {
        CopyRecord own = CopyRecord.readIntact(directory).orElse(null);
        if (own != null
                && own.isMember()
                && !last.members().contains(own.directory())
                && last.excludes(own)
                && !last.isApartFrom(own)) {
            new CopyRecord(own.directory(), own.generation(), last.members()).write(directory);
        }
    }
}
