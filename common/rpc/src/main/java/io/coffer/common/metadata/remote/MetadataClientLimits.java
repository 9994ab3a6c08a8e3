package io.coffer.common.metadata.remote;

import java.time.Duration;

/** The limits of the metadata client. */
final class MetadataClientLimits {
    /** A connection that has pending calls and has been silent for this long is pinged. */
    static final Duration SILENCE = Duration.ofMillis(500);

    /**
     * If the ping is not answered in this time, the connection's calls go elsewhere. Together with the silence, it is
     * well below the time of two elections.
     */
    static final Duration PING_TIMEOUT = Duration.ofSeconds(1);

    /**
     * The timeout for further pings of a silent server, for which no call waits. Each failed ping is followed by a new
     * connection.
     */
    static final Duration RECONNECT_TIMEOUT = Duration.ofSeconds(4);

    /** How often a connection with pending calls is checked for silence. */
    static final Duration TICK = Duration.ofMillis(250);

    /** The first pause before a failed server is tried again. */
    static final Duration FIRST_BACKOFF = Duration.ofMillis(50);

    static final Duration LONGEST_BACKOFF = Duration.ofMillis(500);

    /** The first pause before a call that found no leader asks all servers again. */
    static final Duration FIRST_PAUSE = Duration.ofMillis(20);

    static final Duration LONGEST_PAUSE = Duration.ofMillis(200);

    /** A watch that is silent for this long moves to another server; servers send a keep-alive every second. */
    static final Duration WATCH_SILENCE = Duration.ofSeconds(4);

    /**
     * The silence limit for a watch that heartbeats check, after its first message. Servers send it a keep-alive three
     * times in this period.
     */
    static final Duration CHECKED_WATCH_SILENCE = Duration.ofMinutes(1);

    /** The least time between two attempts to watch the changes at one server. */
    static final Duration CHANGES_RETRY = Duration.ofSeconds(2);

    /** The most messages of a watch that may be buffered before the client reads them. */
    static final int WATCH_WINDOW = 8;

    /** How long a sender waits for the heartbeat of another role that it sends along with its own. */
    static final Duration PASSENGER_PATIENCE = Duration.ofMillis(250);

    /** The interval between two heartbeats. */
    static final Duration HEARTBEAT_PERIOD = Duration.ofSeconds(1);

    /** How long a process that starts waits for the cluster's time before it goes on with its own. */
    static final Duration CLOCK_PATIENCE = Duration.ofSeconds(5);

    /** A longer answer is decoded on a separate thread, so that it does not block the thread that reads the stream. */
    static final int SHORT_ANSWER_BYTES = 32 << 10;

    private MetadataClientLimits() {}
}
