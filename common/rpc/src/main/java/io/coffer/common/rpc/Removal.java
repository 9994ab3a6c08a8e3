package io.coffer.common.rpc;

import io.coffer.common.id.NodeId;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.Status;

/**
 * The gRPC error for a node that was removed from the cluster. The node distinguishes it from all other refusals, and
 * shuts down.
 */
public final class Removal {
    /** The trailer that is present exactly if the caller was removed. Its value is ignored. */
    private static final Metadata.Key<String> MARK =
            Metadata.Key.of("coffer-removed", Metadata.ASCII_STRING_MARSHALLER);

    private Removal() {}

    /** Ends a call of a node that was removed. */
    public static void refuse(ServerCall<?, ?> call, NodeId caller) {
        Metadata trailers = new Metadata();
        trailers.put(MARK, caller.toString());
        call.close(Status.PERMISSION_DENIED.withDescription(text(caller)), trailers);
    }

    /** Whether a call failed because the caller was removed from the cluster. */
    public static boolean isCauseOf(Throwable failure) {
        Metadata trailers = Status.trailersFromThrowable(failure);
        return trailers != null && trailers.containsKey(MARK);
    }

    /** Returns the error message for an operator. */
    public static String text(NodeId node) {
        return "node " + node + " was removed from the cluster";
    }
}
