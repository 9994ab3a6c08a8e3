package io.coffer.metaserver.rpc;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.cluster.Node;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.MetadataUnavailableException;
import io.coffer.common.metadata.Refusal;
import io.coffer.common.metadata.RefusedException;
import io.coffer.common.metadata.cluster.ClusterIdReply;
import io.coffer.common.metadata.cluster.ClusterMapReply;
import io.coffer.common.metadata.cluster.Heartbeat;
import io.coffer.common.metadata.wire.RpcCodec;
import io.coffer.common.rpc.CallerIdentity;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.Answer;
import io.coffer.proto.rpc.MetadataMessages.Answers;
import io.coffer.proto.rpc.MetadataMessages.Call;
import io.coffer.proto.rpc.MetadataMessages.Calls;
import io.coffer.proto.rpc.MetadataMessages.HeartbeatRequest;
import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import io.coffer.proto.rpc.MetadataMessages.PingReply;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Stands in for the metaservers while their metadata are restored, to learn which dataservers there are. It hears their heartbeats, and tells one that starts
 * just enough to open its disks. To everything else it answers that no group is here, so nothing is served and no node acts on the old map. Thread-safe.
 *
 * <p>It ends the gateways that still run. They remember keys, policies and volumes from after the backup, and would store objects with them that the restored
 * metadata can't read.
 */
public final class RollCall extends MetadataGrpc.MetadataImplBase {
    private static final Answer NOT_HERE =
            RpcCodec.answer(MetadataUnavailableException.notHere("the metadata are being restored"));

    /** A heartbeat that is refused like this ends its process, in every release. */
    private static final Answer END = RpcCodec.answer(new RefusedException(
            Refusal.NODE_REMOVED, "the metadata are being restored, and gateways have to be started again afterwards"));

    private final Answer cluster;
    private final Answer disks;
    private final Map<NodeId, Node> heard = new ConcurrentHashMap<>();
    private final Set<NodeId> joined = ConcurrentHashMap.newKeySet();

    /** Both are those of the backup. */
    public RollCall(ClusterIdReply cluster, ClusterMap map) {
        this.cluster = RpcCodec.answer(cluster);
        this.disks = RpcCodec.answer(new ClusterMapReply(
                new ClusterMap(map.revision(), map.nodes(), map.disks(), Map.of(), Map.of(), Map.of())));
    }

    /** The dataservers that have called so far. */
    public Map<NodeId, Node> heard() {
        return Map.copyOf(heard);
    }

    /** Whether a dataserver has said that it waits for a recovery. */
    public boolean hasJoined(NodeId dataserver) {
        return joined.contains(dataserver);
    }

    @Override
    public void heartbeat(HeartbeatRequest message, StreamObserver<Answer> out) {
        Heartbeat heartbeat = RpcCodec.decode(message);
        if (isDataserver()) {
            if (heartbeat.awaitsRecovery()) {
                joined.add(heartbeat.node());
            }
            heartbeat
                    .self()
                    .filter(self -> self.id().equals(heartbeat.node()))
                    .ifPresent(self -> heard.put(self.id(), self));
        }
        out.onNext(CallerIdentity.current().role() == Node.Role.GATEWAY ? END : NOT_HERE);
        out.onCompleted();
    }

    /** Says nothing, so the caller asks again after some seconds. */
    @Override
    public void watchMap(WatchMapRequest message, StreamObserver<MapUpdate> out) {}

    @Override
    public void ping(PingRequest message, StreamObserver<PingReply> out) {
        out.onNext(PingReply.getDefaultInstance());
        out.onCompleted();
    }

    @Override
    public StreamObserver<Calls> exchange(StreamObserver<Answers> out) {
        boolean dataserver = isDataserver();
        return new StreamObserver<>() {
            @Override
            public void onNext(Calls calls) {
                Answers.Builder answers = Answers.newBuilder();
                for (Call call : calls.getCallsList()) {
                    answers.addAnswersBuilder().setId(call.getId()).setAnswer(dataserver ? answer(call) : NOT_HERE);
                }
                out.onNext(answers.build());
            }

            @Override
            public void onError(Throwable why) {
                // The caller is gone.
            }

            @Override
            public void onCompleted() {
                out.onCompleted();
            }
        };
    }

    private Answer answer(Call call) {
        return switch (call.getQuery().getQuery().getQueryCase()) {
            case GET_CLUSTER_ID -> cluster;
            case GET_CLUSTER_MAP -> disks;
            default -> NOT_HERE;
        };
    }

    private static boolean isDataserver() {
        return CallerIdentity.current().role() == Node.Role.DATASERVER;
    }
}
