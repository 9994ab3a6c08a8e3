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
final class ShiftedClock implements WallClock {
    private static final VarHandle MILLIS = ValueLayout.JAVA_LONG.varHandle();

    private final MemorySegment shift;

    /** @param file has one number of eight bytes, in the machine's byte order */
    ShiftedClock(String file) {
        try (FileChannel channel = FileChannel.open(Path.of(file))) {
            shift = channel.map(FileChannel.MapMode.READ_ONLY, 0, Long.BYTES, Arena.global());
        } catch (IOException e) {
            throw new UncheckedIOException("the clock's file " + file + " cannot be read", e);
        }
    }

    @Override
    public long millis() {
        return System.currentTimeMillis() + (long) MILLIS.getVolatile(shift, 0L);
    }
}
