package io.coffer.common.metadata.remote;

import io.grpc.ManagedChannelBuilder;

/** Opens channels to metaservers, with the encryption and authentication that the cluster requires. Thread-safe. */
@FunctionalInterface
public interface Connector {
    /**
     * Returns a builder for a channel to a metaserver.
     *
     * @param address {@code host:port}
     */
    ManagedChannelBuilder<?> to(String address);
}
