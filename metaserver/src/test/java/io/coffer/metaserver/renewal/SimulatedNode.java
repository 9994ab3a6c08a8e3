package io.coffer.metaserver.renewal;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.fault.CrashableFileSystem;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.renewal.RenewalFollower;
import io.coffer.common.renewal.RenewalStep;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.CertificateRenewal;
import io.coffer.common.rpc.NodeIdentity;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.proto.rpc.RenewalMessages.FollowResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;

/** The process of one node with its directory of keys, which is all that outlasts a kill. */
final class SimulatedNode implements RenewalFollower.Duties {
    final NodeId id;
    final Node.Role role;
    final String host;
    final CrashableFileSystem keys = new CrashableFileSystem();

    /** Everything that a driver has told it. */
    final List<FollowResponse> answers = new ArrayList<>();

    private final SimulatedCluster cluster;

    CertificateRenewal identity;
    LiveClusterKey key;
    RenewalFollower follower;
    RenewalDriver driver;

    SimulatedNode(SimulatedCluster cluster, NodeId id, Node.Role role, String host)
            throws IOException, GeneralSecurityException {
        this.cluster = cluster;
        this.id = id;
        this.role = role;
        this.host = host;
        CertificateAuthority authority = cluster.firstAuthority;
        KeyPair pair = CertificateAuthority.newKeys(cluster.secrets);
        PeerIdentity self = new PeerIdentity(authority.cluster(), role, id);
        NodeIdentity.of(
                        pair.getPrivate(),
                        List.of(authority.issue(
                                pair.getPublic(),
                                self,
                                List.of(host),
                                cluster.time.now(),
                                CertificateAuthority.NODE_LIFE)),
                        authority.certificate())
                .save(keys);
        if (hasKey()) {
            cluster.firstKey.save(keys);
        }
        start();
    }

    boolean hasKey() {
        return role != Node.Role.DATASERVER;
    }

    String address() {
        return host + ":9100";
    }

    Node onMap() {
        return new Node(id, role, host + "-" + role.word(), "site/rack/" + host, address(), "", Node.State.UP, false);
    }

    Renewal.Member member() {
        return Renewal.Member.trusted(id, host);
    }

    RenewalCaller asCaller() throws IOException {
        return new RenewalCaller(identity.get().self(), identity.get().certificate(), InetAddress.getByName(host));
    }

    boolean trusts(SimulatedNode other) {
        return identity.get().trusted().contains(other.identity.get().authority());
    }

    /** Cuts the power, and starts again from the files. */
    void restart() throws IOException {
        identity.close();
        keys.crash(cluster.random);
        start();
    }

    private void start() throws IOException {
        identity = new CertificateRenewal(
                NodeIdentity.load(keys).orElseThrow(),
                keys,
                () -> List.of(host),
                List::of,
                cluster.time,
                cluster.secrets);
        key = hasKey() ? new LiveClusterKey(ClusterKey.load(keys).orElseThrow()) : null;
        follower = new RenewalFollower(
                new RenewalFollower.Dependencies(
                        identity,
                        keys,
                        cluster.calls,
                        (address, request) -> cluster.call(this, address, request),
                        cluster.secrets),
                this);
        driver = role == Node.Role.METASERVER
                ? new RenewalDriver(
                        new RenewalDriver.Dependencies(
                                identity.get().self(),
                                address(),
                                keys,
                                key,
                                cluster.calls,
                                cluster::map,
                                cluster.time,
                                cluster.secrets),
                        cluster)
                : null;
    }

    @Override
    public void perform(RenewalStep step, Renewal renewal) throws IOException {
        cluster.maybeFail();
        if (step == RenewalStep.MASTER_KEYS) {
            cluster.note(renewal, step);
        }
    }

    @Override
    public void changeKey(UnaryOperator<ClusterKey> change) throws IOException {
        ClusterKey next = change.apply(key.get());
        next.save(keys);
        key.set(next);
    }
}
