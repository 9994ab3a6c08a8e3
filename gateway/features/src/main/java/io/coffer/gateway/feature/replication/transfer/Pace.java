package io.coffer.gateway.feature.replication.transfer;

import io.coffer.gateway.access.meter.Throttle;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Keeps one transfer within the bandwidth of its remote, and notes its progress. */
public final class Pace {
    private final @Nullable TransferSlots slots;
    private volatile long progressNanos = System.nanoTime();

    /** @param slots null for a transfer that a client waits for, which has no limit */
    public Pace(@Nullable TransferSlots slots) {
        this.slots = slots;
    }

    public void progressed() {
        progressNanos = System.nanoTime();
    }

    Duration stalledFor() {
        return Duration.ofNanos(System.nanoTime() - progressNanos);
    }

    /** Bytes that cross the network. */
    public InputStream limited(InputStream bytes) {
        return new FilterInputStream(bytes) {
            @Override
            public int read(byte[] into, int offset, int length) throws IOException {
                Throttle throttle = slots == null ? null : slots.bandwidth.get();
                int count = in.read(into, offset, throttle == null ? length : Math.min(length, throttle.sliceBytes()));
                if (count > 0 && slots != null) {
                    slots.bytes.add(count);
                    if (throttle != null && !throttle.tryTake(count)) {
                        throttle.awaitBytes(count);
                    }
                }
                progressed();
                return count;
            }
        };
    }
}
