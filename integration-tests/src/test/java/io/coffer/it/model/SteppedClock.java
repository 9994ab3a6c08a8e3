package io.coffer.it.model;

import java.io.IOException;
import java.nio.ByteOrder;
import java.nio.MappedByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;

/** The time of day of all processes of a run. It follows the machine's clock, and moves ahead in steps. */
public final class SteppedClock {
    private final Path file;
    private final MappedByteBuffer shared;
    private volatile Duration ahead = Duration.ZERO;

    public SteppedClock(Path file) throws IOException {
        this.file = file;
        try (FileChannel channel = FileChannel.open(
                file, StandardOpenOption.CREATE_NEW, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            shared = channel.map(FileChannel.MapMode.READ_WRITE, 0, 2 * Long.BYTES);
        }
        shared.order(ByteOrder.nativeOrder());
    }

    /** The JVM option that gives a process this clock. */
    public String option() {
        return "-Dcoffer.clock-error-file=" + file;
    }

    /** The JVM option that gives a process the present time as the error of its host's clock, which it does not trust as it trusts a step. */
    String errorOption() {
        return "-Dcoffer.clock-error-millis=" + ahead.toMillis();
    }

    public synchronized void advance(Duration step) {
        ahead = ahead.plus(step);
        shared.putLong(0, ahead.toMillis());
    }

    /** Lets the clock of locks and recovery windows catch up with the time of day that the servers have adopted so far. */
    public synchronized void catchUpLocks() {
        shared.putLong(Long.BYTES, shared.getLong(Long.BYTES) + ahead.toMillis());
    }

    public Path file() {
        return file;
    }

    Duration ahead() {
        return ahead;
    }

    public Instant now() {
        return Instant.now().plus(ahead);
    }
}
