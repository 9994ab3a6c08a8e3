package io.coffer.common.cluster;

import io.coffer.common.id.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** Finds the nodes that prevent raising the cluster version. Removed nodes do not count. */
public final class VersionObstacles {
    /** The command that raises the version although dataservers are away, quoted for messages. */
    public static final String FINISH_WITHOUT_AWAY = "'coffer admin upgrade finish --ignore-away'";

    private VersionObstacles() {}

    /**
     * Returns a phrase for each such node; none if all nodes support the version.
     *
     * @param known the versions that nodes have recently reported to the leader of the system group; empty if that leader predates versioning
     */
    public static List<String> of(ClusterMap map, Map<NodeId, KnownVersions> known, int version) {
        return of(map, known, version, _ -> false);
    }

    /**
     * Like {@link #of}, but ignores dataservers that are away and have not reported. They store no metadata, and one that returns with a
     * release that does not support the version exits.
     */
    public static List<String> ignoringAwayDataservers(ClusterMap map, Map<NodeId, KnownVersions> known, int version) {
        return of(map, known, version, node -> node.role() == Node.Role.DATASERVER);
    }

    /** Like {@link #of}, but ignores all nodes that are away and have not reported. */
    public static List<String> ignoringAway(ClusterMap map, Map<NodeId, KnownVersions> known, int version) {
        return of(map, known, version, _ -> true);
    }

    private static List<String> of(
            ClusterMap map, Map<NodeId, KnownVersions> known, int version, Predicate<Node> mayBeAway) {
        if (known.isEmpty()) {
            return List.of(
                    "the metaserver that leads the system group knows version " + KnownVersions.FIRST + " alone");
        }
        List<String> obstacles = new ArrayList<>();
        map.nodes().values().stream()
                .filter(node ->
                        !(mayBeAway.test(node) && node.state() != Node.State.UP && !known.containsKey(node.id())))
                .sorted(Comparator.comparing(Node::role).thenComparing(Node::label))
                .forEach(node -> {
                    String name = node.role().word() + " " + node.label();
                    KnownVersions versions = known.get(node.id());
                    if (node.state() != Node.State.UP) {
                        obstacles.add(name + " is away");
                    } else if (versions == null) {
                        obstacles.add(name + " hasn't said yet which versions it knows");
                    } else if (!versions.include(version)) {
                        obstacles.add(name + " knows version " + versions + " alone");
                    }
                });
        return List.copyOf(obstacles);
    }
}
