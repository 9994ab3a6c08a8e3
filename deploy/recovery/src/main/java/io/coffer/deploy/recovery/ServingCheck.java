package io.coffer.deploy.recovery;

import io.coffer.common.backup.BackupException;
import io.coffer.common.backup.disk.Seed;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.RealFileSystem;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.time.WallClock;
import io.coffer.deploy.config.CombinedConfig;
import io.coffer.deploy.node.ClusterRestore;
import io.coffer.deploy.node.StoredMetaservers;
import io.coffer.metaserver.join.FirstMetaserver;
import java.io.IOException;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Tells whether the former metaservers still run. Two sets of metaservers over the same disks would each delete the other's objects. */
public final class ServingCheck {
    private final NodeIdentity identity;
    private final ClusterMap map;

    /** @param identity any certificate of the cluster */
    ServingCheck(NodeIdentity identity, ClusterMap map) {
        this.identity = identity;
        this.map = map;
    }

    /** Refuses a recovery if most of the seed's metaservers answer, or most members of every group. */
    public static void refuseIfServing(Seed seed) throws IOException {
        NodeIdentity identity = identity(seed, List.of());
        ServingCheck check = new ServingCheck(identity, seed.map());
        Set<NodeId> running = check.running("").stream().map(Node::id).collect(Collectors.toSet());
        if (isMajority(running.size(), check.metaservers().size())
                || seed.map().groups().values().stream()
                        .allMatch(group -> isMajority(
                                group.members().stream()
                                        .filter(running::contains)
                                        .count(),
                                group.members().size()))) {
            throw refusal(running.size(), check.metaservers().size());
        }
    }

    /** The identity of a new metaserver. Nothing is stored. */
    static NodeIdentity identity(Seed seed, List<String> hosts) throws IOException {
        return new FirstMetaserver(
                        RealFileSystem.at("/"), CertificateAuthority.NODE_LIFE, WallClock.SYSTEM, new SecureRandom())
                .identity(seed.openAuthority(), hosts);
    }

    /** Refuses a recovery by the metaservers that a host has seen last, for a host that has no seed. */
    public static void refuseIfServing(CombinedConfig config) throws IOException {
        for (Node.Role role : config.process().roles()) {
            Optional<NodeIdentity> identity =
                    NodeIdentity.load(config.node(role).keys());
            if (identity.isPresent()) {
                List<HostPort> known = new StoredMetaservers(config.node(role).files()).after(List.of());
                int running = ClusterRestore.answering(identity.get(), known).size();
                if (isMajority(running, known.size())) {
                    throw refusal(running, known.size());
                }
            }
        }
    }

    private static boolean isMajority(long some, long all) {
        return 2 * some > all;
    }

    private static BackupException refusal(int running, int all) {
        return new BackupException(
                ("%d of the cluster's %d metaservers answer, so it needs no recovery, and nothing was changed."
                                + " To add a reinstalled host, run 'coffer admin token create --role host --bare' on another one, and its line here. To go back to an older backup, stop every host first")
                        .formatted(running, all));
    }

    private List<Node> metaservers() {
        return map.nodes().values().stream()
                .filter(node -> node.role() == Node.Role.METASERVER)
                .toList();
    }

    /** @param own the address at which the recovery itself answers */
    List<Node> running(String own) {
        List<Node> others = metaservers().stream()
                .filter(node -> !node.address().equals(own))
                .toList();
        List<HostPort> answering = ClusterRestore.answering(
                identity,
                others.stream().map(node -> HostPort.parse(node.address())).toList());
        return others.stream()
                .filter(node -> answering.contains(HostPort.parse(node.address())))
                .toList();
    }
}
