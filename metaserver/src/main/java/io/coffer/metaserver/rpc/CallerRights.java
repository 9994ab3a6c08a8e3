package io.coffer.metaserver.rpc;

import io.coffer.common.cluster.Node;
import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.ValueNames;
import io.coffer.common.rpc.CallerIdentity;
import io.coffer.common.rpc.PeerIdentity;
import io.coffer.common.rpc.Removal;
import io.coffer.proto.metadata.CommandMessages.Command;
import io.coffer.proto.metadata.QueryMessages.Query;
import io.coffer.proto.metadata.ValueMessages.Id128;
import io.coffer.proto.rpc.CertificatesGrpc;
import io.coffer.proto.rpc.JoinGrpc;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.Call;
import io.coffer.proto.rpc.MetadataMessages.Calls;
import io.coffer.proto.rpc.MetadataMessages.HeartbeatRequest;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.coffer.proto.rpc.MetadataMessages.WatchChangesRequest;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import io.coffer.proto.rpc.RelayGrpc;
import io.coffer.proto.rpc.RenewalsGrpc;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor.MethodType;
import io.grpc.ServerBuilder;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.util.Set;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Limits the calls that each role may make to a metaserver, so that a stolen key is worth no more than a node of its
 * kind. Dataservers report on themselves and read the map. Gateways make the calls that clients and operators need, but
 * never see the certificate authority. All other calls are for metaservers only. A node that was removed may only
 * acknowledge that. Thread-safe.
 */
public final class CallerRights implements ServerInterceptor {
    private static final Logger LOG = LoggerFactory.getLogger(CallerRights.class);
    private static final Set<String> FOR_EVERY_NODE = Set.of(JoinGrpc.SERVICE_NAME, CertificatesGrpc.SERVICE_NAME);

    private final Predicate<NodeId> removed;

    private CallerRights(Predicate<NodeId> removed) {
        this.removed = removed;
    }

    /**
     * Makes a server know its callers and hold them to their rights; whoever has no certificate can join, and nothing else.
     *
     * @param removed whether a node was removed from the cluster, as far as this server knows
     */
    public static void guard(ServerBuilder<?> builder, Predicate<NodeId> removed) {
        // The last one added runs first.
        builder.intercept(new CallerRights(removed)).intercept(new CallerIdentity(Set.of(JoinGrpc.SERVICE_NAME)));
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
        String service = String.valueOf(call.getMethodDescriptor().getServiceName());
        PeerIdentity known = CallerIdentity.find();
        if (known != null && removed.test(known.node())) {
            if (call.getMethodDescriptor()
                    .getFullMethodName()
                    .equals(MetadataGrpc.getExchangeMethod().getFullMethodName())) {
                return new Checked<>(known, removed, call, next.startCall(call, headers));
            }
            Removal.refuse(call, known.node());
            return new ServerCall.Listener<>() {};
        }
        if (FOR_EVERY_NODE.contains(service)) {
            return next.startCall(call, headers);
        }
        try {
            if (service.equals(MetadataGrpc.SERVICE_NAME)) {
                PeerIdentity caller = CallerIdentity.current();
                boolean lasts = call.getMethodDescriptor().getType() != MethodType.UNARY;
                ServerCall<Q, R> answered = lasts ? new Lasting<>(caller.node(), removed, call) : call;
                return new Checked<>(caller, removed, answered, next.startCall(answered, headers));
            }
            CallerIdentity.demand(callersOf(service, call.getMethodDescriptor().getFullMethodName()));
        } catch (StatusRuntimeException e) {
            call.close(e.getStatus(), new Metadata());
            return new ServerCall.Listener<>() {};
        }
        return next.startCall(call, headers);
    }

    /** A dataserver answers the questions of the relay, but asks none. It follows a renewal, but begins none. */
    private static Set<Node.Role> callersOf(String service, String method) {
        if (!service.equals(RelayGrpc.SERVICE_NAME) && !service.equals(RenewalsGrpc.SERVICE_NAME)) {
            return Set.of(Node.Role.METASERVER);
        }
        return method.equals(RelayGrpc.getAskMethod().getFullMethodName())
                        || method.equals(RenewalsGrpc.getPrepareMethod().getFullMethodName())
                ? Set.of(Node.Role.METASERVER, Node.Role.GATEWAY)
                : Set.of(Node.Role.values());
    }

    /** Looks at each message; one that isn't for the caller ends the call. */
    private static final class Checked<Q, R> extends SimpleForwardingServerCallListener<Q> {
        private final PeerIdentity caller;
        private final Predicate<NodeId> removed;
        private final ServerCall<Q, R> call;
        private boolean refused;

        Checked(PeerIdentity caller, Predicate<NodeId> removed, ServerCall<Q, R> call, ServerCall.Listener<Q> next) {
            super(next);
            this.caller = caller;
            this.removed = removed;
            this.call = call;
        }

        @Override
        public void onMessage(Q message) {
            if (refused) {
                return;
            }
            if (removed.test(caller.node()) && !acknowledgesRemoval(message)) {
                refused = true;
                Removal.refuse(call, caller.node());
            } else if (mayAsk(caller, message)) {
                super.onMessage(message);
            } else {
                refused = true;
                LOG.warn("{} has made a call that its role does not allow", caller);
                call.close(Status.PERMISSION_DENIED.withDescription("not for " + caller), new Metadata());
            }
        }

        @Override
        public void onHalfClose() {
            if (!refused) {
                super.onHalfClose();
            }
        }
    }

