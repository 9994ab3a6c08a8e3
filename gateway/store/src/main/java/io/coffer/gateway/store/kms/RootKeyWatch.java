package io.coffer.gateway.store.kms;

import io.coffer.common.job.Job;
import io.coffer.common.job.JobException;
import io.coffer.common.job.JobKind;
import io.coffer.common.metric.Measured;
import io.coffer.common.metric.MetricSet;
import io.coffer.common.time.Ticker;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Looks after the encryption keys. A process that has unwrapped the key store's keys needs no encryption key until it is started again, so that one which was
 * lost in the meantime would be noticed when nothing can be read any more. Only its job looks; the rest is thread-safe.
 */
public final class RootKeyWatch implements Measured {
    private static final Logger LOG = LoggerFactory.getLogger(RootKeyWatch.class);

    private static final Duration LONGEST_PAUSE = Duration.ofHours(1);
    private static final Duration SHORTEST_PAUSE = Duration.ofSeconds(10);
    private static final Duration PAUSE_IN_TROUBLE = Duration.ofMinutes(1);

    /** Looks in the time that is left, so that a renewal may fail a few times. */
    private static final int LOOKS = 4;

    private final MetricSet metrics = new MetricSet();
    private final RootKeys roots;
    private final Ticker ticker;

    /** The last message logged for each key; only the checking thread uses it. */
    private final Map<String, String> said = new HashMap<>();

    /** Before the next look; only the looking thread uses it. */
    private Duration delay = SHORTEST_PAUSE;

    private volatile Seen seen = new Seen(true, null, 0);

    /** The worst result among all keys in the last check. */
    private record Seen(boolean usable, @Nullable Duration left, long nanos) {}

    public RootKeyWatch(RootKeys roots, Ticker ticker) {
        this.roots = roots;
        this.ticker = ticker;
        metrics.gauge(
                "coffer.root.key.usable",
                "1 if the encryption key was usable at the last check, else 0",
                () -> isUsable() ? 1 : 0);
        metrics.gauge(
                "coffer.vault.token.left.seconds",
                "The remaining lifetime of the Vault token; NaN if it does not expire",
                this::tokenSeconds);
    }

    /** Looks at once, and then as often as the keys need it. */
    public Job job() {
        Job.Pass pass = () -> {
            delay = look();
            if (!isUsable()) {
                throw new JobException("an encryption key cannot be used; the log says why");
            }
        };
        return Job.every(JobKind.ROOT_KEY_WATCH, () -> delay, pass)
                .firstAfter(Duration.ZERO)
                .abandonedAfter(Duration.ZERO);
    }

    /** Returns after which time to look again. */
    Duration look() {
        boolean usable = true;
        Duration left = null;
        for (RootKey key : roots.keys()) {
            RootKeyOutlook outlook = lookAt(key);
            say(key.name(), outlook);
            usable &= outlook.usable();
            Duration its = outlook.left();
            left = its != null && (left == null || its.compareTo(left) < 0) ? its : left;
        }
        seen = new Seen(usable, left, ticker.nanos());
        Duration pause = usable ? LONGEST_PAUSE : PAUSE_IN_TROUBLE;
        Duration share = left == null ? pause : left.dividedBy(LOOKS);
        if (share.compareTo(pause) < 0) {
            pause = share;
        }
        return pause.compareTo(SHORTEST_PAUSE) < 0 ? SHORTEST_PAUSE : pause;
    }

    private static RootKeyOutlook lookAt(RootKey key) {
        try {
            return key.look();
        } catch (RuntimeException e) { // whoever stops looking doesn't renew the next token
            return new RootKeyOutlook(false, String.valueOf(e.getMessage()), null);
        }
    }

    /** Once for each thing that there is to say. */
    private void say(String name, RootKeyOutlook outlook) {
        String before = said.put(name, outlook.complaint());
        if (outlook.complaint().isEmpty()) {
            if (before != null && !before.isEmpty()) {
                LOG.info("the encryption key {} is healthy again", name);
            }
        } else if (!outlook.complaint().equals(before)) {
            if (outlook.usable()) {
                LOG.warn("encryption key {}: {}", name, outlook.complaint());
            } else {
                LOG.error("the encryption key {} can't be used: {}", name, outlook.complaint());
            }
        }
    }

    /** Whether the key store's keys could be unwrapped at the last look. */
    boolean isUsable() {
        return seen.usable();
    }

    /** How long the token that an encryption key is used with still lives, in seconds; NaN where none ends. */
    double tokenSeconds() {
        Seen last = seen;
        if (last.left() == null) {
            return Double.NaN;
        }
        Duration since = Duration.ofNanos(ticker.nanos() - last.nanos());
        return Math.max(0, last.left().minus(since).toSeconds());
    }

    @Override
    public MetricSet metrics() {
        return metrics;
    }
}
