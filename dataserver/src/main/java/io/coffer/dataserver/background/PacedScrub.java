package io.coffer.dataserver.background;

import io.coffer.common.chunk.ChunkException;
import io.coffer.common.chunk.ReadHint;
import io.coffer.common.time.WallClock;
import io.coffer.dataserver.chunk.ChunkDisk;
import io.coffer.dataserver.chunk.DiskScrub;
import io.coffer.dataserver.disk.CheckCursor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/** Scrubs one disk from its stored cursor, at the rate that ends each pass within the period. Used by one thread. */
final class PacedScrub implements UpkeepJob.Step {
    /** Smaller steps are not worth their overhead. */
    private static final long MIN_STEP_BYTES = 1L << 20;

    private final DiskScrub scrub;
    private final AtomicReference<CheckCursor> cursor;
    private final MaintenanceRates rates;
    private final WallClock clock;
    private double allowedBytes;
    private boolean dueSoon;

    /** The bytes read since the cursor last moved. It moves by whole segments. */
    private long readBytes;

    PacedScrub(ChunkDisk disk, MaintenanceRates rates, WallClock clock) {
        this.scrub = disk.scrub();
        this.cursor = disk.directory().cursors().scrub();
        this.rates = rates;
        this.clock = clock;
        String after = cursor.get().after();
        scrub.resumeAfter(after.isEmpty() ? -1 : Long.parseLong(after));
    }

    @Override
    public void run(long elapsedNanos) throws ChunkException {
        dueSoon = false;
        long now = clock.millis();
        CheckCursor pass = cursor.updateAndGet(stored -> stored.scheduled(rates.scrubPeriod(), now));
        long live = scrub.liveBytes();
        long leftMillis = pass.leftMillis(rates.scrubPeriod(), now);
        // The passes over an empty disk are spaced out, because each rewrites the cursor.
        if (!scrub.isPossible() || live == 0 && leftMillis > rates.scrubPeriod().toMillis() / 2) {
            return;
        }
        long rate = rates.scrubBytesPerSecond(live, live - pass.done() - readBytes, leftMillis);
        allowedBytes += (double) rate * elapsedNanos / TimeUnit.SECONDS.toNanos(1);
        allowedBytes = Math.min(allowedBytes, Math.max(MIN_STEP_BYTES, (double) rate * 2));
        // Each step costs a hard disk two seeks.
        long stepBytes = Math.min(Math.clamp(rate / 2, MIN_STEP_BYTES, ReadHint.MAX_AHEAD), live);
        dueSoon = allowedBytes + rate >= stepBytes;
        if (allowedBytes >= stepBytes) {
            step(pass, now);
        }
    }

    /** Whether the next step may be due within a second. */
    boolean isDueSoon() {
        return dueSoon;
    }

    private void step(CheckCursor pass, long now) throws ChunkException {
        long segment = scrub.lastSegment();
        long bytes = scrub.step((long) allowedBytes);
        if (bytes < 0) {
            cursor.set(CheckCursor.startingAt(now, now));
            readBytes = 0;
            return;
        }
        allowedBytes -= bytes;
        readBytes += bytes;
        if (scrub.lastSegment() != segment) {
            cursor.set(pass.advanced(readBytes, Long.toString(scrub.lastSegment()), now));
            readBytes = 0;
        }
    }
}
