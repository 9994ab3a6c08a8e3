package io.coffer.deploy.role;

import io.coffer.metaserver.MetaServer;
import java.util.Optional;

/** Tells whether the metadata groups of a process can serve. It waits for no disk. */
public final class MetadataReadiness {
    private MetadataReadiness() {}

    /** Why they can't serve now; empty if they can. */
    public static Optional<String> notReady(MetaServer meta) {
        for (MetaServer.GroupStatus group : meta.status()) {
            String name = "metadata group " + group.group().value();
            if (group.failure().isPresent()) {
                return Optional.of(name + " has stopped");
            }
            if (group.raft().hangs()) {
                return Optional.of(name + " waits for its disk, which does not answer");
            }
            if (group.leader().isEmpty()) {
                return Optional.of(name + " has no leader");
            }
        }
        return Optional.empty();
    }
}
