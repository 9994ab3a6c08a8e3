package io.coffer.metaserver.join;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.io.Buffers;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand.RedeemToken;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterMap;
import io.coffer.common.metadata.cluster.ClusterQuery.ListTokens;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.renewal.Renewal;
import io.coffer.common.rpc.CertificateAuthority;
import io.coffer.common.rpc.CertificateRequest;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.common.seal.ClusterKey;
import io.coffer.common.seal.LiveClusterKey;
import io.coffer.common.time.WallClock;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who gets a certificate: whoever has a token, and nodes that are on the cluster's map. Thread-safe.
 *
 * <p>Futures fail with {@link CertificateException} for a request that makes no sense, and otherwise like a {@link MetadataClient}'s:
 * INVALID_TOKEN, INVALID_ARGUMENT when another node has the name or the node another role, NO_SUCH_NODE for a renewal by a node that
 * was removed.
 */
public final class NodeAdmission implements Admissions {
    private static final Logger LOG = LoggerFactory.getLogger(NodeAdmission.class);

    private final MetadataClient metadata;
    private final LiveClusterKey clusterKey;
    private final AuthorityDocument authority;
    private final Duration life;
    private final WallClock clock;
    private final SecureRandom random;

    /** @param life the lifetime of the certificates that it issues */
    public NodeAdmission(
            MetadataClient metadata, LiveClusterKey clusterKey, Duration life, WallClock clock, SecureRandom random) {
        this.metadata = metadata;
        this.clusterKey = clusterKey;
        this.authority = new AuthorityDocument(metadata, clusterKey, clock, random);
        this.life = life;
        this.clock = clock;
        this.random = random;
    }

    /**
     * A node that asks to join.
     *
     * @param secretHash SHA-256 of the token's secret
     * @param name may be empty
     * @param request PKCS#10
     */
    public record Applicant(
            String tokenId,
            ByteBuffer secretHash,
            Node.Role role,
            NodeId node,
            String name,
            List<String> hosts,
            ByteBuffer request) {
        public Applicant {
            hosts = List.copyOf(hosts);
        }
    }

    /** A node's certificate and who issued it. */
    public record Issued(X509Certificate certificate, X509Certificate authority) {}

    /** @param clusterKey for those roles that open secrets; empty for others */
    public record Admitted(Issued issued, Optional<ClusterKey> clusterKey) {}

    /**
     * Uses a token up for a node. The same node may come again with the same key, after a lost answer or a crash. A
     * token admits any node of its role, also one that was a member before.
     */
    @Override
    public CompletableFuture<Admitted> join(Applicant applicant) {
        PublicKey key;
        try {
            key = CertificateRequest.publicKey(Buffers.bytes(applicant.request()));
        } catch (CertificateException e) {
            return CompletableFuture.failedFuture(e);
        }
        RedeemToken redeem = new RedeemToken(
                applicant.tokenId(),
                applicant.secretHash(),
                applicant.role(),
                applicant.node(),
                ByteBuffer.wrap(Invitation.sha256(key.getEncoded())));
        return outsideRenewal(redeem)
                .thenCompose(command -> metadata.submit(
                                GroupId.SYSTEM, RequestId.create(metadata.birthMillis(clock.millis()), random), command)
                        .exceptionallyCompose(failure -> explain(failure, applicant)))
                .thenCompose(redeemed -> map())
                .thenCompose(map -> {
                    checkPlace(map, applicant);
                    return authority.read();
                })
                .thenApply(issuer -> {
                    PeerIdentity identity = new PeerIdentity(issuer.cluster(), applicant.role(), applicant.node());
                    LOG.info("{} joins with token {}", identity, applicant.tokenId());
                    return new Admitted(issue(issuer, key, identity, applicant.hosts()), keyFor(applicant.role()));
                })
                .thenCompose(this::outsideRenewal);
    }

    /** Passes a value on unless a renewal is running, during which an intruder may still have or make a token. */
    private <T> CompletableFuture<T> outsideRenewal(T value) {
        return metadata.query(GroupId.SYSTEM, new ClusterQuery.GetDocument(ValueNames.RENEWAL))
                .handle((document, failure) -> {
                    if (failure == null
                            && Renewal.decodeIfIntact(document.value())
                                    .filter(Renewal::withholdsSecrets)
                                    .isPresent()) {
                        throw refused(
                                Refusal.INVALID_TOKEN,
                                "the cluster is renewing its secrets, and admits no node: create a new token when 'coffer admin secrets status' shows that it has finished");
                    }
                    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
                    if (failure != null
                            && !(cause instanceof RefusedException refusal
                                    && refusal.refusal() == Refusal.NO_SUCH_DOCUMENT)) {
                        throw new CompletionException(cause);
                    }
                    return value;
                });
    }

