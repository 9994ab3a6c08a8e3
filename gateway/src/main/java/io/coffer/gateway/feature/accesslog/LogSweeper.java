package io.coffer.gateway.feature.accesslog;

import io.coffer.common.metadata.bucket.Bucket;
import io.coffer.common.metadata.bucket.BucketsReply;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.store.object.BucketService;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.TimeUnit;
import java.util.function.LongPredicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Completes the objects of access logs that are overdue because the gateway that began them has died. Used by one thread. */
final class LogSweeper {
    private static final Logger LOG = LoggerFactory.getLogger(LogSweeper.class);

    /** How long an object that is due is left to its own gateway. Completing it earlier would only cut it short. */
    static final Duration GRACE = Duration.ofSeconds(3);

    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);

    /** A pause is this many times as long as the round before it, so that many buckets make rounds rarer instead of the load higher. */
    private static final int PAUSE_FACTOR = 50;

    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);

    private static final int PAGE = 1000;

    private final BucketService buckets;
    private final LogConfigurations configurations;
    private final LogLedger ledger;
    private final InstantSource clock;

    /** Tells by the id of a bucket whether this gateway looks after it. */
    @FunctionalInterface
    interface Share {
        LongPredicate now() throws RequestException;
    }

    LogSweeper(BucketService buckets, LogConfigurations configurations, LogLedger ledger, InstantSource clock) {
        this.buckets = buckets;
        this.configurations = configurations;
        this.ledger = ledger;
        this.clock = clock;
    }

    /** Makes rounds until the thread is interrupted. */
    void run(Share share) {
        try {
            for (long pause = GRACE.toMillis(); ; ) {
                Thread.sleep(pause);
                long start = System.nanoTime();
                try {
                    round(share.now());
                    long took = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - start);
                    pause = Math.clamp(PAUSE_FACTOR * took, SHORTEST_PAUSE.toMillis(), LONGEST_PAUSE.toMillis());
                } catch (RequestException | RuntimeException e) {
                    LOG.debug("overdue access logs cannot be looked for now", e);
                    pause = SHORTEST_PAUSE.toMillis();
                }
            }
        } catch (InterruptedException e) {
            // The gateway stops.
        }
    }

    void round(LongPredicate isMine) throws RequestException {
        String after = "";
        while (true) {
            BucketsReply page = buckets.list(null, "", after, "", PAGE);
            for (Bucket bucket : page.buckets()) {
                if (AccessLog.isOn(bucket) && isMine.test(bucket.id().value())) {
                    sweep(bucket);
                }
                after = bucket.qualifiedName();
            }
            if (!page.truncated()) {
                return;
            }
        }
    }

    private void sweep(Bucket source) {
        try {
            ledger.countObjects(configurations.deliver(source, clock.millis() - GRACE.toMillis()));
        } catch (RequestException e) {
            LOG.debug("the access log of {} cannot be looked at now: {}", source.name(), e.getMessage());
        }
    }
}
