package io.coffer.gateway.feature.accesslog;

import io.coffer.gateway.access.share.MemoryLease;
import io.coffer.gateway.core.error.RequestError;
import io.coffer.gateway.core.error.RequestException;
import io.coffer.gateway.core.error.WorkStop;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Takes the lines of one route from their backlog into objects of the target. {@link #ship} is run by one thread at a time. */
final class LogStream {
    private static final Logger LOG = LoggerFactory.getLogger(LogStream.class);

    private static final long RETRY_MILLIS = 1000;

    /** Batches that have piled up share a part. Otherwise a target that takes longer than a tick for each would never catch up. */
    private static final int BATCHES_PER_PART = 100;

    /** An error of the disk may pass, such as a lack of file descriptors. So many reads in a row must fail before lines are given up. */
    static final int READ_ATTEMPTS = 60;

    final LogRoute route;
    final Backlog backlog;

    private final LogUploads uploads;
    private final LogLedger ledger;
    private final InstantSource clock;
    private final AtomicBoolean shipping = new AtomicBoolean();

    private volatile long intervalMillis;
    private volatile LogUploads.@Nullable Open open;
    private volatile long failedAtMillis;
    private volatile String stop = "";

    /** The time at which the target was last found to take the log. */
    private long checkedMillis;

    /** The last trouble that was logged, so that it is logged only once. Empty while all is well. */
    private String trouble = "";

    /** The most batches of the next part. A part that may have been stored is sent again with no more lines than it had. */
    private int nextBatches = BATCHES_PER_PART;

    private int failedReads;

    LogStream(LogRoute route, Spool spool, LogUploads uploads, LogLedger ledger, InstantSource clock) {
        this.route = route;
        this.backlog = new Backlog(route, spool, ledger);
        this.uploads = uploads;
        this.ledger = ledger;
        this.clock = clock;
    }

    /** Sets how long the objects that are begun from now on take lines. At first they are due at once. */
    void deliverEvery(Duration interval) {
        intervalMillis = interval.toMillis();
    }

    /** The reason why lines wait for a right; empty if none do. */
    String stop() {
        return stop;
    }

    boolean isIdle() {
        return !shipping.get() && open == null && backlog.isEmpty();
    }

    /**
     * Whether there is something to ship now and nobody is at it. After true the caller must have {@link #ship} run.
     *
     * @param last whether the gateway stops, so that nothing waits until it is due
     */
    boolean claim(boolean last) {
        long sinceFailure = clock.millis() - failedAtMillis;
        boolean resting = sinceFailure >= 0 && sinceFailure < RETRY_MILLIS;
        return !resting && (backlog.isBehind() || isDue(last)) && shipping.compareAndSet(false, true);
    }

    private boolean isDue(boolean last) {
        LogUploads.Open current = open;
        return current != null && (last || clock.millis() >= current.dueMillis());
    }

    /** Stores all batches, and completes the object if it is due. A failed step is retried later. */
    void ship(boolean last) {
        try {
            while (backlog.isBehind()) {
                List<Backlog.Batch> oldest = backlog.oldest(nextBatches);
                try (MemoryLease _ = ledger.awaitSending(
                        oldest.stream().mapToInt(batch -> batch.length).sum())) {
                    storeOldest(oldest);
                }
            }
            setStop("");
            if (isDue(last)) {
                complete();
            }
        } catch (RequestException | IOException e) {
            if (e instanceof RequestException refusal && WorkStop.is(refusal)) {
                setStop(String.valueOf(e.getMessage()));
            }
            failed("waits: " + e.getMessage());
        } catch (RuntimeException e) {
            failed("waits: " + e);
            LOG.debug("the access log of {} was not written", route.source(), e);
        } finally {
            shipping.set(false);
        }
    }

    private void setStop(String reason) {
        stop = reason;
        backlog.setStopped(!reason.isEmpty());
    }

    /** Takes some of the oldest batches out of the backlog, unless it throws. */
    private void storeOldest(List<Backlog.Batch> oldest) throws RequestException, IOException {
        ByteArrayOutputStream lines = new ByteArrayOutputStream();
        List<Backlog.Batch> batches = new ArrayList<>();
        for (Backlog.Batch batch : oldest) {
            try {
                lines.writeBytes(backlog.linesOf(batch));
            } catch (IOException e) {
                if (!batches.isEmpty()) {
                    break;
                }
                if (++failedReads < READ_ATTEMPTS) {
                    throw e;
                }
                drop(batch.count, LogLedger.Loss.UNREADABLE, e);
                backlog.removeOldest();
                return;
            }
            failedReads = 0;
            batches.add(batch);
        }
        nextBatches = batches.size();
        store(
                lines.toByteArray(),
                batches.getFirst().day,
                batches.stream().mapToInt(batch -> batch.count).sum());
        nextBatches = BATCHES_PER_PART;
        batches.forEach(_ -> backlog.removeOldest());
    }

    private void store(byte[] lines, long day, int count) throws RequestException, IOException {
        try {
            while (!openFor(day).add(lines)) {
                open = null;
            }
            ledger.countStored(count);
            trouble = "";
        } catch (RequestException e) {
            // A quota can stay full for ever, and its lines must not fill the spool that all buckets share.
            if (e.error() != RequestError.INVALID_TARGET_BUCKET_FOR_LOGGING
                    && e.error() != RequestError.QUOTA_EXCEEDED) {
                throw e;
            }
            drop(count, LogLedger.Loss.REFUSED, e);
        }
    }

    private LogUploads.Open openFor(long day) throws RequestException {
        LogUploads.Open current = open;
        if (current == null || !current.takes(day)) {
            complete();
            current = uploads.begin(route, day, clock.millis() + intervalMillis);
            open = current;
            checkedMillis = clock.millis();
        } else if (Math.abs(clock.millis() - checkedMillis) >= RETRY_MILLIS) {
            uploads.requireTarget(route, current.dueMillis());
            checkedMillis = clock.millis();
        }
        return current;
    }

    private void complete() throws RequestException {
        LogUploads.Open current = open;
        if (current != null && current.complete()) {
            ledger.countObjects(1);
        }
        open = null;
    }

    private void drop(int lines, LogLedger.Loss why, Exception cause) {
        ledger.countDropped(why, lines);
        warnOnce("is dropped: " + cause.getMessage());
    }

    private void failed(String what) {
        failedAtMillis = clock.millis();
        ledger.countFailure();
        warnOnce(what);
    }

    private void warnOnce(String what) {
        if (!what.equals(trouble)) {
            LOG.warn(
                    "the access log of {} for the bucket {} {}",
                    route.source(),
                    route.status().targetBucket(),
                    what);
        }
        trouble = what;
    }
}
