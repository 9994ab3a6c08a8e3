package io.coffer.common.chunk;

/**
 * Announces the reads that will follow the current one, so that the disk can fetch their bytes without further seeks.
 * It never changes a result.
 *
 * @param ahead about how many further bytes the caller will read in order. For repair, they may be those of the member's next chunks
 * @param repair whether the read counts as upkeep of the disk
 */
public record ReadHint(int ahead, boolean repair) {
    /** The most bytes to read ahead. A hard disk reads this much in the time of ten seeks. */
    public static final int MAX_AHEAD = 16 << 20;

    public static final ReadHint NONE = new ReadHint(0, false);

    public ReadHint {
        ahead = Math.clamp(ahead, 0, MAX_AHEAD);
    }

    public ReadHint atMost(int bytes) {
        return ahead <= bytes ? this : new ReadHint(bytes, repair);
    }
}
