package io.coffer.metaserver.rpc;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.metadata.remote.RemoteMetadataClient;
import io.coffer.common.rpc.Removal;
import io.coffer.metaserver.background.group.Neighbours;
import io.coffer.metaserver.background.group.ReachWatch;
import io.coffer.proto.rpc.GroupsGrpc;
import io.coffer.proto.rpc.MetadataMessages.ReachReport;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Calls other metaservers at the port of their clients, and converts the reports. */
public final class RemoteNeighbours implements ReachWatch.Caller {
    private final RemoteMetadataClient remote;
    private final Consumer<String> removed;

    /** @param removed is told if a neighbour knows this server as removed. The former majority of a recovered cluster hears that from no leader. */
    public RemoteNeighbours(RemoteMetadataClient remote, Consumer<String> removed) {
        this.removed = removed;
        this.remote = remote;
    }

    @Override
    public CompletableFuture<Optional<Neighbours.Report>> exchange(NodeId neighbour, Neighbours.Report report) {
        return remote.<ReachReport>callOnce(
                        neighbour,
                        (channel, answer) -> GroupsGrpc.newStub(channel)
                                .withDeadlineAfter(RpcLimits.PEER_CALL.toMillis(), TimeUnit.MILLISECONDS)
                                .reach(encode(report), answer))
                .whenComplete((_, failure) -> {
                    if (failure != null && Removal.isCauseOf(failure)) {
                        removed.accept(Removal.text(report.sender()));
                    }
                })
                .thenApply(answer -> answer.map(RemoteNeighbours::decode));
    }

    static ReachReport encode(Neighbours.Report report) {
        ReachReport.Builder m = ReachReport.newBuilder()
                .setSender(IdCodec.encode(report.sender().value()))
                .setComplaints(report.complaints());
        report.unreachable().forEach(node -> m.addUnreachable(IdCodec.encode(node.value())));
        report.complainers().forEach(node -> m.addComplainers(IdCodec.encode(node.value())));
        return m.build();
    }

    static Neighbours.Report decode(ReachReport m) {
        return new Neighbours.Report(
                IdCodec.node(m.getSender()),
                m.getUnreachableList().stream().map(IdCodec::node).collect(Collectors.toSet()),
                m.getComplainersList().stream().map(IdCodec::node).collect(Collectors.toSet()),
                m.getComplaints());
    }
}
