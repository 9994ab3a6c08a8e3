package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Supplier;

/** A node on the loopback that trusts a former and a new authority, and presents the certificate of the former until a test goes on. */
public final class RenewedNode implements Supplier<NodeIdentity> {
    private final NodeIdentity former;
    private final NodeIdentity renewed;
    private final ClusterTls tls = new ClusterTls(this);
    private volatile NodeIdentity current;

    public RenewedNode(TestAuthority formerAuthority, TestAuthority newAuthority, Node.Role role, NodeId id) {
        former = formerAuthority.node(role, id, List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
        renewed = newAuthority.node(role, id, List.of("127.0.0.1"), Instant.now(), Duration.ofDays(1));
        presentFormer();
    }

    @Override
    public NodeIdentity get() {
        return current;
    }

    public ClusterTls tls() {
        return tls;
    }

    public void presentFormer() {
        current = former.trusting(List.of(renewed.authority()));
    }

    public void present() {
        current = renewed.trusting(List.of(former.authority()));
    }

    public void distrust() throws InterruptedException {
        current = renewed;
        tls.closeUntrusted();
    }
}
