package io.coffer.common.chunk.wire;

import io.netty.channel.Channel;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.channel.unix.Socket;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/**
 * Measures the round-trip time to the peer of a connection. The kernel's shortest round trip decides, because load
 * cannot lengthen it.
 */
public final class Distance {
    /** Below this round trip, a window of one MiB carries more than a stream can process. */
    private static final Duration FAR = Duration.ofNanos(500_000);

    private static final int IPPROTO_TCP = 6;
    private static final int TCP_INFO = 11;

    /** The offset of {@code tcpi_min_rtt} in Linux's {@code struct tcp_info}. It is in microseconds, and -1 before the first sample. */
    private static final int MIN_RTT = 148;

    private Distance() {}

    /** Returns the round trip to a distant peer, and zero if it is near or unknown. Call it on the channel's event loop. */
    public static Duration of(Channel channel) {
        if (!(channel instanceof EpollSocketChannel epoll) || !channel.isActive()) {
            return Duration.ZERO;
        }
        ByteBuffer info = ByteBuffer.allocate(MIN_RTT + Integer.BYTES).order(ByteOrder.nativeOrder());
        try {
            new Socket(epoll.fd().intValue()).getRawOpt(IPPROTO_TCP, TCP_INFO, info);
        } catch (IOException e) {
            return Duration.ZERO;
        }
        Duration roundTrip = Duration.of(info.getInt(MIN_RTT), ChronoUnit.MICROS);
        return roundTrip.compareTo(FAR) < 0 ? Duration.ZERO : roundTrip;
    }
}
