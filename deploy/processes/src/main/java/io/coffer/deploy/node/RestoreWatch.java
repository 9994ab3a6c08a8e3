package io.coffer.deploy.node;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import java.util.function.Consumer;

/**
 * Ends a gateway that was unreachable during a restore of the metadata, which has ended all other gateways. Only a restore takes a node off the map
 * without listing it as removed. One thread calls it with each new map.
 */
final class RestoreWatch implements Consumer<ClusterMap> {
    private final NodeId self;
    private final Consumer<String> end;
    private boolean wasOnMap;

    RestoreWatch(NodeId self, ClusterMap current, Consumer<String> end) {
        this.self = self;
        this.end = end;
        this.wasOnMap = current.nodes().containsKey(self);
    }

    @Override
    public void accept(ClusterMap map) {
        if (map.nodes().containsKey(self)) {
            wasOnMap = true;
        } else if (wasOnMap && !map.removed().containsKey(self)) {
            end.accept("the metadata were restored while this gateway ran, and it has to be started again");
        }
    }
}
