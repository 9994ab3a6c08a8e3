package io.coffer.common.chunk.remote;

import java.net.InetAddress;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Configures the connections to other nodes' chunk stores.
 *
 * @param readTimeout for a read and other short requests
 * @param writeTimeout how long a writer waits for the peer to accept more bytes
 * @param commitTimeout for a commit, and for deletes and fences, which also wait for syncs
 * @param lanes the most lanes to one node
 * @param readsFiles whether chunks on this host are read directly from the dataserver's files, where permitted. They then stay
 *     readable for a while after their deletion, which suits only callers with fresh metadata
 * @param trusted whether lanes to an address may be left unencrypted
 */
public record ChunkClientOptions(
        Duration readTimeout,
        Duration writeTimeout,
        Duration commitTimeout,
        int lanes,
        boolean readsFiles,
        Predicate<InetAddress> trusted) {
    public static final ChunkClientOptions DEFAULT = new ChunkClientOptions(
            Duration.ofSeconds(5), Duration.ofSeconds(15), Duration.ofSeconds(30), 128, false, _ -> false);

    /** Returns a copy that reads chunks on this host directly from the dataserver's files. */
    public ChunkClientOptions readingFiles() {
        return new ChunkClientOptions(readTimeout, writeTimeout, commitTimeout, lanes, true, trusted);
    }

    public ChunkClientOptions trusting(Predicate<InetAddress> addresses) {
        return new ChunkClientOptions(readTimeout, writeTimeout, commitTimeout, lanes, readsFiles, addresses);
    }
}
