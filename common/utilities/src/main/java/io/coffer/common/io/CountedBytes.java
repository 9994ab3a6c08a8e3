package io.coffer.common.io;

import java.lang.foreign.MemorySegment;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Bytes outside the heap that are filled once and then read by many. They are freed when the last holder releases them, without waiting
 * for the garbage collector. Thread-safe.
 */
@SuppressWarnings("restricted") // the launcher enables native access
public final class CountedBytes {
    /**
     * The least length that is placed in a file. Fewer bytes are faster to copy to a socket than to send from a file.
     */
    private static final int MIN_FILE_BYTES = (32 << 10) + 1;

    private final NativeMemory.Area area;
    private final ByteBuffer bytes;
    private final Runnable freed;
    private final AtomicInteger holders = new AtomicInteger(1);

    private CountedBytes(NativeMemory.Area area, Runnable freed) {
        this.area = area;
        this.bytes = MemorySegment.ofAddress(area.address())
                .reinterpret(area.length())
                .asByteBuffer();
        this.freed = freed;
    }

    /**
     * Memory of which the caller is the only holder; null if the system has none.
     *
     * @param freed is run when the last holder has released it
     */
    public static @Nullable CountedBytes allocate(int length, Runnable freed) {
        NativeMemory.Area area = NativeMemory.allocate(length, length >= MIN_FILE_BYTES);
        return area == null ? null : new CountedBytes(area, freed);
    }

    /** The file in which the bytes lie, which nobody may close; null if they lie in none. */
    public @Nullable FileChannel file() {
        return area.file();
    }

    /** Where they begin in that file. */
    public long position() {
        return area.position();
    }

    public int length() {
        return bytes.capacity();
    }

    /** A view that is valid for as long as the caller is a holder. */
    public ByteBuffer slice(int offset, int length) {
        return bytes.slice(offset, length);
    }

    /** Makes the caller a holder. Returns false if the bytes have been freed. */
    public boolean retain() {
        return holders.getAndUpdate(count -> count == 0 ? 0 : count + 1) > 0;
    }

    public void release() {
        int before = holders.getAndUpdate(count -> Math.max(0, count - 1));
        if (before == 0) {
            throw new IllegalStateException("released more often than retained");
        }
        if (before == 1) {
            NativeMemory.free(area);
            freed.run();
        }
    }
}
