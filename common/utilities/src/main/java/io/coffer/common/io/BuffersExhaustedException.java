package io.coffer.common.io;

import java.io.IOException;

/**
 * No buffer became free in time, because the process holds as much object data as it may. The client gets
 * {@code SlowDown}.
 */
public final class BuffersExhaustedException extends IOException {
    BuffersExhaustedException(int count, long waitedMillis) {
        super("all " + count + " buffers in use for " + waitedMillis + " ms");
    }
}
