package io.coffer.metaserver.restore;

import io.coffer.common.time.WallClock;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Consumer;

/** Tells the operator twice a minute how far the current stage of a restore is, and when it will end. Thread-safe. */
public final class RestoreProgress {
    private static final long EVERY_MILLIS = 30_000;

    private final Consumer<String> out;
    private final WallClock clock;
    private Consumer<String> live = _ -> {};
    private int livePercent = -1;
    private Stage stage = Stage.DOWNLOAD;
    private long total;
    private long done;
    private long skipped;
    private long begunMillis;
    private long toldMillis;

    /** The long stages, in their order. */
    public enum Stage {
        DOWNLOAD("reading the backup"),
        CHECKSUMS("verifying its files"),
        LOG("applying its log"),
        DISKS("listing the disks"),
        MOVES("finding rewritten objects"),
        VOLUMES("locating the volumes"),
        LOSSES("looking for lost objects");

        private final String text;

        Stage(String text) {
            this.text = text;
        }
    }

    public RestoreProgress(Consumer<String> out, WallClock clock) {
        this.out = out;
        this.clock = clock;
    }

    public static RestoreProgress silent() {
        return new RestoreProgress(_ -> {}, () -> 0);
    }

    /** Also reports each further per cent, for a display that replaces its line. */
    public synchronized RestoreProgress showing(Consumer<String> display) {
        live = display;
        return this;
    }

    /** Adds work to a stage, which begins unless it is under way. The amount may be an estimate. */
    public synchronized void expect(Stage next, long amount) {
        if (next != stage || total == 0) {
            stage = next;
            total = 0;
            done = 0;
            skipped = 0;
            livePercent = -1;
            begunMillis = clock.millis();
            toldMillis = begunMillis;
        }
        total += amount;
    }

    /** Counts the work of an earlier attempt, which says nothing about the speed. */
    public synchronized void skip(long amount) {
        skipped += amount;
    }

    public synchronized void advance(long amount) {
        done += amount;
        int percent = (int) Math.min(100, 100.0 * (skipped + done) / Math.max(1, total));
        if (percent != livePercent) {
            livePercent = percent;
            live.accept("Restore, " + stage.text + ": " + percent + " %");
        }
        long now = clock.millis();
        if (done > 0 && now - toldMillis >= EVERY_MILLIS) {
            toldMillis = now;
            long left = Math.max(0, total - skipped - done);
            Instant end = Instant.ofEpochMilli(now + (long) ((double) left / done * (now - begunMillis)));
            out.accept("Stage %d of %d, %s: %d %%, expected to end at %s."
                    .formatted(
                            List.of(Stage.values()).indexOf(stage) + 1,
                            Stage.values().length,
                            stage.text,
                            (int) (100.0 * (skipped + done) / (skipped + done + left)),
                            end.truncatedTo(ChronoUnit.SECONDS)));
        }
    }
}
