package io.coffer.metaserver.rpc;

import io.coffer.common.codec.IdCodec;
import io.coffer.common.id.NodeId;
import io.coffer.common.rpc.CallerIdentity;
import io.coffer.proto.rpc.RelayGrpc;
import io.coffer.proto.rpc.RelayMessages.ListenRequest;
import io.coffer.proto.rpc.RelayMessages.RelayAnswer;
import io.coffer.proto.rpc.RelayMessages.RelayQuestion;
import io.coffer.proto.rpc.RelayMessages.RelayReceipt;
import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import java.io.Closeable;
import java.util.HashMap;
import java.util.Map;

/** Passes questions to the nodes that listen here, and their answers back. Only the node that was asked can answer. Thread-safe. */
public final class RelayRpc extends RelayGrpc.RelayImplBase implements Closeable {
    private final Map<NodeId, ServerCallStreamObserver<RelayQuestion>> listeners = new HashMap<>();
    private final Map<Asked, StreamObserver<RelayAnswer>> waiting = new HashMap<>();
    private long lastId;
    private boolean closed;

    private record Asked(NodeId node, long id) {}

    @Override
    public synchronized void listen(ListenRequest request, StreamObserver<RelayQuestion> out) {
        NodeId node = CallerIdentity.current().node();
        ServerCallStreamObserver<RelayQuestion> stream = (ServerCallStreamObserver<RelayQuestion>) out;
        stream.setOnCancelHandler(() -> forget(node, stream));
        StreamObserver<RelayQuestion> ended = closed ? stream : listeners.put(node, stream);
        if (ended != null) {
            ended.onCompleted();
        }
    }

    @Override
    public synchronized void ask(RelayQuestion question, StreamObserver<RelayAnswer> out) {
        Asked asked = new Asked(IdCodec.node(question.getTo()), ++lastId);
        ServerCallStreamObserver<RelayQuestion> listener = listeners.get(asked.node());
        if (listener == null) {
            out.onError(Status.NOT_FOUND.asException());
        } else if (!listener.isReady() || waiting.size() >= RpcLimits.RELAYED_QUESTIONS) {
            out.onError(Status.RESOURCE_EXHAUSTED.asException());
        } else {
            ((ServerCallStreamObserver<RelayAnswer>) out).setOnCancelHandler(() -> forget(asked));
            waiting.put(asked, out);
            listener.onNext(question.toBuilder().setId(asked.id()).build());
        }
    }

    @Override
    public synchronized void reply(RelayAnswer answer, StreamObserver<RelayReceipt> out) {
        StreamObserver<RelayAnswer> asker =
                waiting.remove(new Asked(CallerIdentity.current().node(), answer.getId()));
        if (asker != null) {
            asker.onNext(answer);
            asker.onCompleted();
        }
        out.onNext(RelayReceipt.getDefaultInstance());
        out.onCompleted();
    }

    private synchronized void forget(NodeId node, ServerCallStreamObserver<RelayQuestion> stream) {
        listeners.remove(node, stream);
    }

    private synchronized void forget(Asked asked) {
        waiting.remove(asked);
    }

    /** Ends all calls, so that they do not delay the shutdown. The askers turn to another metaserver. */
    @Override
    public synchronized void close() {
        closed = true;
        listeners.values().forEach(StreamObserver::onCompleted);
        listeners.clear();
        waiting.values().forEach(asker -> asker.onError(Status.UNAVAILABLE.asException()));
        waiting.clear();
    }
}
