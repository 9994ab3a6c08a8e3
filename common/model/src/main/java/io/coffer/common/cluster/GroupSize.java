package io.coffer.common.cluster;

import java.util.Collection;
import java.util.stream.Stream;

/** The target size of a cluster's metadata groups. It follows the protection policies, because data are useless without their metadata. */
public final class GroupSize {
    /** The smallest group that tolerates one failure. */
    public static final int FOR_ONE_LOSS = 3;

    /** The smallest group that tolerates two failures. Four members tolerate no more than three do. */
    public static final int FOR_TWO_LOSSES = 5;

    private GroupSize() {}

    /**
     * Returns five if a policy tolerates two failures and there are five metaservers that are not being drained, and otherwise three.
     *
     * @param configured the names of policies that count in addition to those in the map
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
