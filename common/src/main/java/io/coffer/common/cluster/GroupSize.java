package io.coffer.common.cluster;

import java.util.Collection;
import java.util.stream.Stream;

/** How many members the metadata groups of a cluster should have. Data are worth nothing without their metadata, so this follows the policies. */
public final class GroupSize {
    /** The fewest members with which a group goes on while one is lost. */
    public static final int FOR_ONE_LOSS = 3;

    /** The fewest members with which a group goes on while two are lost. Four bear no more than three. */
    public static final int FOR_TWO_LOSSES = 5;

    private GroupSize() {}

    /**
     * Five where a policy bears two losses and there are five metaservers that are not being drained; three otherwise.
     *
     * @param configured the names of policies that count besides those in the map
     */
    public static int wanted(ClusterMap map, Collection<String> configured) {
        long metaservers = map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER && !node.draining())
                .count();
        boolean toleratesTwo = Stream.concat(
                        configured.stream().flatMap(name -> map.policy(name).stream()),
                        map.policies().values().stream())
                .anyMatch(policy ->
                        Math.max(policy.large().losses(), policy.small().losses()) >= 2);
        return toleratesTwo && metaservers >= FOR_TWO_LOSSES ? FOR_TWO_LOSSES : FOR_ONE_LOSS;
    }
}
