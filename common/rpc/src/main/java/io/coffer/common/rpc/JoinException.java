package io.coffer.common.rpc;

import io.grpc.Status;
import org.jspecify.annotations.Nullable;

/** A node could not join; the message is for an operator. */
public final class JoinException extends Exception {
    JoinException(String message, @Nullable Throwable cause) {
        super(message, cause);
    }

    /** Whether the cluster has answered with a refusal. */
    public boolean isRefusal() {
        return JoinClient.isFinal(Status.fromThrowable(this));
    }

    /** Whether {@code coffer recover} is restoring the metadata, after which the call can succeed. */
    public boolean isDuringRestore() {
        return Status.fromThrowable(this).getCode() == Status.Code.ABORTED;
    }
}
