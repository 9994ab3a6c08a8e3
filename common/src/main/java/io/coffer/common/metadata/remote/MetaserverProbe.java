package io.coffer.common.metadata.remote;

import io.coffer.common.rpc.Removal;
import io.coffer.proto.rpc.MetadataGrpc;
import io.coffer.proto.rpc.MetadataMessages.PingRequest;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Asks whether a metaserver of the caller's cluster runs at an address. */
public final class MetaserverProbe {
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    /** What was found there. */
    public enum Finding {
        NOBODY,
        METASERVER,
        /** A metaserver, which says that the caller was removed from the cluster. */
        CALLER_REMOVED
    }

    private MetaserverProbe() {}

    public static Finding ask(Connector connector, String address) {
        ManagedChannel channel = connector.to(address).build();
        try {
            MetadataGrpc.newBlockingStub(channel)
                    .withDeadlineAfter(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                    .ping(PingRequest.getDefaultInstance());
            return Finding.METASERVER;
        } catch (StatusRuntimeException e) {
            return Removal.isToldBy(e) ? Finding.CALLER_REMOVED : Finding.NOBODY;
        } finally {
            channel.shutdownNow();
        }
    }
}
