package io.coffer.metaserver.join;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.rpc.HostCheck;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Answers the callers that have a token and no certificate. Futures fail like those of {@link NodeAdmission}. */
public interface Admissions {
    CompletableFuture<NodeAdmission.Admitted> join(NodeAdmission.Applicant applicant);

    /** Describes the cluster to a host, and tries to reach it at some addresses. It changes nothing. */
    CompletableFuture<HostCheck> check(HostAdmission.Host host, List<HostPort> addresses);

    /** Creates the host's one-time token, and returns the role that it admits. */
    CompletableFuture<Node.Role> exchange(
            HostAdmission.Host host, ByteBuffer newSecretHash, Node.Role role, boolean metaserverIfNeeded);
}