    /**
     * A call with many answers, which ends when its caller is removed. The thread that ends it need not be the one that
     * answers.
     */
    private static final class Lasting<Q, R> extends SimpleForwardingServerCall<Q, R> {
        private final NodeId caller;
        private final Predicate<NodeId> removed;
        private boolean ended;

        Lasting(NodeId caller, Predicate<NodeId> removed, ServerCall<Q, R> call) {
            super(call);
            this.caller = caller;
            this.removed = removed;
        }

        @Override
        public synchronized void sendMessage(R message) {
            if (!ended && removed.test(caller)) {
                ended = true;
                Removal.refuse(delegate(), caller);
            }
            if (!ended) {
                super.sendMessage(message);
            }
        }

        @Override
        public synchronized void close(Status status, Metadata trailers) {
            if (!ended) {
                ended = true;
                super.close(status, trailers);
            }
        }
    }

    private static boolean acknowledgesRemoval(Object message) {
        return message instanceof Calls calls
                && calls.getCallsCount() > 0
                && calls.getCallsList().stream()
                        .allMatch(call -> call.getSubmit().getCommand().hasAcknowledgeRemoval());
    }

    private static boolean mayAsk(PeerIdentity caller, Object message) {
        return switch (message) {
            case Calls calls -> calls.getCallsList().stream().allMatch(call -> mayCall(caller, call));
            case HeartbeatRequest heartbeat ->
                is(caller, heartbeat.getNode())
                        && (heartbeat.getCarriedCount() == 0 || caller.role() == Node.Role.METASERVER);
            case WatchMapRequest _, PingRequest _ -> true;
            case WatchChangesRequest _ -> caller.role() != Node.Role.DATASERVER;
            default -> caller.role() == Node.Role.METASERVER;
        };
    }

    private static boolean mayCall(PeerIdentity caller, Call call) {
        return switch (call.getWhatCase()) {
            case SUBMIT -> mayTell(caller, call.getSubmit().getCommand());
            case QUERY -> mayQuery(caller, call.getQuery().getQuery());
            case WHAT_NOT_SET -> true;
        };
    }

    public static boolean mayTell(PeerIdentity caller, Command command) {
        return switch (command.getCommandCase()) {
            case REGISTER_NODE -> {
                var node = command.getRegisterNode().getNode();
                yield is(caller, node.getId())
                        && node.getRole() == caller.role().toMessage()
                        && (node.getName().isEmpty()
                                || Node.NAME.matcher(node.getName()).matches());
            }
            case REGISTER_DISK ->
                // A gateway sends this for an operator who declares a disk lost.
                caller.role() != Node.Role.DATASERVER
                        || is(caller, command.getRegisterDisk().getDisk().getNode());
            case REMOVE_NODE ->
                // Only the leader of the system group knows that the groups' logs have dropped a node.
                caller.role() == Node.Role.METASERVER
                        || caller.role() == Node.Role.GATEWAY
                                && !command.getRemoveNode().getInOrder();
            case ACKNOWLEDGE_REMOVAL ->
                is(caller, command.getAcknowledgeRemoval().getNode());
            case ADOPT_DISKS -> is(caller, command.getAdoptDisks().getNode());
            case REPORT_DISK, MEMBER_CAUGHT_UP -> caller.role() != Node.Role.GATEWAY;
            // Gateways report the writes that a member has missed, and dataservers the chunks that they have lost.
            case MARK_BEHIND -> true;
            case SET_NODE_STATE ->
                // A gateway tells it for an operator who calls a node lost. Only heartbeats say that a node is up.
                caller.role() == Node.Role.METASERVER
                        || caller.role() == Node.Role.GATEWAY
                                && command.getSetNodeState().getState() == Node.State.LOST.toMessage();
            case INITIALIZE_CLUSTER,
                    REDEEM_TOKEN,
                    EXCHANGE_TOKEN,
                    NOTE_PURGE,
                    PURGE_PARTITION,
                    RAISE_GROUP_VERSION,
                    SET_DISK_SLOW,
                    POSTPONE_EXTENTS,
                    SET_GROUP_LOAD,
                    COUNT_CUT,
                    FORK_GROUP,
                    END_FORK,
                    DROP_LEFTOVERS,
                    BEGIN_SPLIT,
                    FINISH_SPLIT,
                    CANCEL_SPLIT,
                    DELETE_VOLUME -> caller.role() == Node.Role.METASERVER;
            case SET_DOCUMENT -> maySee(caller, command.getSetDocument().getName());
            default -> caller.role() != Node.Role.DATASERVER;
        };
    }

    public static boolean mayQuery(PeerIdentity caller, Query query) {
        return switch (query.getQueryCase()) {
            case GET_CLUSTER_MAP, GET_CLUSTER_ID, GET_MEMBER_MARKS -> true;
            case GET_DOCUMENT ->
                maySee(caller, query.getGetDocument().getName())
                        || query.getGetDocument().getName().equals(ValueNames.RENEWAL)
                        || query.getGetDocument().getName().equals(ValueNames.CLIENT_TRUST)
                        || query.getGetDocument().getName().equals(ValueNames.DRIVE_HISTORY + caller.node());
            default -> caller.role() != Node.Role.DATASERVER;
        };
    }

    private static boolean maySee(PeerIdentity caller, String document) {
        return switch (caller.role()) {
            case METASERVER -> true;
            case GATEWAY -> !document.equals(ValueNames.AUTHORITY) && !document.equals(ValueNames.FORMER_AUTHORITY);
            case DATASERVER -> false;
        };
    }

    private static boolean is(PeerIdentity caller, Id128 node) {
        return caller.node().value().equals(IdCodec.uuid(node));
    }
}
