package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RepairStatus;
import io.coffer.common.cluster.Volume;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.cluster.ClusterQuery;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

/**
 * Tells whether the roles of a process have caught up since their start. Once they have, the answer never changes, so a failure elsewhere cannot
 * make all hosts unready. Thread-safe.
 */
final class CatchUp {
    private final Set<String> names;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile boolean started;
    private volatile Optional<String> pending;

    /** @param names the nodes to wait for; may be empty */
    CatchUp(Set<String> names) {
        this.names = Set.copyOf(names);
        this.pending = names.isEmpty() ? Optional.empty() : Optional.of("its roles are starting");
    }

    /** Records that all roles have registered. Registration marks their volume members as behind, so no earlier check counts. */
    void started() {
        started = true;
    }

    /**
     * The reason why the roles had not caught up at the last check; empty if they have. It does not wait, but begins
     * another check. That fetches the map, because the pushed one may be older than the registration.
     */
    Optional<String> pending(MetadataClient metadata) {
        if (started && pending.isPresent() && asking.compareAndSet(false, true)) {
            var _ = metadata.query(GroupId.SYSTEM, new ClusterQuery.GetClusterMap())
                    .whenComplete((reply, failure) -> {
                        if (failure == null && pending.isPresent()) {
                            pending = pending(reply.map(), names);
                        }
                        asking.set(false);
                    });
        }
        return pending;
    }

    static Optional<String> pending(ClusterMap map, Set<String> names) {
        return map.nodes().values().stream()
                .filter(node -> names.contains(node.name()))
                .filter(node -> node.state() != Node.State.UP
                        || map.groups().values().stream()
                                .anyMatch(group -> group.behind().contains(node.id()))
                        || map.volumesBehindOn(node.id()).stream().anyMatch(volume -> isAwaited(map, volume, node)))
                .map(node -> node.name() + " is catching up")
                .findFirst();
    }

    /** A volume with an absent member is not awaited, because it may be unable to catch up until that member returns. */
    private static boolean isAwaited(ClusterMap map, Volume volume, Node node) {
        return volume.members().stream().allMatch(member -> map.answers(member.location()))
                && IntStream.range(0, volume.members().size())
                        .filter(volume.slots(member -> member.node().equals(node.id())))
                        .anyMatch(slot -> RepairStatus.needsRepair(map, volume, slot));
    }
}