    /** Replaces the rules' bare refusal of a token by one that names the cause. */
    private CompletableFuture<Reply.Done> explain(Throwable failure, Applicant applicant) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (!(cause instanceof RefusedException refusal) || refusal.refusal() != Refusal.INVALID_TOKEN) {
            return CompletableFuture.failedFuture(failure);
        }
        return metadata.query(GroupId.SYSTEM, new ListTokens()).thenApply(reply -> {
            JoinToken token = require(reply.tokens(), applicant.tokenId(), applicant.secretHash(), clock.millis());
            String role = applicant.role().word();
            String problem;
            if (token.forHosts()) {
                problem = "the token belongs to a line for 'coffer join'";
            } else if (token.role() != applicant.role()) {
                problem = "the token is for a %s, but this node joins as a %s"
                        .formatted(token.role().word(), role);
            } else {
                problem = "the token is used or has just expired";
            }
            throw refused(
                    Refusal.INVALID_TOKEN,
                    problem + "; create one with 'coffer admin token create --role " + role + "'");
        });
    }

    /** Finds a token that has not expired. Only a caller who knows its secret learns anything about it. */
    static JoinToken require(List<JoinToken> tokens, String id, ByteBuffer secretHash, long nowMillis) {
        JoinToken token = tokens.stream()
                .filter(known -> known.id().equals(id) && known.hasSecret(secretHash))
                .findFirst()
                .orElseThrow(() -> refused(
                        Refusal.INVALID_TOKEN, "the token is unknown: it is mistyped, was deleted, or has expired"));
        if (token.expiresMillis() <= nowMillis) {
            throw refused(
                    Refusal.INVALID_TOKEN,
                    "the token expired at " + Instant.ofEpochSecond(token.expiresMillis() / 1000)
                            + "; 'coffer admin token create' makes a new one");
        }
        return token;
    }

    @Override
    public CompletableFuture<HostCheck> check(HostAdmission.Host host, List<HostPort> addresses) {
        return new HostAdmission(metadata, clock, random).check(host, addresses);
    }

    @Override
    public CompletableFuture<Node.Role> exchange(
            HostAdmission.Host host, ByteBuffer newSecretHash, Node.Role role, boolean metaserverIfNeeded) {
        return new HostAdmission(metadata, clock, random).exchange(host, newSecretHash, role, metaserverIfNeeded);
    }

    private static void checkPlace(ClusterMap map, Applicant applicant) {
        for (Node node : map.nodes().values()) {
            boolean same = node.id().equals(applicant.node());
            if (same && node.role() != applicant.role()) {
                throw refused(Refusal.INVALID_ARGUMENT, "node " + node.id() + " has another role");
            }
            if (!same && !applicant.name().isEmpty() && node.name().equals(applicant.name()) && !node.yieldsName()) {
                throw refused(Refusal.INVALID_ARGUMENT, "there is another node called '" + node.name() + "'");
            }
        }
    }

    /** Dataservers move sealed bytes only. */
    private Optional<ClusterKey> keyFor(Node.Role role) {
        return switch (role) {
            case METASERVER, GATEWAY -> Optional.of(clusterKey.get());
            case DATASERVER -> Optional.empty();
        };
    }

    /** Gives a node of the map another certificate, as the one it is. */
    public CompletableFuture<Issued> renew(PeerIdentity caller, List<String> hosts, ByteBuffer request) {
        PublicKey key;
        try {
            key = CertificateRequest.publicKey(Buffers.bytes(request));
        } catch (CertificateException e) {
            return CompletableFuture.failedFuture(e);
        }
        return authorityFor(caller).thenApply(issuer -> issue(issuer, key, caller, hosts));
    }

    /** Gives the cluster key again to a node of the map whose role got it when it joined. Opening the authority proves that this copy is intact. */
    public CompletableFuture<ClusterKey> clusterKey(PeerIdentity caller) {
        return authorityFor(caller)
                .thenApply(_ -> keyFor(caller.role())
                        .orElseThrow(() -> refused(Refusal.INVALID_ARGUMENT, "the cluster key is not for " + caller)));
    }

    private CompletableFuture<CertificateAuthority> authorityFor(PeerIdentity caller) {
        return map().thenCompose(map -> {
            Node node = map.nodes().get(caller.node());
            if (node == null || node.role() != caller.role()) {
                throw refused(Refusal.NO_SUCH_NODE, caller + " is not on the cluster's map");
            }
            return authority.read();
        });
    }

    private CompletableFuture<ClusterMap> map() {
        return metadata.query(GroupId.SYSTEM, new GetClusterMap()).thenApply(reply -> reply.map());
    }

    private Issued issue(CertificateAuthority issuer, PublicKey key, PeerIdentity identity, List<String> hosts) {
        try {
            return new Issued(issuer.issue(key, identity, hosts, clock.now(), life), issuer.certificate());
        } catch (CertificateException e) {
            throw new CompletionException(e);
        }
    }

    static CompletionException refused(Refusal refusal, String detail) {
        return new CompletionException(new RefusedException(refusal, detail));
    }
}
