package io.coffer.gateway.store.extent;

import io.coffer.common.io.BufferPool;
import io.coffer.common.metadata.object.ExtentSlice;

/**
 * A range of an extent's stored bytes that fits into one buffer.
 *
 * @param of the slice that is being read
 * @param position the position of the first byte in the extent, not in the slice
 * @param wanted about how many stored bytes of the slice the reader takes in all
 */
public record ExtentRange(ExtentSlice of, long position, int length, long wanted) {
    public ExtentRange(ExtentSlice of, long position, int length) {
        this(of, position, length, of.length());
    }

    /** Whether the reader takes more than one buffer of the slice. */
    public boolean isOneOfMany() {
        return wanted > BufferPool.DEFAULT_DATA_BYTES;
    }

    /** Whether the reader takes a long slice up to its end. */
    boolean beginsRun() {
        return isOneOfMany() && wanted >= of.length();
    }

    /** Whether it lies behind its slice, as the tags of encrypted bytes do. */
    public boolean isBehindSlice() {
        return position >= of.offset() + of.length();
    }

    /** The bytes of the slice behind this range, which the reader will want next. */
    int ahead() {
        return isOneOfMany() ? (int) Math.clamp(of.offset() + of.length() - position - length, 0, wanted) : 0;
    }
}
