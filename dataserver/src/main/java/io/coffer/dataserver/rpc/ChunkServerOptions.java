package io.coffer.dataserver.rpc;

import io.coffer.common.unit.MemoryBudget;
import java.net.InetAddress;
import java.time.Duration;
import java.util.function.Predicate;

/**
 * Limits the chunk server's concurrent work.
 *
 * @param windowBytes the bytes of one write that may be in flight to its disk
 * @param writeBytes windows of all writes together; further long writes wait, and short ones are refused
 * @param readBytes read from disks and not yet taken by the network, of all connections together
 * @param readBytesPerConnection one connection's limit within {@code readBytes}
 * @param maxConnections that are open
 * @param maxStreamsPerConnection requests of one caller
 * @param maxStreams requests of all callers
 * @param threadsPerDisk that read, and as many that write: as many calls as a disk gets at a time
 * @param silence after which a connection is closed
 * @param maxLanes the lanes of all callers. Each may hold one piece of a read, beside {@code readBytes}
 * @param trusted whether lanes from an address may be left unencrypted
 */
public record ChunkServerOptions(
        int windowBytes,
        long writeBytes,
        long readBytes,
        long readBytesPerConnection,
        int maxConnections,
        int maxStreamsPerConnection,
        int maxStreams,
        int threadsPerDisk,
        Duration silence,
        int maxLanes,
        Predicate<InetAddress> trusted) {

    public static final ChunkServerOptions DEFAULT = new ChunkServerOptions(
            1 << 20,
            MemoryBudget.PROCESS.buffers(256L << 20),
            MemoryBudget.PROCESS.buffers(128L << 20),
            8L << 20,
            4096,
            4096,
            16_384,
            8,
            Duration.ofSeconds(10),
            (int) MemoryBudget.PROCESS.buffers(256),
            _ -> false);

    public ChunkServerOptions trusting(Predicate<InetAddress> addresses) {
        return new ChunkServerOptions(
                windowBytes,
                writeBytes,
                readBytes,
                readBytesPerConnection,
                maxConnections,
                maxStreamsPerConnection,
                maxStreams,
                threadsPerDisk,
                silence,
                maxLanes,
                addresses);
    }
}
