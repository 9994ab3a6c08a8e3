package io.coffer.metaserver.rpc;

import io.coffer.common.concurrent.Signal;
import io.coffer.common.metadata.Changes;
import io.coffer.proto.rpc.MetadataMessages.Changed;
import io.grpc.stub.ServerCallStreamObserver;
import java.io.Closeable;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Announces the changes that this server applies to the processes that watch them. Thread-safe. */
final class ChangeFeed implements Closeable {
    private final List<Signal.Listening> listening;

    // Guarded by this.
    private final Set<ServerCallStreamObserver<Changed>> watchers = new HashSet<>();
    private boolean closed;

    ChangeFeed(Changes changes) {
        this.listening = List.of(
                changes.of(Changes.Kind.SETTINGS)
                        .listen(() ->
                                announce(Changed.newBuilder().setSettings(true).build())),
                changes.of(Changes.Kind.DATA)
                        .listen(() ->
                                announce(Changed.newBuilder().setData(true).build())));
    }

    synchronized void add(ServerCallStreamObserver<Changed> watcher) {
        watcher.setOnCancelHandler(() -> remove(watcher));
        if (closed || watchers.size() >= RpcLimits.WATCHES) {
            watcher.onCompleted();
        } else {
            watchers.add(watcher);
            watcher.onNext(Changed.newBuilder().setSettings(true).setData(true).build());
        }
    }

    private synchronized void remove(ServerCallStreamObserver<Changed> watcher) {
        watchers.remove(watcher);
    }

    /** The caller applies a group's log, and must not wait for the watchers. */
    private void announce(Changed changed) {
        Thread.startVirtualThread(() -> send(changed));
    }

    /** A watcher that takes nothing is dropped, and so learns that it has missed something. */
    private synchronized void send(Changed changed) {
        for (ServerCallStreamObserver<Changed> watcher : List.copyOf(watchers)) {
            if (watcher.isReady()) {
                watcher.onNext(changed);
            } else {
                watchers.remove(watcher);
                watcher.onCompleted();
            }
        }
    }

    @Override
    public synchronized void close() {
        closed = true;
        listening.forEach(Signal.Listening::close);
        List.copyOf(watchers).forEach(ServerCallStreamObserver::onCompleted);
        watchers.clear();
    }
}
