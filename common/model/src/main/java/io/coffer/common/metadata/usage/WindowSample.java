package io.coffer.common.metadata.usage;

import io.coffer.common.id.BucketId;

/**
 * The counters of a bucket with a recovery window, or of one of its partitions.
 *
 * @param objects the current ones
 * @param bytes the size of the live versions
 * @param lossMinute the minute of the last loss; 0 for none
 * @param lossMark a number that every loss raises, and that the expiry of kept versions lowers
 */
public record WindowSample(BucketId bucket, long objects, long bytes, long lossMinute, long lossMark) {
    public WindowSample plus(WindowSample other) {
        return new WindowSample(
                bucket,
                objects + other.objects,
                bytes + other.bytes,
                Math.max(lossMinute, other.lossMinute),
                lossMark + other.lossMark);
    }
}
