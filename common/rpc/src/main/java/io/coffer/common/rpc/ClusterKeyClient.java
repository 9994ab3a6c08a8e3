package io.coffer.common.rpc;

import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.seal.ClusterKey;
import io.coffer.proto.rpc.CertificatesGrpc;
import io.coffer.proto.rpc.JoinMessages.RenewRequest;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Asks a metaserver for the cluster key, with the certificate of a metaserver or gateway that has lost its copy. */
public final class ClusterKeyClient {
    private ClusterKeyClient() {}

    /**
     * Returns empty if the metaserver refuses, as release 0.5.0 does for a request without a new key.
     *
     * @throws IOException if it cannot answer now
     */
    public static Optional<ClusterKey> ask(HostPort metaserver, ClusterTls tls) throws IOException {
        try (ShortChannel channel = ShortChannel.open(metaserver, tls.channel(Node.Role.METASERVER))) {
            return Optional.of(ClusterKey.of(CertificatesGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(ShortChannel.DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                    .renew(RenewRequest.newBuilder().setClusterKeyOnly(true).build())
                    .getClusterKey()
                    .toByteArray()));
        } catch (StatusRuntimeException e) {
            if (JoinClient.isFinal(e.getStatus())) {
                return Optional.empty();
            }
            throw new IOException(metaserver + " does not answer: " + e.getMessage(), e);
        }
    }
}
