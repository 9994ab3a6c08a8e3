package io.coffer.common.rpc;

import com.google.protobuf.ByteString;
import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.NodeId;
import io.coffer.common.io.FileSystem;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.time.Ticker;
import io.coffer.common.time.WallClock;
import io.coffer.proto.rpc.JoinGrpc;
import io.coffer.proto.rpc.JoinMessages.JoinRequest;
import io.coffer.proto.rpc.JoinMessages.JoinResponse;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes this process a node of a cluster that invited it. Nothing is sent to a server that isn't of that cluster. The
 * request is on disk before it is sent, and the answer before it is used, so after a crash at any point the same
 * request is sent and answered again. Used by one thread at a time.
 */
public final class JoinClient {
    private static final Logger LOG = LoggerFactory.getLogger(JoinClient.class);

    private final FileSystem keys;
    private final WallClock clock;
    private final Ticker ticker;
    private final SecureRandom random;
    private final Duration pause;

    /**
     * @param keys the directory of keys, where the identity is kept
     * @param pause between two rounds of asking all metaservers
     */
    public JoinClient(FileSystem keys, WallClock clock, Ticker ticker, SecureRandom random, Duration pause) {
        this.keys = keys;
        this.clock = clock;
        this.ticker = ticker;
        this.random = random;
        this.pause = pause;
    }

    /**
     * The node that asks to join.
     *
     * @param name the node's display name; may be empty
     * @param hosts names and addresses at which others reach it
     */
    public record Applicant(Node.Role role, String name, List<String> hosts) {
        public Applicant {
            hosts = List.copyOf(hosts);
        }
    }

    /** This process's identity, if it has joined and its certificate is still valid. */
    public Optional<NodeIdentity> joined() throws IOException {
        Optional<NodeIdentity> found = NodeIdentity.load(keys);
        return found.filter(identity -> identity.expires().isAfter(clock.now()));
    }

    /** Makes the next join use the id of a node that the cluster already knows. */
    public static void succeed(FileSystem keys, NodeId former, SecureRandom random) throws IOException {
        keys.createDirectories("");
        PendingJoin.forget(keys);
        var _ = PendingJoin.find(keys, former, random);
    }

    /**
     * Joins, or does nothing when that was done before. A node whose certificate has expired joins again under its
     * former id.
     *
     * @param metaservers the known metaservers, which are asked in turn
     * @param patience how long to go on asking while none answers
     * @throws JoinException if the cluster refused, or none answered in time
     */
    public NodeIdentity join(Invitation invitation, List<HostPort> metaservers, Applicant applicant, Duration patience)
            throws JoinException, IOException, InterruptedException {
        Optional<NodeIdentity> done = joined();
        if (done.isPresent()) {
            PendingJoin.forget(keys);
            return done.get();
        }
        Optional<NodeIdentity> expired = NodeIdentity.load(keys);
        NodeId self = expired.map(NodeIdentity::node).orElseGet(() -> new NodeId(UUID.randomUUID()));
        Admitted admitted = ask(invitation, metaservers, applicant, PendingJoin.find(keys, self, random), patience);
        // The token of the node's first join is still in its configuration, and an intruder may have that authority.
        if (expired.filter(own -> admitted.identity.isSupersededBy(own.authority()))
                .isPresent()) {
            throw new JoinException("the token is from before a renewal of the secrets: create a new one", null);
        }
        return keep(admitted);
    }

    /** The work that must be done before a node has its new certificate. */
    @FunctionalInterface
    public interface Preparation {
        void run() throws IOException;
    }

    /**
     * Replaces a valid certificate by one of the invitation's authority, which must be of the same cluster.
     *
     * @param preparation runs once the cluster has admitted the node
     */
    public NodeIdentity rejoin(
            NodeIdentity former,
            Invitation invitation,
            List<HostPort> metaservers,
            Applicant applicant,
            Duration patience,
            Preparation preparation)
            throws JoinException, IOException, InterruptedException {
        Admitted admitted =
                ask(invitation, metaservers, applicant, PendingJoin.find(keys, former.node(), random), patience);
        if (!admitted.identity.self().equals(former.self())) {
            PendingJoin.forget(keys);
            throw new JoinException("the cluster gave the certificate of another node or cluster", null);
        }
        preparation.run();
        return keep(admitted);
    }

