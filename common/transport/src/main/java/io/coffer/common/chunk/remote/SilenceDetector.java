package io.coffer.common.chunk.remote;

/**
 * Detects a silent peer when polled at every tick. Time in which this process was paused or starved does not count, because the
 * peer's messages may then be waiting to be read. Used by one thread.
 */
final class SilenceDetector {
    private long heardNanos;
    private long lookedNanos;

    SilenceDetector(long nowNanos) {
        this.heardNanos = nowNanos;
        this.lookedNanos = nowNanos;
    }

    void heard(long nowNanos) {
        heardNanos = nowNanos;
    }

    /** To be asked once per {@link ChunkClientLimits#TICK}. */
    boolean isSilent(long nowNanos) {
        boolean away = nowNanos - lookedNanos > 2 * ChunkClientLimits.TICK.toNanos();
        lookedNanos = nowNanos;
        if (away) {
            heardNanos = nowNanos;
        }
        return nowNanos - heardNanos > ChunkClientLimits.SILENCE.toNanos();
    }
}
