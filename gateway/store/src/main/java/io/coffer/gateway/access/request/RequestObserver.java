package io.coffer.gateway.access.request;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.trace.Timing;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.sender.Identity;
import java.net.InetSocketAddress;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Observes every answered request, for metrics. It runs on the request's thread, must be quick and must not throw. */
@FunctionalInterface
public interface RequestObserver {
    void answered(Answered request);

    /**
     * @param operation its S3 name; {@code None} when the request was refused before one was found
     * @param resource path style, decoded
     * @param status the status of the response, even if the client did not wait for it
     * @param error null when there was none
     * @param why the reason why the request, or a part of it, was refused; empty if nothing was
     * @param received bytes of the body that were read
     * @param sent bytes of the body that were sent
     * @param complete whether the whole response was handed to the network
     * @param claimed the access key that the sender has named without proving it; empty for none
     * @param bucket null unless its bucket exists
     * @param timing its phases have ended
     */
    record Answered(
            String requestId,
            String operation,
            String method,
            String resource,
            Identity identity,
            InetSocketAddress remote,
            int status,
            @Nullable RequestError error,
            String why,
            long received,
            long sent,
            long nanos,
            boolean complete,
            String claimed,
            @Nullable Bucket bucket,
            Timing timing) {
        private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(1);
        private static final long NANOS_PER_BYTE = 100;

        /** A request is slow after a second, and a further second for each 10 MB that it moves. */
        public boolean isSlow() {
            return nanos > SLOW_NANOS + (received + sent) * NANOS_PER_BYTE;
        }
    }
}
