package io.coffer.metaserver.join;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.KnownVersions;
import io.coffer.common.cluster.Node;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand.ExchangeToken;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterMap;
import io.coffer.common.metadata.cluster.ClusterQuery.GetDocument;
import io.coffer.common.metadata.cluster.ClusterQuery.ListTokens;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.Reachability;
import io.coffer.common.time.WallClock;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves hosts that have a host token. It reveals nothing and connects nowhere before the token has been checked. Futures fail like those of {@link
 * NodeAdmission}. Thread-safe.
 */
public final class HostAdmission {
    private static final Logger LOG = LoggerFactory.getLogger(HostAdmission.class);

    /** The addresses of one kind in an answer: enough to find a closed port, and far below the size limit of an answer. */
    private static final int MAX_ADDRESSES = 64;

    private final MetadataClient metadata;
    private final WallClock clock;
    private final SecureRandom random;

    /** @param secretHash SHA-256 of the host token's secret */
    public record Host(String tokenId, ByteBuffer secretHash, String name) {}

    private record State(ClusterMap map, List<JoinToken> tokens) {}

    HostAdmission(MetadataClient metadata, WallClock clock, SecureRandom random) {
        this.metadata = metadata;
        this.clock = clock;
        this.random = random;
    }

    /** Describes the cluster to a host, and tries to reach it at some addresses. It changes nothing. */
    public CompletableFuture<HostCheck> check(Host host, List<HostPort> addresses) {
        return admit(host)
                .thenCompose(state -> metadata.query(GroupId.SYSTEM, new ClusterQuery.GetClusterId())
                        .thenCompose(cluster -> describe(host, addresses, state, cluster.version())));
    }

    private CompletableFuture<HostCheck> describe(Host host, List<HostPort> addresses, State state, int version) {
        List<DiskClass> classes = version < KnownVersions.RELEASE_0_4
                ? List.of()
                : Stream.concat(Stream.of(DiskClass.DEFAULT), state.map.diskClasses().stream())
                        .distinct()
                        .toList();
        return Reachability.problems(addresses)
                .thenCombine(
                        sharedAddresses(),
                        (problems, shared) -> new HostCheck(
                                clock.millis(),
                                JoinToken.needsMetaserver(
                                        state.map.nodes().values(),
                                        state.tokens,
                                        Invitation.idOfHost(host.name),
                                        state.map.removed()::containsKey,
                                        clock.millis()),
                                addresses(state.map, Node.Role.METASERVER, Node::address),
                                addresses(state.map, Node.Role.METASERVER, Node::peerAddress),
                                addresses(state.map, Node.Role.DATASERVER, Node::address),
                                problems,
                                shared.addresses().stream()
                                        .map(SharedAddress::address)
                                        .toList(),
                                shared.name(),
                                classes));
    }

    private CompletableFuture<SharedAddresses> sharedAddresses() {
        return metadata.query(GroupId.SYSTEM, new GetDocument(ValueNames.SHARED_ADDRESSES))
                .thenApply(document -> SharedAddresses.decode(document.value().duplicate()))
                .exceptionallyCompose(failure -> failure.getCause() instanceof RefusedException refused
                                && refused.refusal() == Refusal.NO_SUCH_DOCUMENT
                        ? CompletableFuture.completedFuture(SharedAddresses.NONE)
                        : CompletableFuture.failedFuture(failure));
    }

    private static List<HostPort> addresses(ClusterMap map, Node.Role role, Function<Node, String> address) {
        return map.nodes().values().stream()
                .filter(node -> node.role() == role && node.state() == Node.State.UP)
                .sorted(Comparator.comparing(Node::name))
                .map(address)
                .filter(text -> !text.isEmpty())
                .limit(MAX_ADDRESSES)
                .map(HostPort::parse)
                .toList();
    }

    /** Creates the host's one-time token, and returns the role that it admits. */
    public CompletableFuture<Node.Role> exchange(
            Host host, ByteBuffer newSecretHash, Node.Role role, boolean metaserverIfNeeded) {
        ExchangeToken command = new ExchangeToken(
                host.tokenId, host.secretHash, Invitation.idOfHost(host.name), newSecretHash, role, metaserverIfNeeded);
        return admit(host)
                .thenCompose(_ -> metadata.submit(
                        GroupId.SYSTEM, RequestId.create(metadata.birthMillis(clock.millis()), random), command))
                .thenApply(reply -> {
                    LOG.info("host {} exchanged token {} for token {}", host.name, host.tokenId, command.id());
                    return reply.tokens().getFirst().role();
                });
    }

    private CompletableFuture<State> admit(Host host) {
        return metadata.query(GroupId.SYSTEM, new ListTokens()).thenCompose(tokens -> {
            if (!NodeAdmission.require(tokens.tokens(), host.tokenId, host.secretHash, clock.millis())
                    .forHosts()) {
                throw NodeAdmission.refused(
                        Refusal.INVALID_TOKEN,
                        "the token is for a single node; 'coffer admin token create --role host --bare' prints a join line");
            }
            return metadata.query(GroupId.SYSTEM, new GetClusterMap()).thenApply(reply -> {
                requireFreeName(reply.map(), host.name);
                return new State(reply.map(), tokens.tokens());
            });
        });
    }

    private static void requireFreeName(ClusterMap map, String name) {
        for (Node node : map.nodes().values()) {
            if (node.name().equals(name + "-" + node.role().name().toLowerCase(Locale.ROOT)) && !node.yieldsName()) {
                throw NodeAdmission.refused(
                        Refusal.INVALID_ARGUMENT,
                        "the cluster already has a node called '" + node.name()
                                + "': give this host another --name. To reuse the name, that host must be down, and"
                                + " 'coffer admin host replace " + name + "' must have been run");
            }
        }
    }
}
