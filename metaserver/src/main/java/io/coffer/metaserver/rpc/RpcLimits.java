package io.coffer.metaserver.rpc;

import io.coffer.common.unit.HeapShare;
import java.time.Duration;

/** The limits of the metaserver's network services. */
final class RpcLimits {
    /** The most concurrent calls from all callers together. More are refused. */
    static final int CALLS = 16_384;

    /** Bytes of their requests and answers, as far as the pool of the heap has room. */
    static final long CALL_BYTES = 128L << 20;

    /** Calls of one message that are answered before another message is read. */
    static final int CALLS_AT_ONCE = 64;

    /** Questions between nodes that await their answers here. */
    static final int RELAYED_QUESTIONS = 4096;

    /** Processes that watch the cluster map here. */
    static final int WATCHES = 10_000;

    /**
     * The number of map changes kept for watchers, enough for minutes in a busy cluster. A watcher that is further behind gets the
     * whole map.
     */
    static final int KEPT_CHANGES = 4096;

    /** The most bytes of those changes. */
    static final long KEPT_CHANGE_BYTES = HeapShare.MAP_CHANGES.bytes();

    /** How often a watcher hears that nothing has changed. */
    static final Duration STILL_THERE = Duration.ofSeconds(1);

    /** The same for a watcher that checks its map by its heartbeats. */
    static final Duration STILL_THERE_IF_CHECKED = Duration.ofSeconds(20);

    /** A watcher that takes nothing for this long is dropped. */
    static final Duration WATCHER_PATIENCE = Duration.ofSeconds(30);

    /** How long a connection's handshake may take. */
    static final Duration HANDSHAKE = Duration.ofSeconds(5);

    /** How long a connection lasts without calls. */
    static final Duration IDLE = Duration.ofMinutes(5);

    /** How long the calls in progress may take when the server closes. */
    static final Duration GRACE = Duration.ofSeconds(2);

    /** How long one metaserver waits for another. */
    static final Duration PEER_CALL = Duration.ofSeconds(3);

    /** The same for a membership change, including the new member's catch-up. After this time the change continues in the background. */
    static final Duration MEMBERS_CHANGE = Duration.ofSeconds(60);

    private RpcLimits() {}
}
