package io.coffer.common.metadata.remote;

import io.coffer.common.cluster.ClusterMap;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.wire.MapUpdates;
import io.coffer.common.rpc.Removal;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Iterator;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Queries the metaserver at one address, which must belong to the caller's cluster. */
public final class MetaserverProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private MetaserverProbe() {}

    /** Whether a metaserver of the caller's cluster answers at the address. */
    public static boolean answers(Connector connector, String address) {
        return ask(connector, address, stub -> stub.ping(PingRequest.getDefaultInstance()) != null);
    }

    /**
     * Whether the metaserver knows that the caller is no longer a node of the cluster: the caller was removed, or the
     * metadata were restored without it.
     *
     * @param revision the revision of a map that contains the caller
     */
    public static boolean excludes(Connector connector, String address, NodeId caller, long revision) {
        return ask(connector, address, stub -> {
            MapUpdates updates = new MapUpdates();
            Iterator<MapUpdate> stream = stub.watchMap(WatchMapRequest.getDefaultInstance());
            while (stream.hasNext()) {
                Optional<ClusterMap> map = updates.add(stream.next()).map(whole -> whole.applyTo(ClusterMap.EMPTY));
                if (map.isPresent()) {
                    return map.get().revision() > revision && !map.get().nodes().containsKey(caller);
                }
            }
            return false;
        });
    }

    /**
     * Runs a probe on a new channel. Returns true if the server refuses the caller as a removed node, and false after
     * any other error or a timeout.
     */
    private static boolean ask(
            Connector connector, String address, Predicate<MetadataGrpc.MetadataBlockingStub> question) {
        ManagedChannel channel = connector
                .to(address)
                .maxInboundMessageSize(MetadataGrpcLimits.ANSWER_BYTES)
                .build();
        try {
            return question.test(
                    MetadataGrpc.newBlockingStub(channel).withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS));
        } catch (StatusRuntimeException e) {
            return Removal.isCauseOf(e);
        } finally {
            channel.shutdownNow();
        }
    }
}
