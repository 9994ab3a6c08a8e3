package io.coffer.common.chunk.remote;

import io.coffer.common.unit.HeapShare;
import io.coffer.common.unit.MemoryBudget;
import java.time.Duration;

/** The limits of the chunk client. */
final class ChunkClientLimits {
    /** The most bytes of one connection that Netty has not yet passed to the kernel; writers wait beyond that. */
    static final int MAX_OUTBOUND_BYTES = 4 << 20;

    /** A write flushes after so many bytes. Each flush wakes a thread here and one on the dataserver. */
    static final int FLUSH_BYTES = 512 << 10;

    /** The most lanes of a client to all nodes. One that is in use holds about one piece in memory. */
    static final int MAX_LANES = (int) MemoryBudget.PROCESS.buffers(512);

    /** An unused lane is closed after this time, before a firewall could forget it. */
    static final Duration IDLE_LANE = Duration.ofMinutes(2);

    /** The pause after a lane could not be opened, or was lost with a failed write. */
    static final Duration LANE_RETRY = Duration.ofSeconds(5);

    /** How often a connection pings its peer and checks its streams for timeouts. */
    static final Duration TICK = Duration.ofMillis(500);

    /**
     * A connection keeps pinging at every {@link #TICK} for this long after a read or write, so that the next request
     * rarely has to wait for a dead peer.
     */
    static final Duration IN_USE = Duration.ofSeconds(30);

    /** How often an unused connection pings. A server closes it after ten seconds of silence. */
    static final Duration RESTING_TICK = Duration.ofSeconds(3);

    /** A peer that is silent for this long, which is four missed pings, is considered dead. */
    static final Duration SILENCE = Duration.ofSeconds(2);

    /** A replaced connection stays open for at least so many ticks, because a caller may have chosen it just before. */
    static final int RETIRED_TICKS = 4;

    /** The time from the first packet to the peer's welcome. It allows for a peer that is starting and busy. */
    static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(3);

    /** The pause after a failed connect. It doubles with each further failure, up to {@link #MAX_BACKOFF}. */
    static final Duration FIRST_BACKOFF = Duration.ofMillis(50);

    static final Duration MAX_BACKOFF = Duration.ofSeconds(1);

    /** Files of a dataserver on this host that are kept open. */
    static final int MAX_LOCAL_FILES = 256;

    /**
     * Local files are closed after this time without a read, so that a disk can be unmounted soon after its last read.
     */
    static final Duration IDLE_LOCAL_FILE = Duration.ofSeconds(5);

    /** The most cached chunk locations for one dataserver on this host; that of a chunk of 16 MiB takes a kilobyte. */
    static final int MAX_LOCAL_PLACES = HeapShare.LOCAL_CHUNK_PLACES.entries(1 << 10);

    /** The pause before a dataserver's files are tried again after they could not be opened. */
    static final Duration LOCAL_RETRY = Duration.ofMinutes(1);

    private ChunkClientLimits() {}
}
