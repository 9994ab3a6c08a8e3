package io.coffer.gateway.feature.replication.transfer;

import io.coffer.gateway.access.meter.Throttle;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The limits that all transfers of this gateway to or from one remote share. Thread-safe. */
public final class TransferSlots {
    /** Objects above this size take the few slots for large ones, so that they never hold up the small ones. */
    public static final long SMALL_BYTES = 1 << 20;

    private static final int SMALL_SLOTS = 64;
    private static final int LARGE_SLOTS = 8;

    final Semaphore small = new Semaphore(SMALL_SLOTS, true);
    final Semaphore large = new Semaphore(LARGE_SLOTS, true);
    final Supplier<@Nullable Throttle> bandwidth;
    final LongAdder bytes;

    /**
     * @param bandwidth gives this gateway's part of the remote's limit; null for none
     * @param bytes counts the traffic
     */
    public TransferSlots(Supplier<@Nullable Throttle> bandwidth, LongAdder bytes) {
        this.bandwidth = bandwidth;
        this.bytes = bytes;
    }
}
