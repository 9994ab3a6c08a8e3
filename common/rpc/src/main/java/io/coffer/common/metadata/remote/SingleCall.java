package io.coffer.common.metadata.remote;

import io.coffer.common.rpc.Removal;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * One attempt of a call to one metaserver. A failure ends the connection, so that the next attempt gets a new one. The call starts no pings, whose short
 * timeout would end the long calls between metaservers at every pause of a process.
 */
final class SingleCall<A> implements StreamObserver<A> {
    private final Endpoint target;
    private final Endpoint.Connection connection;
    private final CompletableFuture<Optional<A>> result = new CompletableFuture<>();
    private Optional<A> answer = Optional.empty();

    SingleCall(Endpoint target, Endpoint.Connection connection) {
        this.target = target;
        this.connection = connection;
    }

    CompletableFuture<Optional<A>> result() {
        return result;
    }

    @Override
    public void onNext(A value) {
        answer = Optional.of(value);
    }

    @Override
    public void onCompleted() {
        target.heard(connection);
        result.complete(answer);
    }

    @Override
    public void onError(Throwable why) {
        if (Removal.isCauseOf(why)) {
            result.completeExceptionally(why);
            return;
        }
        Status status = Status.fromThrowable(why);
        switch (status.getCode()) {
            case INVALID_ARGUMENT, UNIMPLEMENTED, PERMISSION_DENIED -> onCompleted();
            default -> {
                target.broken(connection, status.getCode() + ", " + status.getDescription());
                result.completeExceptionally(why);
            }
        }
    }
}
