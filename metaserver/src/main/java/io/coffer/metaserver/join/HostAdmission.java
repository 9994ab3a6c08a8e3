package io.coffer.metaserver.join;

import io.coffer.common.address.SharedAddress;
import io.coffer.common.address.SharedAddresses;
import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.cluster.RemovedNode;
import io.coffer.common.config.HostPort;
import io.coffer.common.id.DiskClass;
import io.coffer.common.id.GroupId;
import io.coffer.common.id.NodeId;
import io.coffer.common.id.RequestId;
import io.coffer.common.metadata.Command;
import io.coffer.common.metadata.MetadataClient;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.Reply;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.metadata.cluster.ClusterCommand.ExchangeToken;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterQuery;
import io.coffer.common.metadata.cluster.ClusterQuery.GetClusterMap;
import io.coffer.common.metadata.cluster.ClusterQuery.GetDocument;
import io.coffer.common.metadata.cluster.ClusterQuery.ListTokens;
import io.coffer.common.metadata.cluster.HostConfigurations;
import io.coffer.common.metadata.cluster.JoinToken;
import io.coffer.common.metadata.cluster.NodeCommand;
import io.coffer.common.rpc.HostCheck;
import io.coffer.common.rpc.HostPast;
import io.coffer.common.rpc.Invitation;
import io.coffer.common.rpc.Reachability;
import io.coffer.common.time.WallClock;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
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

    /** More than the metaservers of the largest cluster. */
    private static final int MAX_REFUSED = 1000;

    private final MetadataClient metadata;
    private final WallClock clock;
    private final SecureRandom random;

    /** @param secretHash SHA-256 of the host token's secret */
    public record Host(String tokenId, ByteBuffer secretHash, String name, HostPast past) {}

    private record State(ClusterMap map, List<JoinToken> tokens, Optional<FormerHost> former) {}

    HostAdmission(MetadataClient metadata, WallClock clock, SecureRandom random) {
        this.metadata = metadata;
        this.clock = clock;
        this.random = random;
    }

    CompletableFuture<HostCheck> check(Host host, List<HostPort> addresses) {
        return admit(host)
                .thenCompose(state -> metadata.query(GroupId.SYSTEM, new ClusterQuery.GetClusterId())
                        .thenCompose(cluster -> value(
                                        ValueNames.HOST_CONFIGURATIONS,
                                        HostConfigurations::decode,
                                        HostConfigurations.NONE)
                                .thenCompose(settings -> describe(host, addresses, state, cluster, settings))));
    }

    private CompletableFuture<HostCheck> describe(
            Host host, List<HostPort> addresses, State state, ClusterIdReply cluster, HostConfigurations settings) {
        List<DiskClass> classes = Stream.concat(Stream.of(DiskClass.DEFAULT), state.map.diskClasses().stream())
                .distinct()
                .toList();
        return Reachability.problems(addresses)
                .thenCombine(
                        value(ValueNames.SHARED_ADDRESSES, SharedAddresses::decode, SharedAddresses.NONE),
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
                                classes,
                                FormerHost.answer(
                                        host,
                                        state.former,
                                        Objects.requireNonNull(cluster.cluster()),
                                        false,
                                        settings,
                                        isForgotten(state.map, host.past.members()),
                                        lastRemoved(state.map))));
    }

    private static List<NodeId> lastRemoved(ClusterMap map) {
        return map.removed().values().stream()
                .sorted(Comparator.comparingLong(RemovedNode::removedMillis).reversed())
                .limit(MAX_REFUSED)
                .map(RemovedNode::id)
                .toList();
    }

    private static boolean isForgotten(ClusterMap map, List<NodeId> members) {
        return !members.isEmpty()
                && !map.nodes().containsKey(members.getFirst())
                && members.stream().skip(1).noneMatch(map.removed()::containsKey);
    }

    private <T> CompletableFuture<T> value(String name, Function<ByteBuffer, T> decoder, T missing) {
        return metadata.query(GroupId.SYSTEM, new GetDocument(name))
                .thenApply(document -> decoder.apply(document.value().duplicate()))
                .exceptionallyCompose(failure -> failure.getCause() instanceof RefusedException refused
                                && refused.refusal() == Refusal.NO_SUCH_DOCUMENT
                        ? CompletableFuture.completedFuture(missing)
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

    CompletableFuture<Node.Role> exchange(
            Host host, ByteBuffer newSecretHash, Node.Role role, boolean metaserverIfNeeded) {
        ExchangeToken command = new ExchangeToken(
                host.tokenId, host.secretHash, Invitation.idOfHost(host.name), newSecretHash, role, metaserverIfNeeded);
        return admit(host)
                .thenCompose(state -> makeWay(host, state))
                .thenCompose(_ -> submit(command))
                .thenApply(reply -> {
                    LOG.info("host {} exchanged token {} for token {}", host.name, host.tokenId, command.id());
                    return reply.tokens().getFirst().role();
                });
    }

    /** The former nodes of a reinstalled host leave as after {@code host replace}. */
    private CompletableFuture<?> makeWay(Host host, State state) {
        List<NodeId> succeeded = state.former
                .filter(former -> former.name().equals(host.name))
                .map(FormerHost::succeeded)
                .orElse(List.of());
        return succeeded.isEmpty()
                ? CompletableFuture.completedFuture(Reply.DONE)
                : submit(new NodeCommand.SetDeparture(succeeded, Node.Departure.AWAITING_SUCCESSOR));
    }

    private <R extends Reply> CompletableFuture<R> submit(Command<R> command) {
        return metadata.submit(GroupId.SYSTEM, RequestId.create(metadata.birthMillis(clock.millis()), random), command);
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
                ClusterMap map = reply.map();
                // Only the disks prove that a host is an absent one, and not another with its name.
                Optional<FormerHost> former = FormerHost.find(map, host, node -> node.state() != Node.State.UP)
                        .filter(found ->
                                found.nodes().stream().map(Node::id).anyMatch(host.past.formerNodes()::contains));
                if (former.isEmpty()) {
                    requireFreeName(map, host);
                }
                return new State(map, tokens.tokens(), former);
            });
        });
    }

    private static void requireFreeName(ClusterMap map, Host host) {
        for (Node node : FormerHost.nodesOf(map, host.name)) {
            if (!node.yieldsName() && !host.past.members().contains(node.id())) {
                throw NodeAdmission.refused(
                        Refusal.INVALID_ARGUMENT,
                        "the cluster already has a node called '" + node.name()
                                + "': give this host another --name. To reuse the name, that host must be down, and"
                                + " 'coffer admin host replace " + host.name + "' must have been run");
            }
        }
    }
}
