package io.coffer.common.time;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.VarHandle;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** The host's clock plus the milliseconds in a mapped file, with which a test moves the clocks of several running processes at once. */
public final class ShiftedClock implements WallClock {
    private static final VarHandle MILLIS = ValueLayout.JAVA_LONG.varHandle();

    private final MemorySegment shift;

    /** @param file has the error, and optionally the {@link #skippedMillis}, as numbers of eight bytes in the machine's byte order */
    ShiftedClock(String file) {
        try (FileChannel channel = FileChannel.open(Path.of(file))) {
            shift = channel.map(FileChannel.MapMode.READ_ONLY, 0, Math.max(Long.BYTES, channel.size()), Arena.global());
        } catch (IOException e) {
            throw new UncheckedIOException("the clock's file " + file + " cannot be read", e);
        }
    }

    @Override
    public long millis() {
        return System.currentTimeMillis() + (long) MILLIS.getVolatile(shift, 0L);
    }

    /** Whether a test moves the clock of this process. Its steps stand for time that has passed, and are trusted at once. */
    public static boolean isInUse() {
        return WallClock.SYSTEM instanceof ShiftedClock;
    }

    /** The time that a test has let pass for locks and recovery windows, beyond the real one. It is 0 outside of tests. */
    public static long skippedMillis() {
        return WallClock.SYSTEM instanceof ShiftedClock clock && clock.shift.byteSize() > Long.BYTES
                ? (long) MILLIS.getVolatile(clock.shift, (long) Long.BYTES)
                : 0;
    }
}