    private record Admitted(NodeIdentity identity, Optional<ClusterKey> clusterKey) {}

    private Admitted ask(
            Invitation invitation,
            List<HostPort> metaservers,
            Applicant applicant,
            PendingJoin pending,
            Duration patience)
            throws JoinException, InterruptedException {
        JoinRequest request = request(invitation, applicant, pending);
        long start = ticker.nanos();
        while (true) {
            JoinException failure = new JoinException("no metaserver to join at was given", null);
            boolean hopeless = true;
            for (HostPort metaserver : metaservers) {
                InvitedTrust trust = new InvitedTrust(invitation, clock);
                try {
                    return accept(ask(metaserver, trust, request), invitation, applicant, pending);
                } catch (StatusRuntimeException e) {
                    failure = failure(metaserver, trust, e);
                    if (isFinal(e.getStatus())) {
                        throw failure;
                    }
                    hopeless &= trust.trouble().isPresent();
                }
            }
            if (hopeless || ticker.nanos() - start + pause.toNanos() > patience.toNanos()) {
                throw failure;
            }
            LOG.info("{}; asking again", failure.getMessage());
            Thread.sleep(pause);
        }
    }

    private static JoinRequest request(Invitation invitation, Applicant applicant, PendingJoin pending) {
        return JoinRequest.newBuilder()
                .setTokenId(invitation.id())
                .setTokenSecret(ByteString.copyFrom(invitation.secret()))
                .setRole(applicant.role().toMessage())
                .setNode(IdCodec.encode(pending.node().value()))
                .setName(applicant.name())
                .addAllHosts(applicant.hosts())
                .setCertificateRequest(pending.request())
                .build();
    }

    private static JoinResponse ask(HostPort metaserver, InvitedTrust trust, JoinRequest request) {
        try (ShortChannel channel = ShortChannel.open(metaserver, ClusterTls.channel(null, trust))) {
            return JoinGrpc.newBlockingStub(channel.channel())
                    .withDeadlineAfter(ShortChannel.DEADLINE.toMillis(), TimeUnit.MILLISECONDS)
                    .join(request);
        }
    }

    static boolean isFinal(Status status) {
        return switch (status.getCode()) {
            case PERMISSION_DENIED, INVALID_ARGUMENT, FAILED_PRECONDITION, ABORTED -> true;
            default -> false;
        };
    }

    static JoinException failure(HostPort metaserver, InvitedTrust trust, StatusRuntimeException e) {
        String why =
                trust.trouble().orElseGet(() -> String.valueOf(e.getStatus().getDescription()));
        return new JoinException("could not join at " + metaserver + ": " + why, e);
    }

    /**
     * Saves the result of a join. The identity is saved last, because its presence means that the other files are
     * complete.
     */
    private NodeIdentity keep(Admitted admitted) throws IOException {
        RenewalFiles.destroy(keys);
        if (admitted.clusterKey.isPresent()) {
            admitted.clusterKey.get().save(keys);
        }
        admitted.identity.save(keys);
        PendingJoin.forget(keys);
        LOG.info("joined cluster {} as {}", admitted.identity.cluster(), admitted.identity);
        return admitted.identity;
    }

    private static Admitted accept(
            JoinResponse response, Invitation invitation, Applicant applicant, PendingJoin pending)
            throws JoinException {
        try {
            X509Certificate authority = Pem.certificate(response.getAuthority().toByteArray());
            NodeIdentity identity = IssuedChain.identity(pending.key(), response.getChainList(), authority);
            if (!invitation.isFrom(authority)
                    || !identity.node().equals(pending.node())
                    || identity.role() != applicant.role()) {
                throw new CertificateException("it is another node's");
            }
            return new Admitted(
                    identity,
                    Optional.of(response.getClusterKey().toByteArray())
                            .filter(bytes -> bytes.length > 0)
                            .map(ClusterKey::of));
        } catch (CertificateException | IllegalArgumentException e) {
            throw new JoinException("the cluster gave a certificate of no use: " + e.getMessage(), e);
        }
    }
}
