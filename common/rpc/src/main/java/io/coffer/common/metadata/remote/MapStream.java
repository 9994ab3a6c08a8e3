package io.coffer.common.metadata.remote;

import io.coffer.proto.rpc.MetadataMessages.MapUpdate;
import io.coffer.proto.rpc.MetadataMessages.WatchMapRequest;
import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Reads one stream of map updates, of which the server sends only a few ahead. One thread reads it. */
final class MapStream implements ClientResponseObserver<WatchMapRequest, MapUpdate> {
    /** Holds the updates that were requested from the server, and the event that ends the stream. */
    private final BlockingQueue<Event> events = new LinkedBlockingQueue<>();

    private @Nullable ClientCallStreamObserver<WatchMapRequest> call;
    private @Nullable Status end;
    private boolean left;
    private volatile long heardNanos = System.nanoTime();

    private record Event(
            @Nullable MapUpdate update, @Nullable Status end) {}

    @Override
    public void beforeStart(ClientCallStreamObserver<WatchMapRequest> requestStream) {
        call = requestStream;
        requestStream.disableAutoRequestWithInitial(MetadataClientLimits.WATCH_WINDOW);
    }

    @Override
    public void onNext(MapUpdate update) {
        heardNanos = System.nanoTime();
        events.add(new Event(update, null));
    }

    @Override
    public void onError(Throwable why) {
        events.add(new Event(null, Status.fromThrowable(why)));
    }

    @Override
    public void onCompleted() {
        events.add(new Event(null, Status.OK));
    }

    /**
     * Whether the queue is empty and nothing has arrived for {@link MetadataClientLimits#WATCH_SILENCE}. Any thread may
     * call it.
     */
    boolean isSilent() {
        return events.isEmpty() && System.nanoTime() - heardNanos >= MetadataClientLimits.WATCH_SILENCE.toNanos();
    }

    /** Ends the stream for its reader, without marking the connection as broken. Any thread may call it. */
    void leave() {
        events.add(new Event(null, null));
    }

    /** Returns the next update; empty if the stream has ended or no update arrives in time. */
    Optional<MapUpdate> next(Duration atMost) throws InterruptedException {
        if (end != null || left) {
            return Optional.empty();
        }
        Event event = atMost.isZero() ? events.poll() : events.poll(atMost.toMillis(), TimeUnit.MILLISECONDS);
        if (event == null) {
            return Optional.empty();
        }
        end = event.end();
        left = end == null && event.update() == null;
        if (call != null && event.update() != null) {
            call.request(1);
        }
        return Optional.ofNullable(event.update());
    }

    /** Returns the reason why the stream delivered no further update. */
    String failure() {
        return left ? "left" : end == null ? "silent" : end.getCode() + ", " + end.getDescription();
    }

    /** Whether the connection itself has failed, and not only this stream. */
    boolean isConnectionBroken() {
        // A server that denies the watch is reachable, and will deny other calls explicitly too.
        return end == null
                ? !left
                : !end.isOk() && end.getCode() != Status.Code.ABORTED && end.getCode() != Status.Code.PERMISSION_DENIED;
    }

    void cancel() {
        if (call != null && end == null) {
            call.cancel("no longer listened to", null);
        }
    }
}
