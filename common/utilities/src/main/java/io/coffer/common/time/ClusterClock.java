package io.coffer.common.time;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The time of day that the processes of a cluster agree on: this host's time, corrected by the time that the system
 * group's leader reports. A host whose clock is an hour off therefore works like any other. Thread-safe.
 */
public final class ClusterClock implements WallClock, InstantSource {
    private static final Logger LOG = LoggerFactory.getLogger(ClusterClock.class);

    /**
     * The largest clock difference that is left uncorrected. Within it, a host's own clock is better than an estimate
     * that crossed the network.
     */
    static final Duration TOLERATED = Duration.ofSeconds(2);

    private final WallClock own;
    private volatile long offsetMillis;
    private volatile boolean known;

    /** @param own this host's clock */
    public ClusterClock(WallClock own) {
        this.own = own;
    }

    @Override
    public long millis() {
        return own.millis() + offsetMillis;
    }

    @Override
    public Instant instant() {
        return Instant.ofEpochMilli(millis());
    }

    /** This host's time of day. */
    public long ownMillis() {
        return own.millis();
    }

    /** The offset that is added to this host's time. */
    public long offsetMillis() {
        return offsetMillis;
    }

    /** Whether the cluster has reported its time. Until then, this clock shows the host's own time. */
    public boolean isKnown() {
        return known;
    }

    /** @param clusterMillis the cluster's current time */
    public void learn(long clusterMillis) {
        learn(clusterMillis, Duration.ZERO);
    }

    /** Takes a time that the cluster had at some moment within {@code maxAge}. A delay is no reason to change the offset. */
    public void learn(long clusterMillis, Duration maxAge) {
        known = true;
        long least = clusterMillis - own.millis();
        long offset = Math.clamp(offsetMillis, least, least + maxAge.toMillis());
        long wanted = Math.abs(offset) <= TOLERATED.toMillis() ? 0 : offset;
        boolean same = wanted == 0 ? offsetMillis == 0 : Math.abs(wanted - offsetMillis) <= TOLERATED.toMillis();
        if (same) {
            return;
        }
        offsetMillis = wanted;
        if (wanted == 0) {
            LOG.info("this host's clock is correct again");
        } else {
            LOG.warn("this host's clock is {} s off; the cluster's time is used instead", -wanted / 1000);
        }
    }
}
