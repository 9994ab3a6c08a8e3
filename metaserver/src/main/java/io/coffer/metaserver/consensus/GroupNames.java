package io.coffer.metaserver.consensus;

import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import java.util.Optional;
import java.util.UUID;

/**
 * The names of groups in Raft and on disk. Each contains the cluster's id, so that a server of another cluster finds
 * nothing here.
 */
final class GroupNames {
    private GroupNames() {}

    static UUID nameOf(ClusterId cluster, GroupId group) {
        UUID id = cluster.value();
        return new UUID(id.getMostSignificantBits(), id.getLeastSignificantBits() + group.value());
    }

    /** The group whose directory has this name; empty if it is none of this cluster's. */
    static Optional<GroupId> groupOf(ClusterId cluster, String directoryName) {
        try {
            UUID name = UUID.fromString(directoryName);
            long number = name.getLeastSignificantBits() - cluster.value().getLeastSignificantBits();
            boolean ours = name.getMostSignificantBits() == cluster.value().getMostSignificantBits();
            return ours && number >= 0 && number <= Integer.MAX_VALUE
                    ? Optional.of(new GroupId((int) number))
                    : Optional.empty();
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }
}
