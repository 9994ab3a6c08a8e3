package io.coffer.common.chunk.remote;

import java.time.Duration;

/**
 * Configures the connections to other nodes' chunk stores.
 *
 * @param readTimeout for a read and other short requests
 * @param writeTimeout how long a writer waits for the peer to accept more bytes
 * @param commitTimeout for a commit, and for deletes and fences, which also wait for syncs
 * @param bulkConnections per node, besides one for short requests
 * @param readsFiles whether chunks on this host are read directly from the dataserver's files, where permitted. They then stay
 *     readable for a while after their deletion, which suits only callers with fresh metadata
 */
public record ChunkClientOptions(
        Duration readTimeout, Duration writeTimeout, Duration commitTimeout, int bulkConnections, boolean readsFiles) {

    public static final ChunkClientOptions DEFAULT =
            new ChunkClientOptions(Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(30), 2, false);

    public ChunkClientOptions {
        if (bulkConnections < 1) {
            throw new IllegalArgumentException("at least one connection");
        }
    }

    /** The same, reading files. */
    public ChunkClientOptions readingFiles() {
        return new ChunkClientOptions(readTimeout, writeTimeout, commitTimeout, bulkConnections, true);
    }
}
