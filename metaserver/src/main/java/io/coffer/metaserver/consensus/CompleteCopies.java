package io.coffer.metaserver.consensus;

import io.coffer.common.io.FileSystem;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The directories that had every acknowledged entry when a {@link CopySet} ended. A copy whose drive was the first to go does not know that it is old,
 * and may be the first to return. Immutable.
 */
public final class CompleteCopies {
    private final Set<String> paths;
    private final CopyRecord last;

    /** @param last the last record that took effect */
    CompleteCopies(List<CopySet.Status> all, CopyRecord last) {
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
        return new CopyQuorum(last.members(), found.present(), found.unrecorded()).allowsContinuing();
    }

    /** Gives a member the last record if that was only announced to it, and notes in a former member that it is old. Any other directory stays as it is. */
    public void update(FileSystem directory) throws IOException {
        CopyRecord own = CopyRecord.readIntact(directory).orElse(null);
        if (own != null && !own.completedBy(last).equals(own)) {
            own.completedBy(last).write(directory);
        } else if (own != null
                && own.isMember()
                && !last.members().contains(own.directory())
                && last.excludes(own)
                && !last.isApartFrom(own)) {
            new CopyRecord(own.directory(), own.generation(), last.members()).write(directory);
        }
    }
}
