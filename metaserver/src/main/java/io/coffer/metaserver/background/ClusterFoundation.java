package io.coffer.metaserver.background;

import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.MetadataGroup;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.ClusterId;
import io.coffer.common.id.GroupId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.account.Account;
import io.coffer.common.metadata.cluster.ClusterCommand.InitializeCluster;
import io.coffer.common.metadata.cluster.NodeCommand.RegisterNode;
import io.coffer.common.metadata.cluster.NodeCommand.SetGroup;
import io.coffer.common.time.WallClock;
import io.coffer.metaserver.background.group.GroupVersions;
import io.coffer.metaserver.background.step.Calls;
import java.util.List;
import java.util.random.RandomGenerator;

/**
 * Founds a cluster on its first metaserver: names the cluster, makes the root account, and puts the server on the map.
 */
public final class ClusterFoundation {
    private final Calls calls;
    private final RandomGenerator random;

    public ClusterFoundation(MetadataClient client, WallClock clock, RandomGenerator random) {
        this.calls = new Calls(client, clock, random);
        this.random = random;
    }

    /**
     * Can be interrupted and run again.
     *
     * @param versions the cluster versions that this server knows
     */
    public Account run(ClusterId cluster, Node self, KnownVersions versions)
            throws MetadataUnavailableException, RefusedException, InterruptedException {
        GroupVersions.begin(calls, versions);
        calls.submit(GroupId.SYSTEM, new InitializeCluster(cluster));
        Account root = new RootAccount(calls, random).find();
        calls.submit(GroupId.SYSTEM, new RegisterNode(self));
        if (!calls.map().groups().containsKey(GroupId.SYSTEM)) {
            calls.submit(GroupId.SYSTEM, new SetGroup(new MetadataGroup(GroupId.SYSTEM, List.of(self.id()))));
        }
        return root;
    }
}
