package io.coffer.common.hardware;

import java.time.Duration;

/** The figures of the hard disk that simulations and the sizing page assume: a drive with 7,200 revolutions a minute. */
public final class HardDiskModel {
    public static final long CAPACITY_BYTES = 20_000_000_000_000L;

    /** The sequential rate, for reads and writes. */
    public static final long BYTES_PER_SECOND = 200_000_000;

    /** The time of a seek, including the rotational latency. */
    public static final Duration SEEK = Duration.ofMillis(8);

    /** A flush of the drive's cache costs about one revolution. */
    public static final Duration FLUSH = Duration.ofMillis(8);

    private HardDiskModel() {}
}
