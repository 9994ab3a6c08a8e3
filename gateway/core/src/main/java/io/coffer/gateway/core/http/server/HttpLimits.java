package io.coffer.gateway.core.http.server;

import io.coffer.common.unit.MemoryBudget;
import java.time.Duration;

/**
 * Limits the memory and time that a client may consume. Exceeding a limit refuses the request or closes the connection.
 *
 * @param maxConnections the most open connections. A further one replaces the longest idle one, or gets 503 and is
 *     closed if none is idle
 * @param idle how long a connection may wait between two requests
 */
public record HttpLimits(int maxConnections, Duration idle, Head head, Body body, Response response) {
    /** Request bodies wait in direct memory. */
    public static final HttpLimits DEFAULT = new HttpLimits(
            4096,
            Duration.ofSeconds(75),
            new Head(16 * 1024, 32 * 1024, 200, Duration.ofSeconds(20)),
            new Body(
                    1024 * 1024,
                    MemoryBudget.PROCESS.buffers(64L << 20),
                    Duration.ofSeconds(30),
                    1024,
                    Duration.ofSeconds(30),
                    new Leftover(256 * 1024, Duration.ofSeconds(5), Duration.ofSeconds(20))),
            new Response(512 * 1024, Duration.ofSeconds(30), 1024));

    /**
     * @param requestLineBytes a key of 1,024 bytes is 3,072 when percent-encoded, a presigned query some thousand more
     * @param bytes request line and headers together
     * @param headers the most header lines
     * @param timeout from the first byte of a head, or from the connection's start, to the head's end
     */
    public record Head(int requestLineBytes, int bytes, int headers, Duration timeout) {}

    /**
     * @param bytesPerConnection received but not yet taken by the handler
     * @param bytesTotal the same over all connections; many connections get less each
     * @param idle the longest the handler waits for the next byte
     * @param minBytesPerSecond the least rate while memory or connections are short, over the time the handler spends waiting
     * @param rateGrace how long a body may be slower than that at its start
     */
    public record Body(
            int bytesPerConnection,
            long bytesTotal,
            Duration idle,
            long minBytesPerSecond,
            Duration rateGrace,
            Leftover leftover) {}

    /**
     * The limits for a body that its handler did not read.
     *
     * @param drainBytes the most bytes that are read and discarded to keep the connection open
     * @param drainTimeout the time limit for that
     * @param lingerTimeout how long to keep reading a connection that is closed in the middle of a body, so that the client sees the
     *     response instead of a reset
     */
    public record Leftover(long drainBytes, Duration drainTimeout, Duration lingerTimeout) {}

    /**
     * @param bytesPerConnection the most bytes handed over but not yet taken by the network; writers wait beyond that
     * @param window the period over which a lagging client's rate is measured
     * @param minBytesPerSecond the least rate in that period while memory is short
     */
    public record Response(int bytesPerConnection, Duration window, long minBytesPerSecond) {}

    public HttpLimits withMaxConnections(int connections) {
        return new HttpLimits(connections, idle, head, body, response);
    }
}
